/** Reads the results of the readiness checks from memory. */
import { certificateAge } from '@proxpanel/contracts/health/certificate-age';
import type { NodeReadiness, ReadinessReport } from '@proxpanel/contracts/health/readiness';
import { ROUNDS_TO_FAIL, stopsTakeover, type ReadinessFacts } from '@proxpanel/failover/health/readiness';
import { RULES_WITHOUT_ROOM } from '@proxpanel/failover/decision/no-room';
import type { Reason } from '@proxpanel/contracts/primitives';
import { inTurn } from '@proxpanel/contracts/messages/say';
import { hangingDisk } from '../observing/hanging-disk.ts';
import { otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { ReadinessContext } from './context.ts';
import { whyTakeoverFails } from './failing-takeover.ts';

const ARBITER_WARN_DAYS = 14;

const MAX_REPORT_AGE_MS = 20_000;

export function ownReadiness(context: ReadinessContext): ReadinessReport {
  const { readiness } = context.memory;
  return {
    checks: readiness.checks.map(({ shown }) => shown),
    connections_time_out: readiness.timeouts >= ROUNDS_TO_FAIL,
    hanging_disk: hangingDisk(context) ?? undefined,
    full_disk: ownFullDisk(context),
  };
}

function ownFullDisk({ memory: { decision, noRoom, fenceRefusal } }: ReadinessContext): ReadinessReport['full_disk'] {
  const isWaiting = noRoom !== null && decision !== null && RULES_WITHOUT_ROOM.includes(decision.rules[0] ?? 0);
  return isWaiting ? { name: noRoom.disk, why: inTurn(fenceRefusal ?? decision) } : undefined;
}

/** undefined: there is no current report. null: that member's panel is older, and makes none. */
export function reportOf(context: ReadinessContext, nodeId: number): ReadinessReport | null | undefined {
  if (nodeId === context.nodeFile.get().membership?.node_id) return ownReadiness(context);
  const kept = context.memory.readiness.peers.get(nodeId);
  return kept !== undefined && bootMs(context) - kept.askedMs <= MAX_REPORT_AGE_MS ? kept.report : undefined;
}

export function stateOf(report: ReadinessReport | null | undefined): NodeReadiness['state'] {
  if (report === null) return 'unsupported';
  const results = report?.checks.map(({ ok }) => ok) ?? [];
  if (results.includes(false)) return 'not_ready';
  return results.length === 0 || results.includes(null) ? 'unknown' : 'ready';
}

export function readinessFacts(context: ReadinessContext, mainNodeId: number): ReadinessFacts {
  const main = reportOf(context, mainNodeId);
  const failed = main?.checks.find(({ name, ok }) => name === 'connection' && ok === false);
  return {
    secondaries: readReadiness(context),
    mainConnection:
      failed === undefined ? null : { cause: inTurn(failed), timesOut: main?.connections_time_out === true },
    mainHangingDisk: main?.hanging_disk,
    mainFullDisk: main?.full_disk,
    isOutOfRoom: context.database.view().isOutOfRoom,
    mainWriteFaults: main?.checks.filter(({ name, ok }) => ok === false && (name === 'writes' || name === 'redis')),
    takeoverFailure: whyTakeoverFails(context),
    arbiterCertificateLeftMs: dueCertificateLeftMs(context),
  };
}

/** Returns why a takeover by this server is going to fail. Only for the page: the server still tries. */
export function readinessObstacles(context: ReadinessContext): Reason[] {
  const failed = ownReadiness(context).checks.filter(stopsTakeover);
  return failed.length === 0 ? [] : [{ code: 'not_ready', ...inTurn(...failed) }];
}

/** Returns the readiness of each secondary. */
export function readReadiness(context: ReadinessContext): NodeReadiness[] {
  const { membership } = context.nodeFile.get();
  if (membership?.is_active !== true || !context.memory.readiness.isWatched) return [];
  return [membership, ...otherPeers(membership)]
    .filter(({ node_id: nodeId }) => nodeId !== membership.main_node_id)
    .sort((one, other) => one.node_id - other.node_id)
    .map(({ node_id: nodeId, display_name: name }) => {
      const report = reportOf(context, nodeId);
      return { node_id: nodeId, name, state: stateOf(report), checks: report?.checks ?? [] };
    });
}

/** An authority can be due although a short-lived certificate below it ends sooner, and is not. */
function dueCertificateLeftMs({ memory, clock }: ReadinessContext): number | null {
  const nowMs = clock.nowMs();
  const due = memory.readiness.arbiterCertificates.filter(
    (life) => certificateAge(life, nowMs, ARBITER_WARN_DAYS).isDue,
  );
  return due.length === 0 ? null : Math.min(...due.map(({ endsAt }) => Date.parse(endsAt))) - nowMs;
}
