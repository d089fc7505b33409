/** Starts the panel of a simulated server: the real operations and loops of packages/cluster, on ports of this world. */
import { inspect } from 'node:util';
import { createClusterMemory } from '@proxpanel/cluster/loops/cluster-context';
import { shutGateUntilAsked } from '@proxpanel/cluster/loops/cluster-loops';
import { createLoops } from '@proxpanel/cluster/loops/loop';
import { LOOPS } from '@proxpanel/cluster/loops/loop-table';
import { scopeToMembership } from '@proxpanel/cluster/loops/membership-scope';
import { startServices, type Service } from '@proxpanel/cluster/loops/service';
import { switchSecret } from '@proxpanel/cluster/membership/rotation/take-rotation';
import { restoreMainsEnd } from '@proxpanel/cluster/observing/save-mains-end';
import { withCallerChecks } from '@proxpanel/cluster/peers/check-caller';
import type { GuardPort } from '@proxpanel/cluster/ports/arbiter-ports';
import { nodeFileSchema, type NodeFile } from '@proxpanel/cluster/ports/node-file';
import type { OwnServer } from '@proxpanel/cluster/ports/own-server';
import type { LogPort, OperationFilesPort, RandomPort } from '@proxpanel/cluster/ports/ports';
import { freeze, shareNodeFile } from '@proxpanel/cluster/ports/shared-node-file';
import { createOperationLock } from '@proxpanel/cluster/state/operation-lock';
import { createRoleState } from '@proxpanel/cluster/state/role-state';
import { isDefect } from '@proxpanel/contracts/defect';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { checkCandidate } from '../check-candidate.ts';
import { checkDivergence } from '../check-divergence.ts';
import { noteClaim } from '../check-fence.ts';
import { checkPlacedSwitchover } from '../check-placement.ts';
import { checkRecord } from '../check-record.ts';
import { watchClaims } from '../check-replaced-main.ts';
import { checkLoneResume } from '../check-survivor.ts';
import { noteNewSecrets } from '../exempt-unheard.ts';
import { localCallMs, type Panel, type Server, type World, walTimeoutMs } from '../world/world.ts';
import { createArbiterPort } from './arbiter-port.ts';
import { createControlPort, STOP_LIMIT_MS } from './control-port.ts';
import { createDatabaseWatch } from './database-watch.ts';
import { createLostRowsPorts } from './lost-rows-ports.ts';
import { createNetworkPort } from './network-port.ts';
import { createNewsServices } from './news-services.ts';
import { createPanelClock, createPanelProcess, type PanelProcess } from './panel-process.ts';
import { createAnswer, createPeerAuth, createPeerPort } from './peer-port.ts';
import { createQuietPorts } from './quiet-ports.ts';
import { createRedisPort } from './redis-port.ts';
import { createReplicationPort, requireUp } from './replication-port.ts';
import { createRowsPort } from './rows-port.ts';
import { runRejoinScript } from './run-rejoin-script.ts';

/** How soon a disk works again after it has hung. */
const DISK_POLL_MS = 100;
/** Safety must hold without `exchange`. No decision reads what the others write, and they take a quarter of a run's time. */
const IN_SOME_WORLDS: ReadonlySet<string> = new Set(['exchange', 'verdict', 'figures', 'silent main']);

/** Starts the panel. It knows only what is on the disk. Does nothing if it runs, or if its machine does not. */
export function startPanel(world: World, server: Server): void {
  if (server.panel !== null || server.machine.state !== 'running') return;
  if (server.stoppingBootId === server.machine.bootId) return;
  const { panel, databaseService } = createPanel(world, server);
  server.panel = panel;
  const loops = LOOPS.filter(({ name }) => !IN_SOME_WORLDS.has(name) || world.config.exchangesState === true);
  const news = world.config.exchangesState === true ? createNewsServices(world, server, panel) : [];
  startServices([databaseService, ...createLoops(loops, panel.context, null), ...news], panel.context);
}

/** Creates a panel whose loops do not run yet. */
export function createPanel(world: World, server: Server): { panel: Panel; databaseService: Service } {
  const process = createPanelProcess(server.machine, (isSent) => springAtCall(world, server, isSent));
  const clock = createPanelClock(server.machine, process, world.config.wakesLateMs);
  const log = createLog(world, server);
  const random = createRandomPort(world);
  const startId = random.uuid();
  const { disk } = server;
  const database = createDatabaseWatch(world, server, process, clock);
  const writeHere = (change: () => void): Promise<void> => writeState(world, server, process, change);
  const write = (file: object): Promise<void> => writeHere(() => storeNodeFile(world, server, file as NodeFile));
  const nodeFile = shareNodeFile({ log, write }, freeze(nodeFileSchema.parse(JSON.parse(disk.nodeFile))));
  const context = scopeToMembership({
    log,
    clock,
    random,
    nodeFile,
    database,
    ...createQuietPorts(world, server, process, () => runRejoinScript(world, server, process)),
    ...createLostRowsPorts(world, server, process, writeHere),
    operationFiles: createOperationFiles(world, server, process),
    redis: createRedisPort(world, server, process),
    rows: createRowsPort(world, server, process),
    replication: createReplicationPort(world, server, process, clock),
    postgresControl: createControlPort(world, server, process, clock),
    arbiter: createArbiterPort(world, server, process),
    guard: createGuardPort(world, server, process),
    peers: createPeerPort(world, server, process, startId),
    network: createNetworkPort(world, server, process),
    own: describeOwnServer(world, server, startId),
    memory: createClusterMemory(),
    roles: createRoleState(database, nodeFile),
    lock: createOperationLock(),
    // A panel of this world is killed. It never ends in the orderly way.
    ending: new AbortController().signal,
  });
  watchClaims(world, server, context);
  nodeFile.onChange(() => checkDivergence(world, server));
  nodeFile.onChange(() => checkRecord(world, server, nodeFile.get()));
  noteNewSecrets(world, server, nodeFile);
  context.roles.onChange(({ writesAllowed }) => {
    if (writesAllowed && database.view().state === 'writable' && server.postgres.state === 'writable')
      world.trace(world.time.nowMs, server.name, 'takes writes');
  });
  shutGateUntilAsked(context);
  restoreMainsEnd(context);
  const auth = withCallerChecks(
    createPeerAuth(context, () => switchSecret(context)),
    context,
  );
  const panel = { process, context, startedMs: world.time.nowMs, answer: createAnswer(context, auth) };
  return { panel, databaseService: database.service };
}

function storeNodeFile(world: World, server: Server, file: NodeFile): void {
  server.disk.nodeFile = JSON.stringify(file);
  noteClaim(server, file.membership);
  world.onMembership(server, file.membership);
}

function createGuardPort(world: World, { guard, postgres }: Server, process: PanelProcess): GuardPort {
  const ask = <Answer>(answer: () => Answer): Promise<Answer> =>
    process.ask(localCallMs(world), () => {
      requireUp(postgres);
      return answer();
    });
  const keep = (deadlineMs: number): boolean => {
    guard.keep(deadlineMs);
    return true;
  };
  const inFlight = new Set<Promise<boolean>>();
  return {
    keep(deadlineMs) {
      const kept = ask(() => keep(deadlineMs)).finally(() => inFlight.delete(kept));
      inFlight.add(kept);
      return kept;
    },
    isAlive: () => ask(() => guard.isAlive()),
    async stop() {
      await Promise.allSettled(inFlight);
      await ask(() => guard.stop());
    },
  };
}

/**
 * Writes a file in STATE_DIR, or fails if the disk is full. If the panel is killed before, the disk may still write it. But the next panel begins only when no
 * process uses this directory any more, so nothing is written after that.
 */
function writeState(world: World, server: Server, process: PanelProcess, write: () => void): Promise<void> {
  if (world.time.nowMs < server.diskHangsUntilMs) {
    const { promise, resolve } = Promise.withResolvers<void>();
    server.machine.after(DISK_POLL_MS, () => resolve(writeState(world, server, process, write)));
    return promise;
  }
  return process.ask(localCallMs(world), () => {
    if (server.isDiskFull) throw new Fault('HOST_FAULT', 'The file cannot be written: no space left on device.');
    if (server.panel === null || server.panel.process === process) write();
  });
}

function createLog(world: World, { name }: Server): LogPort {
  const { trace, time } = world;
  const note =
    (mark: string) =>
    (fields: object, sentence: string): void => {
      const { reason, err, rules } = fields as { reason?: string; err?: unknown; rules?: readonly number[] };
      if (isDefect(err)) world.violation ??= `${name} has a defect (${sentence}): ${inspect(err)}`;
      const why = reason ?? (err === undefined ? undefined : messageOf(err));
      const rule = rules === undefined ? '' : `[${rules.join('+')}] `;
      trace(
        time.nowMs,
        name,
        `${isDefect(err) ? 'DEFECT: ' : mark}${rule}${sentence}${why === undefined ? '' : ` (${why})`}`,
      );
    };
  return { info: note(''), warn: note('! '), error: note('!! ') };
}

/** Random values that a seed fixes for ever. */
function createRandomPort({ random }: World): RandomPort {
  const hex = (digits: number): string =>
    Array.from({ length: digits }, () => random.between(0, 15).toString(16)).join('');
  return { uuid: () => `${hex(8)}-${hex(4)}-4${hex(3)}-8${hex(3)}-${hex(12)}` };
}

function createOperationFiles(world: World, server: Server, process: PanelProcess): OperationFilesPort {
  const { operations } = server.disk;
  const read = (text: string): Operation => JSON.parse(text) as Operation;
  const ask = <Answer>(answer: () => Answer): Promise<Answer> => process.ask(localCallMs(world), answer);
  // As on a real disk, an earlier state never overwrites a later one.
  const written = new Map<string, number>();
  let asked = 0;
  return {
    save(operation) {
      const isNew = !operations.has(operation.id) && !written.has(operation.id);
      if (isNew) written.set(operation.id, 0);
      if (isNew && operation.kind === 'automatic_failover') checkCandidate(world, server, operation);
      if (isNew) checkPlacedSwitchover(world, server, operation);
      if (isNew) checkLoneResume(world, server, operation);
      springAtStep(world, server, operation);
      const text = JSON.stringify(operation);
      const number = (asked += 1);
      return writeState(world, server, process, () => {
        if (number < (written.get(operation.id) ?? 0)) return;
        written.set(operation.id, number);
        operations.set(operation.id, text);
      });
    },
    read: (id) => ask(() => (operations.has(id) ? read(operations.get(id) ?? '') : null)),
    list: () => ask(() => [...operations.values()].reverse().map(read)),
  };
}

/** A planned fault may wait for the moment in which an operation begins one of its steps. */
function springAtStep(world: World, server: Server, { phases }: Operation): void {
  const { trap } = server;
  if (trap === null || !phases.some(({ name, state }) => name === trap.step && state === 'running')) return;
  server.trap = null;
  world.strike(trap.fault);
}

/** Or it waits until the panel has called its ports some times. So a fault can come at every place where the code waits. */
function springAtCall(world: World, server: Server, isSent: boolean): void {
  const { callTrap } = server;
  if (callTrap === null || callTrap.isSent !== isSent) return;
  callTrap.calls -= 1;
  if (callTrap.calls > 0) return;
  server.callTrap = null;
  world.strike(callTrap.fault);
}

function describeOwnServer({ config }: World, server: Server, startId: string): OwnServer {
  const { address } = server;
  return {
    hostName: server.name,
    address,
    apiUrl: `http://${address}`,
    localApiUrl: 'http://127.0.0.1',
    postgresPort: 5432,
    redisPort: 6379,
    databaseName: 'proxpanel',
    isDatabaseHere: () => true,
    get version() {
      return server.version;
    },
    postgresControl: config.isSupervised ? { kind: 'supervised' } : { kind: 'pg_ctl', dataDirectory: '/data' },
    runScripts: config.runsScripts,
    allowedPostgres: null,
    certificatePath: null,
    installation: { installed_by: 'hand', postgres_control: null, postgres_port: 5432 },
    commands: usualCommands,
    environmentProofs: () => ({}),
    scriptDirectory: '/scripts',
    stateDirectory: '/state',
    initialSettings: { ...config.settings, isolation_checks: config.isolation !== undefined },
    // Certificates are made on real threads, so a run with them could not be replayed.
    wantedTls: 'off',
    hasHttpsApiUrl: false,
    leaseTtlMs: config.leaseTtlMs,
    arbiterHosts: [],
    arbiterGap: null,
    startId,
    startedMs: server.machine.bootMs(),
    walTimeoutMs: walTimeoutMs(config),
    stopLimitMs: STOP_LIMIT_MS,
  };
}
