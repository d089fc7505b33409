/**
 * After a start of its machine, main checks whether its disk has lost WAL that other servers hold
 * (docs/safety.md#returned-main). To make this check possible, a main that takes writes saves its last WAL position, and the
 * id of the machine's present boot.
 */
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { evaluateReturnedMain, type ReturnedMain } from '@proxpanel/failover/decision/returned-main';
import { Fault } from '@proxpanel/contracts/fault';
import type { PromotionContext } from './context.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { observeForDecision } from '../observing/observe-for-decision.ts';
import { isMachineRestarted } from '../observing/own-end.ts';
import { bootMs } from '../state/peer-contact.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withOwnEnd } from '../state/saved-facts.ts';

/**
 * Time between two writes of main's last WAL position to node.json. It is long, because each write waits for the disk
 * (fsync).
 */
const SAVE_EVERY_MS = 60_000;

/**
 * Saves this main's last WAL position: once a minute, and at once after a start of its machine.
 *
 * @throws Fault HOST_FAULT when node.json cannot be written.
 */
export async function saveOwnWalPosition(context: PromotionContext): Promise<void> {
  const { memory, nodeFile, clock, database, roles } = context;
  const { membership } = nodeFile.get();
  const lsn = memory.positions?.currentLsn ?? null;
  // While the panel takes no writes, it is not certain that this server is main. It may run on a copy of main's disk
  // (docs/safety.md#copies).
  if (roles.view().gateShutBy !== null) return;
  if (lsn === null || !writesAsMain(membership) || database.view().state !== 'writable') return;
  const { own_end: kept } = membership;
  const isDue = kept === null || bootMs(context) - kept.boot.boot_ms >= SAVE_EVERY_MS;
  if (!isDue && !isMachineRestarted(context, membership)) return;
  const end = { lsn: formatLsn(lsn), boot: { boot_id: clock.bootId(), boot_ms: bootMs(context) } };
  await changeMembership(context, (now) => (writesAsMain(now) ? withOwnEnd(now, end) : now));
}

/** Returns whether this server is main, may take writes, and has other members. */
function writesAsMain(membership: Membership | null): membership is Membership {
  return configuredRole(membership) === 'main' && membership?.fence === null && otherPeers(membership).length > 0;
}

/**
 * After a start of the database, waits until PostgreSQL has replayed its own WAL, and remembers where the WAL ends. Does
 * nothing if main's machine has not restarted: main can lose WAL only if its machine stops.
 *
 * @throws the signal's reason when aborted.
 */
export async function waitForEndOfReplay(context: PromotionContext, signal: AbortSignal): Promise<void> {
  const { memory, nodeFile, database, replication } = context;
  const { membership } = nodeFile.get();
  if (!writesAsMain(membership) || !isMachineRestarted(context, membership)) return;
  if (memory.endOfWal !== null || database.view().state !== 'recovery') return;
  try {
    const lsn = await replication.endOfWal(signal);
    memory.endOfWal = { lsn, atMs: bootMs(context) };
    memory.standingFaults.delete('end_of_wal');
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    // NOT_SECONDARY means that the database has left recovery during the wait, for example because an admin said that this
    // server is main. That is no fault.
    if (error.code !== 'NOT_SECONDARY') memory.standingFaults.set('end_of_wal', `Main waits: ${error.message}`);
  }
}

/**
 * Returns whether this main lacks WAL that another server holds. If the result is not `whole`, only the panel's loop
 * (`tick/`) or an admin may decide that this server takes writes.
 */
export function evaluateLostWal(context: PromotionContext): ReturnedMain {
  const { membership } = context.nodeFile.get();
  if (membership === null) return { state: 'whole' };
  return evaluateReturnedMain({ ...observeForDecision(context, membership), memory: context.memory.decisionMemory });
}
