/**
 * All loops of a panel, in the order in which they start. The server and the simulator both read this table. Each task has its
 * own loop, so that a slow one does not delay the others.
 */
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { updateChecklist } from '../checklist/update-checklist.ts';
import { watchCopy } from '../copy-wait/watch-copy.ts';
import { evaluateNodes } from '../heartbeat/evaluate-nodes.ts';
import { readArbiter } from '../lease/read-arbiter.ts';
import { resumeDisbanding } from '../membership/end-protection.ts';
import { runRotationTick, tellMembers } from '../membership/rotation/watch-rotation.ts';
import { probeDisks } from '../observing/hanging-disk.ts';
import { mayCheckIsolation } from '../observing/isolation-facts.ts';
import { measureResources } from '../observing/measure-resources.ts';
import { watchReceiver } from '../observing/watch-receiver.ts';
import { watchRoom } from '../observing/watch-room.ts';
import { lookAtRedis } from '../peers/follow-main-redis.ts';
import { waitForMemberList } from '../peers/hear-who-left.ts';
import { probeRegularly } from '../peers/probe-peers.ts';
import { watchSilentMain } from '../peers/watch-silent-main.ts';
import type { Membership } from '../ports/node-file.ts';
import { closeSilentSessions } from '../radius/close-silent-sessions.ts';
import { fetchRadiusReports, measureRadius } from '../radius/watch-radius.ts';
import { checkReadiness, fetchReadiness } from '../readiness/watch-readiness.ts';
import { watchWaysBack } from '../readiness/watch-ways-back.ts';
import { watchDurability } from '../replication/change-durability.ts';
import { configuredRole } from '../state/membership.ts';
import { flushJournal } from '../state/record-event.ts';
import { recordFigures } from '../status/figures.ts';
import { updateMissingRows } from '../status/missing-rows.ts';
import { refreshHealthFacts, saveVerdict } from '../status/status-verdict.ts';
import { tellNewAddress } from './address-loop.ts';
import type { ClusterContext } from './cluster-context.ts';
import {
  assertAndFix,
  checkDisks,
  checkParity,
  createUploadsTask,
  follow,
  heartbeat,
  heartbeatIntervalMs,
  observe,
  settingsOf,
  withMemberList,
} from './cluster-loops.ts';
import { checkDatabaseFiles } from './database-files-loop.ts';
import { arbiterPauseMs, decideNow, followDatabase, probeWhenUrgent, tellGuard, watchArbiter } from './decide-loop.ts';
import { createExchangeTask } from './exchange-loop.ts';
import { watchFence } from './fence-service.ts';
import { createHeartbeatUrlTask } from './heartbeat-url-loop.ts';
import { createHookTask } from './hook-loop.ts';
import { checkOtherPaths, checkWitnesses, createCutOffTask } from './isolation-loops.ts';
import type { Loop } from './loop.ts';
import { createSendTask, sendPromotionNotifications } from './notification-loops.ts';
import { createOldMainTask } from './old-main-loop.ts';
import { checkPlacement } from './placement-loop.ts';
import { createPrepareTask } from './prepare-loop.ts';
import { resumeStoppedOperations } from './resume-service.ts';
import { createOwnEndTask, createSaveEndTask } from './save-end-service.ts';

const OF_THE_PANEL = 'It keeps accounts and sessions, which no loop of the cluster reads.';
const ONLY_SENDS = 'It sends messages about the cluster, and changes nothing in it.';
const IN_NEWS_WORLDS = "No decision reads its results. The simulator's news-services.ts starts it in some worlds.";
const ONLY_DELAYS = 'It needs real programs. A failed check only delays a return or a scheduled switchover.';
const ONLY_TIDIES = "It deletes or indexes old rows. Here, that would be one more client's write.";

/** Returns the interval of a setting, but at most `maxMs`. */
function bySetting(name: keyof ClusterSettings & `${string}_interval_ms`, maxMs = Infinity) {
  return (context: ClusterContext): number => Math.min(maxMs, settingsOf(context)[name]);
}

/** The same, but `maxMs` outside a cluster. */
function memberSetting(name: keyof ClusterSettings & `${string}_interval_ms`, maxMs: number) {
  return ({ nodeFile }: ClusterContext): number => Math.min(maxMs, nodeFile.get().membership?.settings[name] ?? maxMs);
}

const hasArbiter = ({ arbiter }: ClusterContext): boolean => arbiter.configured;
const notMain = (membership: Membership | null): boolean => configuredRole(membership) !== 'main';
const notSecondary = (membership: Membership | null): boolean => configuredRole(membership) !== 'secondary';

export const LOOPS: readonly Loop[] = [
  {
    name: 'database watch',
    run: (_, signal, { watchDatabase }) => watchDatabase(signal),
    notSimulated: "It belongs to the adapter of PostgreSQL. The simulator's database-watch.ts replaces it.",
  },
  {
    name: 'prepare',
    intervalMs: 500,
    create: (context, { prepare }) => createPrepareTask(context, prepare),
    notSimulated: 'It creates tables and roles, which always exist here.',
  },
  { name: 'fence', run: watchFence },
  { name: 'resume', run: resumeStoppedOperations },
  { name: "main's end", intervalMs: 1_000, create: createSaveEndTask },
  // Short, because no server takes writes while main looks for the end of its WAL.
  { name: 'own end', intervalMs: 200, create: createOwnEndTask, restsWhile: notMain },
  { name: 'who left', run: waitForMemberList },
  // The lag in seconds cannot be more exact than this interval.
  { name: 'observe', intervalMs: 1_000, tick: observe },
  { name: 'redis', intervalMs: 1_000, tick: lookAtRedis },
  { name: 'measure', intervalMs: bySetting('heartbeat_interval_ms', 5_000), tick: measureResources },
  // Long, because PostgreSQL may have to start a program for it.
  { name: 'disks', intervalMs: 10_000, tick: checkDisks },
  { name: 'room', intervalMs: 5_000, tick: watchRoom },
  { name: 'heartbeat', intervalMs: heartbeatIntervalMs, tick: heartbeat },
  { name: 'probe', intervalMs: bySetting('probe_interval_ms'), tick: withMemberList(probeRegularly) },
  // The interval also limits the calls that a flapping state causes.
  {
    name: 'exchange',
    intervalMs: 500,
    create: (context: ClusterContext, _: unknown, wake: (name: string) => void) =>
      createExchangeTask(context, () => ['heartbeat', 'probe'].forEach(wake)),
  },
  { name: 'evaluate', intervalMs: 1_000, tick: evaluateNodes, restsWhile: notMain },
  { name: 'address', intervalMs: 2_000, tick: tellNewAddress, restsWhile: notMain },
  // Every member must refuse a removed server within 2 s. Faster after a start, until it has read who has left meanwhile.
  { name: 'rotation', intervalMs: ({ memory }) => (memory.rotationRead ? 1_000 : 50), tick: runRotationTick },
  { name: 'hand-out', intervalMs: 1_000, tick: tellMembers },
  // Short, because the guard of a disbanded cluster must be stopped before its deadline.
  {
    name: 'disbanding',
    intervalMs: 500,
    tick: resumeDisbanding,
    restsWhile: (membership) => membership?.is_disbanding !== true,
  },
  { name: 'assert', intervalMs: bySetting('probe_interval_ms', 10_000), tick: assertAndFix },
  // Short, because after a role change a secondary gets no new data until it follows the new one.
  { name: 'follow', intervalMs: 200, tick: follow, restsWhile: notSecondary },
  { name: 'health-facts', intervalMs: memberSetting('heartbeat_interval_ms', 5_000), tick: refreshHealthFacts },
  { name: 'missing rows', intervalMs: 1_000, tick: updateMissingRows },
  { name: 'verdict', intervalMs: 1_000, tick: saveVerdict },
  // The page's chart shows one hour and is 230 px wide, so more points would not be visible.
  { name: 'figures', intervalMs: 10_000, tick: (context: ClusterContext) => Promise.resolve(recordFigures(context)) },
  { name: 'journal', intervalMs: 5_000, tick: flushJournal },
  {
    name: 'parity',
    intervalMs: bySetting('heartbeat_interval_ms', 5_000),
    tick: checkParity,
    notSimulated:
      'All servers have the same files and locales here. A difference would only be a warning before a promotion.',
  },
  {
    name: 'database files',
    intervalMs: bySetting('heartbeat_interval_ms', 5_000),
    tick: checkDatabaseFiles,
    notSimulated: 'No file is damaged or replaced here, and no process outlives its postmaster.',
  },
  // Short, because a tick calls main only if main's uploads differ from this server's.
  {
    name: 'uploads',
    intervalMs: 1_000,
    create: createUploadsTask,
    notSimulated: 'It copies images, and there are none here.',
  },
  // An admin watches the page, for example after changing the DNS name.
  {
    name: 'checklist',
    intervalMs: 5_000,
    tick: updateChecklist,
    notSimulated: IN_NEWS_WORLDS,
  },
  // Each tick without WAL is one more connection to main, and some lines in the logs of both servers.
  { name: 'receiver', intervalMs: 5_000, tick: watchReceiver },
  // Short, because there is no spare server until the old main is back.
  { name: 'old main', intervalMs: 200, create: createOldMainTask },
  { name: 'retention', intervalMs: 3_600_000, create: (_, { retention }) => retention.rows, notSimulated: ONLY_TIDIES },
  {
    name: 'session index',
    intervalMs: 3_600_000,
    create: (_, { retention }) => retention.sessionIndex,
    notSimulated: ONLY_TIDIES,
  },
  // Both look whether a round is due.
  { name: 'witnesses', intervalMs: 1_000, tick: checkWitnesses, runsIf: mayCheckIsolation },
  { name: 'other paths', intervalMs: 1_000, tick: checkOtherPaths, runsIf: mayCheckIsolation },
  // Short on main, because replies wait for the calls that it starts.
  {
    name: 'cut off',
    intervalMs: ({ nodeFile }) => (notMain(nodeFile.get().membership) ? 1_000 : 100),
    create: createCutOffTask,
    runsIf: mayCheckIsolation,
  },
  // Before `decide`: without its time, a database that was not looked at yet would count as down since the boot.
  { name: 'database since', run: followDatabase },
  // Short, because a main that cannot renew its lease has only 1 s to end its writes.
  { name: 'decide', intervalMs: 100, tick: decideNow },
  { name: 'urgent probe', intervalMs: 1_000, tick: withMemberList(probeWhenUrgent) },
  { name: 'silent main', intervalMs: 1_000, tick: watchSilentMain, restsWhile: notSecondary },
  { name: 'durability', intervalMs: 500, tick: watchDurability, restsWhile: notMain },
  { name: 'copy wait', intervalMs: 1_000, tick: watchCopy },
  { name: 'arbiter', intervalMs: arbiterPauseMs, tick: readArbiter, runsIf: hasArbiter },
  { name: 'arbiter watch', run: watchArbiter, runsIf: hasArbiter },
  { name: 'guard', intervalMs: 100, tick: tellGuard, runsIf: hasArbiter },
  {
    name: 'notification targets',
    intervalMs: 5_000,
    create: (_, { panel }) => panel.targets,
    notSimulated: ONLY_SENDS,
  },
  // A user who was switched off on main can still act here for this time, plus that of replication.
  { name: 'accounts', intervalMs: 1_000, create: (_, { panel }) => panel.accounts, notSimulated: OF_THE_PANEL },
  // Only the file waits for this: a new token is looked up at its first use, and revocations travel with the sessions'.
  { name: 'api-tokens', intervalMs: 5_000, create: (_, { panel }) => panel.apiTokens, notSimulated: OF_THE_PANEL },
  // Short, because main may be lost right after a sign-out. The session must then have ended on the next main too.
  { name: 'revocations', intervalMs: 1_000, create: (_, { panel }) => panel.revocations, notSimulated: OF_THE_PANEL },
  { name: 'sign-ins', intervalMs: 1_000, create: (_, { panel }) => panel.signIns, notSimulated: OF_THE_PANEL },
  {
    name: 'notifications',
    intervalMs: 1_000,
    create: (context, { notifications }) => createSendTask(context, notifications),
    notSimulated: IN_NEWS_WORLDS,
  },
  // Apart from the alerts, which must not wait for the database.
  {
    name: 'promotion messages',
    intervalMs: 2_000,
    tick: (context, _, { notifications }) => sendPromotionNotifications(context, notifications),
    notSimulated: IN_NEWS_WORLDS,
  },
  {
    name: 'heartbeat URL',
    intervalMs: 5_000,
    create: (context, { notifications }) => createHeartbeatUrlTask(context, notifications.notifier),
    notSimulated: ONLY_SENDS,
  },
  {
    name: 'radius',
    intervalMs: 5_000,
    tick: (context, signal, { radius }) => measureRadius(context, radius, signal),
    notSimulated: ONLY_DELAYS,
  },
  { name: 'radius reports', intervalMs: 5_000, tick: withMemberList(fetchRadiusReports), notSimulated: ONLY_DELAYS },
  // Long, because each tick reads all open sessions.
  {
    name: 'silent sessions',
    intervalMs: 60_000,
    tick: (context, _, { radius }) => closeSilentSessions(context, radius),
    notSimulated: "It closes subscribers' sessions. Here, that would be one more client's write.",
  },
  {
    name: 'coa',
    intervalMs: 1_000,
    create: (_, { panel }) => panel.coa,
    notSimulated: 'It sends to routers while main takes writes, and changes nothing in the cluster.',
  },
  // Long, because each tick checks every waiting disconnect.
  {
    name: 'router watch',
    intervalMs: 10_000,
    create: (_, { panel }) => panel.routerWatch,
    notSimulated: 'It probes silent routers and feeds their alerts, and changes nothing in the cluster.',
  },
  // Short, so that a result is unknown only briefly. Most ticks find that nothing is due.
  {
    name: 'readiness',
    intervalMs: 250,
    tick: (context, signal, { readiness }) => checkReadiness(context, readiness, signal),
    notSimulated: ONLY_DELAYS,
  },
  {
    name: 'disk probe',
    intervalMs: 5_000,
    tick: (context, signal, { readiness }) => probeDisks(context, readiness, signal),
    notSimulated:
      "PostgreSQL's disk never hangs here. If it does, main's other addresses no longer prevent a failover.",
  },
  { name: 'readiness reports', intervalMs: 1_000, tick: withMemberList(fetchReadiness), notSimulated: ONLY_DELAYS },
  // Long, because each tick starts a process in each secondary's PostgreSQL.
  { name: 'ways back', intervalMs: 10_000, tick: watchWaysBack, notSimulated: 'No decision reads its results.' },
  { name: 'placement', intervalMs: memberSetting('probe_interval_ms', 5_000), tick: checkPlacement },
  {
    name: 'RADIUS configuration',
    intervalMs: 1_000,
    create: (_, { served }) => served?.radiusConfiguration ?? null,
    notSimulated: 'It follows the members, and writes only the files of FreeRADIUS.',
  },
  {
    name: 'hooks',
    intervalMs: 1_000,
    create: (context, { served }) => (served === null ? null : createHookTask(context, served.hooks)),
    notSimulated: "It runs an admin's programs after a role change, and nothing waits for them.",
  },
  // For renewed certificates. A new setting wakes it.
  {
    name: 'https',
    intervalMs: 5_000,
    create: (_, { served }) => served?.https ?? null,
    notSimulated: 'It opens a port for browsers, and there are none here.',
  },
];
