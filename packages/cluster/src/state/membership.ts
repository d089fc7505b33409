/** Reads and changes what node.json says of the cluster. Pure functions, except that some throw faults. */
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import type { Role } from '@proxpanel/contracts/roles';
import { Fault } from '@proxpanel/contracts/fault';
import { trustedSecrets } from '../ports/cluster-secrets.ts';
import type { Membership, NodeFile } from '../ports/node-file.ts';
import type { NodeFilePort } from '../ports/ports.ts';
import { apiUrlAt, RADIUS_ROLE, type OwnServer } from '../ports/own-server.ts';
import type { PeerTarget } from '../ports/peer-ports.ts';
import type { StandbySource } from '../ports/postgres-ports.ts';

/**
 * Returns the configured role: what node.json says, without asking the database. After a disband every server is standalone.
 */
export function configuredRole(membership: Membership | null): Role {
  if (membership?.is_active !== true) return 'standalone';
  return membership.main_node_id === membership.node_id ? 'main' : 'secondary';
}

/** Returns whether both name the same member of the same cluster, or both are null. */
export function isSameMembership(one: Membership | null, other: Membership | null): boolean {
  return one?.cluster_id === other?.cluster_id && one?.node_id === other?.node_id;
}

/** Returns whether this server was main of a cluster that was disbanded. */
export function isFormerMain(membership: Membership | null): boolean {
  return membership?.is_active === false && membership.main_node_id === membership.node_id;
}

/** A new member's state for role changes: nothing is promised, granted, held or lost. */
export const initialChangeState = {
  awaits_copy: false,
  hold: null,
  last_failover: null,
  promise: null,
  handover: null,
  lease: null,
  taken_term: 0,
  main_term: 0,
  arbiter_override: null,
  divergence: null,
  unproved: null,
  proved_line: null,
  attached: null,
  mains_end: null,
  own_end: null,
  mains_version: null,
  durability: null,
  fence: null,
} as const satisfies Partial<Membership>;

/** Returns the membership of an active cluster. Throws NOT_CONFIGURED if there is none. */
export function requireMembership(file: NodeFile): Membership {
  if (file.membership?.is_active !== true) {
    throw new Fault('NOT_CONFIGURED', 'This server belongs to no cluster.');
  }
  return file.membership;
}

/**
 * Returns node.json with this change of the membership. Returns its argument if `change` does, or if this server is in no
 * cluster.
 */
export function withMembership(file: NodeFile, change: (membership: Membership) => Membership): NodeFile {
  if (file.membership === null) return file;
  const membership = change(file.membership);
  return membership === file.membership ? file : { ...file, membership };
}

export function peerById(membership: Membership, nodeId: number): Peer | null {
  return membership.peers.find((peer) => peer.node_id === nodeId) ?? null;
}

export function mainPeer(membership: Membership): Peer | null {
  return peerById(membership, membership.main_node_id);
}

/** Returns whether main is a server that this one had removed, without the others hearing of it (docs/safety.md#leavers). */
export function isMainRemoved({ removed_nodes: removed, main_node_id: mainId }: Membership): boolean {
  return removed.some(({ node_id: nodeId }) => nodeId === mainId);
}

/** Returns all members except this server and the removed ones. */
export function otherPeers(membership: Membership): Peer[] {
  return membership.peers.filter((peer) => peer.node_id !== membership.node_id && peer.status !== 'removed');
}

export function targetOf(membership: Membership, peer: Peer): PeerTarget {
  return {
    apiUrl: peer.api_url,
    nodeId: peer.node_id,
    clusterId: membership.cluster_id,
    secret: membership.secret,
    nextSecret: membership.next_secret,
    issuer: `node:${String(membership.node_id)}`,
  };
}

/**
 * Returns this server's standing (whether its data are a copy of main's), in words that every version of the panel knows.
 * `fenced`: the panel stopped writes here, and has not compared this server with main since.
 */
export function standingOf(membership: Membership): 'following' | 'fenced' | 'diverged' {
  if (membership.divergence !== null) return 'diverged';
  return membership.fence === null && membership.unproved === null ? 'following' : 'fenced';
}

/**
 * Returns whether an earlier check allowed this server to follow the main that node.json names. False if this server took
 * writes after that check, or may have: it must first be compared with main.
 */
export function isAttached(membership: Membership): boolean {
  const { attached, main_node_id: mainNodeId, term } = membership;
  return standingOf(membership) === 'following' && attached?.main_node_id === mainNodeId && attached.term === term;
}

/**
 * Returns whether this server has a copy of main's database that was never compared with main. Main may have died while this
 * server copied the database.
 */
export function isUncomparedCopy({ attached, slot_name: slotName }: Membership): boolean {
  return attached === null && slotName !== null;
}

/** Returns the present main and term, as `attached` stores them. */
export function attachedTo({ main_node_id: mainNodeId, term }: Membership): NonNullable<Membership['attached']> {
  return { main_node_id: mainNodeId, term };
}

/**
 * Called after a finished clone. Forgets what was known of the old database. The new copy must first be compared with main.
 */
export function withNewCopy(membership: Membership): Membership {
  return { ...membership, attached: null, unproved: null, proved_line: null };
}

export function slotNameOf(nodeId: number): string {
  return `replica_${String(nodeId)}`;
}

/** Says whether the cluster has made this slot. The panel never changes another one. */
export function isOwnSlot(name: string): boolean {
  return /^replica_\d+$/.test(name);
}

export function applicationNameOf(nodeId: number): string {
  return `node_${String(nodeId)}`;
}

/** Returns null if this server is main itself, or does not know its main. */
export function standbySourceOf(membership: Membership): StandbySource | null {
  const main = mainPeer(membership);
  return main === null || main.node_id === membership.node_id ? null : sourceAt(membership, main);
}

/** Returns how this server's replication connects to a member. */
export function sourceAt(membership: Membership, peer: Peer): StandbySource {
  const { settings, secret } = membership;
  return {
    host: peer.address,
    port: peer.postgres_port,
    nodeId: membership.node_id,
    slotName: membership.slot_name ?? slotNameOf(membership.node_id),
    login: membership.replication,
    ...(settings.tls === 'off' || settings.tls === 'ending'
      ? {}
      : { tls: { secret, trustedSecrets: trustedSecrets(membership), isRequired: settings.tls === 'on' } }),
  };
}

/** Turns a node's database row into its entry in the list of members. */
export function peerOfRow(row: ClusterNodeRow, known: Peer | null): Peer {
  return {
    node_id: row.id,
    server_id: row.server_id,
    display_name: row.display_name,
    role: row.role,
    status: row.status,
    address: row.address,
    api_url: row.api_url,
    postgres_port: row.postgres_port,
    redis_port: row.redis_port,
    ...seenAddressAndKeyOf(known, row),
  };
}

/**
 * Returns the two facts that are not in the peer's row, and that other members do not send: the address from which the peer
 * connects, and its key.
 */
export function seenAddressAndKeyOf(
  known: Peer | null,
  now: Pick<ClusterNodeRow, 'address' | 'role'>,
): Pick<Peer, 'seen_address' | 'public_key'> {
  // Main sends no heartbeats, so nothing else would take its former address out of pg_hba.conf.
  const seen = now.role === 'main' && now.address !== known?.address ? undefined : known?.seen_address;
  const key = known?.public_key;
  return { ...(seen === undefined ? {} : { seen_address: seen }), ...(key === undefined ? {} : { public_key: key }) };
}

/** Returns this server's own entry in the list of members, as it sends the entry to the others. */
export function ownPeer(file: NodeFile, membership: Membership, own: OwnServer, role: 'main' | 'secondary'): Peer {
  const address = file.address ?? own.address;
  return {
    node_id: membership.node_id,
    server_id: file.server_id,
    display_name: membership.display_name,
    role,
    status: 'online',
    address,
    api_url: apiUrlAt(own, address),
    postgres_port: own.postgresPort,
    redis_port: own.redisPort,
    public_key: file.member_keys.public_key,
  };
}

/** Returns the address and ports at which the other servers reach this server now. */
export function ownEndpoints({ nodeFile, own }: { nodeFile: NodeFilePort; own: OwnServer }) {
  const address = nodeFile.get().address ?? own.address;
  return {
    address,
    api_url: apiUrlAt(own, address),
    postgres_port: own.postgresPort,
    redis_port: own.redisPort,
  };
}

/** Returns main's address. A standalone server, and a secondary that does not know its main, return their own address. */
export function addressOfMain(parts: { readonly nodeFile: NodeFilePort; readonly own: OwnServer }): string {
  const { membership } = parts.nodeFile.get();
  const main = membership !== null && configuredRole(membership) === 'secondary' ? mainPeer(membership) : null;
  return main?.address ?? ownEndpoints(parts).address;
}

/** Returns the peers, ordered by node id. `peer` replaces its earlier entry, or is added. */
export function withPeer(peers: readonly Peer[], peer: Peer): Peer[] {
  const others = peers.filter((candidate) => candidate.node_id !== peer.node_id);
  return [...others, peer].sort((left, right) => left.node_id - right.node_id);
}

/**
 * Returns the membership with another list of members. This server takes its own name from the list too, because an admin
 * may have renamed it on main.
 */
export function withPeers(membership: Membership, peers: Peer[]): Membership {
  const self = peers.find((peer) => peer.node_id === membership.node_id);
  return { ...membership, peers, display_name: self?.display_name ?? membership.display_name };
}

/** Returns the membership with another main. Also corrects the role of each peer. */
export function withMain(membership: Membership, mainNodeId: number, term: number): Membership {
  const peers = membership.peers.map((peer): Peer => ({
    ...peer,
    role: peer.node_id === mainNodeId ? 'main' : 'secondary',
  }));
  return {
    ...membership,
    main_node_id: mainNodeId,
    main_term: term,
    term: Math.max(term, membership.term),
    peers,
  };
}

/**
 * Returns the lines of pg_hba.conf for every other member. They let its replication, its pg_rewind and its FreeRADIUS
 * connect, and only with TLS if that is on. FreeRADIUS sends the routers' accounting data to the present main
 * (docs/joining.md#pg_hbaconf, docs/joining.md#what-postgresql-does-not-replicate, docs/safety.md#signatures).
 *
 * @param database the name of the panel's database, from DATABASE_URL.
 */
export function hbaLinesFor(membership: Membership, database: string): string[] {
  const lines = otherPeers(membership).flatMap((peer) =>
    [...new Set([peer.seen_address ?? peer.address, peer.address])].flatMap((address) =>
      hbaLinesOf(address, database, membership.settings.tls === 'on'),
    ),
  );
  return [...new Set(lines)];
}

/** `+replicator` means all logins in the group `replicator`. Each member has its own logins in this group. */
export function hbaLinesOf(address: string, database: string, needsTls = false): string[] {
  const source = hbaSource(address);
  // In quotes, a name such as "all" is not a keyword.
  const quoted = `"${database.replaceAll('"', '""')}"`;
  const logins = ['replication +replicator', 'postgres +replicator', `${quoted} ${RADIUS_ROLE}`];
  return logins.flatMap((login) =>
    needsTls
      ? // A line of the admin below may let everybody in. So a connection without TLS must be refused here.
        [`hostssl ${login} ${source} scram-sha-256`, `hostnossl ${login} ${source} reject`]
      : [`host ${login} ${source} scram-sha-256`],
  );
}

function hbaSource(address: string): string {
  if (/^\d{1,3}(\.\d{1,3}){3}$/.test(address)) return `${address}/32`;
  if (address.includes(':')) return `${address}/128`;
  // A host name is allowed in pg_hba and is looked up at each connection.
  return address;
}

/** During this time, a removed node gets only one answer from this server: a signed 410 (docs/joining.md#leaving). */
export const REMOVED_KEY_LIFETIME_MS = 30 * 24 * 3_600_000;
