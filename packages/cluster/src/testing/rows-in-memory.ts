/** A server of three whose PostgreSQL has the cluster's rows, and can be promoted to timeline 2. Node 1 is main of term 1. */
import { randomUUID } from 'node:crypto';
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { Membership } from '../ports/node-file.ts';
import { aServerInMemory, type OtherAnswers } from './server-in-memory.ts';

type Row = Readonly<Record<string, unknown>> & { readonly id: number };

function rowsInMemory(clusterId: string) {
  const tables = {
    config: {
      cluster_id: clusterId,
      is_active: true,
      role: 'main',
      node_id: 1,
      term: 1,
      settings: defaultClusterSettings,
    } as object,
    nodes: [1, 2, 3].map((id): Row => ({ id, role: id === 1 ? 'main' : 'secondary', removed_at: null })),
    promotions: [] as Promotion[],
    events: [] as ClusterEvent[],
  };
  const answers = {
    readConfig: () => tables.config,
    listNodes: () => tables.nodes,
    listMembers: () => [],
    listPromotions: () => [...tables.promotions],
    insertPromotion: (promotion: Promotion) => void tables.promotions.push(promotion),
    patchConfig: (patch: object) => void (tables.config = { ...tables.config, ...patch }),
    patchNode: (id: number, patch: object) =>
      void (tables.nodes = tables.nodes.map((row) => (row.id === id ? { ...row, ...patch } : row))),
    appendEvents: (events: readonly ClusterEvent[]) => void tables.events.push(...events),
  };
  const transaction = (work: (rows: typeof answers) => unknown) => work(answers);
  return { tables, answers: { ...answers, transaction } };
}

/** Creates the server. `replication` replaces answers of its PostgreSQL. */
export async function aServerWithRows(changes: Partial<Membership>, replication: OtherAnswers['replication'] = {}) {
  const clusterId = randomUUID();
  const { tables, answers } = rowsInMemory(clusterId);
  const promote = () => {
    const { outside } = server;
    outside.database = { ...outside.database, timeline: 2 };
    outside.seeDatabase('writable');
    return { timeline: 2, forkLsn: '0/3000000' };
  };
  const usual = {
    promote,
    probeCommitWait: () => false,
    synchronousState: () => ({ names: '', nodeIds: [] }),
    timelineHistory: () => ({ timeline: 2, forks: [{ timeline: 1, left_at_lsn: '0/3000000' }] }),
    ...nothings('createSlot', 'writeHbaBlock', 'prepareCandidate', 'clearStandbySource'),
    ...nothings('restoreAfterPromotion', 'checkpoint'),
  };
  const server = await aServerInMemory(
    { cluster_id: clusterId, ...changes },
    { rows: answers, replication: { ...usual, ...replication } },
  );
  return Object.assign(server, { tables });
}

function nothings(...names: string[]): Record<string, () => void> {
  return Object.fromEntries(names.map((name) => [name, () => undefined]));
}
