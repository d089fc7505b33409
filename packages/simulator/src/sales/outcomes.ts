/** Sums up the sales of a run, for tests. */
import { hasRecord } from '../postgres/wal.ts';
import { mainOf } from '../world/admin.ts';
import type { World } from '../world/world.ts';
import type { Sale } from './sale.ts';

/** A wait for a secondary that keeps up, or for one renewal, is shorter. */
export const PAUSE_MS = 500;

export const waitMs = ({ answer, sinceMs }: Sale): number => (answer?.atMs ?? sinceMs) - sinceMs;
export const unknownOf = ({ sales }: World): Sale[] => sales.filter(({ answer }) => answer?.isSaved === false);
export const loneOf = ({ sales }: World): Sale[] =>
  sales.filter(({ answer, isCopied }) => answer?.isSaved && !isCopied);

/** Returns the length of each pause, in seconds. Sales that end their wait together have met one pause. */
export function pausesOf({ sales }: World): number[] {
  const slow = sales.filter((sale) => waitMs(sale) > PAUSE_MS);
  const groups = Map.groupBy(slow, ({ answer }) => answer?.atMs);
  return [...groups.values()].map((group) => Math.floor(Math.max(...group.map(waitMs)) / 1_000));
}

export function lostOf(world: World): Sale[] {
  const main = mainOf(world);
  return world.sales.filter(
    ({ answer, record }) => answer?.isSaved && (main === undefined || !hasRecord(main.postgres.end, record)),
  );
}
