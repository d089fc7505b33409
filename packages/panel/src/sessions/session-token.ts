/** Signs and checks the tokens of sessions (JWT, EdDSA). */
import type { KeyObject } from 'node:crypto';
import { userRoleSchema } from '@proxpanel/contracts/roles';
import type { User } from '@proxpanel/contracts/accounts/auth';
import { ACCESS_LIFETIME_MS, SESSION_LIFETIME_MS } from '@proxpanel/contracts/accounts/session-lifetimes';
import { SignJWT, errors, jwtVerify } from 'jose';
import { z } from 'zod';
import { privateKeyOf, type ServerKeys } from '@proxpanel/cluster/ports/server-keys';

/** Another server's clock may be ahead of this server's clock by this much. */
const CLOCK_SKEW_MS = 60_000;

/**
 * The kinds of token. Each kind has its own audience, so that no kind is accepted as another one. Each kind also has a
 * longest lifetime. Otherwise a server with a key could sign a token that never ends.
 *
 * A `server` token has two uses: a server calls main for its local admin, or the command line calls its own server.
 */
const KINDS = {
  access: { audience: 'proxpanel', longestMs: ACCESS_LIFETIME_MS },
  refresh: { audience: 'proxpanel/refresh', longestMs: SESSION_LIFETIME_MS },
  server: { audience: 'proxpanel/server', longestMs: 2 * 60_000 },
} as const;
type Kind = keyof typeof KINDS;

export interface Token extends User {
  readonly kind: Kind;
  /** The session's id. All tokens of the session contain it. */
  readonly jti: string;
  /** Milliseconds since 1970, rounded down to whole seconds. */
  readonly expiresAtMs: number;
  readonly sessionEndsAtMs: number;
  /** Public key of the server on which the session began. The session is valid only while that server is accepted. */
  readonly begunBy: string;
  /** The account's value at the sign-in (docs/safety.md#credentials). null in a server token, and in an older panel's token. */
  readonly sessionsFromMs: number | null;
  /** The id under which that value is revoked. It needs no account, so it also ends a session from before a join. */
  readonly credentialsId: string | null;
}

export interface CheckedToken extends Token {
  /** Public key of the server that signed this token. It may have renewed a session that began on another server. */
  readonly signedBy: string;
}

const claimsSchema = z.object({
  sub: z.string().min(1),
  role: userRoleSchema,
  jti: z.string().min(1),
  iat: z.int(),
  exp: z.int(),
  session_exp: z.int(),
  begun_by: z.string().optional(),
  sessions_from_ms: z.int().optional(),
  credentials_id: z.string().optional(),
});

export function signToken(token: Token, keys: ServerKeys, nowMs: number): Promise<string> {
  const { role, sessionEndsAtMs, begunBy, sessionsFromMs, credentialsId } = token;
  const begun = begunBy === keys.public_key ? {} : { begun_by: begunBy };
  const credentials = { sessions_from_ms: sessionsFromMs ?? undefined, credentials_id: credentialsId ?? undefined };
  return new SignJWT({ role, session_exp: sessionEndsAtMs / 1000, ...begun, ...credentials })
    .setProtectedHeader({ alg: 'EdDSA', typ: 'JWT', kid: keys.public_key })
    .setAudience(KINDS[token.kind].audience)
    .setSubject(token.username)
    .setJti(token.jti)
    .setIssuedAt(wholeSeconds(nowMs) / 1000)
    .setExpirationTime(token.expiresAtMs / 1000)
    .sign(privateKeyOf('Ed25519', keys));
}

/**
 * Signs a token with which this server makes one request. Every program that can read this server's node.json can do this,
 * for example the command line.
 *
 * @param actor the name for events and the audit log.
 * @param jti a new random id.
 */
export function signAsServer(actor: string, keys: ServerKeys, nowMs: number, jti: string): Promise<string> {
  const endsAtMs = wholeSeconds(nowMs) + KINDS.server.longestMs;
  const token = {
    kind: 'server',
    username: actor,
    role: 'admin',
    jti,
    begunBy: keys.public_key,
    sessionsFromMs: null,
    credentialsId: null,
  } as const;
  return signToken({ ...token, expiresAtMs: endsAtMs, sessionEndsAtMs: endsAtMs }, keys, nowMs);
}

/**
 * Returns the content of a token. Returns null if the token is not valid now, or is not one of these kinds.
 *
 * @param verifierOf returns the key that checks a signer's tokens. null when the signer is not accepted.
 */
export async function checkToken(
  text: string,
  kinds: readonly Kind[],
  verifierOf: (signer: string) => KeyObject | null,
  nowMs: number,
): Promise<CheckedToken | null> {
  try {
    const keyFor = ({ kid = '' }: { readonly kid?: string }) => {
      const key = verifierOf(kid);
      if (key === null) throw new errors.JWKSNoMatchingKey();
      return key;
    };
    const options = { algorithms: ['EdDSA'], currentDate: new Date(nowMs) };
    const { payload, protectedHeader } = await jwtVerify(text, keyFor, options);
    const { kid: signedBy = '' } = protectedHeader;
    const claims = claimsSchema.safeParse(payload);
    const kind = kinds.find((each) => KINDS[each].audience === payload.aud);
    if (!claims.success || kind === undefined) return null;
    const { sub: username, role, jti, iat, exp, session_exp: sessionExp, begun_by: begunBy = signedBy } = claims.data;
    const isWithinLimits = (exp - iat) * 1000 <= KINDS[kind].longestMs && iat * 1000 <= nowMs + CLOCK_SKEW_MS;
    if (!isWithinLimits) return null;
    const times = { expiresAtMs: exp * 1000, sessionEndsAtMs: sessionExp * 1000 };
    const { sessions_from_ms: sessionsFromMs = null, credentials_id: credentialsId = null } = claims.data;
    return { kind, username, role, jti, ...times, begunBy, signedBy, sessionsFromMs, credentialsId };
  } catch (error) {
    // An invalid token is expected (it has ended, or its key is not accepted). Any other error is a fault.
    if (error instanceof errors.JOSEError) return null;
    throw error;
  }
}

/** Rounds down to whole seconds, because tokens store times in seconds. */
export function wholeSeconds(ms: number): number {
  return Math.floor(ms / 1000) * 1000;
}
