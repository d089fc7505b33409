/**
 * Describes each path between main and a secondary: the panels' API, WAL and Redis. Combines what both servers report about
 * the path (docs/api.md#paths).
 */
import type { ClusterPath, PathEnd, WhatIsSeen } from '@proxpanel/contracts/health/paths';
import { SLOW_ANSWER_MS } from '@proxpanel/contracts/health/slow-answer';
import { pathState } from '@proxpanel/failover/health/path-state';
import { isTooOldToCopy } from '@proxpanel/failover/versions/redis-versions';
import { whatIsSeen } from '../peers/answer-peer-status.ts';
import { isSettling } from '../peers/settling.ts';
import type { Membership } from '../ports/node-file.ts';
import type { StatusContext } from './context.ts';

/** What one server reported about its paths, and when. */
interface Report {
  readonly seen: WhatIsSeen;
  readonly atMs: number;
  /** False: the server did not answer the last probe. So nobody knows whether this report is still true. */
  readonly isCurrent: boolean;
}

export function readPaths(context: StatusContext, membership: Membership): ClusterPath[] {
  const { main_node_id: mainId, peers } = membership;
  const main = reportOf(context, membership, mainId);
  return peers
    .filter(({ node_id: id, status }) => id !== mainId && status !== 'removed')
    .flatMap(({ node_id: id }) => {
      const secondary = reportOf(context, membership, id);
      const isNew = isSettling(context, membership, id === membership.node_id ? mainId : id);
      const replication = [
        { ...path('wal', id, { main: walEnd(main, id), secondary: walEnd(secondary, mainId) }), ...wayBack(main, id) },
        {
          ...redisPath(id, { main: redisEnd(main, 'main'), secondary: redisEnd(secondary, 'replica') }),
          ...tooOld(main, secondary),
        },
      ];
      return [
        apiPath(context, membership, id, { main, secondary }),
        ...(isNew ? replication.map(withoutFault) : replication),
      ];
    });
}

/** A path that is still being set up is not broken. */
function withoutFault(seen: ClusterPath): ClusterPath {
  return seen.state === 'ok' ? seen : { ...seen, state: 'unknown' };
}

function reportOf(context: StatusContext, membership: Membership, nodeId: number): Report | null {
  if (nodeId === membership.node_id) {
    return { seen: whatIsSeen(context, membership), atMs: context.clock.nowMs(), isCurrent: true };
  }
  const probe = context.memory.probes.get(nodeId);
  if (probe?.reply?.sees === undefined || probe.lastGoodAtMs === null) return null;
  return { seen: probe.reply.sees, atMs: probe.lastGoodAtMs, isCurrent: probe.lastFailedAtMs === null };
}

type Ends = Pick<ClusterPath, 'main' | 'secondary'>;

function path(kind: ClusterPath['kind'], nodeId: number, ends: Ends): ClusterPath {
  const state = pathState(ends.main.works, ends.secondary.works, false);
  return { kind, node_id: nodeId, state, rtt_ms: null, ...ends };
}

/**
 * Main's Redis says only that it is main, and not who copies it. The secondary's Redis notices only after a minute that main
 * is silent. So while one of the two servers cannot be asked, the path is not known.
 */
function redisPath(nodeId: number, ends: Ends): ClusterPath {
  const whole = path('redis', nodeId, ends);
  const isHalfKnown = ends.main.works === null || ends.secondary.works === null;
  return whole.state === 'ok' && isHalfKnown ? { ...whole, state: 'unknown' } : whole;
}

function apiPath(
  { clock }: StatusContext,
  { main_node_id: mainId, settings }: Membership,
  nodeId: number,
  { main, secondary }: { main: Report | null; secondary: Report | null },
): ClusterPath {
  const { late_after_ms: lateAfterMs } = settings;
  const ends = { main: apiEnd(main, nodeId, lateAfterMs), secondary: apiEnd(secondary, mainId, lateAfterMs) };
  const rttMs = memberIn(main, nodeId)?.rtt_ms ?? memberIn(secondary, mainId)?.rtt_ms ?? null;
  const lateMs = clock.nowMs() - lateAfterMs;
  const isOld = ({ works, heard_at: at }: PathEnd): boolean => works === true && at !== null && Date.parse(at) < lateMs;
  const isLate = (rttMs ?? 0) >= SLOW_ANSWER_MS || isOld(ends.main) || isOld(ends.secondary);
  const seen = pathState(ends.main.works, ends.secondary.works, isLate);
  // One server hears the other, but gets no answer from it. While WAL arrives, this may be one lost call.
  const isUnanswered = [main, secondary].some((report) => report?.isCurrent === false);
  const hasWal = [walEnd(main, nodeId), walEnd(secondary, mainId)].some(({ works }) => works === true);
  const state = seen === 'ok' && isUnanswered && !hasWal ? 'one_way' : seen;
  return { kind: 'api', node_id: nodeId, state, rtt_ms: rttMs, ...ends };
}

function end(report: Report | null, works: boolean | null, heardMs: number | null = null): PathEnd {
  return {
    works: report?.isCurrent === true ? works : null,
    heard_at: report === null || heardMs === null ? null : new Date(report.atMs - heardMs).toISOString(),
    as_of: report === null ? null : new Date(report.atMs).toISOString(),
  };
}

function memberIn(report: Report | null, nodeId: number) {
  return report?.seen.members.find((member) => member.node_id === nodeId) ?? null;
}

function apiEnd(report: Report | null, otherId: number, lateAfterMs: number): PathEnd {
  const member = memberIn(report, otherId);
  if (member === null) return end(report, null);
  const { answers, heard_ms: heardMs, wal } = member;
  // While WAL arrives, the other server is alive. So one call without an answer does not make the path count as broken.
  const isPatient = wal === true && heardMs !== null && heardMs < lateAfterMs;
  return end(report, answers || isPatient, heardMs);
}

function walEnd(report: Report | null, otherId: number): PathEnd {
  return end(report, memberIn(report, otherId)?.wal ?? null);
}

function wayBack(main: Report | null, nodeId: number): Pick<ClusterPath, 'way_back'> {
  const result = main?.isCurrent === true ? memberIn(main, nodeId)?.way_back : undefined;
  return result === undefined ? {} : { way_back: result };
}

function redisEnd(report: Report | null, wanted: 'main' | 'replica'): PathEnd {
  if (report === null) return end(null, null);
  const { state, link_up: linkUp } = report.seen.redis;
  return end(report, state === wanted && (wanted === 'main' || linkUp !== false));
}

/** An older Redis follows a newer one as long as it needs no snapshot, so only a link that is down counts. */
function tooOld(main: Report | null, secondary: Report | null): Pick<ClusterPath, 'too_old'> {
  if (secondary?.isCurrent !== true || secondary.seen.redis.link_up !== false) return {};
  const [mains, own] = [main?.seen.redis.software, secondary.seen.redis.software];
  if (mains === undefined || own === undefined || !isTooOldToCopy(own, mains)) return {};
  return { too_old: { main: mains, secondary: own } };
}
