/**
 * Checks that a token with a valid signature is new and was not used before (docs/safety.md#signatures).
 *
 * While this process runs, it remembers each token for longer than the token can be accepted. But it does not know all
 * tokens that an earlier process accepted. So it trusts the time in a token only if two things are true: the token was made
 * after this process started, and it is newer than the caller's newest token in node.json.
 *
 * All other callers must sign a random text (a nonce) that this server has just made. This proves that the token is new, and
 * needs no clock. It costs one more request, but every honest caller gets an answer.
 */
import { randomBytes } from 'node:crypto';
import type { ClusterTokenClaims } from '@proxpanel/contracts/cluster/signed-calls';
import type { ClockPort, LogPort, NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { VerificationFault, type VerifiedPeer } from '@proxpanel/cluster/ports/peer-ports';
import { durationInWords } from '@proxpanel/contracts/messages/say';
import { TOKEN_LIFETIME_SECONDS } from './cluster-token.ts';
import { createNewestTimes, type NewestTimes } from './newest-times.ts';

const MAX_SKEW_SECONDS = 60;
const NONCE_LIFETIME_SECONDS = 60;
/**
 * How long a token is remembered. If the caller's clock is 60 s ahead, its token is valid for 120 s from now. The other 5 s
 * are for rounding.
 */
const REMEMBERED_SECONDS = MAX_SKEW_SECONDS + TOKEN_LIFETIME_SECONDS + 5;
/** Enough for 400 valid calls a second during two minutes. No cluster makes nearly so many calls. */
const MAX_REMEMBERED = 50_000;
const MAX_NONCES = 1_000;

type Proof = Pick<VerifiedPeer, 'jti' | 'secret'>;

export interface Freshness {
  /**
   * @param isOfBefore true when the token was signed with an earlier cluster secret. A server that has left the cluster may
   *   know that secret. So such tokens are remembered separately. They take no space from other tokens, and do not change
   *   the newest time of the member that they name.
   * @throws VerificationFault BAD_TOKEN, TOKEN_EXPIRED, TOKEN_REPLAYED, CLOCK_SKEW with a nonce, TOO_MANY_REQUESTS.
   */
  admit(claims: ClusterTokenClaims, proof: Proof, isOfBefore: boolean): Promise<void>;
  close(): Promise<void>;
}

interface State extends ReplayCache {
  readonly clock: ClockPort;
  /**
   * Wall clock at the start of this process, in whole seconds. It is rounded up, because the time in a token is rounded
   * down.
   */
  readonly startedAt: number;
  readonly newest: NewestTimes;
}

interface ReplayCache {
  /**
   * The tokens that were used. The key consists of the caller and the token's id. The value is the time when the entry may
   * be deleted (boot clock, seconds). The entry with the earliest time comes first.
   */
  readonly seen: Map<string, number>;
  readonly nonces: Map<string, { readonly issuer: string; readonly until: number }>;
}

export function createFreshness(parts: {
  readonly nodeFile: NodeFilePort;
  readonly clock: ClockPort;
  readonly log: LogPort;
}): Freshness {
  const state = {
    clock: parts.clock,
    startedAt: Math.ceil(parts.clock.nowMs() / 1000),
    newest: createNewestTimes(parts),
  };
  const emptyReplayCache = (): ReplayCache => ({ seen: new Map(), nonces: new Map() });
  const ofNow: State = { ...state, ...emptyReplayCache() };
  const ofBefore: State = { ...state, ...emptyReplayCache() };
  return {
    admit: (claims, proof, isOfBefore) =>
      isOfBefore ? admit(ofBefore, { ...claims, iss: `${claims.iss} before` }, proof) : admit(ofNow, claims, proof),
    close: () => state.newest.close(),
  };
}

async function admit(state: State, claims: ClusterTokenClaims, proof: Proof): Promise<void> {
  const lifetime = claims.exp - claims.iat;
  if (!(lifetime > 0 && lifetime <= TOKEN_LIFETIME_SECONDS)) {
    throw new VerificationFault('BAD_TOKEN', 'A cluster token may live for 60 s at most.', proof);
  }
  const bootNow = state.clock.bootSeconds();
  remember(state, `${claims.iss} ${claims.jti}`, bootNow, proof);
  // Equivalent mutant (ConditionalExpression 3): No nonce is kept under the key undefined.
  if (claims.nonce !== undefined && spendNonce(state, claims.nonce, claims.iss, bootNow)) return;
  const now = state.clock.nowMs() / 1000;
  const doubt = doubtAbout(state, claims, now);
  if (doubt !== null) {
    const nonce = makeNonce(state, claims.iss, bootNow);
    throw new VerificationFault('CLOCK_SKEW', doubt, proof, { nonce });
  }
  if (claims.exp < now) throw new VerificationFault('TOKEN_EXPIRED', 'The cluster token has expired.', proof);
  await state.newest.record(claims.iss, claims.iat, now);
}

/** Returns why the time in the token does not prove that the token is new. null when it does prove this. */
function doubtAbout(state: State, { iss, iat }: ClusterTokenClaims, now: number): string | null {
  const apart = iat - now;
  if (Math.abs(apart) > MAX_SKEW_SECONDS) {
    // Equivalent mutant (EqualityOperator 1): The difference is more than 60 s here, so it is not 0.
    const direction = apart < 0 ? 'behind' : 'ahead of';
    return `The two clocks differ by ${durationInWords(Math.abs(apart) * 1_000)}: the caller's is ${direction} this server's.`;
  }
  if (iat < state.startedAt || iat <= state.newest.beforeStart(iss)) {
    return 'This server has started since that token was made, and asks for a fresh proof.';
  }
  // This token is much older than another token of the same caller. So the clock of the caller, or of this server, was set
  // back.
  if (iat < state.newest.sinceStart(iss) - MAX_SKEW_SECONDS) {
    return `The caller's clock was set back by ${durationInWords((state.newest.sinceStart(iss) - iat) * 1_000)}.`;
  }
  return null;
}

/**
 * Remembers the token, so that it can be used only once. A later check may still refuse the token. Even then, it counts as
 * used.
 */
function remember(state: State, key: string, bootNow: number, proof: Proof): void {
  for (const [old, until] of state.seen) {
    if (until > bootNow) break;
    state.seen.delete(old);
  }
  if (state.seen.has(key)) {
    throw new VerificationFault('TOKEN_REPLAYED', 'This cluster token was used before.', proof);
  }
  // Do not forget a token early to make space, because somebody could then use it twice.
  if (state.seen.size >= MAX_REMEMBERED) {
    throw new VerificationFault('TOO_MANY_REQUESTS', 'Too many calls between servers; wait a minute.', proof, {
      retryAfterSeconds: NONCE_LIFETIME_SECONDS,
    });
  }
  state.seen.set(key, bootNow + REMEMBERED_SECONDS);
}

function makeNonce(state: State, issuer: string, bootNow: number): string {
  const nonce = randomBytes(24).toString('base64url');
  if (state.nonces.size >= MAX_NONCES) {
    const oldest = state.nonces.keys().next();
    // Equivalent mutant (ConditionalExpression 1): A map with 1000 entries has a first one. The condition is there for
    // the compiler.
    if (!oldest.done) state.nonces.delete(oldest.value);
  }
  state.nonces.set(nonce, { issuer, until: bootNow + NONCE_LIFETIME_SECONDS });
  return nonce;
}

function spendNonce(state: State, nonce: string, issuer: string, bootNow: number): boolean {
  const made = state.nonces.get(nonce);
  state.nonces.delete(nonce);
  return made?.issuer === issuer && made.until > bootNow;
}
