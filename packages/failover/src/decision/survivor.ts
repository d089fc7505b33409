/** When a restarted main without an arbiter resumes alone, because the former main is known to be off (docs/safety.md#survivor). */
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Observation } from './observation.ts';

/** If the power has returned for both servers, the other one boots now too. */
const ASK_FOR_MS = 30_000;

/** Returns for how long this main still asks. Infinity: it waits for a witness. null: it may not resume alone. */
export function survivorWaitMs({ arbiter, self, peers, database, isolation, nowMs }: Observation): number | null {
  if (arbiter !== null || self.isFormerMainOff !== true || self.fenced) return null;
  if (!peers.every(({ apiSilent }) => apiSilent)) return null;
  if (isolation !== undefined && (isolation.awaitsAnswers || isolation.isolatedSinceMs !== null)) return Infinity;
  const sinceMs = Math.max(self.startedMs, database.sinceMs, isolation?.outageEndedMs ?? 0);
  return Math.max(0, sinceMs + ASK_FOR_MS - nowMs);
}

export function saySurvivorWaits(observation: Observation): Sentence | null {
  const leftMs = survivorWaitMs(observation);
  if (leftMs === null) return null;
  return leftMs === Infinity
    ? say('The former main is off. This server resumes by itself when it reaches a witness.')
    : say('The former main is off, so this server resumes by itself in {left_ms}.', { left_ms: leftMs });
}
