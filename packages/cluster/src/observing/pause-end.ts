/** The end of a pause of automatic failover, from which main's silence is counted anew (docs/safety.md#silence). */
import type { BootMs } from '../ports/clocks.ts';
import type { Membership } from '../ports/node-file.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { ObservingContext } from './context.ts';
import { findOffOrPaused } from './off-or-paused.ts';

function isPaused({ clock }: ObservingContext, membership: Membership): boolean {
  return findOffOrPaused(membership, clock.nowMs()).some(({ code }) => code !== 'switched_off');
}

/** A pause that has ended since the last decision ends now, even if this panel has hung meanwhile. */
export function pauseEndedMs(context: ObservingContext, membership: Membership): BootMs | undefined {
  const { pauseEndedMs: noted } = context.memory;
  if (noted === null || isPaused(context, membership)) return undefined;
  return noted === 'paused' ? bootMs(context) : noted;
}

/** Returns true once for each pause, when it has ended. */
export function notePause(context: ObservingContext, membership: Membership): boolean {
  const { memory } = context;
  const wasPaused = memory.pauseEndedMs === 'paused';
  memory.pauseEndedMs = isPaused(context, membership) ? 'paused' : (pauseEndedMs(context, membership) ?? null);
  return wasPaused && memory.pauseEndedMs !== 'paused';
}
