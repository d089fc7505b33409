/**
 * Slows down callers with wrong secrets. If an address has sent five wrong secrets within a minute, its next wrong secret is
 * refused, and the reply says how long to wait (docs/safety.md#signatures).
 */
import ipaddr from 'ipaddr.js';
import { LRUCache } from 'lru-cache';
import type { ClockPort } from '@proxpanel/cluster/ports/ports';

const ALLOWED_WRONG_SECRETS = 5;
const WINDOW_SECONDS = 60;
/**
 * Limits the memory. Safety does not depend on this number, because nobody can guess a 256-bit secret. The slow-down only
 * saves time for this server.
 */
const MAX_ADDRESSES = 10_000;

export interface SlowDown {
  /** Returns how long the address must wait, in whole seconds. 0: it need not wait. */
  secondsToWait(remoteAddress: string): number;
  countWrongSecret(remoteAddress: string): void;
}

/**
 * Creates the counter. It uses the boot clock. So if somebody changes the wall clock, no address is unblocked early or
 * blocked for too long.
 */
export function createSlowDown(clock: Pick<ClockPort, 'bootSeconds'>): SlowDown {
  const wrongAt = new LRUCache<string, readonly number[]>({ max: MAX_ADDRESSES });
  const recent = (key: string, now: number) => (wrongAt.get(key) ?? []).filter((at) => now - at < WINDOW_SECONDS);
  return {
    secondsToWait: (remoteAddress) => {
      const now = clock.bootSeconds();
      const times = recent(sourceOf(remoteAddress), now);
      if (times.length < ALLOWED_WRONG_SECRETS) return 0;
      return Math.max(1, Math.ceil((times[0] ?? now) + WINDOW_SECONDS - now));
    },
    countWrongSecret: (remoteAddress) => {
      const now = clock.bootSeconds();
      const key = sourceOf(remoteAddress);
      wrongAt.set(key, [...recent(key, now), now].slice(-ALLOWED_WRONG_SECRETS));
    },
  };
}

/** Returns the IPv4 address. For IPv6, returns the /64 network, because one host can use every address in its /64. */
function sourceOf(remoteAddress: string): string {
  if (!ipaddr.isValid(remoteAddress)) return remoteAddress;
  const address = ipaddr.process(remoteAddress);
  // Equivalent mutant (ConditionalExpression 2): An IPv4 address has four bytes, which are written in the same way.
  return address.kind() === 'ipv4' ? address.toString() : address.toByteArray().slice(0, 8).join('.');
}
