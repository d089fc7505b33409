/** Main's silence: the time in which no path to main gave a sign of life (docs/safety.md#silence). */
import type { Observation, PeerFacts, Policy } from './observation.ts';

export interface Silence {
  /** The silence that counts for a failover: since main's panel or its PostgreSQL port last answered. 0 while WAL arrives. */
  readonly silentMs: number;
  /** Time left until `failover_after_ms` is reached. null with an arbiter: there the lease decides. */
  readonly leftMs: number | null;
}

/** Measures main's silence (docs/safety.md#silence). Silence before the start of this process does not count. */
export function silenceOf(observation: Observation, policy: Policy): Silence {
  const { nowMs, self, database } = observation;
  const main = mainOf(observation);
  const lastMs = Math.max(self.startedMs, main?.heardMs ?? 0, main?.databaseAnsweredMs ?? 0);
  const silentMs = database.walFlows ? 0 : Math.max(0, nowMs - lastMs);
  const leftMs = observation.arbiter === null ? Math.max(0, policy.failoverAfterMs - silentMs) : null;
  return { silentMs, leftMs };
}

export function mainOf({ self, peers }: Pick<Observation, 'self' | 'peers'>): PeerFacts | undefined {
  return peers.find(({ nodeId }) => nodeId === self.mainNodeId);
}
