/** The shape of one row of the endpoint table (docs/decisions.md#one-endpoint-table). */
import type { z } from 'zod';
import type { UserRole } from '../roles.ts';

/**
 * Which people may call an endpoint, by its `access`. A new endpoint with `admin` is closed to viewers, until its row says
 * otherwise. Staff have a list of their own, in `staff-endpoints.ts`.
 */
export const rolesByAccess = {
  /** To read what all may see, and for the own account. */
  user: ['admin', 'viewer', 'reseller'],
  /** To change subscribers. */
  seller: ['admin', 'reseller'],
  /** To read what only admins could read otherwise. Never for a reply that contains a secret or a token. */
  viewer: ['admin', 'viewer'],
  admin: ['admin'],
} as const satisfies Record<string, readonly UserRole[]>;
export type PeoplesAccess = keyof typeof rolesByAccess;
export type Access = 'everyone' | PeoplesAccess | 'server' | 'script';

/** Says whether signed-in people call these endpoints, and not servers or scripts. */
export function isForPeople(access: Access): access is PeoplesAccess {
  return Object.hasOwn(rolesByAccess, access);
}

/**
 * How a reply waits for a secondary:
 *
 * - `brief`: the reply has a secret that is shown once, so it is sent soon in any case.
 * - `if_writable`: the call also works on a read-only server, which has no commit to wait for.
 * - `in_route`: the reply is a stream that begins before the commit, so the route waits before its last line.
 */
export type CopyWait = 'full' | 'brief' | 'if_writable' | 'in_route' | 'none';

export interface Endpoint {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** A path parameter is written as `:name`. Express and react-router both use this form. */
  readonly path: string;
  readonly summary: string;
  readonly access: Access;
  readonly runsOn: 'any' | 'main';
  readonly body?: z.ZodType;
  /** For a JSON body that may be larger than others. */
  readonly bodyLimits?: { readonly bytes: number; readonly values: number };
  /** For a body of raw bytes instead of JSON: the allowed media types, the highest size, and whether it stays out of memory. */
  readonly bytes?: { readonly types: readonly string[]; readonly limitBytes: number; readonly onDisk?: true };
  readonly query?: z.ZodType;
  /**
   * Missing if the reply is not JSON. Then `replyType` has its media type. With `application/x-ndjson`, each line of the reply
   * has this schema.
   */
  readonly reply?: z.ZodType;
  readonly replyType?: string;
  readonly successStatus?: number;
  /** Missing: see `copyWaitOf`. */
  readonly copyWait?: CopyWait;
  /** The write may take minutes, so a server that forwards it waits that long. */
  readonly isLong?: true;
}

/** Returns the path with all `:name` parameters replaced. Values are escaped, so a `/` in a value cannot change the path. */
export function pathWith(path: string, params: Readonly<Record<string, string | number>>): string {
  return path.replaceAll(/:(\w+)/g, (_, name: string) => encodeURIComponent(String(params[name] ?? '')));
}

/** Set on a forwarded call. Two servers may each think that the other server is main; the header stops an endless loop. */
export const FORWARDED_HEADER = 'x-cluster-forwarded';
