/**
 * The keys and logins of the members, and of this server (docs/safety.md#leavers). Each member's own logins exist twice
 * (`a` and `b`), so that one can be renewed while the other is in use. The database has the members' keys and Redis users
 * in rows, and node.json has a copy.
 */
import { createHash, randomBytes } from 'node:crypto';
import type { MemberLogins } from '@proxpanel/contracts/cluster/member-keys';
import type { Login } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import { LOCAL_ADMIN_MS, SESSION_LIFETIME_MS } from '@proxpanel/contracts/accounts/session-lifetimes';
import type { StateContext } from './context.ts';
import type { MemberRow } from '../ports/member-ports.ts';
import type { Membership, NodeFile } from '../ports/node-file.ts';
import type { ClusterRows } from '../ports/ports.ts';
import type { WallMs } from '../ports/clocks.ts';
import { makeServerKeys } from '../ports/server-keys.ts';
import { withNewCopy } from './membership.ts';

export type LoginHalf = 'a' | 'b';
const letters: readonly LoginHalf[] = ['a', 'b'];

export const otherHalf = (letter: LoginHalf): LoginHalf => (letter === 'a' ? 'b' : 'a');

/** The first part of each login's name. In older versions, all members shared logins with exactly these names. */
const baseNames = {
  replication: 'replicator',
  redis_replication: 'proxpanel_replica',
  cluster_database: 'proxpanel_cluster',
  panel_database: 'proxpanel_panel',
} as const satisfies Record<keyof MemberLogins, string>;

export const sharedDatabaseUsers = [
  baseNames.replication,
  baseNames.cluster_database,
  baseNames.panel_database,
] as const;
export const sharedRedisUser = baseNames.redis_replication;
/** Node id of the row for the logins that all members shared in former versions. No member has this id. */
export const SHARED_ROW_ID = 0;

const userOf = (base: string, nodeId: number, letter: LoginHalf): string => `${base}_${String(nodeId)}_${letter}`;

/** Makes one of the two sets of logins of a member (`a` or `b`), with new passwords. */
export function makeLogins(nodeId: number, letter: LoginHalf): MemberLogins {
  const login = (base: string): Login => ({
    user: userOf(base, nodeId, letter),
    password: randomBytes(24).toString('base64url'),
  });
  return {
    replication: login(baseNames.replication),
    redis_replication: login(baseNames.redis_replication),
    cluster_database: login(baseNames.cluster_database),
    panel_database: login(baseNames.panel_database),
  };
}

/** A member has two sets of logins. Returns the set that it uses now; null: it uses the logins that all members share. */
export function loginHalfOf(nodeId: number, replication: Login): LoginHalf | null {
  return letters.find((letter) => replication.user === userOf(baseNames.replication, nodeId, letter)) ?? null;
}

export function databaseUsersOf(nodeId: number, of: readonly LoginHalf[] = letters): string[] {
  const bases = [baseNames.replication, baseNames.cluster_database, baseNames.panel_database];
  return of.flatMap((letter) => bases.map((base) => userOf(base, nodeId, letter)));
}

export function redisUserOf(nodeId: number, letter: LoginHalf): string {
  return userOf(baseNames.redis_replication, nodeId, letter);
}

/**
 * Returns the SHA-256 of the password, as Redis stores it. Our passwords are random, so nobody can guess one from its hash.
 */
export function redisVerifierOf(login: Login): Record<string, string> {
  return { [login.user]: createHash('sha256').update(login.password).digest('hex') };
}

const KEPT_FORMER_LOGINS = 3;

type Parts = Pick<StateContext, 'nodeFile' | 'rows'>;

/**
 * Creates the given logins for a member and writes the member's row, in the caller's transaction. Throws NODE_REMOVED if the
 * member is being removed at this moment. A removal writes the same row. So this function writes the row first, and one of
 * the two transactions has to wait.
 */
export async function openMember(
  rows: ClusterRows,
  member: { readonly nodeId: number; readonly publicKey: string; readonly logins: MemberLogins },
): Promise<void> {
  const { nodeId, publicKey, logins } = member;
  const known = (await rows.listMembers()).find((row) => row.node_id === nodeId);
  await rows.saveMember({
    node_id: nodeId,
    public_key: publicKey,
    redis_users: { ...known?.redis_users, ...redisVerifierOf(logins.redis_replication) },
    is_settled: known?.is_settled ?? true,
  });
  if (!(await rows.listNodes()).some(({ id, removed_at: at }) => id === nodeId && at === null)) {
    throw new Fault('NODE_REMOVED', 'This server was removed from the cluster.');
  }
  await rows.openLogins(logins);
}

/** Locks all logins of a member, so that nobody can sign in as this member any more. */
export async function closeMember(rows: ClusterRows, nodeId: number): Promise<void> {
  await rows.saveMember({ node_id: nodeId, public_key: null, redis_users: {}, is_settled: true });
  await rows.lockLogins(databaseUsersOf(nodeId));
}

/**
 * Stores new logins, and keeps the last earlier ones. This server's own copy of the database may be behind main, and may
 * not accept the new logins yet.
 *
 * @param known the superuser login that this server's database accepts now. This function always keeps it: the database
 * accepts a newer login only after it has received more WAL from main.
 */
export function withDatabaseLogins(
  file: NodeFile,
  logins: Pick<MemberLogins, 'cluster_database' | 'panel_database'>,
  known: Login | null = null,
): NodeFile {
  const { cluster_database, panel_database, former_logins: former } = file;
  const all = [{ cluster_database, panel_database }, ...former];
  return {
    ...file,
    cluster_database: logins.cluster_database,
    panel_database: logins.panel_database,
    former_logins: all.filter(
      ({ cluster_database: each }, index) =>
        index < KEPT_FORMER_LOGINS || (each !== null && each.password === known?.password),
    ),
  };
}

/**
 * Records new logins of this server. Call this before it uses them. Its old logins still work until the renewal ends. Changes
 * nothing if this server has another node id by now.
 *
 * @param known see `withDatabaseLogins`.
 */
export function withRenewedLogins(file: NodeFile, nodeId: number, logins: MemberLogins, known: Login | null): NodeFile {
  if (file.membership?.node_id !== nodeId) return file;
  const { replication, redis_replication } = logins;
  return {
    ...withDatabaseLogins(file, logins, known),
    membership: { ...file.membership, replication, redis_replication, renewal: 'old_open' },
  };
}

/** Records that the old logins are locked. Changes nothing if another renewal is due by now. */
export function withRenewalEnded(membership: Membership): Membership {
  return membership.renewal === 'old_open' ? { ...membership, renewal: 'none' } : membership;
}

/** Copies the members' keys and Redis users from the rows to node.json. The rows cannot be read while PostgreSQL is down. */
export async function copyMemberRows({ nodeFile, rows }: Parts): Promise<void> {
  const clusterId = nodeFile.get().membership?.cluster_id;
  // Before a joining server has cloned main's database, its own database may hold the rows of another cluster, or no rows.
  if ((await rows.readConfig())?.cluster_id !== clusterId) return;
  const members = await rows.listMembers();
  await nodeFile.update((file) => withMemberRows(file, members));
}

export function withMemberRows(file: NodeFile, members: readonly MemberRow[]): NodeFile {
  const { membership } = file;
  if (membership === null) return file;
  const listed = members.filter(
    ({ node_id: id }) => id === SHARED_ROW_ID || membership.peers.some((peer) => peer.node_id === id),
  );
  if (listed.length === 0) return file;
  const peers = membership.peers.map((peer) => {
    const key = listed.find((row) => row.node_id === peer.node_id)?.public_key ?? null;
    return key === null ? peer : { ...peer, public_key: key };
  });
  const users = Object.assign({}, ...listed.map((row) => row.redis_users)) as MemberRow['redis_users'];
  const isKnown =
    JSON.stringify(peers) === JSON.stringify(membership.peers) &&
    JSON.stringify(users) === JSON.stringify(membership.redis_users);
  return isKnown ? file : { ...file, membership: { ...membership, peers, redis_users: { ...users } } };
}

/**
 * Replaces this server's keys when it joins or leaves a cluster. After a join, main must not accept the sessions of this
 * server's own accounts as sessions of main's users. After a departure, main may not know yet that this server has left, and
 * would still accept what the old keys sign.
 */
export function withNewKeys(file: NodeFile, nowMs: WallMs, keys = makeServerKeys()): NodeFile {
  const current = {
    ...file.member_keys,
    verify_until: isoOf(nowMs + SESSION_LIFETIME_MS),
    accounts: 'current' as const,
  };
  const others = file.former_keys.filter((key) => Date.parse(key.verify_until) > nowMs);
  return { ...file, member_keys: keys, former_keys: [...others, current] };
}

/**
 * Records that this server now has a copy of main's database, so that main's accounts are valid here. A user who signed in
 * before the copy stays a local admin for LOCAL_ADMIN_MS.
 */
export function withMainsAccounts(file: NodeFile, nowMs: WallMs): NodeFile {
  const until = isoOf(nowMs + LOCAL_ADMIN_MS);
  return {
    ...file,
    membership: file.membership === null ? null : { ...withNewCopy(file.membership), awaits_copy: false },
    accounts_from_main_since: isoOf(nowMs),
    former_keys: file.former_keys.map((key) =>
      key.accounts === 'former' ? key : { ...key, verify_until: until, accounts: 'former' },
    ),
  };
}

/** Records that this server's old data, from before the copy, were put back. Its own accounts are then valid again. */
export function withOwnAccountsRestored(file: NodeFile, nowMs: WallMs): NodeFile {
  const until = isoOf(nowMs + SESSION_LIFETIME_MS);
  return {
    ...file,
    membership: file.membership === null ? null : { ...file.membership, awaits_copy: true },
    accounts_from_main_since: null,
    former_keys: file.former_keys.map((key) => ({ ...key, verify_until: until, accounts: 'current' })),
  };
}

function isoOf(ms: number): string {
  return new Date(ms).toISOString();
}
