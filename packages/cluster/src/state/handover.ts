/**
 * The role change that runs now (docs/safety.md#grant). These functions read and write its state in node.json, and wait
 * until this state changes. In the code, this state is called a handover, also in a planned change (switchover).
 */
import { Fault } from '@proxpanel/contracts/fault';
import { inFields, say, type Phrase } from '@proxpanel/contracts/messages/say';
import type { StateContext } from './context.ts';
import { requireMembership } from './membership.ts';
import type { BootInstant, Handover, MainsHandover } from '../ports/handover-schema.ts';
import type { Membership } from '../ports/node-file.ts';
import type { NodeFilePort } from '../ports/ports.ts';
import { bootMs } from './peer-contact.ts';

type Side = Handover['side'];
type HandoverOf<S extends Side> = Extract<Handover, { side: S }>;
/** The fields of the membership that a role change may write in one step. */
type HandoverPatch = Partial<Pick<Membership, 'fence' | 'handover' | 'must_catch_up' | 'term'>>;

export function currentHandover(context: StateContext): Handover | null {
  return context.nodeFile.get().membership?.handover ?? null;
}

/**
 * Returns the state of this operation's role change; null if this server does not take part in it on this side (any
 * more).
 */
export function handoverOf<S extends Side>(context: StateContext, side: S, operationId: string): HandoverOf<S> | null {
  const handover = currentHandover(context);
  return isOf(handover, side, operationId) ? handover : null;
}

function isOf<S extends Side>(handover: Handover | null, side: S, operationId: string): handover is HandoverOf<S> {
  return handover?.operation_id === operationId && handover.side === side;
}

/** Like `handoverOf`, but throws GRANT_REFUSED instead of returning null. */
export function requireHandover<S extends Side>(context: StateContext, side: S, operationId: string): HandoverOf<S> {
  const handover = handoverOf(context, side, operationId);
  if (handover !== null) return handover;
  throw new Fault('GRANT_REFUSED', say('This switchover is no longer running on this server.'));
}

/**
 * Returns whether this role change is still open. It is open as long as it may end in a promotion, or main refuses
 * writes because of it.
 */
export function isOpenHandover(handover: Handover | null): handover is Handover {
  return handover !== null && handover.state !== 'discarded';
}

/** Returns whether main is going back to this diverged server. No rejoin may begin then (docs/safety.md#going-back). */
export function isGoingBack(context: StateContext): boolean {
  const { divergence = null, handover = null } = context.nodeFile.get().membership ?? {};
  if (divergence === null) return false;
  return context.memory.handover.reserved !== null || (isOpenHandover(handover) && handover.side === 'candidate');
}

/** Returns whether this server has begun to give its role away because its machine shuts down (docs/safety.md#shutdown). */
export function isDeparting({ memory }: Pick<StateContext, 'memory'>): boolean {
  return memory.shutdown?.isDeparting === true;
}

export async function beginHandover(context: StateContext, handover: Handover): Promise<void> {
  const { handover: before } = requireMembership(context.nodeFile.get());
  if (isOpenHandover(before) && before.operation_id !== handover.operation_id) {
    throw new Fault('BUSY', say('An earlier switchover is not settled yet.'));
  }
  await writerFor(
    context,
    handover,
  )((file) => (file.membership === null ? file : { ...file, membership: { ...file.membership, handover } }));
}

/**
 * Chooses how the handover is written. If main's database is dead, main's disk may be full too. Then a handover that cannot
 * be written stays in memory, and main's signed message to the candidate counts as the grant (docs/safety.md#room). A
 * restart may lose this handover without harm: main comes back read-only, and needs the lease or another server's
 * confirmation before it takes writes.
 */
function writerFor({ nodeFile }: StateContext, handover: Handover | null): NodeFilePort['update'] {
  const isDeadMain = handover?.side === 'main' && handover.way === 'dead';
  return isDeadMain ? (change) => nodeFile.updateOrRemember(change) : (change) => nodeFile.update(change);
}

/**
 * Changes the handover of this operation and returns the new one; null if there is none on this side. `change` gets the
 * handover and the membership as they are at that moment. If `change` returns null, nothing is changed. The functions below
 * make the changes, for example `grantGiven`.
 */
export async function changeHandover<S extends Side>(
  context: StateContext,
  side: S,
  operationId: string,
  change: (handover: HandoverOf<S>, membership: Membership) => HandoverPatch | null,
): Promise<HandoverOf<S> | null> {
  const file = await writerFor(
    context,
    currentHandover(context),
  )((current) => {
    const { membership } = current;
    if (membership === null || !isOf(membership.handover, side, operationId)) return current;
    const patch = change(membership.handover, membership);
    return patch === null ? current : { ...current, membership: { ...membership, ...patch } };
  });
  const handover = file.membership?.handover ?? null;
  return isOf(handover, side, operationId) ? handover : null;
}

/** Main: gives the candidate the grant, the permission to promote itself until `goodUntil`. */
export function grantGiven(handover: MainsHandover, goodUntil: BootInstant, departs = false): HandoverPatch {
  const granted = { ...handover, state: 'granted', good_until: goodUntil } as const;
  return departs ? { handover: granted, must_catch_up: 'as_former_main' } : { handover: granted };
}

/** Main: rolls the change back before the grant. Changes nothing if main has given the grant: see `rolledBackAfterGrant`. */
export function rolledBackBeforeGrant(handover: MainsHandover): HandoverPatch | null {
  return handover.state === 'shutting' ? { handover: { ...handover, state: 'rolled_back' } } : null;
}

/**
 * Main: rolls the change back after the grant. Call this only when the candidate can no longer use the grant. Without an
 * arbiter, the candidate may have used the next term already, so main continues at least with this next term.
 */
export function rolledBackAfterGrant(
  handover: MainsHandover,
  { term }: Membership,
  hasArbiter: boolean,
): HandoverPatch | null {
  if (handover.state !== 'granted') return null;
  const next = hasArbiter ? term : Math.max(term, handover.term + 1);
  return { handover: { ...handover, state: 'rolled_back' }, term: next };
}

/** Candidate: sets a new deadline for the promotion, because it asks for the grant again. Not after it has the grant. */
export function askedAgain(handover: HandoverOf<'candidate'>, goodUntil: BootInstant): HandoverPatch | null {
  return handover.state === 'asked' ? { handover: { ...handover, good_until: goodUntil } } : null;
}

/** Candidate: gives the promotion up, and takes no writes. PostgreSQL may still end the promotion later. */
export function discardedAndFenced(
  handover: HandoverOf<'candidate'>,
  { term }: Membership,
  { at, reason }: { readonly at: string; readonly reason: Phrase },
): HandoverPatch {
  return {
    handover: { ...handover, state: 'discarded' },
    fence: { kind: 'superseded', at, ...inFields('reason', reason), term },
  };
}

/**
 * Runs on the candidate. If main has given the grant for this operation, and has not taken it back, returns the membership
 * with the state `granted`. Otherwise returns it unchanged. Does not save it: the caller saves it together with the new
 * term or lease.
 */
export function withGrant(context: StateContext, membership: Membership): Membership {
  const { handover } = membership;
  if (handover?.state !== 'asked' || handover.operation_id !== context.memory.handover.grantedId) return membership;
  // In going back, the candidate is a fenced old main. Its panel would shut the database again as soon as it is promoted.
  const fence = membership.divergence === null ? membership.fence : null;
  return { ...membership, fence, handover: { ...handover, state: 'granted' } };
}

/**
 * Candidate: records that this operation must never promote this server. Returns null if this operation has no handover
 * here.
 */
export async function discardHandover(context: StateContext, operationId: string): Promise<Handover | null> {
  return changeHandover(context, 'candidate', operationId, (handover) => ({
    handover: { ...handover, state: 'discarded' },
  }));
}

/**
 * Candidate: records that an operation which it does not know must never promote it. Changes nothing while another role
 * change is open here.
 */
export function withUnknownDiscarded(membership: Membership, operationId: string): Membership {
  if (isOpenHandover(membership.handover)) return membership;
  const { node_id: nodeId, term } = membership;
  const change = { operation_id: operationId, candidate_node_id: nodeId, term };
  return { ...membership, handover: { ...change, side: 'candidate', state: 'discarded' } };
}

/** Main: removes the state of a role change that is over. */
export async function endHandover(context: StateContext, operationId: string): Promise<void> {
  await changeHandover(context, 'main', operationId, () => ({ handover: null }));
  context.memory.handover.givenUp.delete(operationId);
}

/**
 * Returns for how many ms a grant is still valid. 0 or less: it has run out, belongs to an earlier boot, or there is none.
 */
export function remainingGrantMs(context: StateContext, handover: Handover): number {
  const until = handover.state === 'discarded' ? null : handover.good_until;
  if (until?.boot_id !== context.clock.bootId()) return 0;
  return until.boot_ms - bootMs(context);
}

export function bootInstantAfter(context: StateContext, ms: number): BootInstant {
  return { boot_id: context.clock.bootId(), boot_ms: bootMs(context) + ms };
}

/** Resolves at the next change of node.json, at the next message of the candidate, after `ms`, or when the signal aborts. */
export async function waitForHandoverChange(context: StateContext, ms: number, signal: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const { listeners } = context.memory.handover;
  const stopListening = context.nodeFile.onChange(() => resolve());
  const cancelTimer = context.clock.startTimer(ms, resolve);
  const onAbort = (): void => resolve();
  listeners.add(onAbort);
  signal.addEventListener('abort', onAbort, { once: true });
  await promise;
  cancelTimer();
  stopListening();
  listeners.delete(onAbort);
  signal.removeEventListener('abort', onAbort);
}

/**
 * Ends main's wait for a candidate that does not answer, after an admin has said who is main (docs/safety.md#terms). Main
 * waits like this only when no arbiter can decide. Returns false if main is not waiting for such a candidate.
 */
export function giveUpWaiting(context: StateContext, reason: string): boolean {
  const live = context.memory.handover;
  if (!isWaitingForSilentCandidate(context) || live.unheardId === null) return false;
  live.givenUp.set(live.unheardId, reason);
  live.endedByAdminId = live.unheardId;
  notifyHandoverChange(context);
  return true;
}

export function isWaitingForSilentCandidate(context: StateContext): boolean {
  const handover = currentHandover(context);
  return handover?.state === 'granted' && handover.operation_id === context.memory.handover.unheardId;
}

export function notifyHandoverChange(context: StateContext): void {
  for (const listener of context.memory.handover.listeners) listener();
}
