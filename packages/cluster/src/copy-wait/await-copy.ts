/** The panel's wait for a secondary, with what it knows of its role and its lease (docs/safety.md#confirmed-writes). */
import { Fault } from '@proxpanel/contracts/fault';
import { isMainSince } from '@proxpanel/failover/decision/lease';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { CopyWaitContext } from './context.ts';
import { awaitsNetwork, isCutOff } from './cut-off-facts.ts';
import { waitForCopy, type Reading, type RoleNow, type Surroundings } from './wait-for-copy.ts';

/**
 * Call it after a commit, and after all else that the write does. Resolves with false if the write may be lost with main's role.
 *
 * @param slackBytes how much of main's WAL the secondary may still lack.
 */
export function awaitCopy(context: CopyWaitContext, slackBytes = 0): Promise<boolean> {
  const surroundings: Surroundings = {
    clock: context.clock,
    ending: context.ending,
    membership: () => context.nodeFile.get().membership,
    read: () => readFlushes(context),
    roleAfter: (reading) => roleAfter(context, reading),
    mayAnswerAlone: (isBeginning) => mayAnswerAlone(context, isBeginning),
    withdraw: () => void (context.memory.renewalWantedMs = null),
  };
  return waitForCopy(context.memory.copyWaits, surroundings, slackBytes);
}

/** For a write that is no sale. A main that is cut off confirms it without a secondary (docs/safety.md#cut-off). */
export async function awaitCopyUnlessCutOff(context: CopyWaitContext): Promise<boolean> {
  return (await awaitCopy(context)) || isCutOff(context);
}

export async function readFlushes({ replication, database }: CopyWaitContext): Promise<Reading> {
  try {
    return (await replication.flushPositions()) ?? 'stopped';
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return (await database.look()).state === 'writable' ? 'unreadable' : 'stopped';
  }
}

function roleAfter({ memory, nodeFile, roles }: CopyWaitContext, reading: Reading): RoleNow {
  if (memory.handover.hasGivenAllWal) return 'handed_over';
  const { membership } = nodeFile.get();
  if (configuredRole(membership) === 'secondary' || membership?.fence != null) return 'gone';
  const handover = membership?.handover;
  const { gateShutBy } = roles.view();
  if (handover?.side === 'main' && gateShutBy !== null)
    return handover.way === 'dead' || handover.state === 'granted' ? 'gone' : 'unsure';
  if (reading === 'stopped' || gateShutBy === 'lease' || gateShutBy === 'fence') return 'gone';
  if (memory.cutOff.stop !== null) return 'gone';
  return gateShutBy === null ? 'main' : 'unsure';
}

/**
 * A main that is cut off from everybody still has its lease for some seconds. So it begins to answer alone only after a renewal
 * that it has asked for since it gave up. Without an arbiter, it needs an answer from a witness or a member instead.
 */
function mayAnswerAlone(context: CopyWaitContext, isBeginning: boolean): boolean {
  const { arbiter, memory, nodeFile } = context;
  const { membership } = nodeFile.get();
  if (membership?.is_active !== true || otherPeers(membership).length === 0) return true;
  if (!arbiter.configured) return !isBeginning || !awaitsNetwork(context);
  const sinceMs = isBeginning ? (memory.renewalWantedMs ??= bootMs(context)) : -Infinity;
  return isMainSince(observeForDecision(context, membership), policyOf(context, membership), sinceMs);
}
