/** The part of the reply of GET /api/cluster/status that the benchmarks need. */

export interface StatusReason {
  code: string;
  sentence: string;
}

export interface StatusView {
  server: { node_id: number | null; effective_role: string };
  writes: { allowed: boolean; sentence: string };
  cluster: { term: number; main_node_id: number | null } | null;
  notices: { code: string; sentence: string }[];
  promote: { allowed: boolean; mode: string; confirm_name: string | null; reasons?: StatusReason[] };
  operation: OperationView | null;
  failover?: { armed: boolean; sentence: string; blockers: StatusReason[] } | null;
  verdict?: StatusReason;
  isolation?: { checks: { witnesses: unknown[] } | null }[];
  arbiter?: { state: string; sentence: string; guard_alive: boolean | null; deadline_in_ms?: number | null } | null;
  durability?: { state: string; sentence: string } | null;
  /** The phases of the last script that has replaced this server's data. `at`: when the phase ended. */
  join?: { phases: { phase: string; at: string }[] } | null;
  divergence?: { reason: string; repair: string; bytes_past_fork: number | null } | null;
}

export interface OperationView {
  id: string;
  kind: string;
  state: 'running' | 'completed' | 'failed' | 'rolled_back';
  outcome: string | null;
  phases: {
    name: string;
    state: string;
    started_at: string | null;
    finished_at: string | null;
    detail: string | null;
  }[];
}

/** Blockers that only mean that main is alive. In a healthy cluster they are normal. */
const SIGNS_OF_LIFE: ReadonlySet<string> = new Set([
  'wal_flows',
  'main_answers',
  'main_database_answers',
  'main_answers_elsewhere',
  'main_not_silent_long_enough',
  'lease_held',
]);

/** Returns the blockers that would still prevent a failover if main died now. */
export function standingBlockers(status: StatusView): string[] {
  return (status.failover?.blockers ?? []).map(({ code }) => code).filter((code) => !SIGNS_OF_LIFE.has(code));
}
