/** Ends sessions whose Stop was lost, unless their records may only be delayed (docs/radius.md#silent-sessions). */
import type { RadiusStatus } from '@proxpanel/contracts/radius/status';
import type { RadiusPort } from '../ports/radius-ports.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { RadiusContext } from './context.ts';
import { MAX_REPORT_AGE_MS, MAX_SPOOL_AGE_MS, readRadiusServers } from './read-radius.ts';

/** A report ages twice: on the member that measured it, and here. */
const MAX_DELAY_MS = MAX_SPOOL_AGE_MS + 2 * MAX_REPORT_AGE_MS;

/** Call this before a report is replaced, so that no bad or expired one goes unnoticed. */
export function noteRadiusHealth(context: RadiusContext): void {
  const isHealthy = readRadiusServers(context).every(({ status }) => hasDelivered(status));
  context.memory.radiusHealthySinceMs = isHealthy ? (context.memory.radiusHealthySinceMs ?? bootMs(context)) : null;
}

export async function closeSilentSessions(context: RadiusContext, radius: RadiusPort): Promise<void> {
  if (!context.roles.view().writesAllowed || context.database.view().state !== 'writable') return;
  noteRadiusHealth(context);
  const sinceMs = context.memory.radiusHealthySinceMs;
  if (sinceMs === null) return;
  const nowMs = context.clock.nowMs();
  await radius.closeSilentSessions(nowMs - MAX_DELAY_MS, nowMs - (bootMs(context) - sinceMs));
}

function hasDelivered({ state, spool, is_spool_late: isLate }: RadiusStatus): boolean {
  if (state === 'not_set_up') return true;
  // The empty spool of a failed FreeRADIUS proves nothing: routers may be sending to it in vain.
  return (state === 'answering' || state === 'off') && spool !== null && !isLate;
}
