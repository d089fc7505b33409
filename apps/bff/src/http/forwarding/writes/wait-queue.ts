/** Bounds the requests that wait for main or for the database, in number, bytes and time. */
import type { ClockPort } from '@proxpanel/cluster/ports/ports';

/** Below the 30 s after which many clients and proxies give up. */
export const MAX_WAIT_MS = 25_000;
const MAX_BYTES = 64_000_000;
const MIN_PAUSE_MS = 50;
/** Many or large requests are repeated less often, so that they do not slow the switchover. */
const PAUSE_PER_REQUEST_MS = 2;
const PAUSE_PER_BYTE_MS = 0.000_1;

export interface Ticket {
  /** Takes a place, unless it has one. false: the queue is full. */
  enter(): boolean;
  /** Enters, and waits for a change of role or for the next try. false: give up. */
  pause(): Promise<boolean>;
  remainingMs(): number;
  leave(): void;
}

export interface WaitDeps {
  readonly clock: Pick<ClockPort, 'steadyMs' | 'sleep'>;
  readonly onRoleChange: (listener: () => void) => () => void;
}

export function createWaitQueue(
  { clock, onRoleChange }: WaitDeps,
  maxRequests: number,
): (bytes: number, signal: AbortSignal) => Ticket {
  const tickets = new Set<Ticket>();
  let heldBytes = 0;
  return (bytes, signal) => {
    const endMs = clock.steadyMs() + MAX_WAIT_MS;
    const ticket: Ticket = {
      remainingMs: () => Math.ceil(endMs - clock.steadyMs()),
      enter() {
        if (tickets.has(ticket)) return true;
        if (tickets.size >= maxRequests || heldBytes + bytes > MAX_BYTES) return false;
        tickets.add(ticket);
        heldBytes += bytes;
        return true;
      },
      async pause() {
        if (!ticket.enter()) return false;
        const changed = new AbortController();
        const stopListening = onRoleChange(() => changed.abort());
        const pauseMs = MIN_PAUSE_MS + tickets.size * PAUSE_PER_REQUEST_MS + bytes * PAUSE_PER_BYTE_MS;
        await clock.sleep(Math.ceil(pauseMs), changed.signal);
        stopListening();
        return !signal.aborted && ticket.remainingMs() > 0;
      },
      leave() {
        if (tickets.delete(ticket)) heldBytes -= bytes;
      },
    };
    return ticket;
  };
}
