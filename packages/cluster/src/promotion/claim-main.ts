/**
 * An admin says "I am the only main" for this server. This is for cases in which no other server and no arbiter can confirm
 * that it is main (docs/safety.md#terms).
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { isSameName } from '@proxpanel/contracts/messages/names';
import type { Reason } from '@proxpanel/contracts/primitives';
import { logIfDefect } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, say, bytesInWords } from '@proxpanel/contracts/messages/say';
import { overrideStop } from '../copy-wait/watch-cut-off.ts';
import { askConfirmation } from '../lease/ask-confirmation.ts';
import { askPromises } from '../lease/promises.ts';
import type { PromotionContext } from './context.ts';
import { endDemotion } from './demote-main.ts';
import { giveUpWaiting, isWaitingForSilentCandidate } from '../state/handover.ts';
import { takeLease, releaseLease } from '../lease/hold-lease.ts';
import { configuredRole, mainPeer, otherPeers, requireMembership } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { forgottenLeaseMs, overrideArbiter } from './take-lease-step.ts';
import { policyOf } from '../observing/observe-for-decision.ts';
import { readArbiter } from '../lease/read-arbiter.ts';
import { waitBeforeRetry } from '../operations/run-plan.ts';
import { probePeers } from '../peers/probe-peers.ts';
import { resumeMain } from './resume-main.ts';
import { evaluateLostWal } from './returned-main.ts';
import { changeMembership, isShutTwin, withTwinChosen } from '../state/change-membership.ts';

const PROBE_LIMIT_MS = 4_000;

/** This server has met another main since the admin's request, and must not be main beside it. */
const newerMain: Reason = {
  code: 'newer_main',
  ...say('This server has met a newer main in the meantime: have it repaired (rejoin) instead.'),
};

/**
 * Returns the reasons why an admin cannot say "I am the only main" on this server now. Uses the last answers of the other
 * servers. If there are reasons, the page disables its button and shows them.
 */
export function evaluateClaim(context: PromotionContext): Reason[] {
  const { membership } = context.nodeFile.get();
  if (membership?.is_active !== true) {
    return [{ code: 'not_configured', ...say('This server belongs to no cluster.') }];
  }
  const database = context.database.view();
  const { state } = database;
  if (configuredRole(membership) === 'main' && state === 'writable') {
    return [{ code: 'is_main', ...say('This server is main and takes writes.') }];
  }
  if (configuredRole(membership) !== 'main' && !isShutTwin(membership)) {
    const main = mainPeer(membership)?.display_name ?? 'another server';
    const why = say('"{main}" is main. If it is lost, promote a secondary that followed it.', { main });
    return [{ code: 'not_main', ...why }];
  }
  if (state !== 'recovery')
    return [{ code: 'database_down', ...inTurn(say('PostgreSQL has to run first:'), database) }];
  // A switchover may be waiting because its candidate does not answer. The admin's decision ends that wait, so this
  // operation is no obstacle.
  const busy = isWaitingForSilentCandidate(context) ? null : context.lock.running();
  if (busy !== null) return [{ code: 'busy', ...say('This server is busy with {operation}.', { operation: busy }) }];
  return refusalsOfPeers(context, membership);
}

function refusalsOfPeers(context: PromotionContext, membership: Membership): Reason[] {
  return otherPeers(membership).flatMap((peer): Reason[] => {
    const probe = context.memory.probes.get(peer.node_id);
    if (probe?.reply == null || probe.lastFailedAtMs !== null) return [];
    const { role, term, effective_role: effective, database_state: state } = probe.reply;
    const name = peer.display_name;
    if (term > membership.term) {
      const why = say(
        '"{name}" has seen term {term}, which is above this server\'s: have this one repaired (rejoin) instead.',
        { name, term },
      );
      return [{ code: 'newer_main', ...why }];
    }
    // Equivalent mutant (ConditionalExpression 5): A main whose database takes writes always has the effective role
    // main.
    if (role === 'main' && effective === 'main' && state === 'writable') {
      const why = say(
        '"{name}" is main of the same term and takes writes: stop its panel and PostgreSQL first, or have this server repaired.',
        { name },
      );
      return [{ code: 'other_main', ...why }];
    }
    return [];
  });
}

/**
 * Starts the operation that makes this server take writes again, with a new promotion id. The term changes in two cases: the
 * admin chooses this one of two mains of the same term, or this server takes a new lease from the arbiter.
 *
 * @throws Fault BLOCKED with the reasons and what to do; CONFIRMATION_NEEDED without the typed name; LEASE_HELD.
 */
export async function claimMain(
  context: PromotionContext,
  body: { readonly confirm: string; readonly reason?: string | undefined },
  actor: string,
): Promise<Operation> {
  const membership = requireMembership(context.nodeFile.get());
  if (!isSameName(body.confirm, membership.display_name)) {
    const sentence = `Type the name of this server, "${membership.display_name}", to say that it is the only main.`;
    throw new Fault('CONFIRMATION_NEEDED', sentence, { field: 'confirm' });
  }
  await Promise.all([context.database.look(), probePeers(context, context.clock.timeout(PROBE_LIMIT_MS))]);
  refuse(evaluateClaim(context));
  const isTwin = isShutTwin(membership);
  // If there are two mains of the same term, do not ask the other servers: the second main would always answer that it is
  // main itself. The admin has chosen this server.
  const denied = isTwin || hasWaitingTwin(context, membership) ? null : (await askConfirmation(context)).denied;
  if (denied !== null) {
    const sentence = `${denied} Promote that server, or have this one repaired, instead.`;
    refuse([{ code: 'denied', sentence }]);
  }
  overrideStop(context, actor);
  const { operation } = context.memory;
  // Equivalent mutant (ConditionalExpression 3): Only an operation that runs can wait for a candidate. The condition is
  // there for the compiler.
  if (operation !== null && giveUpWaiting(context, `${actor} says that this is the only main.`)) {
    // Without an arbiter, the switchover makes this server take writes again. With one, it needs the lease first.
    if (!context.arbiter.configured) return operation;
    await untilNoOperation(context);
    if (context.database.view().state === 'writable') return operation;
  }
  const choose = (now: Membership): Membership => (isTwin ? withTwinChosen(now) : now);
  const tookLease = await takeLeaseIfThere(context, membership, choose);
  try {
    // Do this before the database leaves recovery: with its fence, the panel would make the database read-only again at once.
    const { after } = await changeMembership(context, choose);
    if (configuredRole(after) !== 'main') refuse([newerMain]);
    await endDemotion(context);
    const reason = `${body.reason ?? 'I am the only main'}${whatIsGivenUp(context)}`;
    return await resumeMain(context, { actor, reason, claimed: true });
  } catch (error) {
    // The decision loop has seen the lease, and was faster.
    const running = context.memory.operation;
    if (
      error instanceof Fault &&
      error.code === 'BUSY' &&
      running?.kind === 'resume_main' &&
      running.state === 'running'
    )
      return running;
    // The operation did not begin, so this server must not keep the lease.
    if (tookLease)
      await releaseLease(context).catch((cause: unknown) =>
        logIfDefect(context.log, cause, 'releasing the lease failed'),
      );
    throw error;
  }
}

/**
 * Returns whether another server is main of the same term, and waits for the lease too. An arbiter whose older data were restored may give
 * a term twice. Each of the two then denies that the other one is main, and only an admin can choose.
 */
function hasWaitingTwin({ arbiter, memory }: PromotionContext, { term }: Membership): boolean {
  const probes = [...memory.probes.values()].filter(({ lastFailedAtMs }) => lastFailedAtMs === null);
  return arbiter.configured && probes.some(({ reply }) => reply?.role === 'main' && reply.term === term);
}

/** A switchover asks its candidate for 4 s, and the arbiter twice for some seconds, before it ends. */
const END_LIMIT_MS = 12_000;
const END_POLL_MS = 50;

/** Waits for at most some seconds. If an operation still runs then, the next one refuses to begin. */
async function untilNoOperation(context: PromotionContext): Promise<void> {
  const limit = context.clock.timeout(END_LIMIT_MS);
  while (context.lock.running() !== null && !limit.aborted) await waitBeforeRetry(context, END_POLL_MS);
}

/**
 * Returns a sentence about writes that another server holds and this server lost in a power cut. The page has told the admin
 * of them, and the admin continues without them.
 */
function whatIsGivenUp(context: PromotionContext): string {
  const returned = evaluateLostWal(context);
  return returned.state === 'lacks' ? `. Given up: ${bytesInWords(returned.bytes)} that another server holds.` : '';
}

function refuse(reasons: Reason[]): void {
  const [first] = reasons;
  if (first !== undefined) throw new Fault('BLOCKED', first.sentence, { reasons });
}

/**
 * Takes the lease if there is an arbiter. If the arbiter does not answer, asks the other servers to promise that they will
 * not be promoted for a while.
 *
 * @param choose the admin's choice of this server. It is written together with the lease: if the panel died between the two,
 * the term would be higher than that of the fence, and "I am the only main" would be refused on both servers.
 * @returns whether this call took the lease.
 * @throws Fault LEASE_HELD if another server has the lease; ARBITER_AWAY if the arbiter loses one answer after the other.
 */
async function takeLeaseIfThere(
  context: PromotionContext,
  membership: Membership,
  choose: (now: Membership) => Membership,
): Promise<boolean> {
  const { arbiter } = context;
  // Equivalent mutant (BooleanLiteral 2): Without an arbiter, there is no lease to give back.
  if (!arbiter.configured) return false;
  await readArbiter(context, context.clock.timeout(PROBE_LIMIT_MS));
  if (hasLease(context)) return false;
  const { leaseTtlMs } = policyOf(context, membership);
  for (let triesLeft = LEASE_TRIES; triesLeft > 0; triesLeft -= 1) {
    refuseBesideForgottenLease(context);
    const away = await faultOf(takeLease(context, null, { change: choose }), 'ARBITER_AWAY');
    if (away === null) return true;
    context.log.warn({ reason: away.message }, 'an admin claims main while the arbiter is unreachable');
    await askPromises(context, leaseTtlMs);
    if ((await faultOf(overrideArbiter(context), 'BLOCKED')) === null) return false;
    // The arbiter answers again, and may have given the lease. With it, this server becomes main. So a refusal would be untrue.
    await untilLeaseIsFound(context, membership, leaseTtlMs);
    if (hasLease(context)) return true;
  }
  throw new Fault(
    'ARBITER_AWAY',
    say('The arbiter answers only at times. It may have given the lease, so this server may still become main.'),
  );
}

const LEASE_TRIES = 3;
const LEASE_POLL_MS = 200;

/** Returns false while the arbiter does not answer, because the lease may have ended in that time. */
function hasLease({ memory }: PromotionContext): boolean {
  return memory.lease?.lost === false && !memory.arbiter.silent;
}

/** Returns the Fault of this code with which the work ends, or null if the work is done. Throws every other error. */
async function faultOf(work: Promise<unknown>, code: Fault['code']): Promise<Fault | null> {
  try {
    await work;
    return null;
  } catch (error) {
    if (error instanceof Fault && error.code === code) return error;
    throw error;
  }
}

/** Waits while the arbiter shows a lease of this server that this panel does not know. `readArbiter` takes it over, or it ends. */
async function untilLeaseIsFound(
  context: PromotionContext,
  { node_id: ownId }: Membership,
  ttlMs: number,
): Promise<void> {
  const limit = context.clock.timeout(ttlMs);
  while (!limit.aborted) {
    await readArbiter(context, limit);
    if (hasLease(context) || context.memory.arbiter.view?.main?.nodeId !== ownId) return;
    await waitBeforeRetry(context, LEASE_POLL_MS);
  }
}

function refuseBesideForgottenLease(context: PromotionContext): void {
  const waitMs = forgottenLeaseMs(context);
  if (waitMs <= 0) return;
  const why = say('The arbiter shows no lease, but its end was not seen: another {wait_ms} is waited.', {
    wait_ms: waitMs,
  });
  refuse([{ code: 'arbiter_forgot', ...why }]);
}
