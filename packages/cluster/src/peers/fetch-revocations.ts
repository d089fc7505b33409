/**
 * A server that was off or cut off has missed main's revocations, and its PostgreSQL and Redis may bring them late or never. So it
 * fetches them from main's panel, and people wait for that (docs/safety.md#returning-servers).
 */
import type { Revocation, RevocationPage } from '@proxpanel/contracts/accounts/sessions';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { logIfDefect } from '@proxpanel/contracts/defect';
import { receiverStreams } from '../observing/observe-replication.ts';
import type { Membership } from '../ports/node-file.ts';
import { isSecretRefused } from '../ports/peer-ports.ts';
import { waitAtMost } from '../ports/shared/wait-at-most.ts';
import { configuredRole, otherPeers, requireMembership, targetOf } from '../state/membership.ts';
import { contactWith } from '../state/peer-contact.ts';
import type { PeersContext } from './context.ts';
import { memberListIsCurrent } from './hear-who-left.ts';

/** Main may be lost, and an admin must then be able to sign in and promote this server. */
const HOLD_LIMIT_MS = 3_000;
/** Longer than people wait, because a late answer is still of use. */
const CALL_TIMEOUT_MS = 5_000;
const SECRET_PAUSE_MS = 200;
/** Between two fetches of a secondary whose PostgreSQL and Redis do not follow main. */
const POLL_PAUSE_MS = 5_000;

export interface MainsRevocations {
  /** Begins a fetch if one is due. Called every few seconds, so that a fetch has usually ended before anybody waits for it. */
  fetchIfDue(): void;
  /** Resolves at once, unless this server has just returned. Then waits for main's revocations, 3 s at most. Never rejects. */
  untilFetched(): Promise<void>;
}

export type LearnRevocations = (revocations: readonly Revocation[]) => void;

export function followMainsRevocations(context: PeersContext, learn: LearnRevocations): MainsRevocations {
  const { clock, nodeFile } = context;
  const hasReturned = watchReturns(context);
  let hold: Promise<void> = Promise.resolve();
  let nextPollMs: number = clock.steadyMs();

  async function fetchNow(): Promise<void> {
    nextPollMs = Infinity;
    await askMembers(context, learn);
    nextPollMs = clock.steadyMs() + POLL_PAUSE_MS;
  }

  function fetchAfterReturn(): void {
    if (hasReturned()) hold = waitAtMost(clock, HOLD_LIMIT_MS, fetchNow());
  }

  return {
    fetchIfDue() {
      fetchAfterReturn();
      if (clock.steadyMs() < nextPollMs) return;
      const isReplicating = receiverStreams(context.memory.positions) || context.redis.view().linkUp === true;
      if (configuredRole(nodeFile.get().membership) === 'secondary' && !isReplicating) void fetchNow();
    },
    untilFetched() {
      fetchAfterReturn();
      return hold;
    },
  };
}

/**
 * Returns a function that says true once for each return of a member: when its panel has started, when it has learnt that it was
 * replaced as main, and when main answers a probe after a silence. Each request calls it, so it reads only memory.
 */
function watchReturns(context: PeersContext): () => boolean {
  let isStart = true;
  let lastFenceAt: string | undefined;
  const lastFailedMs = new Map<number, number>();

  function isMainBack(membership: Membership, { node_id: nodeId }: Peer): boolean {
    const { failedMs, probedMs } = contactWith(context, nodeId);
    // Only an answer counts. A call from main would make people wait again and again on a link that works one way.
    if (failedMs === null || (probedMs ?? 0) <= failedMs || lastFailedMs.get(nodeId) === failedMs) return false;
    lastFailedMs.set(nodeId, failedMs);
    const reply = context.memory.probes.get(nodeId)?.reply;
    return reply?.role === 'main' && isCurrentTerm(membership, reply.term);
  }

  return () => {
    const wasStart = isStart;
    isStart = false;
    const { membership } = context.nodeFile.get();
    // Equivalent mutant (BooleanLiteral 2): Outside a cluster, a fetch calls nobody and ends at once.
    if (membership?.is_active !== true) return false;
    const fenceAt = membership.fence?.at;
    const isReplaced = fenceAt !== undefined && fenceAt !== lastFenceAt;
    lastFenceAt = fenceAt;
    const mainsBack = otherPeers(membership).filter((peer) => isMainBack(membership, peer));
    return wasStart || isReplaced || mainsBack.length > 0;
  };
}

/**
 * Returns whether a main of this term counts as this server's main. A replaced or rival main may have revoked the credentials that are
 * valid here, and only an admin decides about those (docs/safety.md#panel-accounts).
 */
function isCurrentTerm(membership: Membership, term: number): boolean {
  return configuredRole(membership) === 'main' ? term > membership.term : term >= membership.main_term;
}

/** Asks all members, because this server may not know who is main now. Never rejects. */
async function askMembers(context: PeersContext, learn: LearnRevocations): Promise<void> {
  const retriesUntilMs = context.clock.steadyMs() + HOLD_LIMIT_MS;
  // A server that was removed meanwhile could otherwise shut everybody out.
  await memberListIsCurrent(context, context.ending);
  const { membership } = context.nodeFile.get();
  if (membership === null) return;
  const isDone = Promise.withResolvers<void>();
  const answers = otherPeers(membership).map(async (peer) => {
    try {
      // A main that takes no writes may be a replaced one that has just started too. So the others' answers are still needed.
      if (await fetchFrom(context, peer, retriesUntilMs, learn)) isDone.resolve();
    } catch (error) {
      // Expected: the member is silent, is not main, or has an older panel without this route.
      logIfDefect(context.log, error, "fetching main's revocations failed");
    }
  });
  await Promise.race([isDone.promise, Promise.all(answers)]);
}

/** Returns true if the member is a main that takes writes, and all its revocations have arrived. Faults: those of `PeerPort.call`. */
async function fetchFrom(
  context: PeersContext,
  peer: Peer,
  retriesUntilMs: number,
  learn: LearnRevocations,
): Promise<boolean> {
  let after: string | null = null;
  for (;;) {
    const page = await askForPage(context, peer, after, retriesUntilMs);
    if (!isCurrentTerm(requireMembership(context.nodeFile.get()), page.term)) return false;
    learn(page.revocations);
    if (page.next === null) return page.takes_writes;
    after = page.next;
  }
}

/** If the cluster secret was replaced while this server was away, main hands it the new one within about a second. */
async function askForPage(
  context: PeersContext,
  peer: Peer,
  after: string | null,
  retriesUntilMs: number,
): Promise<RevocationPage> {
  const { clock, ending: signal } = context;
  for (;;) {
    try {
      const target = targetOf(requireMembership(context.nodeFile.get()), peer);
      const options = { timeoutMs: CALL_TIMEOUT_MS, signal };
      return (await context.peers.call('listRevocations', target, { after }, options)).body;
    } catch (error) {
      // Equivalent mutant (EqualityOperator 1): One more attempt in the last millisecond does no harm.
      if (!isSecretRefused(error) || clock.steadyMs() >= retriesUntilMs) throw error;
    }
    await clock.sleep(SECRET_PAUSE_MS, signal);
  }
}

/** Returns this server's term if it is main, also while it takes no writes. Otherwise null. */
export function termAsMain({ nodeFile }: Pick<PeersContext, 'nodeFile'>): number | null {
  const { membership } = nodeFile.get();
  return configuredRole(membership) === 'main' ? (membership?.term ?? null) : null;
}
