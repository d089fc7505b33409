/**
 * Changes the list of members in node.json, and the settings of the cluster. Main keeps both, and its replies to heartbeats
 * bring them to the other members. Pure functions.
 */
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import type { HeartbeatReply, Peer } from '@proxpanel/contracts/cluster/peer';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { Membership } from '../ports/node-file.ts';
import { withoutFormerMain } from './absences.ts';
import { peerById, peerOfRow, seenAddressAndKeyOf, withPeer, withPeers } from './membership.ts';
import { isLater } from './shared-values.ts';

/** Main: lists a server that joins. If it was removed before, it is a member again. */
export function withJoinedMember(membership: Membership, row: ClusterNodeRow, seenAddress: string): Membership {
  const peer = { ...peerOfRow(row, peerById(membership, row.id)), seen_address: seenAddress };
  return {
    ...withoutFormerMain(membership),
    peers: withPeer(membership.peers, peer),
    removed_nodes: membership.removed_nodes.filter((removed) => removed.node_id !== row.id),
  };
}

/** Main: records the address from which a member connects. Changes nothing if the member was removed. */
export function withSeenAddress(membership: Membership, nodeId: number, seenAddress: string): Membership {
  const peer = peerById(membership, nodeId);
  if (peer === null) return membership;
  return { ...membership, peers: withPeer(membership.peers, { ...peer, seen_address: seenAddress }) };
}

/** Main: takes over the list from the table of nodes. Returns its argument if the list is the same. */
export function withNodeRows(membership: Membership, rows: readonly ClusterNodeRow[]): Membership {
  // A new main may know from node.json that a server was removed, although its database does not say so yet.
  const left = new Set(membership.removed_nodes.map((removed) => removed.node_id));
  const peers = rows
    .filter((row) => row.removed_at === null && !left.has(row.id))
    .map((row) => peerOfRow(row, peerById(membership, row.id)));
  const next = withPeers(membership, peers);
  return JSON.stringify(next) === JSON.stringify(membership) ? membership : next;
}

/** Main: gives a member another name. Returns its argument if the member has this name already. */
export function withName(membership: Membership, nodeId: number, name: string): Membership {
  const peer = peerById(membership, nodeId);
  if (peer === null || peer.display_name === name) return membership;
  return withPeers(membership, withPeer(membership.peers, { ...peer, display_name: name }));
}

/** Main: records the settings that an admin has changed. */
export function withSettings(membership: Membership, settings: ClusterSettings): Membership {
  if (settings.tls === 'off') return { ...membership, settings };
  const { tls_off_reason: _outdated, ...others } = membership;
  return { ...others, settings };
}

/**
 * Secondary: takes over the settings and the list of members from main's reply to a heartbeat. Returns its argument if both
 * are the same, or if this server has become main since it sent the heartbeat.
 */
export function withMainsReply(membership: Membership, reply: HeartbeatReply): Membership {
  if (membership.main_node_id === membership.node_id) return membership;
  const { peers, removed_nodes: removed } = membersOf(reply, membership);
  const next = { ...withSettings(withPeers(membership, peers), reply.settings), removed_nodes: removed };
  // Write node.json only if something has changed, because each write waits for the disk (fsync).
  return JSON.stringify(next) === JSON.stringify(membership) ? membership : next;
}

/**
 * Returns the members as main lists them. Exception: this server may know of a removal that main does not know yet. Then
 * main's list still contains the removed server, and this function leaves it out.
 */
function membersOf(reply: HeartbeatReply, now: Membership): Pick<Membership, 'peers' | 'removed_nodes'> {
  const { peers, removed_nodes: removed } = now;
  if (reply.peers === null) return { peers, removed_nodes: removed };
  const listed = reply.peers.map((peer) => withKnownKey(peer, peerById(now, peer.node_id)));
  if (reply.rotation_id !== undefined && isLater(now.rotation, reply.rotation_id)) {
    return {
      peers: listed.filter((peer) => !removed.some((one) => one.node_id === peer.node_id)),
      removed_nodes: removed,
    };
  }
  return {
    peers: listed,
    removed_nodes: removed.filter((one) => !listed.some((peer) => peer.node_id === one.node_id)),
  };
}

/**
 * Keeps the member's public key that this server already knows. Uses the key in main's list only if this server does not
 * know a key of this member yet. Only the rows of this server's own database may replace a known key.
 */
function withKnownKey(peer: Peer, known: Peer | null): Peer {
  return known?.public_key === undefined ? peer : { ...peer, public_key: known.public_key };
}

/**
 * Records the entry that main has sent of itself, for example with a new address. Changes nothing if node.json names another
 * server as main.
 */
export function withMainsEntry(membership: Membership, main: Peer): Membership {
  if (membership.main_node_id !== main.node_id) return membership;
  const peer = { ...main, ...seenAddressAndKeyOf(peerById(membership, main.node_id), main) };
  return { ...membership, peers: withPeer(membership.peers, peer) };
}

/** Secondary: takes main's URL from main's row. Returns its argument if the URL is the same, or the row is another server's. */
export function withMainsUrl(membership: Membership, rows: readonly ClusterNodeRow[]): Membership {
  const main = peerById(membership, membership.main_node_id);
  const row = rows.find(({ server_id: serverId, role }) => serverId === main?.server_id && role === 'main');
  if (main === null || row === undefined || row.api_url === main.api_url) return membership;
  return withMainsEntry(membership, { ...main, api_url: row.api_url });
}
