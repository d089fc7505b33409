import type { ClientRateLimitInfo, Store } from 'express-rate-limit';
import { LRUCache } from 'lru-cache';

/**
 * Returns a store that counts for at most `maxKeys` keys. The library's own store has no such limit. So a caller with many
 * addresses could fill the memory.
 */
export function createBoundedStore(
  maxKeys: number,
  windowMs: number,
  nowMs: () => number,
): Store & { readonly size: () => number } {
  const counts = new LRUCache<string, { totalHits: number; readonly resetTime: Date }>({ max: maxKeys, ttl: windowMs });
  return {
    localKeys: true,
    size: () => counts.size,
    increment(key): ClientRateLimitInfo {
      const counted = counts.get(key);
      if (counted !== undefined) {
        counted.totalHits += 1;
        return { ...counted };
      }
      const first = { totalHits: 1, resetTime: new Date(nowMs() + windowMs) };
      counts.set(key, first);
      return { ...first };
    },
    decrement(key) {
      const counted = counts.get(key);
      if (counted !== undefined) counted.totalHits = Math.max(0, counted.totalHits - 1);
    },
    resetKey(key) {
      counts.delete(key);
    },
  };
}

/** Returns the value for `Retry-After`. */
export function secondsUntil(resetTime: Date | undefined, nowMs: number): number {
  return Math.max(1, Math.ceil(((resetTime?.getTime() ?? nowMs) - nowMs) / 1000));
}
