/**
 * Keeps the figures of the last hour in memory, for the charts on the page (docs/api.md#metrics). An unknown value is null.
 * So the chart has a gap there, and no line at 0.
 */
import type { FigurePoint, FiguresReply, Heartbeats, KeptWal } from '@proxpanel/contracts/health/metrics';
import { evaluateBeats } from '@proxpanel/failover/health/heartbeats';
import { lsnDistanceBytes } from '@proxpanel/failover/replication/lsn';
import { diskFullInMs } from '@proxpanel/failover/health/wal-fills-disk';
import { lagSeenByMain, ownLag, receiverStreams } from '../observing/observe-replication.ts';
import { freeForWal } from '../observing/watch-disks.ts';
import type { Membership } from '../ports/node-file.ts';
import { configuredRole, otherPeers, slotNameOf } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { StatusContext } from './context.ts';

/** One hour, with one point every 10 s. */
const KEPT_POINTS = 360;

/** Adds one point. Called at fixed intervals. */
export function recordFigures(context: StatusContext): void {
  const { figures } = context.memory;
  const { membership } = context.nodeFile.get();
  if (membership === null) {
    Object.assign(figures, { points: [], end: null });
    return;
  }
  const end = endOfMainsWal(context);
  const point: FigurePoint = {
    at: new Date(context.clock.nowMs()).toISOString(),
    wal_bytes_per_s: writtenEachSecond(figures.end, end),
    secondaries: secondariesOf(context, membership),
  };
  figures.points = [...figures.points, point].slice(-KEPT_POINTS);
  figures.end = end;
}

type End = StatusContext['memory']['figures']['end'];

/** Returns the end of main's WAL; null if it is not known now. A secondary knows it only while it receives WAL. */
function endOfMainsWal({ memory }: StatusContext): End {
  const { positions, lsnHistory } = memory;
  if (positions === null) return null;
  const lsn = positions.inRecovery
    ? receiverStreams(positions)
      ? (lsnHistory.at(-1)?.lsn ?? null)
      : null
    : positions.currentLsn;
  return lsn === null ? null : { lsn, atMs: positions.askedMs };
}

function writtenEachSecond(before: End, now: End): number | null {
  // A lower position belongs to another main or another timeline.
  if (before === null || now === null || now.lsn < before.lsn || now.atMs <= before.atMs) return null;
  return Math.round((lsnDistanceBytes(now.lsn, before.lsn) * 1_000) / (now.atMs - before.atMs));
}

function secondariesOf(context: StatusContext, membership: Membership): FigurePoint['secondaries'] {
  const { positions } = context.memory;
  if (configuredRole(membership) !== 'main') {
    return [
      {
        node_id: membership.node_id,
        lag_seconds: ownLag(context, positions).seconds,
        heartbeat_gap_seconds: heartbeatGap(context, membership.main_node_id),
        kept_wal_bytes: null,
      },
    ];
  }
  const kept = keptWal(context, membership);
  return otherPeers(membership).map(({ node_id: nodeId }) => ({
    node_id: nodeId,
    lag_seconds: lagSeenByMain(context, positions, nodeId).seconds,
    heartbeat_gap_seconds: heartbeatGap(context, nodeId),
    kept_wal_bytes: kept.find(({ node_id: keptFor }) => keptFor === nodeId)?.kept_bytes ?? null,
  }));
}

/**
 * Returns the seconds between the last two heartbeats, or since the last one if that is longer. So while heartbeats come in
 * time, the value stays at their interval. `nodeId`: the server at the other end.
 */
function heartbeatGap(context: StatusContext, nodeId: number): number | null {
  const [last, before] = (context.memory.beats.get(nodeId) ?? []).slice(-2).toReversed();
  if (last === undefined) return null;
  return Math.max(bootMs(context) - last, last - (before ?? last)) / 1_000;
}

export function readFigures(context: StatusContext): FiguresReply {
  const { membership } = context.nodeFile.get();
  return {
    as_of: new Date(context.clock.nowMs()).toISOString(),
    points: [...context.memory.figures.points],
    heartbeats: membership === null ? [] : heartbeatsOf(context, membership),
    kept_wal: membership === null ? [] : keptWal(context, membership),
  };
}

function heartbeatsOf(context: StatusContext, membership: Membership): Heartbeats[] {
  const isMain = configuredRole(membership) === 'main';
  const intervalMs = membership.settings.heartbeat_interval_ms;
  return otherPeers(membership)
    .filter(({ node_id: nodeId }) => isMain || nodeId === membership.main_node_id)
    .map(({ node_id: nodeId }) => {
      const times = context.memory.beats.get(nodeId) ?? [];
      const last = times.at(-1);
      return {
        node_id: nodeId,
        interval_ms: intervalMs,
        last_at: last === undefined ? null : wallTimeOf(context, last),
        beats: evaluateBeats(times, bootMs(context), intervalMs),
      };
    });
}

function wallTimeOf(context: StatusContext, atMs: number): string {
  return new Date(context.clock.nowMs() - (bootMs(context) - atMs)).toISOString();
}

function keptWal(context: StatusContext, membership: Membership): KeptWal[] {
  const { positions, lsnHistory } = context.memory;
  const current = positions?.currentLsn ?? null;
  if (positions === null || current === null || configuredRole(membership) !== 'main') return [];
  const freeBytes = freeForWal(context.memory);
  return otherPeers(membership).flatMap(({ node_id: nodeId }) => {
    const slot = positions.slots.find(({ name }) => name === slotNameOf(nodeId));
    if (slot === undefined || slot.restartLsn === null) return [];
    return {
      node_id: nodeId,
      slot_name: slot.name,
      kept_bytes: lsnDistanceBytes(current, slot.restartLsn),
      limit_bytes: positions.slotLimitBytes,
      free_bytes: freeBytes,
      disk_lasts_ms: diskFullInMs(lsnHistory, freeBytes, bootMs(context)),
    };
  });
}
