/** Test data: two servers that hold different rows. */
import type { LostRowList, NumberedRow } from '@proxpanel/contracts/cluster/lost-rows';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { divergence } from './change-fixtures.ts';
import { agoIso, allowed, mainNode, refused, secondaryNode } from './node-fixtures.ts';
import { mainStatus, verdict } from './status-fixtures.ts';

/**
 * The status of an old main: DC2 Secondary superseded it, and it is read-only and has rows that DC2 Secondary does not
 * have.
 */
export function divergedStatus(changes: Partial<ClusterStatus> = {}): ClusterStatus {
  const base = mainStatus();
  return {
    ...base,
    verdict: verdict({
      code: 'diverged_here',
      level: 'act_now',
      since: agoIso(600_000),
      act: { code: 'compare' },
      sentence: 'DC1 Primary holds 4.2 MB of writes that DC2 Secondary does not have.',
      consequence: 'It stays read-only, and nothing is thrown away.',
    }),
    server: { ...base.server, role: 'secondary', effective_role: 'secondary' },
    database: { ...base.database, state: 'recovery' },
    writes: { allowed: false, sentence: 'DC2 Secondary is main; this server’s writes are shut.' },
    nodes: [
      mainNode({ is_main: false, role: 'secondary', status: 'diverged', takes_writes: false }),
      secondaryNode({ is_main: true, role: 'main', takes_writes: true }),
    ],
    actions: { ...base.actions, rejoin: allowed },
    divergence: divergence(),
    ...changes,
  };
}

/** The status of one of two servers that were main in the same term: both are shut, and an admin chooses. */
export function splitStatus(changes: Partial<ClusterStatus> = {}): ClusterStatus {
  const base = mainStatus();
  const resumed: ClusterStatus['events'][number] = {
    id: '33333333-3333-4333-8333-333333333333',
    at: agoIso(900_000),
    node_id: 1,
    actor: 'rania',
    type: 'main_resumed',
    severity: 'info',
    rule: null,
    details: {},
    message: '"DC1 Primary" is main as before (term 1); its database was promoted again.',
  };
  return {
    ...base,
    verdict: verdict({
      code: 'split_brain',
      level: 'act_now',
      since: agoIso(60_000),
      act: { code: 'compare' },
      sentence: 'DC1 Primary and DC2 Secondary have both been main. Writes are shut on both until you choose.',
      consequence: 'The rows of both are kept.',
    }),
    server: { ...base.server, effective_role: 'secondary' },
    database: { ...base.database, state: 'recovery' },
    writes: { allowed: false, sentence: 'This server met another main of its term; its writes are shut.' },
    nodes: [
      mainNode({ status: 'fenced', takes_writes: false }),
      secondaryNode({ status: 'fenced', takes_writes: false }),
    ],
    actions: {
      ...base.actions,
      claim_main: allowed,
      rejoin: refused('is_main', 'This server is main; the others follow it.'),
    },
    events: [resumed, ...base.events],
    ...changes,
  };
}

/** Rows that only DC1 Primary has: a new subscriber, and a changed one. */
export function lostRowList(changes: Partial<LostRowList> = {}): LostRowList {
  const { fork_lsn: fork, own_last_lsn: end } = divergence();
  const column = { is_key: false, is_counted: false, is_generated: false };
  return {
    id: '44444444-4444-4444-8444-444444444444',
    node_id: 1,
    node_name: 'DC1 Primary',
    fork_lsn: fork ?? '0/1',
    last_lsn: end,
    made_at: agoIso(300_000),
    gaps: [],
    tables: [
      {
        name: 'subscribers',
        sql_name: 'public.subscribers',
        columns: [
          { ...column, name: 'id', is_key: true, is_counted: true },
          { ...column, name: 'username' },
          { ...column, name: 'password_sealed' },
        ],
        created: 1,
        changed: 1,
        deleted: 0,
        newest_at: agoIso(600_000),
      },
    ],
    ...changes,
  };
}

export function lostRows(): NumberedRow[] {
  const row = { table: 'subscribers', at: agoIso(600_000), by: 'karim', is_changed_on_main: false };
  const old = { id: '12', username: 'rania', password_sealed: 'hidden:abc' };
  return [
    { ...row, number: 0, act: 'changed', old, main: { ...old, username: 'ranya' }, is_changed_on_main: true },
    { ...row, number: 1, act: 'created', old: { ...old, id: '13', username: 'omar' }, main: null },
  ];
}
