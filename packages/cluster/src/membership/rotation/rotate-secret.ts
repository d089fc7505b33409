/**
 * Replaces the cluster secret, which all members share (docs/safety.md#leavers). Each replacement is called a rotation, and
 * has a number. Main begins a rotation with one transaction. Every later step may be repeated. So if main dies, the new main
 * continues the rotation.
 */
import type { RotationGrant } from '@proxpanel/contracts/cluster/member-keys';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { requireStillMain, requireWritableMain } from '../answer-preflight.ts';
import type { MembershipContext } from '../context.ts';
import { sendSharedValues } from './hand-out.ts';
import { closeMember } from '../../state/member-keys.ts';
import type { RotationRow } from '../../ports/member-ports.ts';
import { configuredRole, otherPeers, requireMembership, slotNameOf, withMembership } from '../../state/membership.ts';
import type { Membership } from '../../ports/node-file.ts';
import type { ClusterRows } from '../../ports/ports.ts';
import { makeEvent } from '../../state/record-event.ts';
import {
  currentRotationGrant,
  fingerprintOf,
  goneNodeIds,
  isLater,
  newSharedValues,
  sharedValuesOf,
  nodeIdsWithoutNewestSecret,
  withNewestSecretConfirmed,
  withRotationReceived,
  withNextSecretInUse,
} from '../../state/shared-values.ts';

/** The sentence is for the admin who asked. */
export interface RotatedSecret extends Sentence {
  readonly secret: string;
  readonly fingerprint: string;
  /** Names of the members that did not answer. Each gets the new secret when it is back. */
  readonly waiting: readonly string[];
}

export interface RotationCause {
  readonly actor: string;
  readonly removedNodeId: number | null;
  /** Writes more rows in the transaction that begins the rotation. */
  readonly write?: (rows: ClusterRows) => Promise<void>;
  /**
   * Closes the removed server's access to main. Runs before main sends the new secret to the members, which may take time.
   */
  readonly closeDoors?: () => Promise<void>;
}

/** Replaces the cluster secret, even while other members are away. */
export async function rotateSecret(context: MembershipContext, actor: string): Promise<RotatedSecret> {
  return context.lock.run(say('a change of the secret'), () => rotateLocked(context, { actor, removedNodeId: null }));
}

/** Like `rotateSecret`, but the caller already holds the lock for operations. */
export async function rotateLocked(context: MembershipContext, cause: RotationCause): Promise<RotatedSecret> {
  const asked = requireWritableMain(context);
  requireStillMain(context, asked);
  // First finish an earlier rotation that was interrupted. Example: a rotation from secret 1 to secret 2 was interrupted,
  // and one member already uses secret 2. The next rotation would then go from secret 1 to secret 3, and this member would
  // know neither of them.
  if (asked.next_secret !== null) await continueRotation(context);
  const grant = await newGrant(context, asked, cause.removedNodeId);
  const row = await rowOf(context, grant);
  const fingerprint = fingerprintOf(grant.to.cluster_secret);
  await context.rows.transaction(async (rows) => {
    await cause.write?.(rows);
    if (cause.removedNodeId !== null) await closeMember(rows, cause.removedNodeId);
    await rows.saveRotation(row);
    const { actor } = cause;
    const message = inTurn(
      cause.removedNodeId === null
        ? say('The cluster secret is a new one: {actor} had it replaced.', { actor })
        : say('The cluster secret is a new one: a server that left knew the old one.'),
      say('A server that joins needs it; "Rotate secret" shows one.'),
    );
    const details = { fingerprint };
    await rows.appendEvents([makeEvent(context, { type: 'secret_rotated', message, actor, details })]);
  });
  // If the panel dies before the next line, it reads the new rotation from the database after its next start. If another
  // server becomes main, it reads the rotation there too.
  await context.nodeFile.update((file) => {
    requireStillMain(context, asked);
    return withRotationReceived(file, grant, context.clock.nowMs(), 'main');
  });
  await cause.closeDoors?.();
  await continueRotation(context);
  const membership = requireMembership(context.nodeFile.get());
  const waiting = otherPeers(membership).filter((peer) =>
    nodeIdsWithoutNewestSecret(membership).includes(peer.node_id),
  );
  const names = waiting.map((peer) => peer.display_name);
  const done = inTurn(
    say('The cluster secret was replaced; each server renews its own passwords.'),
    names.length === 0 ? null : sayWhoFetches(names),
  );
  return { secret: grant.to.cluster_secret, fingerprint, waiting: names, ...done };
}

function sayWhoFetches(names: readonly string[]): Sentence {
  return say(
    names.length === 1
      ? '{names} fetches it by itself when it is back.'
      : '{names} fetch it by themselves when they are back.',
    { names },
  );
}

async function newGrant(
  context: MembershipContext,
  { term }: Membership,
  removedNodeId: number | null,
): Promise<RotationGrant> {
  const newest = await context.rows.newestRotation();
  const file = context.nodeFile.get();
  const { rotation } = requireMembership(file);
  const last = newest !== null && isLater(newest, rotation) ? newest : rotation;
  const number = last.term >= term ? last.number + 1 : 1;
  return {
    term: Math.max(term, last.term),
    number,
    leaver_node_id: removedNodeId,
    gone_node_ids: goneNodeIds(file),
    by_main: true,
    from: sharedValuesOf(file),
    to: newSharedValues(),
  };
}

/**
 * Encrypts the new secret for each member that stays. Main also needs a copy: it may die before it has written the secret to
 * its own node.json.
 */
async function rowOf(context: MembershipContext, grant: RotationGrant): Promise<RotationRow> {
  const keys = context.nodeFile.get().member_keys;
  const membership = requireMembership(context.nodeFile.get());
  const sealed: Record<string, string> = {};
  const receivers = [
    { node_id: membership.node_id, public_key: keys.public_key },
    ...otherPeers(membership).filter((peer) => peer.node_id !== grant.leaver_node_id),
  ];
  for (const { node_id: nodeId, public_key: key } of receivers) {
    if (key !== undefined) sealed[String(nodeId)] = await context.seal.seal('rotation', keys, key, grant);
  }
  const { term, number, leaver_node_id: removedNodeId } = grant;
  return {
    term,
    number,
    leaver_node_id: removedNodeId,
    by_node_id: membership.node_id,
    sealed,
    is_switched: grant.from.cluster_secret === grant.to.cluster_secret,
    is_finished: false,
  };
}

/**
 * Continues a rotation on main, also one that a former main began. Sends the new secret to the members, switches to it, then
 * tells the members that main uses it. Does nothing if the rotation is complete. Does not wait for members that are away:
 * the database keeps the encrypted secret for them, and `tellMembers` tries again.
 */
export async function continueRotation(context: MembershipContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  const grant = currentRotationGrant(context.nodeFile.get());
  if (membership === null || grant === null || configuredRole(membership) !== 'main') return;
  await saveRotationRow(context, grant);
  if (membership.next_secret !== null && !waitsForOldVersion(membership)) {
    const reached = await sendSharedValues(context, grant);
    await context.nodeFile.update((file) => {
      requireStillMain(context, membership);
      if (file.membership?.next_secret !== grant.to.cluster_secret) return file;
      return withMembership(withNextSecretInUse(file), (now) => withNewestSecretConfirmed(now, reached));
    });
    await markRow(context, { is_switched: true });
    await sendSharedValues(context, { ...grant, from: grant.to }, reached);
  }
  await finishRotation(context);
}

/**
 * Returns whether the rotation must wait for a member that still runs an older version. Main has no public key of this
 * member, so it cannot send it the new secret. If main switched to the new secret, this member could never reach the cluster
 * again.
 */
export function waitsForOldVersion(membership: Membership): boolean {
  return otherPeers(membership).some((peer) => peer.public_key === undefined);
}

/**
 * Writes the rotation into the database if it is missing there. This happens after a role change: the former main had
 * sent the new secret directly to this server, and died before the row was replicated. The former main's last removals may
 * be missing for the same reason. So this function also removes the servers that have left.
 */
async function saveRotationRow(context: MembershipContext, grant: RotationGrant): Promise<void> {
  const known = await context.rows.newestRotation();
  if (grant.number === 0 || (known !== null && !isLater(grant, known))) return;
  const left = new Set(goneNodeIds(context.nodeFile.get()));
  const nodes = (await context.rows.listNodes()).filter(({ id, removed_at: at }) => at === null && left.has(id));
  // Drop the slots first, as in every removal. Otherwise replication would lock the logins in the removed server's own copy,
  // too.
  for (const node of nodes) await context.replication.dropSlot(node.slot_name ?? slotNameOf(node.id));
  const row = await rowOf(context, grant);
  await context.rows.transaction(async (rows) => {
    for (const node of nodes) {
      const at = new Date(context.clock.nowMs()).toISOString();
      await rows.patchNode(node.id, { status: 'removed', removed_at: at });
      await closeMember(rows, node.id);
      const message = say('"{name}" had left under the former main server, and is taken out here.', {
        name: node.display_name,
      });
      await rows.appendEvents([
        makeEvent(context, { type: 'node_removed', message, actor: 'system', nodeId: node.id }),
      ]);
    }
    await rows.saveRotation(row);
  });
}

async function markRow(context: MembershipContext, change: Partial<RotationRow>): Promise<void> {
  const { membership } = context.nodeFile.get();
  const row = await context.rows.newestRotation();
  if (membership === null || row === null) return;
  await context.rows.transaction(async (rows) => {
    await rows.saveRotation({ ...row, ...change });
    await rows.patchConfig({ secret_fingerprint: fingerprintOf(membership.secret) });
  });
}

/** Ends the rotation once all members use the new secret: deletes the encrypted values from the rotation's row. */
export async function finishRotation(context: MembershipContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership === null || membership.next_secret !== null || nodeIdsWithoutNewestSecret(membership).length > 0)
    return;
  const row = await context.rows.newestRotation();
  if (row === null || row.is_finished || isLater(row, membership.rotation)) return;
  await markRow(context, { is_switched: true, is_finished: true, sealed: {} });
}
