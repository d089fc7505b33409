/** Main's silence: the time in which no path to main gave a sign of life (docs/safety.md#silence). */
import type { Observation, PeerFacts, Policy } from './observation.ts';

/** After even a short time without a network, main's panel and PostgreSQL get this long to be reached again. */
const RECONNECT_MS = 10_000;
/** The countdown stops here until witnesses and other paths have been asked. */
const AWAITED_MS = 1_000;

export interface Silence {
  /** Since main's panel or its PostgreSQL port last answered. 0 while WAL arrives. */
  readonly silentMs: number;
  /** The part of it that counts for a failover: since this server's own network last returned, and since the last pause. */
  readonly countedMs: number;
  /** Time left until main counts as lost. null with an arbiter: there the lease decides. */
  readonly leftMs: number | null;
}

/** Measures main's silence (docs/safety.md#silence). Silence before the start of this process does not count. */
export function silenceOf(observation: Observation, policy: Policy): Silence {
  const { nowMs, self, database, arbiter, isolation } = observation;
  const main = mainOf(observation);
  const signs = [main?.heardMs, main?.databaseAnsweredMs, isolation?.mainHeardElsewhereMs];
  const lastMs = Math.max(self.startedMs, ...signs.map((atMs) => atMs ?? 0));
  const silentMs = database.walFlows ? 0 : Math.max(0, nowMs - lastMs);
  const restarts = [isolation?.longOutageEndedMs, arbiter === null ? self.pauseEndedMs : null];
  const countedMs = Math.min(silentMs, ...restarts.map((atMs) => nowMs - (atMs ?? -Infinity)));
  const { failoverAfterMs } = policy;
  if (arbiter !== null) return { silentMs, countedMs, leftMs: null };
  // Another reason blocks the failover then, and it is announced after the real silence.
  if (isolation?.isolatedSinceMs != null)
    return { silentMs, countedMs, leftMs: Math.max(0, failoverAfterMs - silentMs) };
  const reconnectMs = (isolation?.outageEndedMs ?? -Infinity) + Math.min(RECONNECT_MS, failoverAfterMs) - nowMs;
  const awaitedMs = isolation?.awaitsAnswers === true ? AWAITED_MS : 0;
  return { silentMs, countedMs, leftMs: Math.max(failoverAfterMs - countedMs, reconnectMs, awaitedMs) };
}

/** Says whether main was not heard since this process started. Its silence is then longer than `silenceOf` measures. */
export function isSilenceLonger(observation: Observation): boolean {
  const main = mainOf(observation);
  return (main?.heardMs ?? main?.databaseAnsweredMs ?? observation.isolation?.mainHeardElsewhereMs ?? null) === null;
}

export function mainOf({ self, peers }: Pick<Observation, 'self' | 'peers'>): PeerFacts | undefined {
  return peers.find(({ nodeId }) => nodeId === self.mainNodeId);
}
