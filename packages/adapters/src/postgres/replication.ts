/** Implements `ReplicationPort`: everything that the cluster does to the local PostgreSQL as superuser. */
import type { AdapterClock } from '@proxpanel/cluster/ports/ports';
import type { ReplicationPort } from '@proxpanel/cluster/ports/postgres-ports';
import { checkpoint } from './server/checkpoint.ts';
import { findUnmetNeeds, readCloneNeeds } from './server/clone-needs.ts';
import { probeCommitWait } from './server/commit-probe.ts';
import { countRowsSince } from './server/count-rows.ts';
import { demote } from './fencing/demote.ts';
import { refusesLogin, upstreamInRecovery } from './server/probe-upstream.ts';
import { databaseDiskUsage, databaseBytes } from './server/disk-usage.ts';
import { runWithoutClients } from './fencing/shutdown-clients.ts';
import { findFullDisk } from './server/probe-room.ts';
import { endOfWal } from './server/end-of-wal.ts';
import { cancelPromotion, fence, type Psql } from './fencing/fence.ts';
import { writeHbaBlock } from './server/hba-file.ts';
import { applyMainSettings, listensBeyondLoopback, pendingRestart, readLimits } from './server/main-settings.ts';
import type { DatabasePool } from './connections/pool.ts';
import { prepareCandidate, promote, restoreAfterPromotion, restoreDelays, switchWal } from './promotion/promotion.ts';
import { raiseSettings } from './server/raise-settings.ts';
import { readReceiverError } from './server/receiver-error.ts';
import { readRecoverySettings } from './server/recovery-settings.ts';
import { endLongReports, releaseOldRows } from './server/reports.ts';
import { createEnsureReplicatorRole, ensureRole } from './server/roles.ts';
import { checkForShutdown } from './fencing/shutdown-checks.ts';
import { createSlot, dropSlot, releaseSlot } from './server/slots.ts';
import { hasStandbySignal, removeStandbySignal, writeStandbySignal } from './server/standby-signal.ts';
import { clearStandbySource, setStandbySource } from './server/standby-source.ts';
import { endStuckReceiver } from './server/stuck-receiver.ts';
import { readSynchronousState, setSynchronousNodes } from './server/synchronous.ts';
import { findUnwritable, tablespaceHomes } from './server/tablespaces.ts';
import { readTextOrder } from './server/collation.ts';
import { findUnknownTimeZone } from './server/time-zone.ts';
import { createKeepTls, membersByTls, readTlsAbility } from './server/tls.ts';
import { readTimelineHistory } from './server/timeline-history.ts';
import { readFlushPositions } from './server/visible-position.ts';
import { createPositionsReader } from './server/wal-positions.ts';
import { readWalRetention } from './server/wal-retention.ts';

/**
 * Creates the port. The faults of each method are documented at the port and at the function that the method calls.
 *
 * @param checksCertificate see `Connections`.
 */
export function createReplication(
  pool: DatabasePool,
  clock: AdapterClock,
  psql: Psql,
  checksCertificate = false,
): ReplicationPort {
  return {
    positions: createPositionsReader(pool, clock),
    flushPositions: () => readFlushPositions(pool),
    limits: () => readLimits(pool),
    textOrder: () => readTextOrder(pool),
    unknownTimeZone: () => findUnknownTimeZone(pool),
    databaseBytes: () => databaseBytes(pool),
    tablespaceHomes: () => tablespaceHomes(pool),
    findUnwritable: (directories) => findUnwritable(pool, directories),
    cloneNeeds: () => readCloneNeeds(pool),
    findUnmetNeeds: (needs) => findUnmetNeeds(pool, needs),
    recoverySettings: (options) => readRecoverySettings(pool, options?.beforeClone),
    diskUsage: () => databaseDiskUsage(pool),
    findFullDisk: () => findFullDisk(pool),
    withoutClients: (work) => runWithoutClients(pool, work),
    applyMainSettings: (options) => applyMainSettings(pool, options),
    pendingRestart: () => pendingRestart(pool),
    listensBeyondLoopback: () => listensBeyondLoopback(pool),
    ensureReplicatorRole: createEnsureReplicatorRole(pool),
    ensureClusterRole: async (login) => {
      await pool.session((session) => ensureRole(session, login, 'superuser'));
    },
    letsIn: (login) => pool.letsIn(login),
    endSessionsOf: async (users) => {
      await pool.query('SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ANY ($1)', [users]);
    },
    writeHbaBlock: (lines) => writeHbaBlock(pool, lines),
    tlsAbility: () => readTlsAbility(pool, checksCertificate),
    keepTls: createKeepTls(pool, checksCertificate),
    membersByTls: () => membersByTls(pool),
    createSlot: (name) => createSlot(pool, name),
    releaseSlot: (name) => releaseSlot(pool, name),
    walRetention: () => readWalRetention(pool),
    releaseOldRows: (slotName) => releaseOldRows(pool, slotName),
    endLongReports: (limitMs) => endLongReports(pool, limitMs),
    dropSlot: (name, limitMs) => dropSlot(pool, name, limitMs),
    setStandbySource: (source) => setStandbySource(pool, source),
    clearStandbySource: (options) => clearStandbySource(pool, options),
    prepareCandidate: (commitsAwaitRecord) => prepareCandidate(pool, commitsAwaitRecord),
    resumeReplay: async () => {
      await pool.query('SELECT pg_wal_replay_resume() WHERE pg_is_in_recovery()');
    },
    raiseSettings: (settings) => raiseSettings(pool, settings),
    promote: (timeoutSeconds, signal) => promote(pool, timeoutSeconds, signal),
    timelineHistory: () => readTimelineHistory(pool),
    receivedHistory: () => readTimelineHistory(pool, true),
    restoreDelays: () => restoreDelays(pool),
    restoreAfterPromotion: (nodeIds) => restoreAfterPromotion(pool, nodeIds),
    checkpoint: () => checkpoint(pool),
    demote: (signal) => demote(pool, psql, signal),
    endOfWal: (signal) => endOfWal(pool, signal),
    standbySignal: () => hasStandbySignal(pool),
    writeStandbySignal: () => writeStandbySignal(pool),
    removeStandbySignal: () => removeStandbySignal(pool),
    checkForShutdown: () => checkForShutdown(pool),
    switchWal: () => switchWal(pool),
    setSynchronousNodes: (nodeIds) => setSynchronousNodes(pool, nodeIds),
    probeCommitWait: () => probeCommitWait(pool),
    synchronousState: (beyond = null) => readSynchronousState(pool, beyond),
    countRowsSince: (since) => countRowsSince(pool, since),
    upstreamInRecovery,
    refusesLogin,
    receiverError: () => readReceiverError(pool),
    endStuckReceiver: () => endStuckReceiver(pool),
    fence: (signal) => fence(pool, psql, signal),
    cancelPromotion: (signal) => cancelPromotion(pool, psql, signal),
  };
}
