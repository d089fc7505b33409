/**
 * Signs requests and replies between servers. The signature proves that the sender knows the cluster secret
 * (docs/api.md#servers, docs/safety.md#signatures). The secret itself is never sent. Requests and replies are signed with
 * different keys, so nobody can use a signed request as a reply.
 */
import { createHash, hkdfSync } from 'node:crypto';
import { CompactSign, compactVerify, type CryptoKey } from 'jose';
import { LRUCache } from 'lru-cache';
import {
  clusterReplyClaimsSchema,
  clusterTokenClaimsSchema,
  type ClusterTokenClaims,
} from '@proxpanel/contracts/cluster/signed-calls';
import type { z } from 'zod';
import { Fault } from '@proxpanel/contracts/fault';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';

export const TOKEN_HEADER = 'x-cluster-token';
export const REPLY_HEADER = 'x-cluster-reply';
/** How long a token is valid. */
export const TOKEN_LIFETIME_SECONDS = 60;
/**
 * Even with the longest allowed content, a token is shorter than 1 kB. So a longer token does not come from a ProxPanel
 * server.
 */
const MAX_TOKEN_CHARACTERS = 2_048;
const REQUEST_TYPE = 'cluster-request';
const REPLY_TYPE = 'cluster-reply';

export type ClusterReplyClaims = z.infer<typeof clusterReplyClaimsSchema>;
export type KeyPurpose = 'request signing' | 'reply signing' | 'comparing';

/**
 * Calculates a 256-bit key from the secret (HKDF-SHA256). Each purpose has its own key. `info` contains a version number. So
 * a later release can change the method and gets other keys.
 *
 * @throws Fault INVALID_SECRET_FORMAT unless the secret is 64 hexadecimal characters.
 */
export function deriveKey(secret: string, purpose: KeyPurpose): Uint8Array<ArrayBuffer> {
  if (!/^[0-9a-f]{64}$/i.test(secret)) {
    throw new Fault('INVALID_SECRET_FORMAT', 'The cluster secret must be exactly 64 hexadecimal characters.');
  }
  const info = `proxpanel cluster ${purpose} v1`;
  return new Uint8Array(hkdfSync('sha256', Buffer.from(secret, 'hex'), 'proxpanel', info, 32));
}

/** Making a key costs more than a signature, and the calls of a switchover are signed while nobody can write. */
const signingKeys = new LRUCache<string, Promise<CryptoKey>>({ max: 16 });

/** @throws Fault as `deriveKey`. */
function signingKey(secret: string, purpose: KeyPurpose): Promise<CryptoKey> {
  const name = `${purpose} ${secret}`;
  const key =
    signingKeys.get(name) ??
    crypto.subtle.importKey('raw', deriveKey(secret, purpose), { name: 'HMAC', hash: 'SHA-256' }, false, [
      'sign',
      'verify',
    ]);
  signingKeys.set(name, key);
  return key;
}

/** Returns the SHA-256 of a body in base64url, the form of `body_sha256`. */
export function bodyHash(body: Uint8Array | string): string {
  return createHash('sha256').update(body).digest('base64url');
}

/**
 * Returns the value of `aud` in the token: the route, the cluster and the node that is called. On join and preflight there
 * is no `target`, so it is only the route.
 */
export function audienceOf(
  target: { readonly clusterId: string; readonly nodeId: number } | null,
  method: string,
  path: string,
): string {
  const route = `${method.toUpperCase()} ${path}`;
  return target ? `${target.clusterId}/${target.nodeId}/${route}` : route;
}

export interface RequestToSign {
  /** A new random id. The reply must contain it. */
  readonly jti: string;
  readonly secret: string;
  /** `node:<id>`, or `server:<uuid>` on join and preflight. */
  readonly issuer: string;
  readonly audience: string;
  readonly body: Uint8Array | string;
  /** The time by this server's wall clock. */
  readonly nowMs: number;
  /** The nonce of a CLOCK_SKEW reply. */
  readonly nonce?: string | undefined;
  /** Random id of this start of the panel (docs/safety.md#copies). */
  readonly startId?: string | undefined;
}

/** Returns the header X-Cluster-Token for one request. Also returns the token's id (`jti`), which the reply must contain. */
export async function signRequest(request: RequestToSign): Promise<{ token: string; jti: string }> {
  const iat = Math.floor(request.nowMs / 1000);
  const claims: ClusterTokenClaims = {
    iss: request.issuer,
    aud: request.audience,
    iat,
    exp: iat + TOKEN_LIFETIME_SECONDS,
    jti: request.jti,
    body_sha256: bodyHash(request.body),
    nonce: request.nonce,
    start_id: request.startId,
  };
  const token = await sign(await signingKey(request.secret, 'request signing'), REQUEST_TYPE, claims);
  return { token, jti: claims.jti };
}

/**
 * Reads the content of a token before its signature is checked. Checks only form and size, which needs little time.
 *
 * @throws Fault BAD_TOKEN.
 */
export function readRequestClaims(token: string | undefined): ClusterTokenClaims {
  if (token === undefined || token === '') throw new Fault('BAD_TOKEN', 'The call carries no cluster token.');
  const claims =
    token.length <= MAX_TOKEN_CHARACTERS ? clusterTokenClaimsSchema.safeParse(payloadOf(token)) : undefined;
  if (!claims?.success || claims.data.jti.length < 16) {
    throw new Fault('BAD_TOKEN', 'The cluster token is not one that a ProxPanel server makes.');
  }
  return claims.data;
}

/**
 * Returns the index of the first secret with which the token was signed. -1: none of them. Always tries all secrets.
 * Otherwise the time for the answer would tell the caller which one it was.
 */
export async function findSigningSecret(token: string, secrets: readonly string[]): Promise<number> {
  const matches = await Promise.all(
    secrets.map(
      async (secret) => (await verify(await signingKey(secret, 'request signing'), REQUEST_TYPE, token)) !== null,
    ),
  );
  return matches.indexOf(true);
}

/** Returns the header X-Cluster-Reply for the reply to the request with the id `jti`. */
export async function signReplyTo(
  request: { readonly jti: string; readonly secret: string },
  reply: { readonly status: number; readonly body: Uint8Array | string; readonly nowMs: number },
): Promise<string> {
  const claims: ClusterReplyClaims = {
    in_reply_to: request.jti,
    status: reply.status,
    body_sha256: bodyHash(reply.body),
    iat: Math.floor(reply.nowMs / 1000),
  };
  return sign(await signingKey(request.secret, 'reply signing'), REPLY_TYPE, claims);
}

/** Returns true when `token` is the signature of this reply to this request. */
export async function isSignedReply(
  token: string | undefined,
  request: { readonly jti: string; readonly secret: string },
  reply: { readonly status: number; readonly body: Uint8Array },
): Promise<boolean> {
  if (token === undefined || token.length > MAX_TOKEN_CHARACTERS) return false;
  const claims = clusterReplyClaimsSchema.safeParse(
    await verify(await signingKey(request.secret, 'reply signing'), REPLY_TYPE, token),
  );
  return (
    claims.success &&
    claims.data.in_reply_to === request.jti &&
    claims.data.status === reply.status &&
    claims.data.body_sha256 === bodyHash(reply.body)
  );
}

function sign(key: CryptoKey, type: string, claims: object): Promise<string> {
  return new CompactSign(new TextEncoder().encode(JSON.stringify(claims)))
    .setProtectedHeader({ alg: 'HS256', typ: type })
    .sign(key);
}

/** Returns the content of the token. null when the signature, the algorithm or the type is wrong. */
async function verify(key: CryptoKey, type: string, token: string): Promise<unknown> {
  try {
    const { payload, protectedHeader } = await compactVerify(token, key, { algorithms: ['HS256'] });
    return protectedHeader.typ === type ? JSON.parse(new TextDecoder().decode(payload)) : null;
  } catch {
    // The library has a different error for each kind of wrong token. For the caller, they all mean the same: the token was
    // not signed with this key.
    return null;
  }
}

function payloadOf(token: string): unknown {
  const parts = token.split('.');
  if (parts.length !== 3 || !parts.every((part) => /^[A-Za-z0-9_-]+$/.test(part))) return null;
  return parseJson(Buffer.from(parts[1] ?? '', 'base64url'));
}
