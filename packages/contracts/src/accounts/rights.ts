/**
 * What a role may do within the endpoints that it can call (docs/panel.md#people). Each right names who has it, so that a new role
 * has none until it is listed.
 */
import type { UserRole } from '../roles.ts';

const ROLES_BY_RIGHT = {
  /** Others get only the subscribers whose reseller they are. */
  seeAllSubscribers: ['admin', 'viewer', 'staff'],
  seeServerLoad: ['admin', 'viewer'],
  seeBandwidthRules: ['admin', 'viewer'],
  /** Others get only the entries about `COUNTER_ENTITIES`. */
  seeWholeAuditLog: ['admin', 'viewer'],
  /** Such a subscriber has no speed limit and no end. */
  omitService: ['admin'],
  chooseReseller: ['admin'],
  /** The address could be that of a gateway, or of another reseller's customer. */
  setFixedIp: ['admin'],
  /** Whoever sets such a subscriber's password can log in to routers. A reseller's subscriber gets that login only from an admin. */
  changeRouterLogin: ['admin', 'reseller'],
} as const satisfies Record<string, readonly UserRole[]>;
export type Right = keyof typeof ROLES_BY_RIGHT;

/** The kinds of record that the counter works with. */
export const COUNTER_ENTITIES: readonly string[] = ['subscriber', 'invoice', 'service'];

export function hasRight({ role }: { readonly role: UserRole }, right: Right): boolean {
  const roles: readonly UserRole[] = ROLES_BY_RIGHT[right];
  return roles.includes(role);
}
