/** Test data: the parts of the status that concern a role change. */
import type { Divergence } from '@proxpanel/contracts/cluster/role-change';
import type { Availability } from '@proxpanel/contracts/cluster/nodes';
import type {
  ArbiterStatus,
  ClusterStatus,
  DurabilityStatus,
  FailoverStatus,
} from '@proxpanel/contracts/health/status';
import { agoIso } from './node-fixtures.ts';

type ChangeAction =
  | 'hold'
  | 'end_hold'
  | 'acknowledge_failover'
  | 'claim_main'
  | 'demote'
  | 'allow_async'
  | 'rehearse'
  | 'rejoin';

/** Returns the same answer for each action that concerns a role change. */
export function changeActions(availability: Availability): Pick<ClusterStatus['actions'], ChangeAction> {
  return {
    hold: availability,
    end_hold: availability,
    acknowledge_failover: availability,
    claim_main: availability,
    demote: availability,
    allow_async: availability,
    rehearse: availability,
    rejoin: availability,
  };
}

/** Automatic failover in a healthy cluster. The only reason not to take over is that main is alive. */
export function failoverReady(changes: Partial<FailoverStatus> = {}): FailoverStatus {
  return {
    armed: false,
    countdown_ms: null,
    sentence: 'Main lives; this server would promote itself after 2 min of silence.',
    blockers: [{ code: 'wal_flows', sentence: 'Main’s WAL still flows: its database lives.' }],
    hold: null,
    last_failover: null,
    ...changes,
  };
}

export const asyncDurability: DurabilityStatus = {
  wanted: 'async',
  state: 'async',
  since: null,
  confirmed_writes_safe: true,
  sentence: 'A sale is confirmed once a secondary has it on disk. Accounting and other programs do not wait.',
};

export function arbiterAnswers(changes: Partial<ArbiterStatus> = {}): ArbiterStatus {
  return {
    state: 'ok',
    sentence: 'The arbiter answers and knows this cluster.',
    lease_node_id: 1,
    lease_ttl_ms: 10_000,
    deadline_in_ms: 8_200,
    guard_alive: true,
    ...changes,
  };
}

const FOUNDED_ID = '9a0e6e4e-2f0b-4b57-8c0b-6b1c2d3e4f50';

export function divergence(changes: Partial<Divergence> = {}): Divergence {
  return {
    at: agoIso(600_000),
    code: 'lsn_past_fork',
    reason: 'This server wrote 4.2 MB after DC2 Secondary had become main.',
    repair: 'rewind',
    own_term: 1,
    own_timeline: 1,
    own_last_lsn: '0/5400000',
    own_promotion_ids: [FOUNDED_ID],
    main_node_id: 2,
    main_term: 2,
    main_promotion_ids: [FOUNDED_ID, '1c9d7f10-0b1a-4e2f-9f3a-5d6e7f809101'],
    fork_lsn: '0/5000148',
    bytes_past_fork: 4_193_976,
    rows_since_fork: [
      { table: 'subscribers', rows: 12 },
      { table: 'invoices', rows: 3 },
    ],
    ...changes,
  };
}
