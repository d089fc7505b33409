/** Lets the panel take writes again, when nothing speaks against that any more (docs/safety.md#being-main). */
import { allGateCodes, gateCodesOfTick } from '../state/gate.ts';
import type { TickContext } from './context.ts';

/** An operation or a fence opens its gate sooner than this. */
const LEFT_AFTER_MS = 10_000;
/** The panel's loop decides more often than this. After a longer pause, the time begins again. */
const LONGEST_PAUSE_MS = 3_000;

/**
 * Opens the gate, if the panel's loop has shut it. Operations and fences open the gate themselves. But one that was ended by another may
 * leave it shut, and then this main would refuse writes until a restart of its panel. So open it after `LEFT_AFTER_MS`, if the loop
 * says all this time that this main may take writes, and nothing else runs.
 */
export function openGate({ roles, memory, lock, clock, log }: TickContext): void {
  roles.openGate(...gateCodesOfTick);
  const { gateShutBy } = roles.view();
  if (gateShutBy === null || lock.running() !== null || memory.fencing !== null) {
    memory.leftGate = null;
    return;
  }
  const nowMs = clock.steadyMs();
  const { leftGate } = memory;
  const sinceMs = leftGate !== null && nowMs - leftGate.seenMs <= LONGEST_PAUSE_MS ? leftGate.sinceMs : nowMs;
  memory.leftGate = { sinceMs, seenMs: nowMs };
  if (nowMs - sinceMs < LEFT_AFTER_MS) return;
  log.warn({ shut_by: gateShutBy }, 'the write gate was left closed on a main that may take writes; opening it');
  roles.openGate(...allGateCodes);
}
