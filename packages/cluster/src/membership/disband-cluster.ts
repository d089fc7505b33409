/**
 * Main disbands the cluster. Every server keeps its data, and replication continues until an admin ends it
 * (docs/joining.md#leaving).
 */
import { say, type Sentence } from '@proxpanel/failover/say';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { sqlCommand } from '@proxpanel/contracts/host-commands';
import { requireWritableMain } from './answer-preflight.ts';
import { withDisbandedCluster } from '../state/begin-and-end.ts';
import type { MembershipContext } from './context.ts';
import { gateCodesOfTick } from '../state/gate.ts';
import { makeEvent } from '../state/record-event.ts';
import { releaseLease } from '../lease/hold-lease.ts';

export interface DisbandReply extends Sentence {
  readonly ok: true;
  readonly slots: { slot_name: string; drop_command: string }[];
}

/**
 * Disbands the cluster.
 *
 * @returns a sentence, and the slots that are left, each with the command that drops it.
 * @throws Fault NOT_CONFIGURED if the cluster is disbanded already: a second call changes nothing.
 */
export async function disbandCluster(context: MembershipContext, actor: string): Promise<DisbandReply> {
  return context.lock.run(say('the disbanding of the cluster'), async () => {
    const membership = requireWritableMain(context);
    await context.rows.transaction(async (rows) => {
      // The row in cluster_config is missing if the set-up of the cluster stopped before its commit. An admin must be able
      // to disband this cluster, too.
      if ((await rows.readConfig()) !== null) await rows.patchConfig({ is_active: false, role: 'standalone' });
      const message = say('{actor} disbanded the cluster.', { actor });
      const input = {
        type: 'cluster_disbanded',
        message,
        actor,
        severity: 'warning',
        nodeId: membership.node_id,
      } as const;
      await rows.appendEvents([makeEvent(context, input)]);
    });
    // The secret stays in node.json, marked inactive. Main signs its replies with this secret, and these replies tell the
    // secondaries that the cluster is disbanded.
    const sentence = say('The cluster was disbanded. This server is standalone and keeps all its data.');
    await context.nodeFile.update((file) => withDisbandedCluster(file, context.clock.nowMs(), sentence));
    // Call this only after node.json says that the cluster is inactive. Before that, the panel's loops would restore
    // everything that this call removes.
    await endMainProtection(context);
    // The panel's loop decides nothing for a standalone server. So it would never open a gate that it has shut.
    context.roles.openGate(...gateCodesOfTick);
    // From now on, these times say which of the former members has gone (`lockEndedCopies`).
    context.memory.idleSlots.clear();
    const { slots } = await context.replication.positions();
    const ours = slots.filter((slot) => /^replica_\d+$/.test(slot.name));
    return {
      ok: true,
      ...say(
        'The cluster is disbanded. The other servers still copy this one: press Leave Cluster on the page of each of them.',
      ),
      slots: ours.map((slot) => ({
        slot_name: slot.name,
        drop_command: sqlCommand(context.own.commands, `SELECT pg_drop_replication_slot('${slot.name}')`),
      })),
    };
  });
}

const FAULT_NAME = 'stand_down';

/**
 * Ends main's protection against a second main. Called after the cluster was disbanded, or after the last secondary has
 * left. Then no other server can take over, so main must not become read-only by itself any more
 * (docs/safety.md#fail-safe). May be repeated.
 *
 * - Stops the guard, a small process that makes main's database read-only at a deadline.
 * - Removes standby.signal, so that PostgreSQL starts writable.
 * - Switches synchronous replication off, so that commits do not wait for a standby any more.
 * - Ends the lease, and deletes the cluster's data from the arbiter.
 *
 * If a step fails, the others still run, and the page shows the fault. For example, a guard that still runs would make a
 * healthy server read-only.
 */
export async function endMainProtection(context: MembershipContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  const leaseId = context.memory.lease?.leaseId ?? membership?.lease?.lease_id ?? null;
  const clusterId = membership?.cluster_id ?? null;
  const steps: (() => Promise<void>)[] = [
    () => context.guard.stop(),
    () => context.replication.removeStandbySignal(),
    async () => void (await context.replication.clearStandbySource()),
    () => context.replication.setSynchronousNodes([]),
  ];
  if (context.arbiter.configured) {
    if (leaseId !== null && clusterId !== null) steps.push(() => context.arbiter.forgetCluster(clusterId, leaseId));
    steps.push(() => releaseLease(context));
  }
  const faults: string[] = [];
  for (const step of steps) {
    try {
      await step();
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      faults.push(messageOf(error));
    }
  }
  context.memory.standbySignal = null;
  context.memory.guardDeadlineMs = null;
  context.memory.guardAlive = null;
  if (faults.length === 0) context.memory.standingFaults.delete(FAULT_NAME);
  else context.memory.standingFaults.set(FAULT_NAME, `Not everything of the cluster was ended: ${faults.join(' ')}`);
}
