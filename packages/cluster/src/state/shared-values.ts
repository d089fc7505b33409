/**
 * The secret values that all members share, as node.json keeps them. At present there is only one: the cluster secret, with
 * which servers sign their calls. A change of this secret is a rotation. All members get the new secret before any server
 * signs with it. So if main changes during a rotation, all members still accept the new main's calls
 * (docs/safety.md#leavers). Pure functions.
 */
import { createHash, randomBytes } from 'node:crypto';
import type { RotationGrant, SharedValues } from '@proxpanel/contracts/cluster/member-keys';
import type { RotationId } from '@proxpanel/contracts/cluster/signed-calls';
import type { WallMs } from '../ports/clocks.ts';
import { configuredRole, otherPeers, REMOVED_KEY_LIFETIME_MS } from './membership.ts';
import { formerSecrets } from '../ports/cluster-secrets.ts';
import type { Membership, NodeFile } from '../ports/node-file.ts';

/**
 * Limit for the list of removed node ids. The list is encrypted together with the secret, and the encrypted text has to stay
 * short.
 */
const MAXIMUM_GONE_IDS = 100;

export function newSharedValues(): SharedValues {
  return { cluster_secret: randomBytes(32).toString('hex') };
}

/** Makes the fingerprint (SHA-256) of a secret. The fingerprint may be shown, the secret may not. */
export function fingerprintOf(secret: string): string {
  return createHash('sha256').update(secret).digest('hex');
}

export function sharedValuesOf(file: NodeFile): SharedValues {
  return { cluster_secret: file.membership?.secret ?? '' };
}

export function isLater(left: RotationId, right: RotationId): boolean {
  return left.term === right.term ? left.number > right.number : left.term > right.term;
}

/**
 * Returns the rotation with which this server compares a new rotation from `giver`. The server accepts the new one only if
 * it is later. A secondary compares a rotation from main only with main's last rotation. So main can replace a rotation that
 * another member passed on.
 */
export function newestRotationFrom(membership: Membership, giver: Giver): RotationId {
  const { rotation } = membership;
  const isOverruled = giver === 'main' && configuredRole(membership) === 'secondary';
  return isOverruled ? (rotation.mains_last ?? rotation) : rotation;
}

/**
 * The sender of a rotation. `main`: main sent the rotation, or this server read it from its own database. `member`: another
 * member, which passed the rotation on.
 */
export type Giver = 'main' | 'member';

/**
 * Returns node.json after this server has received a rotation. From then on the server accepts the next secret, and refuses
 * the members that were removed. May be repeated; an older rotation changes nothing.
 */
export function withRotationReceived(file: NodeFile, grant: RotationGrant, nowMs: WallMs, giver: Giver): NodeFile {
  const { membership } = file;
  if (membership === null || isLater(newestRotationFrom(membership, giver), grant)) return file;
  const isSwitched = grant.from.cluster_secret === grant.to.cluster_secret;
  if (!isLater(grant, newestRotationFrom(membership, giver)) || hasRotation(membership, grant)) {
    const known = giver === 'main' ? { ...file, membership: withRotationConfirmedByMain(membership) } : file;
    // Only main decides when servers begin to sign with the next secret. So main ignores what another member says about
    // this: that member may not know of a removal, and may pass on false values from the removed server.
    return isSwitched && configuredRole(membership) !== 'main' ? withNextSecretInUse(known) : known;
  }
  const { term, number, leaver_node_id: removedNodeId } = grant;
  // Also record a server that this server never listed. It may have joined a moment ago. An older reply of main, or an older
  // row of the database, may still name it as a member.
  const gone = removedNodeId === null ? grant.gone_node_ids : [...grant.gone_node_ids, removedNodeId];
  const remaining = gone.reduce((known, id) => withoutMember(known, id, nowMs), membership);
  const known: NodeFile = {
    ...file,
    membership: {
      ...remaining,
      rotation: {
        term,
        number,
        leaver_node_id: removedNodeId,
        ...(giver === 'main' ? {} : { mains_last: newestRotationFrom(membership, 'main') }),
      },
      renewal: removedNodeId === null ? 'due' : remaining.renewal,
    },
  };
  // This server may have missed the previous rotation. Then it does not know the present secret either, so store both
  // secrets.
  const now = withValues(known, grant.from);
  if (isSwitched || now.membership === null) return now;
  return { ...now, membership: { ...now.membership, next_secret: grant.to.cluster_secret } };
}

/** Returns whether this server already has the values of this rotation, because a member passed them on before. */
function hasRotation(
  { rotation, next_secret: next, secret }: Membership,
  { term, number, to }: RotationGrant,
): boolean {
  return rotation.term === term && rotation.number === number && to.cluster_secret === (next ?? secret);
}

/**
 * Called when main itself sends a rotation that another member has passed on before. From then on this rotation counts as
 * one from main.
 */
function withRotationConfirmedByMain(membership: Membership): Membership {
  const { mains_last: _, ...rotation } = membership.rotation;
  return { ...membership, rotation };
}

/** Makes this server sign with the next secret from now on. Changes nothing if there is no next secret. */
export function withNextSecretInUse(file: NodeFile): NodeFile {
  const next = file.membership?.next_secret ?? null;
  return next === null ? file : withValues(file, { cluster_secret: next });
}

function withValues(file: NodeFile, values: SharedValues): NodeFile {
  const { membership } = file;
  if (membership === null) return file;
  if (membership.secret === values.cluster_secret) {
    // A next secret that was distributed but never used is no longer valid.
    return { ...file, membership: { ...membership, next_secret: null } };
  }
  const waiting = otherPeers(membership).map((peer) => peer.node_id);
  return {
    ...file,
    membership: {
      ...membership,
      secret: values.cluster_secret,
      next_secret: null,
      previous_secret: waiting.length === 0 ? null : { secret: membership.secret, waiting_node_ids: waiting },
      earlier_secrets: formerSecrets(membership),
    },
  };
}

/** Records that these members have the newest secret. From then on this server accepts no earlier secret from them. */
export function withNewestSecretConfirmed(membership: Membership, nodeIds: readonly number[]): Membership {
  const { previous_secret: previous, earlier_secrets: earlier } = membership;
  const [first, ...others] = [previous, ...earlier].map((known) => {
    const waiting = known?.waiting_node_ids.filter((id) => !nodeIds.includes(id)) ?? [];
    return known === null || waiting.length === 0 ? null : { ...known, waiting_node_ids: waiting };
  });
  return { ...membership, previous_secret: first ?? null, earlier_secrets: others.filter((known) => known !== null) };
}

/** Records that every member has the newest secret, because main has finished its rotation. */
export function withNobodyWaiting(membership: Membership): Membership {
  return withRotationConfirmedByMain(withNewestSecretConfirmed(membership, nodeIdsWithoutNewestSecret(membership)));
}

/**
 * Removes a member from the list. Keeps the secret that the removed server knows. This server needs it only to sign the
 * message about the removal, so that the removed server accepts the message (docs/joining.md#leaving).
 */
export function withoutMember(membership: Membership, nodeId: number, nowMs: WallMs): Membership {
  const others = membership.removed_nodes.filter(
    (removed) => removed.node_id !== nodeId && Date.parse(removed.until) > nowMs,
  );
  // If the node was removed before, keep the secret from that first removal. Otherwise keep the oldest secret that the node
  // may know: it may have missed the rotations after that.
  const known = membership.removed_nodes.find((removed) => removed.node_id === nodeId);
  const [secret = membership.secret] = secretsKnownTo(membership, nodeId);
  const until = new Date(nowMs + REMOVED_KEY_LIFETIME_MS).toISOString();
  return withNewestSecretConfirmed(
    {
      ...membership,
      peers: membership.peers.filter((peer) => peer.node_id !== nodeId),
      removed_nodes: [...others, known ?? { node_id: nodeId, secret, until }],
    },
    [nodeId],
  );
}

/**
 * Returns the secrets that this member may know, oldest first: the secret that it had at the last contact, and all later
 * secrets.
 */
export function secretsKnownTo(membership: Membership, id: number): string[] {
  const awaited = formerSecrets(membership).filter((known) => known.waiting_node_ids.includes(id));
  return [...awaited.map(({ secret }) => secret).toReversed(), membership.secret];
}

/** Returns the members that have not fetched the newest secret. */
export function nodeIdsWithoutNewestSecret(membership: Membership): number[] {
  return [...new Set(formerSecrets(membership).flatMap((known) => known.waiting_node_ids))];
}

/**
 * Returns the newest shared values, for a member that missed a rotation. Returns null if this server belongs to no cluster.
 */
export function currentRotationGrant(file: NodeFile): RotationGrant | null {
  const { membership } = file;
  if (membership === null) return null;
  const { term, number, leaver_node_id: removedNodeId } = membership.rotation;
  const from = sharedValuesOf(file);
  const by = { by_main: configuredRole(membership) === 'main' };
  const known = { ...by, term, number, leaver_node_id: removedNodeId, gone_node_ids: goneNodeIds(file), from };
  return { ...known, to: membership.next_secret === null ? from : { cluster_secret: membership.next_secret } };
}

/** Returns the node ids of the servers that have left, the newest ones. */
export function goneNodeIds({ membership }: NodeFile): number[] {
  return (membership?.removed_nodes ?? []).map((removed) => removed.node_id).slice(-MAXIMUM_GONE_IDS);
}
