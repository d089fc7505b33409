/**
 * Main removes a node: its row, logins, slot and pg_hba line. Main also replaces the cluster secret, because the removed
 * server knows it (docs/joining.md#leaving, docs/safety.md#leavers). An admin may repeat a removal.
 */
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import { errorFields, logIfDefect } from '@proxpanel/contracts/defect';
import { Fault, messageOf, sentenceOf } from '@proxpanel/contracts/fault';
import { inTurn, say, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';
import { requireWritableMain } from './answer-preflight.ts';
import type { MembershipContext } from './context.ts';
import { forgetRemovedMember, withoutInArbiter } from '../lease/read-arbiter.ts';
import { copyMemberRows, databaseUsersOf } from '../state/member-keys.ts';
import { hbaLinesFor, isFormerMain, otherPeers, slotNameOf } from '../state/membership.ts';
import type { ClusterRows } from '../ports/ports.ts';
import { makeEvent } from '../state/record-event.ts';
import { endMainProtection } from './end-protection.ts';
import { continueRotation, rotateLocked } from './rotation/rotate-secret.ts';
import { ensureOwnLogins } from './renew-logins.ts';
import { endFormerCopy } from './end-copies.ts';

const SLOT_LIMIT_MS = 1_000;

export interface RemoveReply extends Sentence {
  readonly ok: true;
  readonly cluster_secret: string | null;
}

/**
 * Removes a node, even while other members are away. If the node was removed before, the reply says so.
 *
 * @throws Fault NODE_UNKNOWN for an id that never existed; BLOCKED for main's own id.
 */
export async function removeNode(context: MembershipContext, nodeId: number, actor: string): Promise<RemoveReply> {
  return context.lock.run(say('the removal of a node'), async () => {
    const membership = requireWritableMain(context);
    if (nodeId === membership.node_id) {
      throw new Fault('BLOCKED', 'Main cannot remove itself; promote a secondary first, or disband the cluster.');
    }
    const row = await nodeOf(context, nodeId);
    const message = say('{actor} removed "{name}".', { actor, name: row.display_name });
    const event = { type: 'node_removed', actor, message } as const;
    const secret = await withoutInArbiter(context, nodeId, () => takeOut(context, row, event)).catch(
      (error: unknown) => {
        if (!(error instanceof Fault) || error.code !== 'ARBITER_AWAY') throw error;
        const why = say('The arbiter would still let "{name}" become main. Remove it when the arbiter answers again.', {
          name: row.display_name,
        });
        throw new Fault('ARBITER_AWAY', inTurn(sentenceOf(error), why), { cause: error });
      },
    );
    const done =
      secret === null
        ? say('"{name}" had been removed before.', { name: row.display_name })
        : say(
            '"{name}" was removed: its logins are locked, its slot is dropped, its pg_hba line closed, and the cluster secret replaced.',
            { name: row.display_name },
          );
    return { ok: true, ...done, cluster_secret: secret };
  });
}

/**
 * Removes a secondary that has told main that it leaves. Here, too, main replaces the cluster secret, because the server
 * that leaves knows it.
 */
export async function acceptFarewell(
  context: MembershipContext,
  nodeId: number,
  callerNodeId: number | null,
): Promise<void> {
  if (callerNodeId !== nodeId) throw new Fault('BAD_TOKEN', 'A server may say farewell only for itself.');
  await context.lock.run(say('the farewell of a node'), async () => {
    // After a disbanding, replication continues until the former member leaves. Without this step, main would keep WAL for it
    // for ever.
    if (isFormerMain(context.nodeFile.get().membership)) {
      await endFormerCopy(context, nodeId);
      return;
    }
    requireWritableMain(context);
    const row = await nodeOf(context, nodeId);
    const message = say('"{name}" left the cluster.', { name: row.display_name });
    forgetRemovedMember(context, nodeId);
    await takeOut(context, row, { type: 'node_left', actor: row.display_name, message });
  });
}

async function nodeOf(context: MembershipContext, nodeId: number): Promise<ClusterNodeRow> {
  const row = (await context.rows.listNodes()).find((node) => node.id === nodeId);
  if (row === undefined) throw new Fault('NODE_UNKNOWN', `There is no node ${String(nodeId)} in this cluster.`);
  return row;
}

interface Leaving {
  readonly type: 'node_removed' | 'node_left';
  readonly actor: string;
  readonly message: Phrase;
}

/**
 * Removes the node's row, logins, slot and pg_hba line, and replaces the cluster secret.
 *
 * @returns the new cluster secret. null: the node was removed before, and main replaced the secret at that time.
 */
async function takeOut(context: MembershipContext, row: ClusterNodeRow, event: Leaving): Promise<string | null> {
  await dropSlotFirst(context, row);
  let secret: string | null = null;
  if (row.removed_at === null) {
    const write = async (rows: ClusterRows): Promise<void> => {
      const at = new Date(context.clock.nowMs()).toISOString();
      await rows.patchNode(row.id, { status: 'removed', removed_at: at });
      await rows.appendEvents([makeEvent(context, { ...event, nodeId: row.id, severity: 'warning' })]);
    };
    const closeDoors = (): Promise<void> => closeAccess(context, row);
    ({ secret } = await rotateLocked(context, { actor: event.actor, removedNodeId: row.id, write, closeDoors }));
  } else {
    await closeAccess(context, row);
    await continueRotation(context);
  }
  // In older versions all members shared one login. If the removed server was the last one that used this login, main can
  // lock it now.
  await ensureOwnLogins(context).catch((error: unknown) => {
    context.log.warn(errorFields(error), 'locking the shared logins failed; will retry');
  });
  context.memory.heartbeats.delete(row.id);
  context.memory.probes.delete(row.id);
  const { membership } = context.nodeFile.get();
  if (membership !== null && otherPeers(membership).length === 0) await endMainProtection(context);
  return secret;
}

/**
 * Drops the node's slot before main locks the node's logins. Otherwise replication would lock them in the node's own copy,
 * too, and the node could not sign in to its own PostgreSQL. If the node still uses its slot after 1 s, the removal
 * continues without this step.
 */
async function dropSlotFirst({ replication, memory, log }: MembershipContext, row: ClusterNodeRow): Promise<void> {
  await memory.slotChange;
  try {
    await replication.dropSlot(row.slot_name ?? slotNameOf(row.id), SLOT_LIMIT_MS);
  } catch (error) {
    if (!(error instanceof Fault) || error.code !== 'BUSY') throw error;
    log.warn(
      { node_id: row.id, reason: error.message },
      "dropping the removed server's replication slot failed: still in use; will retry",
    );
  }
}

/**
 * Ends the node's open sessions, and removes its slot, its pg_hba line and its login of Redis. The node's PostgreSQL logins
 * are locked already.
 */
async function closeAccess(context: MembershipContext, row: ClusterNodeRow): Promise<void> {
  await context.replication.endSessionsOf(databaseUsersOf(row.id));
  // The node may have held on to its slot until now.
  await context.replication.dropSlot(row.slot_name ?? slotNameOf(row.id));
  await copyMemberRows(context);
  const { membership } = context.nodeFile.get();
  if (membership !== null) await context.replication.writeHbaBlock(hbaLinesFor(membership, context.own.databaseName));
  await context.redis.ensureReplicationUsers().catch((error: unknown) => {
    logIfDefect(context.log, error, "disabling the removed server's Redis user failed; will retry");
    // The panel tries again regularly (`assertCluster`), and the page shows the fault until the login is locked.
    context.memory.standingFaults.set(
      'redis_replication',
      say('A login of Redis is not locked yet: {fault}', { fault: messageOf(error) }),
    );
  });
}
