/** What a route's handler receives: the request, already checked against its row of the endpoint table. */
import type { TempFile } from '@proxpanel/adapters/temp-file';
import type { PeoplesAccess } from '@proxpanel/contracts/api/endpoint';
import type { BodyOf, EndpointName, QueryOf, ReplyOf, endpoints } from '@proxpanel/contracts/api/endpoints';
import type { RequestHandler } from 'express';
import type { VerifiedPeer } from '@proxpanel/cluster/ports/peer-ports';
import type { RawReply, StreamReply } from './raw-reply.ts';
import type { SessionUser } from '@proxpanel/panel/sessions/session';

type RowOf<Name extends EndpointName> = (typeof endpoints)[Name];
type AccessOf<Name extends EndpointName> = RowOf<Name>['access'];

type ParamNames<Path extends string> = Path extends `${string}:${infer Param}/${infer Rest}`
  ? Param | ParamNames<Rest>
  : Path extends `${string}:${infer Param}`
    ? Param
    : never;
/** The `:name` parts of the path, without URL escapes. */
export type ParamsOf<Name extends EndpointName> = Readonly<Record<ParamNames<RowOf<Name>['path']>, string>>;

export interface Call<Name extends EndpointName> {
  /**
   * The request's body, after the schema has added defaults and transformed values. If the endpoint takes raw bytes, these
   * are the bytes. If it takes no body, the type is `never`.
   */
  readonly body: RowOf<Name> extends { bytes: infer Bytes }
    ? Bytes extends { onDisk: true }
      ? TempFile
      : Uint8Array
    : BodyOf<Name>;
  /** The media type from Content-Type, without parameters; null when the caller sent none. */
  readonly mediaType: string | null;
  readonly query: QueryOf<Name>;
  readonly params: ParamsOf<Name>;
  /** The signed-in user. Never null if the endpoint is for people. */
  readonly user: AccessOf<Name> extends PeoplesAccess ? SessionUser : SessionUser | null;
  /** The server that calls. Never null if the endpoint's `access` is `server`. */
  readonly peer: AccessOf<Name> extends 'server' ? VerifiedPeer : VerifiedPeer | null;
  /** The token that a generated script sent, not checked yet. Never null if the endpoint's `access` is `script`. */
  readonly scriptToken: AccessOf<Name> extends 'script' ? string : string | null;
  /**
   * True when a secondary forwarded this call. A server that is not main refuses such a call and never forwards it again.
   */
  readonly wasForwarded: boolean;
  /**
   * The session token for a call that is forwarded to main. It is the caller's own token, or one that this server signs for
   * a local admin whom main does not know.
   */
  readonly sessionToken: string | null;
  /** The refresh token as the caller sent it, not checked yet. Set only if the endpoint's `access` is `everyone`. */
  readonly refreshToken: string | null;
  /**
   * The device cookie, which a browser has if somebody signed in there before. It is not checked yet. Set only if the
   * endpoint's `access` is `everyone`.
   */
  readonly deviceMark: string | null;
  /** The caller's address. Behind a proxy of TRUST_PROXY, the proxy names it. IPv4 is never written as ::ffff:…. */
  readonly remoteAddress: string;
  /** The header User-Agent. '' if the caller sent none. */
  readonly userAgent: string;
  /** The base URL under which the caller reached this server, for example http://10.0.0.2. */
  readonly calledUrl: string;
  readonly isHttps: boolean;
  /** Aborted when the caller disconnects before the reply is sent. */
  readonly signal: AbortSignal;
}

export type Handler<Name extends EndpointName> = (call: Call<Name>) => Promise<ReplyOf<Name> | RawReply | StreamReply>;

export interface RegisterOptions {
  /**
   * Functions that run after the check of the body and before the handler, for example a rate limit. Each must call `next`.
   */
  readonly before?: readonly RequestHandler[];
}

type Handlers = { readonly [Name in EndpointName]: Handler<Name> };

/**
 * Registers the handler for one row of the endpoint table. The row defines the path, the method, who may call, and the
 * schemas.
 */
export type Register = <Name extends EndpointName>(
  name: Name,
  handler: Handlers[Name],
  options?: RegisterOptions,
) => void;

/** A call for main that arrived on a secondary. The secondary forwards it to main. */
export interface ForwardedCall {
  readonly name: EndpointName;
  readonly method: string;
  /** Path and query as the caller sent them. */
  readonly path: string;
  /** JSON; undefined when there is no body. */
  readonly body: unknown;
  readonly sessionToken: string;
  readonly signal: AbortSignal;
}
