/**
 * Main disbands the cluster. Every server keeps its data, and replication continues until an admin ends it
 * (docs/joining.md#leaving).
 */
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { sqlCommand } from '@proxpanel/contracts/messages/host-commands';
import { requireStillMain, requireWritableMain } from './answer-preflight.ts';
import { withDisbandingBegun } from '../state/begin-and-end.ts';
import type { MembershipContext } from './context.ts';
import { otherPeers } from '../state/membership.ts';
import { makeEvent } from '../state/record-event.ts';
import { completeDisbanding } from './end-protection.ts';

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
    await context.nodeFile
      .update((file) => {
        // A main that was replaced meanwhile must stay read-only.
        requireStillMain(context, membership, file);
        return withDisbandingBegun(file, context.clock.nowMs(), sentence);
      })
      .catch(async (error: unknown) => {
        // If this fails too, the panel's loop repeats it.
        if (context.roles.view().writesAllowed) await Promise.allSettled([markActive(context)]);
        throw error;
      });
    // Call this only after node.json says that the cluster is inactive. Before that, the panel's loops would restore
    // everything that this call removes.
    await completeDisbanding(context);
    const { slots } = await context.replication.positions();
    const ours = slots.filter((slot) => /^replica_\d+$/.test(slot.name));
    const wasAlone = ours.length === 0 && otherPeers(membership).length === 0;
    return {
      ok: true,
      ...(wasAlone
        ? sentence
        : say(
            'The cluster is disbanded. The other servers still copy this one: press Leave Cluster on the page of each of them.',
          )),
      slots: ours.map((slot) => ({
        slot_name: slot.name,
        drop_command: sqlCommand(context.own.commands, `SELECT pg_drop_replication_slot('${slot.name}')`),
      })),
    };
  });
}

/** On main: rolls back the row of a disbanding that failed before node.json. Because of it, the secondary would not take over. */
export async function undoFailedDisbanding(context: MembershipContext): Promise<void> {
  const config = await context.rows.readConfig();
  const { membership } = context.nodeFile.get();
  if (config?.is_active !== false || membership?.is_active !== true) return;
  if (config.cluster_id !== membership.cluster_id || context.lock.running() !== null) return;
  await context.lock.run(say('the disbanding of the cluster'), () => markActive(context));
}

async function markActive(context: MembershipContext): Promise<void> {
  await context.rows.transaction((rows) => rows.patchConfig({ is_active: true, role: 'main' }));
}
