/**
 * Creates the loops for the regular tasks of a server in a cluster. Each task has its own loop, so that a slow task does not
 * delay the others.
 */
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { exchangeTicker } from './exchange-loop.ts';
import { resumeDisbanding } from '../membership/end-protection.ts';
import { assertCluster } from '../tick/assert-cluster.ts';
import type { ClusterContext } from './cluster-context.ts';
import { mendReplay } from '../replication/mend-replay.ts';
import { judgeNodes, writeOwnRow } from '../heartbeat/judge-nodes.ts';
import { measureResources } from '../observing/measure-resources.ts';
import { watchRecoverySettings } from '../observing/recovery-settings.ts';
import { watchDisks } from '../observing/watch-disks.ts';
import { watchReceiver } from '../observing/watch-receiver.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { lookAtRedis } from '../peers/follow-main-redis.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { ensureWalTimeouts } from '../membership/ensure-wal-timeouts.ts';
import { readPromotionRows } from '../observing/promotions.ts';
import { probeRegularly } from '../peers/probe-peers.ts';
import { attachToMain } from '../replication/attach-to-main.ts';
import { isComingBack } from '../replication/come-back.ts';
import { releaseSlotsOfAbsent } from '../replication/release-slots.ts';
import { recordFigures } from '../status/figures.ts';
import { updateMissingRows } from '../status/missing-rows.ts';
import { refreshHealthFacts, saveVerdict } from '../status/status-verdict.ts';
import { flushJournal } from '../state/record-event.ts';
import { sendHeartbeat } from '../heartbeat/send-heartbeat.ts';
import { runRotationTick, tellMembers } from '../membership/rotation/watch-rotation.ts';
import { startAfterCrash } from '../peers/start-after-crash.ts';
import { waitForMemberList, memberListIsCurrent } from '../peers/hear-who-left.ts';
import { createTicker, type Service } from './service.ts';
import { updateChecklist } from '../checklist/update-checklist.ts';
import { measureParity } from '../parity/compare-parity.ts';
import { watchTimeZone } from '../parity/watch-time-zone.ts';
import { pullUploads } from '../parity/pull-uploads.ts';

/**
 * How often this server reads its WAL positions. It calculates the lag in seconds from them, so the lag cannot be more exact
 * than this.
 */
const OBSERVE_INTERVAL_MS = 1_000;
const MEASURE_INTERVAL_MS = 5_000;
/** Longer, because PostgreSQL may have to start a program for it. */
const DISKS_INTERVAL_MS = 10_000;
/**
 * Interval while the join script runs. It is short, because main's replies to the heartbeats say how much is copied, and the
 * page shows it.
 */
const CLONING_HEARTBEAT_MS = 1_000;
/** Interval after a start, until main has told this server which members left while this server was away. */
const FIRST_HEARTBEAT_MS = 200;
const JUDGE_INTERVAL_MS = 1_000;
/**
 * Time between two points of the chart on the page. The chart shows one hour and is 230 px wide, so more points would not be
 * visible.
 */
const FIGURES_INTERVAL_MS = 10_000;
/** Short, because every member must refuse a removed server within 2 s. */
const ROTATION_INTERVAL_MS = 1_000;
/**
 * Interval after a start, until this server has read from its own database which members left while this server was away.
 */
const FIRST_ROTATION_MS = 50;
/**
 * Short, because after a change of main a secondary gets no new data until it follows the new main. While the server follows
 * main, one round of this loop costs almost nothing.
 */
const FOLLOW_INTERVAL_MS = 200;
/** Short, because the guard of a disbanded cluster must be stopped before its deadline. */
const DISBANDING_INTERVAL_MS = 500;

export function createClusterLoops(context: ClusterContext): Service[] {
  const settings = () => context.nodeFile.get().membership?.settings ?? context.own.initialSettings;
  return [
    { name: 'who left', run: (signal) => waitForMemberList(context, signal) },
    createTicker(context, { name: 'observe', intervalMs: () => OBSERVE_INTERVAL_MS, tick: () => observe(context) }),
    createTicker(context, {
      name: 'measure',
      intervalMs: () => Math.min(MEASURE_INTERVAL_MS, settings().heartbeat_interval_ms),
      tick: () => measureResources(context),
    }),
    createTicker(context, { name: 'disks', intervalMs: () => DISKS_INTERVAL_MS, tick: () => checkDisks(context) }),
    ...createPeerLoops(context, settings),
    createTicker(context, {
      name: 'judge',
      intervalMs: () => JUDGE_INTERVAL_MS,
      tick: () => ignoringFaults(context, () => judgeNodes(context)),
    }),
    ...createRotationLoops(context),
    createTicker(context, {
      name: 'disbanding',
      intervalMs: () => DISBANDING_INTERVAL_MS,
      tick: () => ignoringFaults(context, () => resumeDisbanding(context)),
    }),
    createTicker(context, {
      name: 'assert',
      intervalMs: () => Math.min(settings().probe_interval_ms, 10_000),
      tick: async () => {
        await ignoringFaults(context, () => ensureWalTimeouts(context));
        await ignoringFaults(context, () => mendReplay(context));
        await assertCluster(context);
        await ignoringFaults(context, () => watchRecoverySettings(context));
      },
    }),
    createTicker(context, {
      name: 'follow',
      intervalMs: () => FOLLOW_INTERVAL_MS,
      tick: (signal) => follow(context, signal),
    }),
    createTicker(context, {
      name: 'health-facts',
      intervalMs: () => Math.min(5_000, context.nodeFile.get().membership?.settings.heartbeat_interval_ms ?? 5_000),
      tick: () => refreshHealthFacts(context),
    }),
    createTicker(context, {
      name: 'missing rows',
      intervalMs: () => JUDGE_INTERVAL_MS,
      tick: () => ignoringFaults(context, () => updateMissingRows(context)),
    }),
    createTicker(context, {
      name: 'verdict',
      intervalMs: () => JUDGE_INTERVAL_MS,
      tick: () => ignoringFaults(context, () => saveVerdict(context)),
    }),
    createTicker(context, {
      name: 'figures',
      intervalMs: () => FIGURES_INTERVAL_MS,
      tick: () => Promise.resolve(recordFigures(context)),
    }),
    createTicker(context, {
      name: 'journal',
      intervalMs: () => OBSERVE_INTERVAL_MS * 5,
      tick: () => ignoringFaults(context, () => flushJournal(context)),
    }),
  ];
}

function createPeerLoops(context: ClusterContext, settings: () => ClusterSettings): Service[] {
  const heartbeat = createTicker(context, {
    name: 'heartbeat',
    intervalMs: () => heartbeatIntervalMs(context) ?? settings().heartbeat_interval_ms,
    tick: async (signal) => {
      await sendHeartbeat(context, signal);
      await ignoringFaults(context, () => writeOwnRow(context));
    },
  });
  const probe = createTicker(context, {
    name: 'probe',
    intervalMs: () => settings().probe_interval_ms,
    tick: async (signal) => {
      await memberListIsCurrent(context, signal);
      await probeRegularly(context, signal);
    },
  });
  const exchange = exchangeTicker(context, () => {
    heartbeat.wake();
    probe.wake();
  });
  return [heartbeat, probe, createTicker(context, exchange)];
}

async function checkDisks(context: ClusterContext): Promise<void> {
  await watchDisks(context);
  await ignoringFaults(context, () => releaseSlotsOfAbsent(context));
}

function createRotationLoops(context: ClusterContext): Service[] {
  return [
    createTicker(context, {
      name: 'rotation',
      intervalMs: () => (context.memory.rotationRead ? ROTATION_INTERVAL_MS : FIRST_ROTATION_MS),
      tick: () => ignoringFaults(context, () => runRotationTick(context)),
    }),
    createTicker(context, {
      name: 'hand-out',
      intervalMs: () => ROTATION_INTERVAL_MS,
      tick: () => ignoringFaults(context, () => tellMembers(context)),
    }),
  ];
}

/** Returns a shorter interval while main has to hear sooner. null: the interval of the settings is short enough. */
function heartbeatIntervalMs(context: ClusterContext): number | null {
  if (context.memory.isListOld) return FIRST_HEARTBEAT_MS;
  return isCloning(context) || isComingBack(context) ? CLONING_HEARTBEAT_MS : null;
}

/**
 * Makes this server follow main. Does nothing while an operation runs, because a change of main has its own step for this.
 */
async function follow(context: ClusterContext, signal: AbortSignal): Promise<void> {
  if (context.lock.running() !== null) return;
  await ignoringFaults(context, async () => {
    await attachToMain(context, signal);
    // On main, rule 27 does this.
    if (configuredRole(context.nodeFile.get().membership) === 'secondary') await startAfterCrash(context);
  });
}

/**
 * Checks Redis and PostgreSQL at the same time. So a Redis that does not answer does not delay the measurement of the lag.
 */
async function observe(context: ClusterContext): Promise<void> {
  await Promise.all([
    lookAtRedis(context),
    ignoringFaults(context, async () => {
      await observeReplication(context);
      await readPromotionRows(context);
    }),
  ]);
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

/**
 * Logs a Fault instead of throwing it. For example, the database may stop while a loop works. The next round of the loop
 * tries again.
 */
export async function ignoringFaults(context: ClusterContext, work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    context.log.warn({ code: error.code, reason: error.message }, 'put off to the next tick');
  }
}

/**
 * Short, because an admin watches the page. For example, an admin changes the DNS name to this server, and then waits until
 * this line is marked as done.
 */
const CHECKLIST_INTERVAL_MS = 5_000;

/**
 * Creates the loop that maintains the checklist after a failover. It asks DNS and makes other calls over the network, which
 * may take seconds. So it runs beside the other loops, and does not delay them.
 */
function createChecklistLoop(context: ClusterContext): Service {
  return createTicker(context, {
    name: 'checklist',
    intervalMs: () => CHECKLIST_INTERVAL_MS,
    tick: async () => {
      try {
        await updateChecklist(context);
      } catch (error) {
        // The database may stop while this runs. Then the next round tries again.
        if (!(error instanceof Fault)) throw error;
        context.log.warn({ code: error.code, reason: error.message }, 'the checklist could not be kept now');
      }
    },
  });
}

/** Each round without WAL is one more connection to main, and some lines in the logs of both servers. */
const RECEIVER_INTERVAL_MS = 5_000;

/** Creates the loop that finds out why no WAL arrives. It may wait for main for seconds, so it runs beside the other loops. */
function createReceiverLoop(context: ClusterContext): Service {
  return createTicker(context, {
    name: 'receiver',
    intervalMs: () => RECEIVER_INTERVAL_MS,
    tick: () => ignoringFaults(context, () => watchReceiver(context)),
  });
}

/** Creates the loops that ask other machines for facts that only the page needs. */
export function createNetworkLoops(context: ClusterContext): Service[] {
  return [createChecklistLoop(context), createReceiverLoop(context)];
}

const PARITY_INTERVAL_MS = 5_000;
/**
 * Short, because one round of this loop usually only compares values in memory. It calls main only if main's uploads differ
 * from this server's.
 */
const PULL_INTERVAL_MS = 1_000;

/**
 * Creates the loops for data that PostgreSQL does not replicate, such as uploaded files (docs/not-replicated.md). Each
 * server measures its own data, and a secondary fetches main's uploads.
 */
export function createParityLoops(context: ClusterContext): Service[] {
  const heartbeatMs = () =>
    (context.nodeFile.get().membership?.settings ?? context.own.initialSettings).heartbeat_interval_ms;
  let asked = false;
  return [
    createTicker(context, {
      name: 'parity',
      intervalMs: () => Math.min(PARITY_INTERVAL_MS, heartbeatMs()),
      tick: () => measureParity(context).then(() => watchTimeZone(context)),
    }),
    createTicker(context, {
      name: 'uploads',
      intervalMs: () => (asked ? heartbeatMs() : PULL_INTERVAL_MS),
      tick: async (signal) => {
        asked = true;
        asked = await pullUploads(context, signal);
      },
    }),
  ];
}
