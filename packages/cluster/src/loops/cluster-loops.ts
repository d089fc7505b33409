/** The ticks that combine several steps, and what the rows of the table of loops share. */
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { noteFormerMainsReplication } from '../peers/hear-former-main.ts';
import { noteCaughtUp } from '../replication/note-caught-up.ts';
import { assertCluster } from '../tick/assert-cluster.ts';
import type { ClusterContext } from './cluster-context.ts';
import { fixReplay } from '../replication/fix-replay.ts';
import { writeOwnRow } from '../heartbeat/evaluate-nodes.ts';
import { watchRecoverySettings } from '../observing/recovery-settings.ts';
import { watchDisks } from '../observing/watch-disks.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { ensureWalTimeouts } from '../membership/ensure-wal-timeouts.ts';
import { readPromotionRows } from '../observing/promotions.ts';
import { attachToMain } from '../replication/attach-to-main.ts';
import { isAutoRejoining } from '../replication/auto-rejoin.ts';
import { releaseSlotsOfAbsent } from '../replication/release-slots.ts';
import { sendHeartbeat } from '../heartbeat/send-heartbeat.ts';
import { startAfterCrash } from '../peers/start-after-crash.ts';
import { memberListIsCurrent } from '../peers/hear-who-left.ts';
import type { Task } from './service.ts';
import { measureParity } from '../parity/compare-parity.ts';
import { watchTimeZone } from '../parity/watch-time-zone.ts';
import { pullUploads } from '../parity/pull-uploads.ts';

/**
 * Interval while the join script runs. It is short, because main's replies to the heartbeats say how much is copied, and the
 * page shows it.
 */
const CLONING_HEARTBEAT_MS = 1_000;
/** Interval after a start, until main has told this server which members left while this server was away. */
const FIRST_HEARTBEAT_MS = 200;

type Tick = (context: ClusterContext, signal: AbortSignal) => Promise<void>;

export function settingsOf({ nodeFile, own }: ClusterContext): ClusterSettings {
  return nodeFile.get().membership?.settings ?? own.initialSettings;
}

/** For a tick that calls other members: one of them may have left while this server was away. */
export function withMemberList(tick: Tick): Tick {
  return async (context, signal) => {
    await memberListIsCurrent(context, signal);
    await tick(context, signal);
  };
}

export async function heartbeat(context: ClusterContext, signal: AbortSignal): Promise<void> {
  await sendHeartbeat(context, signal);
  await writeOwnRow(context);
}

export function heartbeatIntervalMs(context: ClusterContext): number {
  if (context.memory.isListOld) return FIRST_HEARTBEAT_MS;
  return isCloning(context) || isAutoRejoining(context)
    ? CLONING_HEARTBEAT_MS
    : settingsOf(context).heartbeat_interval_ms;
}

/** A Fault of one step does not stop the others. The first is thrown at the end. */
export async function assertAndFix(context: ClusterContext): Promise<void> {
  let first: Fault | undefined;
  for (const step of [ensureWalTimeouts, fixReplay, assertCluster, watchRecoverySettings]) {
    try {
      await step(context);
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      first ??= error;
    }
  }
  if (first !== undefined) throw first;
}

export async function checkDisks(context: ClusterContext): Promise<void> {
  await watchDisks(context);
  await releaseSlotsOfAbsent(context);
}

/** Measures what PostgreSQL does not replicate (docs/joining.md#what-postgresql-does-not-replicate). */
export async function checkParity(context: ClusterContext): Promise<void> {
  await measureParity(context);
  await watchTimeZone(context);
}

/** On a secondary: fetches main's uploads. After a call to main, it waits for the next heartbeat's news. */
export function createUploadsTask(context: ClusterContext): Task {
  let asked = false;
  return {
    pauseMs: (intervalMs) => (asked ? settingsOf(context).heartbeat_interval_ms : intervalMs),
    async tick(signal) {
      asked = true;
      asked = await pullUploads(context, signal);
    },
  };
}

/**
 * Makes this server follow main. Does nothing while an operation runs, because a role change has its own step for this.
 */
export async function follow(context: ClusterContext, signal: AbortSignal): Promise<void> {
  if (context.lock.running() !== null) return;
  await attachToMain(context, signal);
  await noteCaughtUp(context);
  // On main, rule 27 does this.
  if (configuredRole(context.nodeFile.get().membership) === 'secondary') await startAfterCrash(context);
}

export async function observe(context: ClusterContext): Promise<void> {
  await observeReplication(context);
  await noteFormerMainsReplication(context);
  await readPromotionRows(context);
}

/**
 * Called when the panel starts. If this server is main and has other members, shuts the gate (the panel's own switch for
 * writes). The gate stays shut until this server has asked the other servers whether it is still main.
 */
export function shutGateUntilAsked(context: ClusterContext): void {
  const { membership } = context.nodeFile.get();
  if (membership === null || configuredRole(membership) !== 'main') return;
  if (otherPeers(membership).length > 0) context.roles.shutGate('asking');
}

function isCloning(context: ClusterContext): boolean {
  const script = context.nodeFile.get().join_script;
  return script !== null && !script.finished;
}
