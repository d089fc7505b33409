/**
 * What a set-up, a join and a departure change in node.json (docs/joining.md). Each of them replaces the whole membership.
 * Pure functions.
 */
import type { MemberLogins } from '@proxpanel/contracts/cluster/member-keys';
import { inTurn, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';
import type { WallMs } from '../ports/clocks.ts';
import type { Membership, NodeFile } from '../ports/node-file.ts';
import type { OwnServer } from '../ports/own-server.ts';
import type { ServerKeys } from '../ports/server-keys.ts';
import { withDatabaseLogins, withNewKeys } from './member-keys.ts';
import { ownPeer, withMembership } from './membership.ts';

/** Records that this server is main of a new cluster, and its only member. `address`: where the others will reach it. */
export function withNewCluster(
  file: NodeFile,
  membership: Membership,
  made: { readonly logins: MemberLogins; readonly address: string; readonly own: OwnServer },
): NodeFile {
  // If this disk is copied, the copy may have another NODE_ADDRESS. It calls the address that is stored here, and so finds
  // out that it is a copy (docs/safety.md#copies).
  const known = { ...withDatabaseLogins(file, made.logins), address: made.address };
  const peers = [ownPeer(known, membership, made.own, 'main')];
  return { ...known, membership: { ...membership, peers }, ended_membership: null, join_script: null };
}

/** Records that the main of a new cluster could not offer TLS. */
export function withTlsLeftOff(membership: Membership, reason: Sentence): Membership {
  return { ...membership, settings: { ...membership.settings, tls: 'off' }, tls_off_reason: reason };
}

/** Takes `withNewCluster` back, because the cluster's rows could not be written. `before`: node.json before the set-up. */
export function withNewClusterUndone(file: NodeFile, before: NodeFile): NodeFile {
  return {
    ...file,
    address: before.address,
    membership: before.membership,
    cluster_database: before.cluster_database,
    panel_database: before.panel_database,
    former_logins: before.former_logins,
    ended_membership: before.ended_membership,
    join_script: before.join_script,
  };
}

/**
 * Records that main has accepted this server. Its own accounts stay valid until main's database is copied.
 *
 * @param keys the keys with which this server has asked to join.
 */
export function withClusterJoined(
  file: NodeFile,
  membership: Membership,
  { logins, keys, nowMs }: { readonly logins: MemberLogins; readonly keys: ServerKeys; readonly nowMs: WallMs },
): NodeFile {
  return {
    ...withNewKeys(withDatabaseLogins(file, logins), nowMs, keys),
    membership,
    ended_membership: null,
    join_script: null,
    accounts_from_main_since: null,
  };
}

/**
 * Returns node.json after the cluster was disbanded. Keeps the cluster secret, because main still signs its replies with it.
 * These replies tell the other servers that the cluster was disbanded.
 *
 * @param sentence tells the admin what happened. The page shows it until the next join.
 */
export function withDisbandedCluster(file: NodeFile, nowMs: WallMs, sentence: Phrase): NodeFile {
  const { membership } = file;
  return {
    ...withNewKeys(file, nowMs),
    membership: membership === null ? null : { ...membership, is_active: false },
    ended_membership: { at: new Date(nowMs).toISOString(), ...inTurn(sentence) },
    accounts_from_main_since: null,
  };
}

/** Returns node.json of a main that disbands its cluster. Until `withDisbandingDone`, the panel repeats the remaining steps. */
export function withDisbandingBegun(file: NodeFile, nowMs: WallMs, sentence: Phrase): NodeFile {
  return withMembership(withDisbandedCluster(file, nowMs, sentence), (now) => ({ ...now, is_disbanding: true }));
}

export function withDisbandingDone({ is_disbanding: _begun, ...membership }: Membership): Membership {
  return membership;
}

/**
 * Returns node.json of a secondary that begins to leave. It never becomes main of this cluster from now on, but it can still tell main.
 * Changes nothing if the cluster has ended already.
 */
export function withLeavingBegun(file: NodeFile, nowMs: WallMs, sentence: Phrase): NodeFile {
  const { membership } = file;
  if (membership?.is_active !== true) return file;
  const ended = { at: new Date(nowMs).toISOString(), ...inTurn(sentence) };
  return { ...file, membership: { ...membership, is_active: false, is_leaving: true }, ended_membership: ended };
}

/** Returns node.json after this server has left its cluster: without the secret, the other members and the script. */
export function withoutCluster(file: NodeFile, nowMs: WallMs, sentence: Phrase): NodeFile {
  return { ...withDisbandedCluster(file, nowMs, sentence), membership: null, join_script: null };
}

/** Gives a copy of a server its own id. The old id belongs to the original server (docs/safety.md#copies). */
export function withNewServerId(file: NodeFile, serverId: string): NodeFile {
  return { ...file, server_id: serverId };
}

/** Records the address that an admin has given this server. It overrides NODE_ADDRESS. */
export function withAddress(file: NodeFile, address: string): NodeFile {
  return { ...file, address };
}
