/** When a main without an arbiter may promote itself again although nobody answers it (docs/safety.md#backend-crash). */
import type { Observation } from './observation.ts';

/** A longer pause looks like a dead main to an admin, who may then promote another server. */
const MAX_PAUSE_MS = 30_000;

/**
 * Says whether main's writes were interrupted only by the crash of one process of PostgreSQL, a moment ago. Main would still take
 * writes without this crash, so to go on risks no more than that. A grant and a higher term shut the gate, which clears `wasWritableMs`.
 */
export function survivedBackendCrash({ arbiter, database, self, peers, nowMs }: Observation): boolean {
  const { wasWritableMs = null } = database;
  if (arbiter !== null || wasWritableMs === null || nowMs - wasWritableMs > MAX_PAUSE_MS) return false;
  return !self.fenced && peers.every(({ confirmsMain }) => confirmsMain !== false);
}
