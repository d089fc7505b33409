/** Ends main's protection against a second main, once no other server can take over (docs/safety.md#end-of-a-membership). */
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { releaseLease } from '../lease/hold-lease.ts';
import { waitAtMost } from '../ports/shared/wait-at-most.ts';
import { inDurabilityTurn } from '../replication/durability-turn.ts';
import { withDisbandingDone } from '../state/begin-and-end.ts';
import { changeMembership } from '../state/change-membership.ts';
import { gateCodesOfTick } from '../state/gate.ts';
import { otherPeers } from '../state/membership.ts';
import type { MembershipContext } from './context.ts';

const FAULT_NAME = 'stand_down';
/** Short, because the guard's deadline runs meanwhile. */
const FORGET_FIRST_MS = 300;

/**
 * Stops the guard, removes standby.signal, lets commits end without a standby, and deletes the cluster from the arbiter. The
 * caller holds the operation lock. May be repeated. If a step fails, the others still run, and the page shows the fault.
 *
 * @returns whether nothing is left that could stop this server's writes.
 */
export async function endMainProtection(context: MembershipContext): Promise<boolean> {
  const { memory, replication, arbiter } = context;
  const { membership } = context.nodeFile.get();
  const leaseId = memory.lease?.leaseId ?? membership?.lease?.lease_id ?? null;
  // Without a lease there is no deadline, so no loop starts the guard again.
  memory.lease = null;
  const hasLease = arbiter.configured && leaseId !== null && membership !== null;
  const forgotten = faultsOf(hasLease ? arbiter.forgetCluster(membership.cluster_id, leaseId) : Promise.resolve());
  // First, if the arbiter answers: then nobody can take the lease of a main that has no guard any more.
  await waitAtMost(context.clock, FORGET_FIRST_MS, forgotten);
  const faults = await faultsOf(context.guard.stop());
  // The guard or a restart came first, so another server may have taken over. Then standby.signal must stay.
  if (membership?.is_disbanding === true && (await context.database.look()).state !== 'writable') return false;
  faults.push(
    ...(await faultsOf(replication.removeStandbySignal())),
    ...(await faultsOf(replication.clearStandbySource())),
    ...(await faultsOf(inDurabilityTurn(context, () => replication.setSynchronousNodes([])))),
  );
  const isFree = faults.length === 0;
  Object.assign(memory, { standbySignal: null, synchronous: null, guardDeadlineMs: null, guardAlive: null });
  if (hasLease) faults.push(...(await forgotten), ...(await faultsOf(releaseLease(context))));
  if (faults.length === 0) memory.standingFaults.delete(FAULT_NAME);
  else memory.standingFaults.set(FAULT_NAME, `Not everything of the cluster was ended: ${faults.join(' ')}`);
  return isFree;
}

async function faultsOf(step: Promise<unknown>): Promise<string[]> {
  try {
    await step;
    return [];
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return [messageOf(error)];
  }
}

/** On a main without other members: ends what an interrupted removal or a failed join has left. */
export async function endLeftoverProtection(context: MembershipContext): Promise<void> {
  await context.lock.run(say('the removal of a node'), async () => {
    const { membership } = context.nodeFile.get();
    if (membership !== null && otherPeers(membership).length === 0) await endMainProtection(context);
  });
}

/** The steps of a disbanding that follow its record in node.json. The caller holds the operation lock. */
export async function completeDisbanding(context: MembershipContext): Promise<void> {
  if (!(await endMainProtection(context))) return;
  if ((await context.database.look()).state !== 'writable') return;
  context.roles.openGate(...gateCodesOfTick);
  await changeMembership(context, withDisbandingDone);
}

/** Continues a disbanding that a fault, or the end of the panel, has interrupted. Only an admin promotes a read-only server. */
export async function resumeDisbanding(context: MembershipContext): Promise<void> {
  if (context.nodeFile.get().membership?.is_disbanding !== true || context.lock.running() !== null) return;
  if (context.database.view().state !== 'writable') return;
  await context.lock.run(say('the disbanding of the cluster'), () => completeDisbanding(context));
}
