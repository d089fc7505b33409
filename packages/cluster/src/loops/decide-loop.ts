/**
 * The decision loop. Each round (a tick) collects the facts that this server has in memory, decides what to do, and starts
 * the actions (docs/decisions.md#pure-decisions, docs/safety.md).
 */
import { logIfDefect } from '@proxpanel/contracts/defect';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { decide } from '@proxpanel/failover/decision/decide';
import { writeDeadlineMs, renewalIntervalMs } from '@proxpanel/failover/decision/lease';
import { missesSuccessor } from '../copy-wait/cut-off-facts.ts';
import { notePause } from '../observing/pause-end.ts';
import { recordEvent } from '../state/record-event.ts';
import type { ClusterContext } from './cluster-context.ts';
import { extendGuardDeadline } from '../lease/hold-lease.ts';
import type { Membership } from '../ports/node-file.ts';
import { otherPeers } from '../state/membership.ts';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import { performDecision, waitForStartedActions } from '../tick/perform-decision.ts';
import { probePeers, probeMainPort } from '../peers/probe-peers.ts';
import { readArbiter } from '../lease/read-arbiter.ts';
import { bootMs } from '../state/peer-contact.ts';

/** Outside a cluster, there is nothing to watch in the arbiter. */
const NO_CLUSTER_MS = 1_000;
/** A start has helped only if PostgreSQL stays up this long. Otherwise a crash loop would never end in a hand-over. */
const MIN_UPTIME_MS = 60_000;

export function decideNow(context: ClusterContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership?.is_active !== true) {
    context.memory.decision = null;
    return Promise.resolve();
  }
  const { memory } = context;
  const hasPauseEnded = notePause(context, membership);
  const observation = observeForDecision(context, membership);
  const decision = decide(observation, memory.decisionMemory, policyOf(context, membership));
  const before = memory.decision?.rules[0];
  if (before !== decision.rules[0]) context.log.info({ rules: decision.rules }, decision.sentence);
  memory.decisionMemory = decision.memory;
  memory.decision = decision;
  performDecision(context, decision);
  if (hasPauseEnded && decision.countdownMs !== null) {
    const message = inTurn(say('The pause has ended, so the countdown starts again.'), decision);
    // The next decision must not wait for the disk.
    recordEvent(context, { type: 'hold_ended', actor: 'system', severity: 'warning', message }).catch(
      (error: unknown) => logIfDefect(context.log, error, 'the end of a pause could not be recorded'),
    );
  }
  return Promise.resolve();
}

/**
 * Sends each new deadline for writes to the guard at once. The guard is a small process beside PostgreSQL that makes main's
 * database read-only at the deadline. This call also shows whether the guard still runs.
 */
export async function tellGuard(context: ClusterContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership?.is_active !== true) return;
  const writes = membership.main_node_id === membership.node_id && context.database.view().state === 'writable';
  if (!writes && !isBecomingMain(context, membership)) return;
  const observation = observeForDecision(context, membership);
  const policy = policyOf(context, membership);
  const deadlineMs = writeDeadlineMs(observation, policy);
  // A single lost answer shuts no main. So the arbiter and the other servers first get time to answer.
  const isNew = bootMs(context) - context.own.startedMs < 2 * renewalIntervalMs(policy);
  const isAlone = otherPeers(membership).length === 0;
  if (deadlineMs === null && (isAlone || (context.memory.arbiter.silent && !isNew))) await findGuard(context);
  if (deadlineMs === null || deadlineMs <= bootMs(context) || deadlineMs === context.memory.guardDeadlineMs) return;
  await extendGuardDeadline(context, deadlineMs);
}

/**
 * Finds out whether a guard still runs that an earlier panel has started. Only with such a guard may PostgreSQL stay writable while
 * this panel looks for its lease and the arbiter does not answer (docs/safety.md#guard). A new cluster has no guard yet, and a
 * main without other members must have none.
 */
async function findGuard({ guard, memory }: ClusterContext): Promise<void> {
  if (memory.guardAlive !== null) return;
  const isAlive = await guard.isAlive();
  memory.guardAlive ??= isAlive;
}

/**
 * Returns whether this server has the lease for a promotion that runs. The promotion may take longer than the lease, because
 * PostgreSQL first replays its WAL. With the deadline of its beginning, the guard would shut the new main at once.
 */
function isBecomingMain({ database, lock, memory }: ClusterContext, { handover }: Membership): boolean {
  const holdsLease = memory.lease?.lost === false && handover?.side !== 'main';
  return holdsLease && lock.running() !== null && database.view().state === 'recovery';
}

export function arbiterPauseMs(context: ClusterContext): number {
  const { membership } = context.nodeFile.get();
  if (membership === null) return 1_000;
  return Math.min(1_000, renewalIntervalMs(policyOf(context, membership)));
}

/** Watches the lease in the arbiter, so that this server learns at once when the lease ends. */
export async function watchArbiter(context: ClusterContext, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    const { membership } = context.nodeFile.get();
    if (membership?.is_active !== true) {
      await context.clock.sleep(NO_CLUSTER_MS, signal);
      continue;
    }
    const inner = new AbortController();
    const stop = (): void => inner.abort();
    signal.addEventListener('abort', stop, { once: true });
    // End this watch when the server leaves this cluster or joins another one.
    const unlisten = context.nodeFile.onChange((file) => {
      if (file.membership?.cluster_id !== membership.cluster_id || !file.membership.is_active) inner.abort();
    });
    const look = (): void => {
      readArbiter(context, inner.signal).catch((error: unknown) => {
        context.log.error({ err: error }, 'reading the arbiter failed');
      });
    };
    try {
      await context.arbiter.watchMain(membership.cluster_id, look, inner.signal);
    } finally {
      unlisten();
      signal.removeEventListener('abort', stop);
    }
  }
}

/**
 * Probes the other servers every second while the decision loop needs new facts about them.
 *
 * - A secondary needs new facts if it receives no WAL, or if no server holds the lease.
 * - Main needs new facts if its database takes no writes, if it does not know yet whether each server answers, if
 *   `durability` is `sync`, or if it has lost touch with a secondary that could take over.
 */
export async function probeWhenUrgent(context: ClusterContext, signal: AbortSignal): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership?.is_active !== true) return;
  const observation = observeForDecision(context, membership);
  const policy = policyOf(context, membership);
  if (observation.self.role === 'main') {
    const { state, noRoom, isDiskReadOnly } = observation.database;
    const isWell = state === 'writable' && noRoom === undefined && isDiskReadOnly !== true;
    const unasked = observation.peers.some((peer) => peer.heardMs === null && !peer.apiSilent);
    if (!isWell || unasked || policy.durability === 'sync' || missesSuccessor(context))
      await probePeers(context, signal);
    return;
  }
  const { walFlows } = observation.database;
  const leaseIsGone = observation.arbiter !== null && observation.arbiter.lease === null;
  if (walFlows && !leaseIsGone) {
    context.memory.upstreamInRecovery = null;
    return;
  }
  await Promise.all([probePeers(context, signal), probeMainPort(context)]);
}

export async function followDatabase(context: ClusterContext, signal: AbortSignal): Promise<void> {
  const { memory } = context;
  memory.databaseSinceMs = bootMs(context);
  const stop = context.database.onChange((view, before) => {
    if (view.state === before.state) return;
    const wasUp = before.state === 'writable' || before.state === 'recovery';
    if (wasUp && bootMs(context) - memory.databaseSinceMs >= MIN_UPTIME_MS) memory.startTried = false;
    memory.databaseSinceMs = bootMs(context);
    // Forget these facts: they describe the database before this change of its state.
    memory.wasStoppedInOrder = false;
    memory.standbySignal = null;
    memory.endOfWal = null;
    if (view.state === 'writable') memory.handover.hasGivenAllWal = false;
    for (const contact of memory.peerContacts.values()) contact.confirmsMain = null;
  });
  // The panel shuts the gate before each fence and demotion, which are crashes to PostgreSQL too.
  const stopWatchingGate = context.roles.onChange(({ gateShutBy }) => {
    if (gateShutBy !== null) memory.lastWritable = null;
  });
  await new Promise<void>((resolve) => {
    signal.addEventListener('abort', () => resolve(), { once: true });
  });
  stop();
  stopWatchingGate();
  await waitForStartedActions(context);
}
