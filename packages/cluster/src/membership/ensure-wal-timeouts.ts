/**
 * Sets main's WAL time-outs on every member, because a secondary needs them before it becomes main
 * (docs/joining.md#configure-main). Also sets how often a secondary asks main for WAL.
 */
import type { MembershipContext } from './context.ts';
import type { BootMs } from '../ports/clocks.ts';
import { policyOf } from '../observing/observe-for-decision.ts';
import { receiverStreams } from '../observing/observe-replication.ts';
import { configuredRole } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';

/**
 * The WAL time-out without an arbiter. With an arbiter, the time-out is half the length of main's lease. If it were longer,
 * a dead main would still look alive after its lease has ended (docs/safety.md#silence).
 */
const WITHOUT_ARBITER_MS = 10_000;
/** While main is away, PostgreSQL logs each attempt to reach it. After this time it tries less often. */
const EAGER_MS = 60_000;

/**
 * Sets the WAL time-outs. The panel calls this regularly, because an admin may have added an arbiter, or changed the length
 * of the lease. Writes nothing if all values are right.
 */
export async function ensureWalTimeouts(context: MembershipContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  const { state } = context.database.view();
  if (membership?.is_active !== true || (state !== 'recovery' && state !== 'writable')) return;
  // A role change has its own values for some of these settings.
  if (context.lock.running() !== null) return;
  const { leaseTtlMs } = policyOf(context, membership);
  const walTimeoutMs = context.arbiter.configured ? Math.floor(leaseTtlMs / 2) : WITHOUT_ARBITER_MS;
  const sinceMs = noWalSince(context);
  const isMainAway = sinceMs !== null && bootMs(context) - sinceMs >= EAGER_MS;
  await context.replication.applyMainSettings({ walTimeoutMs, isMainAway });
}

/** Returns since when this secondary receives no WAL. null: it receives WAL, or it is main. */
function noWalSince(context: MembershipContext): BootMs | null {
  const { memory, nodeFile } = context;
  const isSecondary = configuredRole(nodeFile.get().membership) === 'secondary';
  const isFed = !isSecondary || receiverStreams(memory.positions);
  memory.noWalSinceMs = isFed ? null : (memory.noWalSinceMs ?? bootMs(context));
  return memory.noWalSinceMs;
}
