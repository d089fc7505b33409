/**
 * Records when a member last called or answered, and when it last did not answer (boot clock). Signed calls from the member
 * count, and so do its answers to this server's calls.
 */
import type { BootMs, WallMs } from '../ports/clocks.ts';
import type { PeerContact, StateContext } from './context.ts';

export function bootMs({ clock }: Pick<StateContext, 'clock'>): BootMs {
  return Math.round(clock.bootSeconds() * 1_000);
}

export function contactWith(context: Pick<StateContext, 'memory'>, nodeId: number): PeerContact {
  const known = context.memory.peerContacts.get(nodeId);
  if (known !== undefined) return known;
  const fresh: PeerContact = {
    heardMs: null,
    failedMs: null,
    isRefused: false,
    databaseAnsweredMs: null,
    databaseFailedMs: null,
    isDatabaseRefused: false,
    promiseAskedMs: null,
    promisedForMs: 0,
    confirmsMain: null,
    confirmAskedMs: null,
    probedMs: null,
    receivedAskedMs: null,
  };
  context.memory.peerContacts.set(nodeId, fresh);
  return fresh;
}

export function recordContact(context: Pick<StateContext, 'clock' | 'memory'>, nodeId: number): void {
  contactWith(context, nodeId).heardMs = bootMs(context);
}

/** Returns whether the last call to the member's panel failed, and the panel was not heard since that call began. */
export function isSilent({ failedMs, heardMs }: PeerContact): boolean {
  return isAfter(failedMs, heardMs);
}

/** Returns whether the last attempt failed: the last failed call began after the last success. */
export function isAfter(failedMs: number | null, goodMs: number | null): boolean {
  return failedMs !== null && (goodMs === null || failedMs >= goodMs);
}

/**
 * Returns when a member was last heard. For a lost main, the failover counts from this time (docs/safety.md#silence). null: its
 * panel was not heard since this one started.
 */
export function lastHeardAtMs(context: Pick<StateContext, 'clock' | 'memory'>, nodeId: number): WallMs | null {
  const { heardMs, databaseAnsweredMs, heardElsewhereMs = 0 } = contactWith(context, nodeId);
  if (heardMs === null) return null;
  return context.clock.nowMs() - (bootMs(context) - Math.max(heardMs, databaseAnsweredMs ?? 0, heardElsewhereMs));
}

/** Like `lastHeardAtMs`, but WAL counts too: it may have arrived for a whole probe interval longer. For reports. */
export function lastSignOfLifeAtMs(context: Pick<StateContext, 'clock' | 'memory'>, nodeId: number): WallMs | null {
  const { streamedMs } = contactWith(context, nodeId);
  const heardAtMs = lastHeardAtMs(context, nodeId);
  if (streamedMs === undefined) return heardAtMs;
  return Math.max(heardAtMs ?? 0, context.clock.nowMs() - (bootMs(context) - streamedMs));
}

/**
 * Records that a call got no answer. `askedMs` is when the call began. If the member called or answered after that time, the
 * later contact counts.
 */
export function recordNoAnswer(
  context: Pick<StateContext, 'memory'>,
  nodeId: number,
  askedMs: BootMs,
  error: unknown,
): void {
  const contact = contactWith(context, nodeId);
  if (askedMs < (contact.failedMs ?? 0)) return;
  contact.failedMs = askedMs;
  contact.isRefused = isRefusal(error);
}

/** Like `recordNoAnswer`, for a call to the member's PostgreSQL port. */
export function recordNoDatabase(contact: PeerContact, askedMs: BootMs, error: unknown): void {
  if (askedMs < (contact.databaseFailedMs ?? 0)) return;
  contact.databaseFailedMs = askedMs;
  contact.isDatabaseRefused = isRefusal(error);
}

/**
 * Returns true if the connection was refused. Then no program listens on the port, or a firewall rejects the connection. If
 * a host has several addresses, all of them must have refused it.
 */
function isRefusal(error: unknown): boolean {
  if (error instanceof AggregateError) return error.errors.length > 0 && error.errors.every(isRefusal);
  if (!(error instanceof Error)) return false;
  return ('code' in error && error.code === 'ECONNREFUSED') || isRefusal(error.cause);
}

/** Records that the member's database took writes at `atMs` (boot clock) or later. */
export function recordWritable(contact: PeerContact, atMs: number): void {
  contact.writableMs = Math.max(contact.writableMs ?? atMs, atMs);
}
