/** What the panel does to the simulated PostgreSQL beside it. */
import type { ClockPort } from '@proxpanel/cluster/ports/ports';
import type {
  FlushPositions,
  ShutdownChecks,
  ReplicationPort,
  WalPositions,
} from '@proxpanel/cluster/ports/postgres-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { checkCheckpoint, checkFenceForRoom } from '../check-room.ts';
import { NOBODY, type Postgres } from '../postgres/postgres.ts';
import { openSenders } from '../postgres/senders.ts';
import { reachPostgres } from '../postgres/traffic.ts';
import { forksOf } from '../postgres/wal.ts';
import { membershipOf } from '../world/read-membership.ts';
import { localCallMs, serverOf, walTimeoutMs, type Server, type World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';
import { createWalDiskPort } from './wal-disk-port.ts';

export const POLL_MS = 20;
const ASK_UPSTREAM_LIMIT_MS = 2_000;
const SEGMENT_BYTES = 16 * 1024 * 1024;
/** All servers of this world have copies of one database. */
export const SYSTEM_ID = '7000000000000000001';
const nothing = (): Promise<void> => Promise.resolve();

export function requireUp({ state, isOutOfRoom }: Postgres): void {
  if (state === 'down' || state === 'starting' || isOutOfRoom)
    throw new Fault('DATABASE_DOWN', 'PostgreSQL does not answer.');
}

export function createReplicationPort(
  world: World,
  server: Server,
  process: PanelProcess,
  clock: ClockPort,
): ReplicationPort {
  const { postgres, machine, id } = server;
  const ask = <Answer>(answer: () => Answer): Promise<Answer> =>
    process.ask(localCallMs(world), () => {
      requireUp(postgres);
      return answer();
    });
  /** ALTER SYSTEM needs room. */
  const configure = (change: () => void): Promise<void> =>
    ask(() => {
      if (postgres.noRoom !== null) throw new Fault('DISK_FULL', 'The disk of the database is full.');
      change();
    });
  const history = () => ask(() => ({ timeline: postgres.end.timeline.number, forks: forksOf(postgres.end.timeline) }));
  return {
    ...harmless,
    ...createWalDiskPort(world, server, ask),
    async positions() {
      const askedMs = machine.bootMs();
      return ask(() => positionsOf(server, { askedMs, timeoutMs: walTimeoutMs(world.config), world }));
    },
    flushPositions: () => ask(() => flushPositionsOf(world, server)),
    createSlot: (name) => ask(() => void postgres.slots.add(name)),
    dropSlot: (name) => ask(() => void postgres.slots.delete(name)),
    setStandbySource: (source) => configure(() => void (postgres.source = source)),
    clearStandbySource: () =>
      ask(() => {
        const wasSet = postgres.source !== null;
        postgres.source = null;
        return wasSet;
      }),
    findFullDisk: () => ask(() => (postgres.noRoom === null ? null : { disk: 'data', temporaryBytes: 0 })),
    withoutClients(work) {
      server.endsClients = process;
      return work().finally(() => (server.endsClients = null));
    },
    prepareCandidate: (commitsAwaitRecord) =>
      configure(() => {
        if (commitsAwaitRecord && postgres.isInRecovery) postgres.syncNodeIds = [NOBODY];
      }),
    restoreAfterPromotion: (nodeIds) => ask(() => void (postgres.syncNodeIds = nodeIds)),
    async promote(timeoutSeconds, signal) {
      if (!postgres.isPromoting) server.promotedInTerm = membershipOf(server)?.term ?? null;
      await ask(() => postgres.promote());
      const limit = clock.timeout(timeoutSeconds * 1_000);
      while (postgres.state !== 'writable') {
        signal.throwIfAborted();
        if (limit.aborted) throw new Fault('DATABASE_DOWN', 'PostgreSQL is still in recovery.');
        await ask(() => undefined);
      }
      return ask(() => {
        const { number, forkLsn, before } = postgres.end.timeline;
        if (before === null) throw new Fault('NOT_SECONDARY', 'This PostgreSQL was never promoted.');
        postgres.standbySignal = true;
        return { timeline: number, forkLsn: formatLsn(BigInt(forkLsn)) };
      });
    },
    timelineHistory: history,
    receivedHistory: history,
    ...createShuttingPort(world, server, ask, clock),
    ...createCheckpointerPort(world, server, process, ask),
    raiseSettings: () => ask(() => void (postgres.connectionLimit = 'raised')),
    checkForShutdown: () => ask(() => checkForShutdown(world, postgres)),
    standbySignal: () => ask(() => postgres.standbySignal),
    resumeReplay: () => ask(() => postgres.resumeReplay()),
    writeStandbySignal: () => ask(() => void (postgres.standbySignal = true)),
    removeStandbySignal: () => ask(() => void (postgres.standbySignal = false)),
    async upstreamInRecovery({ host }) {
      const upstream = reachPostgres(world, id, host);
      if (upstream === 'silent') await clock.sleep(ASK_UPSTREAM_LIMIT_MS, new AbortController().signal);
      if (typeof upstream === 'string') return null;
      const { postgres: main } = upstream;
      // A PostgreSQL that shuts down refuses every login.
      return ask(() => (main.process === 'up' && !main.isStopping ? main.isInRecovery : null));
    },
    setSynchronousNodes: (nodeIds) => ask(() => void (postgres.syncNodeIds = nodeIds)),
    synchronousState: (beyond) => ask(() => synchronousStateOf(postgres, beyond ?? null)),
  };
}

type Ask = <Answer>(answer: () => Answer) => Promise<Answer>;

function createCheckpointerPort(
  world: World,
  server: Server,
  process: PanelProcess,
  ask: Ask,
): Pick<ReplicationPort, 'checkpoint' | 'probeCommitWait'> {
  const { postgres } = server;
  const { checkpointer } = postgres;
  return {
    async checkpoint() {
      const { promise, resolve } = Promise.withResolvers<boolean>();
      const answer = (isWritten: boolean): void => void process.after(0, () => resolve(isWritten));
      await ask(() => {
        checkpointer.force(world.config.checkpointMs ?? 0, answer);
        if (postgres.noRoom === null) return;
        checkCheckpoint(world, server);
        postgres.crashBackend();
      });
      if (!(await promise)) throw new Fault('DATABASE_DOWN', 'PostgreSQL ended during the checkpoint.');
    },
    probeCommitWait: () =>
      ask(() => {
        if (postgres.isInRecovery) throw new Fault('READ_ONLY', 'PostgreSQL is in recovery.');
        return checkpointer.commitsWait;
      }),
  };
}

/** Makes a main read-only, and reads where its WAL ends then. */
function createShuttingPort(
  world: World,
  server: Server,
  ask: Ask,
  clock: ClockPort,
): Pick<ReplicationPort, 'demote' | 'fence' | 'cancelPromotion' | 'endOfWal'> {
  const { postgres } = server;
  const until = async (isDone: () => boolean, signal: AbortSignal): Promise<void> => {
    while (!isDone()) {
      signal.throwIfAborted();
      await clock.sleep(POLL_MS, signal);
    }
  };
  const untilInRecovery = (signal: AbortSignal): Promise<void> => until(() => postgres.state === 'recovery', signal);
  return {
    async demote(signal) {
      await until(() => !postgres.checkpointer.isBusy, signal);
      await ask(() => postgres.state === 'writable' && postgres.fence());
      await untilInRecovery(signal);
    },
    async fence(signal) {
      signal.throwIfAborted();
      await ask(() => {
        postgres.standbySignal = true;
        if (postgres.state !== 'writable') return;
        checkFenceForRoom(world, server);
        postgres.onFence();
        postgres.fence();
      });
      await untilInRecovery(signal);
    },
    async cancelPromotion(signal) {
      signal.throwIfAborted();
      await ask(() => {
        postgres.fence();
      });
      await untilInRecovery(signal);
    },
    async endOfWal(signal) {
      // A server in recovery has read its WAL to the end only if its replay is not paused.
      const isRead = (): boolean => postgres.state === 'recovery' && postgres.pausedAt === null;
      await until(() => isRead() || postgres.state === 'writable', signal);
      // It also answers over a replication connection.
      if (postgres.isOutOfRoom && isRead()) return BigInt(postgres.end.lsn);
      return ask(() => {
        if (postgres.state === 'writable') throw new Fault('NOT_SECONDARY', 'PostgreSQL is not in recovery.');
        return BigInt(postgres.end.lsn);
      });
    },
  };
}

/** What does not matter in this world: roles, pg_hba.conf and settings are always right. */
const harmless = {
  limits: () =>
    Promise.resolve({
      max_connections: 100,
      max_worker_processes: 8,
      max_wal_senders: 10,
      max_prepared_transactions: 0,
      max_locks_per_transaction: 64,
    }),
  unknownTimeZone: () => Promise.resolve(null),
  textOrder: () => Promise.resolve({ installed: {}, used: {}, foreign: [] }),
  databaseBytes: () => Promise.resolve(1e9),
  tablespaceHomes: () => Promise.resolve([]),
  findUnwritable: () => Promise.resolve([]),
  cloneNeeds: () => Promise.resolve({ locales: [], icu: false, programs: [] }),
  findUnmetNeeds: () => Promise.resolve({ locales: [], icu: false, programs: [] }),
  recoverySettings: () => Promise.resolve([]),
  applyMainSettings: () => Promise.resolve([]),
  pendingRestart: () => Promise.resolve([]),
  listensBeyondLoopback: () => Promise.resolve(true),
  ensureReplicatorRole: nothing,
  ensureClusterRole: nothing,
  letsIn: () => Promise.resolve(true),
  releaseOldRows: nothing,
  endLongReports: () => Promise.resolve(0),
  endSessionsOf: nothing,
  writeHbaBlock: nothing,
  tlsAbility: () => Promise.resolve({ cannotOffer: null, ownFile: null }),
  keepTls: nothing,
  membersByTls: () => Promise.resolve([]),
  restoreDelays: nothing,
  switchWal: nothing,
  refusesLogin: () => Promise.resolve(false),
  countRowsSince: () => Promise.resolve([]),
} satisfies Partial<ReplicationPort>;

/** One file waits for an archiver that hangs. A backup is one more sender of WAL. */
function checkForShutdown({ time }: World, { archiverHangsSinceMs: sinceMs, backupEndsMs }: Postgres): ShutdownChecks {
  const waits = sinceMs === null ? { waiting: 0, oldestMs: null } : { waiting: 1, oldestMs: time.nowMs - sinceMs };
  const backup = { name: 'pg_basebackup', address: null, state: 'backup', sinceMs: 0, behindBytes: null };
  const senders = time.nowMs < backupEndsMs ? [backup] : [];
  return {
    refusals: [],
    warnings: [],
    hindrances: { archiver: { ...waits, lastSuccessMs: null, lastFailureMs: null }, senders },
  };
}

function replayOf({ isInRecovery, connectionLimit, pausedAt }: Postgres): WalPositions['replay'] {
  if (!isInRecovery) return null;
  if (connectionLimit === 'enough') return { state: pausedAt === null ? 'runs' : 'paused_by_hand', lowerSettings: [] };
  return { state: 'stopped', lowerSettings: [{ name: 'max_connections', own: 100, mains: 200 }] };
}

interface Asked {
  readonly askedMs: number;
  readonly timeoutMs: number;
  readonly world: World;
}

function positionsOf({ postgres, machine }: Server, { askedMs, timeoutMs, world }: Asked): WalPositions {
  const { isInRecovery, end, replayed, receiver, standbys, slots, tornBytes, walDisk } = postgres;
  const lsn = BigInt(end.lsn);
  const nowMs = machine.bootMs();
  const source = world.servers.find(({ id }) => id === receiver?.fromNodeId);
  return {
    inRecovery: isInRecovery,
    postmasterStart: String(postgres.postmaster),
    currentLsn: isInRecovery ? null : lsn,
    receiveLsn: isInRecovery ? lsn + BigInt(tornBytes) : null,
    replayLsn: isInRecovery ? BigInt(replayed.lsn) : null,
    replay: replayOf(postgres),
    senders: [...standbys].map(([nodeId, { flushLsn, repliedMs }]) => ({
      applicationName: `node_${String(nodeId)}`,
      clientAddress: serverOf(world, nodeId).address,
      state: 'streaming',
      sentLsn: lsn,
      flushLsn: BigInt(flushLsn),
      replayLsn: BigInt(flushLsn),
      replyAgeMs: nowMs - repliedMs,
    })),
    receiver:
      receiver === null
        ? null
        : {
            status: 'streaming',
            latestEndLsn: BigInt(receiver.endLsn),
            lastMessageAgeMs: nowMs - receiver.messageMs,
            senderHost: source?.address ?? null,
            senderPort: 5432,
            timeline: end.timeline.number,
            timeoutMs,
          },
    slots: [...slots].map((name) => {
      const restartLsn = walDisk.restartLsn(name);
      return { name, active: walDisk.isActive(name), restartLsn: restartLsn === null ? null : BigInt(restartLsn) };
    }),
    clones: [],
    atMs: machine.wallMs(),
    askedMs,
    walSegmentBytes: SEGMENT_BYTES,
    slotLimitBytes: null,
  };
}

function flushPositionsOf(world: World, server: Server): FlushPositions | null {
  if (server.postgres.isInRecovery) return null;
  const senders = openSenders(world, server).map(({ nodeId, flushLsn }) => ({
    applicationName: `node_${String(nodeId)}`,
    state: 'streaming',
    flushLsn: BigInt(flushLsn),
  }));
  return { flushLsn: BigInt(server.postgres.end.lsn), senders };
}

function synchronousStateOf(postgres: Postgres, beyond: bigint | null) {
  const { syncNodeIds, standbys, end, isInRecovery } = postgres;
  const nodeIds = syncNodeIds.filter((nodeId) => nodeId !== NOBODY);
  const wanted = Number(beyond ?? BigInt(end.lsn));
  const flushedBy = (nodeId: number): number => standbys.get(nodeId)?.flushLsn ?? 0;
  const waits = postgres.checkpointer.commitsWait && syncNodeIds.every((nodeId) => flushedBy(nodeId) < end.lsn);
  return {
    names: syncNodeIds.map((nodeId) => `node_${String(nodeId)}`).join(', '),
    nodeIds,
    caughtUpNodeIds: nodeIds.filter((nodeId) => flushedBy(nodeId) >= wanted),
    waitingBackends: waits ? 1 : 0,
    firstWaiting: waits ? 'a client' : null,
    currentLsn: isInRecovery ? null : BigInt(end.lsn),
  };
}
