/**
 * Decides which servers' signatures are accepted for sessions here, and where such a session is valid. It reads node.json
 * each time. So the removal of a server takes effect at once.
 */
import type { KeyObject } from 'node:crypto';
import { endpoints, type EndpointName } from '@proxpanel/contracts/api/endpoints';
import { rolesFor } from '@proxpanel/contracts/api/staff-endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import type { UserRole } from '@proxpanel/contracts/roles';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import { publicKeyOf, type ServerKeys } from '@proxpanel/cluster/ports/server-keys';

/**
 * Where a session is valid.
 *
 * - `all`: on every member.
 * - `local`: only on this server. Main sees its user as "admin (Tripoli)".
 * - `cluster`: only on this server, and only for the cluster's routes. The user signed in before the join, and main's
 *   accounts have replaced this account since then.
 */
export type Scope = 'all' | 'local' | 'cluster';

export interface Signer {
  /** null: this server. */
  readonly nodeId: number | null;
  readonly scope: Scope;
}

type Keys = Pick<NodeFile, 'member_keys' | 'former_keys' | 'membership'>;

export function signerOf(file: Keys, key: string, nowMs: number): Signer | null {
  const { member_keys: own, former_keys: former, membership } = file;
  if (key === own.public_key) return { nodeId: null, scope: 'all' };
  const old = former.find((each) => each.public_key === key && Date.parse(each.verify_until) > nowMs);
  if (old !== undefined) return { nodeId: null, scope: old.accounts === 'former' ? 'cluster' : 'local' };
  if (membership?.is_active !== true) return null;
  const peer = membership.peers.find((each) => each.public_key === key && each.status !== 'removed');
  return peer === undefined ? null : { nodeId: peer.node_id, scope: 'all' };
}

/** Returns the key that checks this signer's tokens; null when this server does not accept them. */
export function verifierOf(file: Keys, key: string, nowMs: number): KeyObject | null {
  return signerOf(file, key, nowMs) === null ? null : publicKeyOf('Ed25519', key);
}

/**
 * Returns true after a join, until this server has its copy of main's database. During this time, its own accounts are still
 * valid here.
 */
export function isWaitingForMainsCopy({ membership }: Keys): boolean {
  return membership?.is_active === true && membership.awaits_copy;
}

/**
 * Returns the keys that sign new sessions. After a join, this server first has no copy of main's database yet. During that
 * time, its former keys sign new sessions. So main does not confuse this server's accounts with its own.
 */
export function keysOfNewSessions(file: Keys): ServerKeys {
  return (isWaitingForMainsCopy(file) ? file.former_keys.at(-1) : undefined) ?? file.member_keys;
}

/**
 * The calls that are still allowed in a session from before the join. None of them may change an account: main may have an account
 * of the same name, and it belongs to another person.
 */
const CALLABLE_AFTER_JOIN = /^\/api\/(cluster\/|auth\/(me|logout)$)/;

/** Returns why this user may not call this endpoint; null when the call is allowed. */
export function refusalOf(
  { role, scope }: { readonly role: UserRole; readonly scope: Scope },
  name: EndpointName,
): Fault | null {
  if (!rolesFor(name).includes(role)) {
    const why = role === 'viewer' ? 'A viewer may not do this. Ask an admin.' : 'Only an admin may do this.';
    return new Fault('ADMIN_ONLY', why);
  }
  if (scope !== 'cluster' || CALLABLE_AFTER_JOIN.test(endpoints[name].path)) return null;
  const sentence = "This session began before the join: sign in again with one of main's accounts.";
  return new Fault('ADMIN_ONLY', sentence, { reasons: [{ code: 'session_before_join', sentence }] });
}
