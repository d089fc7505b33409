/** Records what really happened, for the checks of verdicts and notifications (check-news.ts). No panel may read it. */
import { changesAfter } from './postgres/panel-rows.ts';
import { hasRecord, type WalRecord } from './postgres/wal.ts';
import type { Server, World } from './world/world.ts';

/** Times are the world's. */
interface Truth {
  /** When any server last took writes. */
  writableMs: number;
  /** When a standby last streamed from a server that took writes. */
  followedMs: number;
  /** The end of the WAL of each diverged server, and when that server last had it. */
  readonly divergedEnds: Map<WalRecord, number>;
}

const TRUTHS = new WeakMap<World, Truth>();

export function truthOf(world: World): Truth {
  const truth = TRUTHS.get(world) ?? { writableMs: 0, followedMs: 0, divergedEnds: new Map<WalRecord, number>() };
  TRUTHS.set(world, truth);
  return truth;
}

/** Called in each round of traffic for each server that takes writes. */
export function recordTruth(world: World, writer: Server): void {
  const truth = truthOf(world);
  const { nowMs } = world.time;
  truth.writableMs = nowMs;
  for (const server of world.servers) {
    if (streamsFrom(server, writer)) truth.followedMs = nowMs;
    if (server.isDiverged) truth.divergedEnds.set(server.postgres.end, nowMs);
  }
}

export function streamsFrom({ postgres }: Server, source: Server): boolean {
  return postgres.inFlight !== null && postgres.receiver?.fromNodeId === source.id;
}

/** Returns whether the WAL up to `end` has business rows that main lacks, and no admin has added any rows. */
export function lacksRows(world: World, main: Server, end: WalRecord): boolean {
  const { end: mainsEnd } = main.postgres;
  if (mainsEnd.tables.additions.some(({ change }) => change?.table === 'writes')) return false;
  for (const { table, record } of changesAfter(end, 0, world.config.traffic)) {
    if (table === 'writes') return !hasRecord(mainsEnd, record);
  }
  return false;
}
