/**
 * Checks signed calls from other servers. Finds out who calls, and whether the call is new (docs/api.md#servers,
 * docs/safety.md#signatures).
 */
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import type { ClusterTokenClaims } from '@proxpanel/contracts/cluster/signed-calls';
import { formerSecrets } from '@proxpanel/cluster/ports/cluster-secrets';
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import type { ClockPort, LogPort, NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { VerificationFault, type PeerAuthPort, type VerifiedPeer } from '@proxpanel/cluster/ports/peer-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { audienceOf, bodyHash, findSigningSecret, readRequestClaims, signReplyTo } from './cluster-token.ts';
import { createFreshness, type Freshness } from './freshness.ts';
import { createSlowDown, type SlowDown } from './throttle.ts';

type Request = Parameters<PeerAuthPort['verify']>[0];

interface Caller {
  readonly nodeId: number | null;
  readonly serverId: string | null;
}

interface Candidate {
  readonly secret: string;
  readonly kind: 'current' | 'next' | 'previous' | 'removed';
}

interface Surroundings {
  readonly nodeFile: NodeFilePort;
  readonly clock: ClockPort;
  readonly log: LogPort;
  /** Called when a member signs with the newest secret. From then on that secret is in use. */
  readonly onNextSecret: () => Promise<void>;
}

interface Parts extends Surroundings {
  readonly freshness: Freshness;
  readonly slowDown: SlowDown;
}

/** Routes that a server may call before it is a member. */
const nonMemberRoutes: readonly string[] = [endpoints.preflight.path, endpoints.join.path];

/**
 * Routes for members that still sign with an earlier cluster secret, because they missed its change. Such a member sends a
 * heartbeat, and the reply contains the newest secret in encrypted form. On the other route, another member sends new shared
 * secrets, encrypted with its own key.
 */
const routesOfBefore: readonly string[] = [endpoints.heartbeat.path, endpoints.takeRotation.path];

/** Creates the port. `close` writes the newest times of callers that are not written yet. */
export function createPeerAuth(surroundings: Surroundings): PeerAuthPort & { close(): Promise<void> } {
  const { clock } = surroundings;
  const freshness = createFreshness(surroundings);
  const parts: Parts = { ...surroundings, freshness, slowDown: createSlowDown(clock) };
  return {
    verify: (request) => verify(parts, request),
    signReply: (peer, status, body) => signReplyTo(peer, { status, body, nowMs: clock.nowMs() }),
    close: () => freshness.close(),
  };
}

async function verify(parts: Parts, request: Request): Promise<VerifiedPeer> {
  const claims = readRequestClaims(request.token);
  const caller = callerOf(claims, request.path);
  const { membership, server_id: ownServerId } = parts.nodeFile.get();
  // Check this even if this server has no cluster secret yet. An admin may have typed the address of this same server, and
  // needs to know this.
  if (caller.serverId === ownServerId) {
    throw new Fault('SAME_SERVER', 'The address leads back to this same server; give the address of the other one.');
  }
  const waitSeconds = parts.slowDown.secondsToWait(request.remoteAddress);
  if (membership === null || (!membership.is_active && caller.nodeId === null)) {
    throw new Fault('NOT_CONFIGURED', 'This server is not configured as a main server.');
  }
  const candidates = candidatesFor(membership, caller, request, parts.clock.nowMs());
  const index = await findSigningSecret(
    request.token ?? '',
    candidates.map(({ secret }) => secret),
  );
  const signedWith = candidates[index];
  if (!signedWith) {
    // Only callers with a wrong secret have to wait. So a member with the right secret is not blocked, even if another
    // program sends wrong secrets from the same address. This is safe, because nobody can guess a secret of 256 bits.
    if (waitSeconds > 0) throw slowed(waitSeconds);
    parts.slowDown.countWrongSecret(request.remoteAddress);
    throw new Fault('SECRET_MISMATCH', 'cluster secret mismatch');
  }
  const peer = { jti: claims.jti, secret: signedWith.secret };
  // Tell the caller now that it was removed. The checks below would fail with another error, because this server may belong
  // to another cluster by now.
  if (signedWith.kind === 'removed') {
    throw new VerificationFault('NODE_REMOVED', 'This server was removed from the cluster by an administrator.', peer);
  }
  checkWhatWasSigned(claims, request, caller, membership, peer);
  if (caller.nodeId !== null && !isListed(membership, caller)) {
    throw new VerificationFault('NODE_UNKNOWN', `Node ${caller.nodeId} is not a member of this cluster.`, peer);
  }
  await parts.freshness.admit(claims, peer, signedWith.kind === 'previous');
  if (signedWith.kind === 'next') await parts.onNextSecret();
  return { ...caller, ...peer, usedPreviousSecret: signedWith.kind === 'previous', startId: claims.start_id ?? null };
}

/** Reads from the token who calls. Faults: BAD_TOKEN when such a caller may not use this route. */
function callerOf(claims: ClusterTokenClaims, path: string): Caller {
  const node = /^node:([1-9][0-9]{0,8})$/.exec(claims.iss);
  const server = /^server:([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$/i.exec(claims.iss);
  const mayBeNonMember = nonMemberRoutes.includes(path);
  if (mayBeNonMember && server) return { nodeId: null, serverId: server[1] ?? null };
  if (!mayBeNonMember && node) return { nodeId: Number(node[1]), serverId: null };
  throw new Fault('BAD_TOKEN', 'The cluster token names no caller that may use this route.');
}

function isListed(membership: Membership, caller: Caller): boolean {
  return membership.peers.some(({ node_id, status }) => node_id === caller.nodeId && status !== 'removed');
}

/**
 * Returns the secrets with which this caller may sign:
 *
 * - A caller that is no member yet must know the newest secret. Servers that have left the cluster may know the other ones.
 * - A member may use the current secret, and the next one if it was already sent to the members.
 * - A member that may have missed a change of the secret may also use earlier secrets, but only on `routesOfBefore`.
 * - A removed server may use its old secret. So this server can tell it that it was removed (docs/joining.md#leaving).
 */
function candidatesFor(membership: Membership, caller: Caller, request: Request, nowMs: number): Candidate[] {
  const { secret, next_secret: next } = membership;
  const { nodeId } = caller;
  if (nodeId === null) return [{ secret: next ?? secret, kind: 'current' }];
  const current: Candidate[] = [{ secret, kind: 'current' }];
  if (next !== null) current.push({ secret: next, kind: 'next' });
  if (isListed(membership, caller)) {
    if (!routesOfBefore.includes(request.path)) return current;
    const waitedFor = formerSecrets(membership).filter((known) => known.waiting_node_ids.includes(nodeId));
    return [...current, ...waitedFor.map((known): Candidate => ({ secret: known.secret, kind: 'previous' }))];
  }
  const removed = membership.removed_nodes.filter(
    ({ node_id: id, until }) => id === nodeId && Date.parse(until) > nowMs,
  );
  // Put the removed server's secret first. It may still be the current secret, until all members use the next one.
  return [...removed.map((node): Candidate => ({ secret: node.secret, kind: 'removed' })), ...current];
}

/** Checks that a token with a valid signature was made for this request and for this server. */
function checkWhatWasSigned(
  claims: ClusterTokenClaims,
  request: Request,
  caller: Caller,
  membership: Membership,
  peer: Pick<VerifiedPeer, 'jti' | 'secret'>,
): void {
  const self = { clusterId: membership.cluster_id, nodeId: membership.node_id };
  if (claims.aud !== audienceOf(caller.nodeId === null ? null : self, request.method, request.path)) {
    throw new VerificationFault('BAD_TOKEN', 'The cluster token was made for another server or another route.', peer);
  }
  if (claims.body_sha256 !== bodyHash(request.body)) {
    throw new VerificationFault('BAD_TOKEN', 'The body is not the one that the cluster token was made for.', peer);
  }
}

function slowed(retryAfterSeconds: number): Fault {
  return new Fault('TOO_MANY_REQUESTS', `Too many wrong cluster secrets; wait ${retryAfterSeconds} s.`, {
    retryAfterSeconds,
  });
}
