/** Tries a request on the right server until it is answered or its time is up (docs/api.md#write-forwarding). */
import { TempFile } from '@proxpanel/adapters/temp-file';
import { outcomeUnknown } from '@proxpanel/contracts/api/copy-wait';
import {
  checkUnfinished,
  mainUnavailable,
  notForwarded,
  settle,
  tryHere,
  tryOnMain,
  type Attempt,
  type Job,
  type Reply,
  type SendDeps,
} from './attempt.ts';
import { createReplayWatch, type ReplayDeps, type ReplayWatch } from './replay-watch.ts';
import { createWaitQueue, MAX_WAIT_MS, type Ticket, type WaitDeps } from './wait-queue.ts';
import type { WriteRoute } from '@proxpanel/cluster/ports/forwarding-ports';

export const MAX_WAITING = { writes: 256, reads: 256, signIns: 32, longWrites: 3 } as const;
/** Also the last try of a write gets this long, because a time-out makes its outcome unknown. */
const MIN_CALL_MS = 4_000;
/** A main that hangs may have been replaced meanwhile. */
const MAX_READ_CALL_MS = 10_000;
/** Enough to send the largest file at 0.5 Mbit/s, and for main's own limit on reading it. */
const MAX_LONG_CALL_MS = 30 * 60_000;
/** Well below the page's time limit: a read that is given up would leave the next one to wait again. */
const MAX_READ_WAIT_FOR_MAIN_MS = 5_000;
/** These come after the look-up of the key, so they also settle an earlier try. */
const SETTLING_REFUSALS = new Set([400, 404, 409, 422]);

export interface DispatchDeps extends SendDeps, WaitDeps, ReplayDeps {
  readonly route: () => WriteRoute;
  /** null unless another server is main. */
  readonly mainUrl: () => string | null;
  /** True during a switchover, and while the old main's PostgreSQL may still be starting. */
  readonly isSwitching: () => boolean;
  /** Renews what this server keeps outside its database, after main took a write to this path. Never rejects. */
  readonly refresh: (path: string, isReplayed: boolean) => Promise<void>;
}

export interface Dispatcher {
  write(job: Job, hasKey: boolean): Promise<Reply>;
  read(job: Job): Promise<Reply>;
  signIn(job: Job): Promise<Reply>;
}

interface Parts extends DispatchDeps {
  readonly replay: ReplayWatch;
}

export function createDispatcher(deps: DispatchDeps): Dispatcher {
  const parts = { ...deps, replay: createReplayWatch(deps) };
  const queueFor = (maxRequests: number) => {
    const ticketFor = createWaitQueue(deps, maxRequests);
    return (job: Job, work: (ticket: Ticket) => Promise<Reply>): Promise<Reply> => {
      const body = job.request?.body ?? '';
      const ticket = ticketFor(body instanceof TempFile ? body.size : Buffer.byteLength(body), job.signal);
      return work(ticket).finally(() => ticket.leave());
    };
  };
  const writes = queueFor(MAX_WAITING.writes);
  const reads = queueFor(MAX_WAITING.reads);
  // Anybody can send a sign-in, so those must not use up the other places.
  const signIns = queueFor(MAX_WAITING.signIns);
  // An import or another long write keeps its place and its bytes for minutes.
  const longWrites = queueFor(MAX_WAITING.longWrites);
  return {
    write: (job, hasKey) =>
      (job.isLong === true ? longWrites : writes)(job, (ticket) => write(parts, job, ticket, hasKey)),
    read: (job) => reads(job, (ticket) => read(parts, job, ticket)),
    signIn: (job) => signIns(job, (ticket) => read(parts, job, ticket)),
  };
}

async function write(parts: Parts, job: Job, ticket: Ticket, hasKey: boolean): Promise<Reply> {
  let mayBeSaved = false;
  for (;;) {
    const attempt = await tryWrite(parts, job, ticket);
    if (attempt.outcome === 'unknown' && job.isDryRun === true) throw checkUnfinished();
    mayBeSaved ||= attempt.outcome === 'unknown';
    const isFinal = attempt.outcome === 'answered' || attempt.outcome === 'refused' || (mayBeSaved && !hasKey);
    if (!isFinal && (await ticket.pause())) continue;
    if (mayBeSaved && !settlesEarlierTries(attempt)) throw outcomeUnknown();
    return settle(attempt);
  }
}

function settlesEarlierTries(attempt: Attempt): boolean {
  if (attempt.outcome === 'answered' && attempt.isFromProxy === true) return false;
  const { status } = attempt.outcome === 'answered' ? attempt : attempt.fault;
  return status < 300 || SETTLING_REFUSALS.has(status);
}

async function tryWrite(parts: Parts, job: Job, ticket: Ticket): Promise<Attempt> {
  const route = parts.route();
  if (route === 'here') return tryHere(job);
  if (route === 'off')
    return { outcome: 'refused', fault: notForwarded('not_forwarding', 'This server cannot forward writes now.') };
  if (!ticket.enter())
    return { outcome: 'refused', fault: notForwarded('queue_full', 'Too many writes are waiting for main.') };
  return route === 'wait' ? mainUnavailable() : forwardWrite(parts, job, ticket);
}

async function forwardWrite(parts: Parts, job: Job, ticket: Ticket): Promise<Attempt> {
  // Main's reply may wait for a slow secondary, so a write gets all the remaining time.
  const timeoutMs = job.isLong === true ? MAX_LONG_CALL_MS : Math.max(MIN_CALL_MS, ticket.remainingMs());
  const attempt = await writeOnMain(parts, job, timeoutMs);
  if (attempt.outcome === 'answered' && attempt.status < 300 && job.request !== null) {
    await parts.refresh(job.request.path, await parts.replay.waitFor(attempt.position ?? null, job.signal));
  }
  return attempt;
}

/** A main that has died may never close the connection, so the wait ends when another server has replaced it. */
async function writeOnMain(parts: Parts, job: Job, timeoutMs: number): Promise<Attempt> {
  const replaced = new AbortController();
  const asked = parts.mainUrl();
  const stopListening = parts.onRoleChange(() => {
    if (parts.route() === 'here' || (parts.mainUrl() ?? asked) !== asked) replaced.abort();
  });
  const signal = AbortSignal.any([job.signal, replaced.signal]);
  return tryOnMain(parts, { ...job, signal }, timeoutMs).finally(stopListening);
}

async function read(parts: Parts, job: Job, ticket: Ticket): Promise<Reply> {
  for (;;) {
    const onMain = await readOnMainIfBehind(parts, job, ticket);
    if (onMain?.outcome === 'answered') return onMain.reply;
    if (await waitsForMain(onMain, ticket)) continue;
    // Main is lost, and older rows are better than none.
    if (onMain !== null && onMain.outcome !== 'refused' && !job.signal.aborted) parts.replay.forget();
    const here = await tryHere(job);
    if (here.outcome !== 'unavailable' || !parts.isSwitching() || !(await ticket.pause())) return settle(here);
  }
}

async function waitsForMain(attempt: Attempt | null, ticket: Ticket): Promise<boolean> {
  const waitedMs = MAX_WAIT_MS - ticket.remainingMs();
  return attempt?.outcome === 'unavailable' && waitedMs < MAX_READ_WAIT_FOR_MAIN_MS && (await ticket.pause());
}

async function readOnMainIfBehind(parts: Parts, job: Job, ticket: Ticket): Promise<Attempt | null> {
  const route = parts.route();
  if (route === 'here') parts.replay.forget();
  const missing = route === 'main' && job.request !== null ? await parts.replay.missing() : null;
  if (missing === null || !ticket.enter()) return null;
  const attempt = await tryOnMain(parts, job, MAX_READ_CALL_MS);
  if (attempt.outcome === 'answered') missing.position ??= attempt.position ?? null;
  return attempt;
}
