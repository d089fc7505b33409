/** Checks this server, and collects the results of the other members. Main checks itself too, so a switchover leaves no gap. */
import { logIfDefect } from '@proxpanel/contracts/defect';
import { Fault, sentenceOf } from '@proxpanel/contracts/fault';
import {
  debounceChecks,
  evaluateReadiness,
  type ProbeFailure,
  type ReadinessProbes,
} from '@proxpanel/failover/health/readiness';
import { say } from '@proxpanel/contracts/messages/say';
import type { Membership } from '../ports/node-file.ts';
import type { ArbiterProbePort, ReadinessPort } from '../ports/readiness-ports.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import { otherPeers, slotNameOf, targetOf } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { ReadinessContext } from './context.ts';
import { reportOf, stateOf } from './read-readiness.ts';

const CHECK_INTERVAL_MS = 5_000;
/** While a changed result waits for its confirmation. */
const CONFIRM_INTERVAL_MS = 2_000;
const FETCH_INTERVAL_MS = 3_000;
const FETCH_TIMEOUT_MS = 3_000;
/** Longer than the time-outs of the adapters. A hung disk has none. */
const PROBE_LIMIT_MS = 15_000;

/** Runs a round of checks if one is due. */
export async function checkReadiness(
  context: ReadinessContext,
  port: ReadinessPort,
  signal: AbortSignal,
): Promise<void> {
  const { membership } = context.nodeFile.get();
  // If the membership ends during the round, the result goes into memory that nobody reads any more.
  const { readiness } = context.memory;
  if (membership?.is_active !== true) return;
  readiness.isWatched = true;
  // An operation stops PostgreSQL, ends its clients and changes logins.
  const isBusy = context.lock.running() !== null;
  // Time-outs from before a restart or a promotion must not keep clients away after it.
  if (isBusy || !canCheckPostgres(context)) readiness.timeouts = 0;
  if (isBusy || !isDue(context)) return;
  const [probes, certificates] = await untilAborted(
    signal,
    Promise.all([measure(context, membership, port), port.arbiter?.certificates()]),
  );
  const checks = debounceChecks(readiness.checks, evaluateReadiness(probes));
  for (const { shown } of checks) {
    const hadFailed = readiness.checks.some((last) => last.shown.name === shown.name && last.shown.ok === false);
    if (shown.ok !== false || hadFailed) continue;
    context.log.warn({ check: shown.name, reason: shown.sentence }, 'a readiness check fails');
  }
  const { postgres } = probes;
  readiness.timeouts = postgres !== null && 'error' in postgres && postgres.isTimeout ? readiness.timeouts + 1 : 0;
  readiness.checks = checks;
  readiness.arbiterCertificates = certificates ?? [];
  readiness.checkedMs = bootMs(context);
}

function isDue(context: ReadinessContext): boolean {
  const { checks, checkedMs } = context.memory.readiness;
  if (checkedMs === null) return true;
  const ageMs = bootMs(context) - checkedMs;
  if (checks.some(({ contradictions }) => contradictions > 0)) return ageMs >= CONFIRM_INTERVAL_MS;
  const isUnknown = (name: string): boolean => checks.some(({ shown }) => shown.name === name && shown.ok === null);
  const isBack =
    (isUnknown('connection') && canCheckPostgres(context)) || (isUnknown('arbiter') && !context.memory.arbiter.silent);
  return isBack || ageMs >= CHECK_INTERVAL_MS;
}

/** Other conditions report a PostgreSQL that is stopped, starting, or about to be replaced by a copy. */
function canCheckPostgres({ database, nodeFile }: ReadinessContext): boolean {
  const { state, refused } = database.view();
  return !refused && state !== 'starting' && nodeFile.get().join_script?.finished !== false;
}

async function measure(
  context: ReadinessContext,
  membership: Membership,
  port: ReadinessPort,
): Promise<ReadinessProbes> {
  const limit = context.clock.timeout(PROBE_LIMIT_MS);
  const settle = <Result>(probe: Promise<Result>): Promise<Result | ProbeFailure> =>
    untilAborted(limit, probe).catch((error: unknown) => {
      logIfDefect(context.log, error, 'a readiness check failed');
      return {
        error: limit.aborted ? say('The check did not end in time.') : sentenceOf(error),
        isTimeout: false,
      };
    });
  const slotNames = otherPeers(membership).map((peer) => slotNameOf(peer.node_id));
  const [postgres, redis, stateDirectory, arbiter] = await Promise.all([
    canCheckPostgres(context) ? settle(port.postgres(slotNames)) : null,
    settle(port.redis()),
    settle(port.stateDirectory()),
    port.arbiter === null ? ('none' as const) : settle(tryArbiter(context, port.arbiter, membership.cluster_id)),
  ]);
  return { postgres, fullDisk: context.memory.noRoom?.disk, redis, stateDirectory, arbiter };
}

async function tryArbiter(
  { memory }: ReadinessContext,
  arbiter: ArbiterProbePort,
  clusterId: string,
): Promise<ReadinessProbes['arbiter']> {
  try {
    return await arbiter.tryWrite(clusterId);
  } catch (error) {
    // An arbiter that answers no reads either has its own condition.
    if (error instanceof Fault && error.code === 'ARBITER_AWAY' && memory.arbiter.silent) return null;
    throw error;
  }
}

/** Asks each member whose report is due. A call of its own, because the probes of a failover are half a minute apart. */
export async function fetchReadiness(context: ReadinessContext, signal: AbortSignal): Promise<void> {
  const { membership } = context.nodeFile.get();
  const { peers } = context.memory.readiness;
  if (membership?.is_active !== true) return;
  const askedMs = bootMs(context);
  const options = { timeoutMs: FETCH_TIMEOUT_MS, signal };
  const due = otherPeers(membership).filter(
    ({ node_id: nodeId }) =>
      stateOf(reportOf(context, nodeId)) === 'unknown' ||
      askedMs - (peers.get(nodeId)?.askedMs ?? 0) >= FETCH_INTERVAL_MS,
  );
  await Promise.all(
    due.map(async (peer) => {
      try {
        const { body } = await context.peers.call('readinessReport', targetOf(membership, peer), undefined, options);
        peers.set(peer.node_id, { report: body, askedMs });
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof Fault)) throw error;
        // An older panel answers its probes, and lacks this route. After any other fault, the last report expires.
        const answersProbes = context.memory.probes.get(peer.node_id)?.lastFailedAtMs === null;
        const lacksRoute = answersProbes && (error.code === 'BAD_REPLY' || error.code === 'NOT_FOUND');
        if (lacksRoute && reportOf(context, peer.node_id) == null) peers.set(peer.node_id, { report: null, askedMs });
      }
    }),
  );
}
