/**
 * How servers communicate: signed calls, sealed (encrypted) values, and port checks (docs/api.md#servers,
 * docs/safety.md#signatures).
 */
import type { EndpointName, BodyInputOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault, type FaultDetails, type ErrorCode } from '@proxpanel/contracts/fault';
import type { ServerKeys } from './server-keys.ts';

/** The routes that servers call on each other. */
export type PeerEndpointName = Extract<
  EndpointName,
  | 'preflight'
  | 'takeUpdate'
  | 'join'
  | 'heartbeat'
  | 'farewell'
  | 'announce'
  | 'peerStatus'
  | 'noteChange'
  | 'radiusReport'
  | 'searchRejectLog'
  | 'readinessReport'
  | 'notificationReport'
  | 'notificationLedger'
  | 'noteHold'
  | 'noteServing'
  | 'prepare'
  | 'prepareGoBack'
  | 'grant'
  | 'discard'
  | 'operationPart'
  | 'promise'
  | 'confirmMain'
  | 'uploadManifest'
  | 'upload'
  | 'takeRevocations'
  | 'spendCode'
  | 'listRevocations'
  | 'takeSignIns'
  | 'takeRotation'
  | 'renewLogins'
  | 'takeLostRows'
  | 'mergeLostRows'
  | 'takeRejoin'
  | 'listOwnRows'
  | 'compareJournals'
  | 'takeComparedRows'
>;

export interface PeerTarget {
  readonly apiUrl: string;
  /** null on preflight and join. The token's audience is then only the route, and its issuer is this server's id. */
  readonly nodeId: number | null;
  readonly clusterId: string | null;
  readonly secret: string;
  /**
   * The next cluster secret, if this server has it but does not use it yet. If the peer refuses `secret`, `call` tries again
   * with the next secret.
   */
  readonly nextSecret?: string | null;
  /** `node:<id>` or `server:<uuid>`. */
  readonly issuer: string;
}

/** What a call sends; undefined for the routes that take no body. */
export type PeerBodyOf<Name extends PeerEndpointName> = [BodyInputOf<Name>] extends [never]
  ? undefined
  : BodyInputOf<Name>;

export interface PeerReply<Name extends PeerEndpointName> {
  readonly body: ReplyOf<Name>;
  readonly roundTripMs: number;
}

export interface PeerCallOptions {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
  /** The `:name` parts of the path. */
  readonly params?: Readonly<Record<string, string>>;
  /**
   * The signature does not cover the query. So the reply must repeat what the caller asked for, and the caller must check
   * this.
   */
  readonly query?: Readonly<Record<string, string>>;
}

export interface PeerPort {
  /**
   * Sends a signed call. Checks the reply's signature, status and body hash before it returns the reply. If the peer
   * answers CLOCK_SKEW, signs the random text (nonce) from that answer and tries once more. Faults: MAIN_UNRESOLVABLE,
   * MAIN_UNREACHABLE, MAIN_TIMEOUT (with the address in the sentence), BAD_REPLY, and any code that the peer itself
   * answered.
   */
  call<Name extends PeerEndpointName>(
    name: Name,
    target: PeerTarget,
    body: PeerBodyOf<Name>,
    options: PeerCallOptions,
  ): Promise<PeerReply<Name>>;
  /**
   * Returns the base URLs to try for an address that a person typed: host, host:port or http(s) URL. A host alone gives
   * https on port 443, then http on port 80 (docs/api.md#servers). Throws INVALID_REQUEST for anything else.
   */
  candidateUrls(address: string): string[];
  /**
   * Sends an unsigned GET <url>/health to one candidate after another. Returns the first server that answers, with its
   * round-trip time.
   */
  findServer(
    candidates: readonly string[],
    timeoutMs: number,
  ): Promise<{ apiUrl: string; roundTripMs: number; version: string; role: string }>;
  /** Returns the local address that this server uses to reach `host`, as the other server will see it. null if unknown. */
  localAddressTowards(host: string, port: number): Promise<string | null>;
}

/** The unsigned answers to a call whose secret the other server does not accept. */
export const WRONG_SECRET_CODES: readonly ErrorCode[] = ['SECRET_MISMATCH', 'TOO_MANY_REQUESTS'];

/** Returns true if a call to a member has failed with one of `WRONG_SECRET_CODES`. Anybody may have sent that answer. */
export function isSecretRefused(error: unknown): boolean {
  return error instanceof Fault && error.cause instanceof Fault && WRONG_SECRET_CODES.includes(error.cause.code);
}

/**
 * Checks whether the right program answers on a port. Time-out 5 s. Rejects with a Fault that says what happened: connection
 * refused, no answer in time, or host name not resolved.
 */
export interface PortProbePort {
  /** Sends PostgreSQL's SSLRequest. PostgreSQL answers S (`tls` is true) or N. */
  postgresAnswers(host: string, port: number): Promise<{ roundTripMs: number; tls: boolean }>;
  /** The same, and then makes the TLS handshake if PostgreSQL offers one. It does not log in. */
  postgresHandshake(host: string, port: number): Promise<void>;
  /** Sends PING. PONG and NOAUTH both count as an answer. */
  redisAnswers(host: string, port: number): Promise<{ roundTripMs: number }>;
}

/** What a sealed value contains: one member's logins, the next values that all members share, or a forwarded caller. */
export type SealPurpose = 'logins' | 'rotation' | 'caller';

/**
 * Encrypts (seals) a value with one member's key for another member's key. Only these two members can read or make such a
 * sealed value (docs/safety.md#leavers).
 */
export interface SealPort {
  seal(purpose: SealPurpose, own: ServerKeys, receiversPublicKey: string, payload: unknown): Promise<string>;
  /** Decrypts a value. Throws BAD_REPLY unless the sender's key sealed it for this server's key and for this purpose. */
  open(purpose: SealPurpose, own: ServerKeys, sendersPublicKey: string, sealed: string): Promise<unknown>;
  /**
   * Returns the HMAC-SHA256 of a text, in base64url. With it two servers of a cluster can compare a value without showing
   * it.
   */
  prove(secret: string, text: string): string;
}

export interface VerifiedPeer {
  /** Set for members, null on join and preflight. */
  readonly nodeId: number | null;
  /** Set on join and preflight, from the token's `iss`; null for members. */
  readonly serverId: string | null;
  readonly jti: string;
  /** The secret with which the caller signed its token. The reply must be signed with the same secret. */
  readonly secret: string;
  /**
   * True: the caller signed with an earlier secret, which a removed server knows too. So the caller may fetch the values
   * that it missed, but this server ignores what it reports.
   */
  readonly usedPreviousSecret: boolean;
  /** Random id of the present start of the caller's panel. null: an older panel, which does not send one. */
  readonly startId: string | null;
}

/**
 * Thrown when this server refuses a caller that knows the secret. The reply is signed with `replyWith`, so that the caller
 * can trust it. For any other refusal, `verify` throws a plain Fault, and the reply is not signed.
 */
export class VerificationFault extends Fault {
  readonly replyWith: Pick<VerifiedPeer, 'jti' | 'secret'>;

  constructor(
    code: ErrorCode,
    sentence: string,
    replyWith: Pick<VerifiedPeer, 'jti' | 'secret'>,
    details: FaultDetails = {},
  ) {
    super(code, sentence, details);
    this.name = 'VerificationFault';
    this.replyWith = replyWith;
  }
}

/** Checks incoming signed calls and signs the replies to them. */
export interface PeerAuthPort {
  /**
   * Checks the token's form and size first, then the HMAC, audience, body hash, age and jti. Faults: SAME_SERVER,
   * SECRET_MISMATCH, BAD_TOKEN, TOKEN_EXPIRED, TOKEN_REPLAYED, CLOCK_SKEW (with nonce), NODE_REMOVED, NODE_UNKNOWN,
   * NOT_CONFIGURED. After too many wrong secrets from one address, the next wrong secret from there gets TOO_MANY_REQUESTS.
   * A right secret is always accepted. If the caller has proved that it knows the secret, the fault is a VerificationFault.
   */
  verify(request: {
    readonly token: string | undefined;
    readonly method: string;
    /** The route's path, e.g. /api/cluster/heartbeat. */
    readonly path: string;
    readonly body: Uint8Array;
    readonly remoteAddress: string;
  }): Promise<VerifiedPeer>;
  /** Returns the X-Cluster-Reply header for a reply to a verified (or removed) caller. */
  signReply(peer: Pick<VerifiedPeer, 'jti' | 'secret'>, status: number, body: string): Promise<string>;
}

/**
 * A user's call that only main may answer. This server forwards it to main with that user's session
 * (docs/api.md#where-it-runs).
 */
export interface ForwardRequest {
  /** Main's base URL. */
  readonly apiUrl: string;
  readonly method: string;
  /** Path and query, e.g. /api/cluster/settings. */
  readonly path: string;
  /** The body as it arrived; null when there is none. */
  readonly body: string | null;
  /** Sent as `Authorization: Bearer`; null when the caller is not signed in. */
  readonly sessionToken: string | null;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
}

export interface ForwardReply {
  readonly status: number;
  readonly body: string;
  readonly contentType: string | null;
  /** How long main asked the caller to wait; null: it did not ask. */
  readonly retryAfterSeconds: number | null;
}

/**
 * Forwards a call to main, with the header `X-Cluster-Forwarded: 1`. A server that gets this header and is not main answers
 * NOT_MAIN and never forwards the call again. Without this rule, two secondaries could send the call back and forth, if each
 * believes that the other one is main. Faults as in PeerPort.call.
 */
export type ForwardToMain = (request: ForwardRequest) => Promise<ForwardReply>;
