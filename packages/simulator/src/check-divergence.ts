import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { membershipOf } from './world/read-membership.ts';
import { hasRecord, type Timeline, type WalRecord } from './postgres/wal.ts';
import { serverOf, type Server, type World } from './world/world.ts';

/** The panel sees within this time that its PostgreSQL receives a new timeline. */
const TIMELINE_IS_SEEN_MS = 1_500;
/** A panel that runs writes the row of its promotion within this time. */
const ROW_IS_WRITTEN_MS = 1_500;

/**
 * Returns whether the row of a promotion is missing on this server. Then it cannot know that main has its data
 * (docs/safety.md#promotions). Either the promotion was its own, and its writes were shut before the row was written. Or it has
 * received only the first moment of main's new timeline, and no panel can tell this from a promotion of its own. Or main's panel
 * died between the promotion and its row, so main has left this timeline without a row.
 */
function isRowMissing({ postgres }: Server, main: Server, { promotions, divergence }: Membership): boolean {
  const rows = postgres.end.tables.promotions.map(({ promotion_id: id }) => id);
  const first = firstOfTimeline(postgres.end);
  const isOwn = first.writtenMs === postgres.promotedMs;
  const isShort = postgres.end.writtenMs - first.writtenMs < TIMELINE_IS_SEEN_MS;
  const isUnexplained =
    isOwn || isShort || hasNoRow(main.postgres.end, postgres.end.timeline) || isRowLate(postgres.end);
  if (divergence?.code === 'own_promotion_unrecorded' && isUnexplained) return true;
  return promotions.some(({ promotion_id: id }) => !rows.includes(id));
}

/** Returns whether this timeline had no row in time: main was promoted while its panel did not run. */
function isRowLate(end: WalRecord): boolean {
  const lateMs = firstOfTimeline(end).writtenMs + ROW_IS_WRITTEN_MS;
  let at = end;
  while (at.writtenMs > lateMs && at.before !== null) at = at.before;
  return at !== end && at.tables.promotions.every((row) => row.timeline !== end.timeline.number);
}

/** Returns whether main has left this timeline before the row of its promotion was written. */
function hasNoRow(end: WalRecord, timeline: Timeline): boolean {
  let last: WalRecord | null = end;
  while (last !== null && last.timeline !== timeline) last = last.before;
  return last !== null && last !== end && last.tables.promotions.every((row) => row.timeline !== timeline.number);
}

/** Returns the first record of the newest timeline. PostgreSQL wrote it in the moment of the promotion. */
function firstOfTimeline(end: WalRecord): WalRecord {
  let first = end;
  while (first.before?.timeline === end.timeline) first = first.before;
  return first;
}

/** A server does not call itself diverged while main has all of its data: an admin would repair it for nothing. */
export function checkDivergence(world: World, server: Server): void {
  const membership = membershipOf(server);
  const divergence = membership?.divergence ?? null;
  const wasDiverged = server.isDiverged;
  server.isDiverged = divergence !== null;
  if (divergence === null || membership === null || wasDiverged) return;
  const main = serverOf(world, membership.main_node_id);
  if (main === server || isRowMissing(server, main, membership) || membershipOf(main)?.term !== membership.term) return;
  if (!hasRecord(main.postgres.end, server.postgres.end)) return;
  world.violation ??= `${server.name} calls itself diverged, and ${main.name} has all of it: ${divergence.reason}`;
}
