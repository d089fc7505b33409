/**
 * Connects all parts of the program once, at its start (CONTRIBUTING.md#style): adapters to ports, and operations to
 * routes. Also creates the loops.
 */
import { scopeToMembership } from '@proxpanel/cluster/loops/membership-scope';
import { withCallerChecks } from '@proxpanel/cluster/peers/check-caller';
import { say } from '@proxpanel/contracts/messages/say';
import type { Logger } from 'pino';
import { createArbiter, type Arbiter } from '@proxpanel/adapters/etcd/arbiter';
import { readChallenge } from '@proxpanel/adapters/host/https/acme-challenge';
import { balancerView } from '@proxpanel/cluster/observing/balancer-view';
import { createClusterMemory, type ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { restoreMainsEnd } from '@proxpanel/cluster/observing/save-mains-end';
import { addressOfMain } from '@proxpanel/cluster/state/membership';
import type { Ports } from '@proxpanel/cluster/ports/ports';
import type { RadiusPort } from '@proxpanel/cluster/ports/radius-ports';
import { createOperationLock } from '@proxpanel/cluster/state/operation-lock';
import { logTestNotification } from '@proxpanel/cluster/notifications/ledger';
import { reportDefects } from '@proxpanel/cluster/status/defects';
import { readStatus } from '@proxpanel/cluster/status/read-status';
import { followMainsRevocations, termAsMain } from '@proxpanel/cluster/peers/fetch-revocations';
import { holdUntilListIsNew } from '@proxpanel/cluster/peers/hear-who-left';
import { createRoleState } from '@proxpanel/cluster/state/role-state';
import { sendRevocations, sendSignIns, spendOnMain } from '@proxpanel/cluster/parity/tell-main-of-sessions';
import { createStatusCache } from '@proxpanel/cluster/status/status-cache';
import { switchSecret } from '@proxpanel/cluster/membership/rotation/take-rotation';
import { createPanel, describePanel, registerPanelRoutes, type Panel, type ClusterFactsForPanel } from './panel.ts';
import { createPanelTasks } from './panel-tasks.ts';
import { connectCoa, type Coa } from './coa.ts';
import { connectCallForwarding, connectWriteForwarding } from './forwarding.ts';
import { openLostRowPorts } from './lost-rows.ts';
import { createRejectLogSearch } from '@proxpanel/adapters/radius/monitoring/search-reject-log';
import { createRadiusPort } from './radius-monitoring.ts';
import { openReadinessPort } from './readiness.ts';
import { connectRetention, type Retention } from './retention.ts';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { createClock, random } from '@proxpanel/adapters/host/clock';
import { createLogSpaceCheck } from '@proxpanel/adapters/host/log-space';
import { createHost } from '@proxpanel/adapters/host/machine';
import { createNetwork } from '@proxpanel/adapters/host/network/network';
import { showPassword } from '@proxpanel/adapters/host/show-password';
import { openNodeFile } from '@proxpanel/adapters/host/state/node-file-store';
import { openOperationFiles } from '@proxpanel/adapters/host/state/operation-files';
import { createGuardUnit } from '@proxpanel/adapters/host/postgres/guard-unit';
import { createPostgresControl } from '@proxpanel/adapters/host/postgres/postgres-control';
import { createUploadFiles } from '@proxpanel/adapters/host/upload-files';
import { createRelay } from '../http/forwarding/writes/relay.ts';
import { createApp, type App } from '../http/app.ts';
import { awaitCopy, awaitCopyUnlessCutOff } from '@proxpanel/cluster/copy-wait/await-copy';
import { isCutOff } from '@proxpanel/cluster/copy-wait/cut-off-facts';
import { WRITES_WHILE_CUT_OFF } from '@proxpanel/contracts/api/writes';
import { shutGateUntilAsked } from '@proxpanel/cluster/loops/cluster-loops';
import { createLoops, type ServerParts } from '@proxpanel/cluster/loops/loop';
import { LOOPS } from '@proxpanel/cluster/loops/loop-table';
import { openListFile } from '@proxpanel/adapters/host/state/list-file';
import { loadRenderer } from '@proxpanel/adapters/render-sentence';
import { ledgerSchema } from '@proxpanel/contracts/cluster/notification-ledger';
import { ownReadiness } from '@proxpanel/cluster/readiness/read-readiness';
import type { Service } from '@proxpanel/cluster/loops/service';
import { commandsOfHost, describeOwnServer } from '@proxpanel/adapters/environment/own-server';
import { ensureFirstAdmin } from '@proxpanel/panel/accounts/ensure-first-admin';
import { createPanelTls } from '@proxpanel/adapters/peer/panel-tls';
import { createPeerHttp } from '@proxpanel/adapters/peer/peer-http';
import { localAddressTowards } from '@proxpanel/adapters/peer/local-address';
import { createPeerAuth } from '@proxpanel/adapters/peer/peer-auth';
import { createPeerClient } from '@proxpanel/adapters/peer/peer-client';
import { createOutsideView } from '@proxpanel/adapters/peer/probe-public-url';
import { createPortProbes } from '@proxpanel/adapters/peer/probe-ports';
import { createSeal } from '@proxpanel/adapters/peer/seal';
import { createClusterRows } from '@proxpanel/adapters/postgres/rows/cluster-rows';
import { createConnections } from '@proxpanel/adapters/postgres/connections/connection';
import { createDatabaseWatch } from '@proxpanel/adapters/postgres/connections/database-watch';
import { createGuard } from '@proxpanel/adapters/postgres/fencing/guard';
import { prepareDatabase } from '@proxpanel/adapters/postgres/panel-store/panel-role';
import { createReplication } from '@proxpanel/adapters/postgres/replication';
import { stopFromInside } from '@proxpanel/adapters/postgres/fencing/stop-from-inside';
import { radiusLogin } from '@proxpanel/cluster/ports/own-server';
import { createReplicaAnswer } from '@proxpanel/adapters/redis/answer-replica';
import { createRedisAdapter } from '@proxpanel/adapters/redis/redis-adapter';
import { registerAboutRoutes } from '../routes/about-routes.ts';
import { registerRoleChangeRoutes } from '../routes/role-change-routes.ts';
import { registerChannelRoutes } from '../routes/channel-routes.ts';
import { registerChecklistRoutes } from '../routes/checklist-routes.ts';
import { registerClusterPeopleRoutes } from '../routes/cluster-people-routes.ts';
import { registerClusterScriptRoutes } from '../routes/cluster-script-routes.ts';
import { registerClusterServerRoutes } from '../routes/cluster-server-routes.ts';
import { registerCoaRoutes } from '../routes/coa-routes.ts';
import { registerLostRowRoutes } from '../routes/lost-row-routes.ts';
import { withMetrics } from '../metrics/with-metrics.ts';
import { registerRetentionRoutes } from '../routes/retention-routes.ts';
import { registerRejectRoutes } from '../routes/reject-routes.ts';
import { registerRouterRoutes } from '../routes/router-routes.ts';
import { registerBackupRoutes } from '../routes/backup-routes.ts';
import { registerSwitchoverRoutes } from '../routes/switchover-routes.ts';

export interface Context {
  readonly app: App['app'];
  readonly services: readonly Service[];
  readonly cluster: ClusterContext;
  readonly radius: RadiusPort;
  readonly arbiterLogin: Arbiter['login'];
  /** How the web server answers other members. */
  readonly members: Outside['members'];
  /** Closes the connections, and writes what is not on disk yet. Call it after the services have ended. */
  close(): Promise<void>;
}

/**
 * Opens node.json. If that fails, the panel does not start. Does not wait for the database and Redis: they may be
 * down.
 *
 * @param connectServed adds the loops that a command does not run.
 */
export async function createContext(
  environment: Environment,
  logger: Logger,
  connectServed?: (context: Pick<Context, 'app' | 'members' | 'cluster'>) => ServerParts['served'],
): Promise<Context> {
  const clock = createClock();
  const memory = createClusterMemory();
  const log = reportDefects(logger, clock, memory.defects);
  const outside = await openAdapters(environment, log, clock);
  const ending = new AbortController();
  const cluster = scopeToMembership({
    ...outside.ports,
    own: outside.own,
    memory,
    roles: createRoleState(outside.database, outside.ports.nodeFile),
    lock: createOperationLock(),
    ending: ending.signal,
  });
  shutGateUntilAsked(cluster);
  restoreMainsEnd(cluster);
  const panel = await createPanel({
    environment,
    log,
    clock,
    random,
    nodeFile: cluster.nodeFile,
    connections: outside.connections,
    commands: outside.own.commands,
    images: outside.uploads,
    takesWrites: () => cluster.roles.view().writesAllowed,
    awaitCopy: (slackBytes) => awaitCopy(cluster, slackBytes),
    tellMain: (revocations) => sendRevocations(cluster, revocations),
    spendOnMain: (code) => spendOnMain(cluster, code),
    tellMainOfSignIns: (signIns) => sendSignIns(cluster, signIns),
    untilMembersAreKnown: () => holdUntilListIsNew(cluster),
    followMainsRevocations: (learn) => followMainsRevocations(cluster, learn),
  });
  const radius = createRadiusPort({ clock, log, stateDir: environment.stateDir }, outside.connections);
  const readiness = await openReadinessPort(environment, outside.connections, outside.arbiter);
  const parts = {
    ...outside,
    retention: connectRetention(cluster, outside.connections),
    coa: connectCoa(cluster, outside.connections.panel, panel.seal),
  };
  const app = createRoutes(environment, log, parts, cluster, panel);
  const file = await openListFile({ stateDir: environment.stateDir, log, name: 'outbox', entry: ledgerSchema });
  const loopParts: ServerParts = {
    ...connectTasks(environment, log, parts, panel),
    radius,
    readiness,
    notifications: { notifier: panel.notifier, timeZone: panel.timeZone, file, loadRenderer },
    served: connectServed?.({ app, members: outside.members, cluster }) ?? null,
  };
  return {
    app,
    cluster,
    radius,
    arbiterLogin: outside.arbiter.login,
    members: outside.members,
    services: createLoops(LOOPS, cluster, loopParts),
    async close() {
      ending.abort(new Error('The panel ends.'));
      await outside.peerAuth.close();
      panel.close();
      outside.redis.close();
      await outside.database.close();
      await outside.connections.close();
      await outside.arbiter.close();
      await readiness.close();
      await outside.peerHttp.close();
    },
  };
}

type Outside = Awaited<ReturnType<typeof openAdapters>> & { readonly retention: Retention; readonly coa: Coa };

async function openAdapters(environment: Environment, log: Logger, clock: Ports['clock']) {
  const { stateDir, scriptDir, databaseUrl, panelDatabaseUrl } = environment;
  const nodeFile = await openNodeFile({ stateDir, log });
  const operationFiles = await openOperationFiles({ stateDir, log });
  const connections = createConnections({ databaseUrl, panelDatabaseUrl, nodeFile, clock, log });
  const database = createDatabaseWatch({ connections, clock, log });
  const panelTls = createPanelTls({ nodeFile, clock, log });
  const redis = createRedisAdapter({
    url: environment.redisUrl,
    tunnel: panelTls.tunnel,
    nodeFile,
    random,
    log,
    commands: commandsOfHost(environment),
  });
  const own = describeOwnServer(environment, {
    database,
    nodeFile,
    log,
    startId: random.uuid(),
    startedMs: Math.round(clock.bootSeconds() * 1_000),
  });
  const peerHttp = createPeerHttp(clock, panelTls);
  const onNextSecret = () => switchSecret({ nodeFile });
  const arbiter = await createArbiter({
    access: environment.arbiter,
    timeoutMs: Math.min(1_000, Math.floor(environment.leaseTtlMs / 5)),
    clock,
    log,
  });
  const uploads = createUploadFiles(environment.uploadsDir);
  const ports: Ports = {
    log,
    clock,
    random,
    nodeFile,
    operationFiles,
    host: createHost({
      scriptDir,
      stateDir,
      scriptRunner: environment.scriptRunner,
      agent: environment.postgresAgent,
      log,
    }),
    database,
    rows: createClusterRows(connections.cluster),
    replication: createReplication(connections.cluster, clock, () => own.commands.psql, connections.checksCertificate),
    guard: createGuard(
      connections.cluster,
      clock,
      createGuardUnit({ agent: environment.postgresAgent, control: () => own.postgresControl, log }),
    ),
    postgresControl: createPostgresControl({
      method: () => own.postgresControl,
      runScripts: environment.runScripts,
      agent: environment.postgresAgent,
      stopFromInside: (signal) => stopFromInside(connections.cluster, own.stopLimitMs, signal),
    }),
    arbiter,
    redis,
    peers: createPeerClient({ http: peerHttp, clock, random, log, startId: own.startId, onNextSecret }),
    panelTls,
    portProbes: createPortProbes(clock),
    network: createNetwork(environment, localAddressTowards),
    outside: createOutsideView(),
    seal: createSeal(),
    panelFacts: describePanel(connections.panel),
    uploads,
    ...(await openLostRowPorts(connections, environment, log)),
  };
  return {
    own,
    arbiter,
    uploads,
    ports,
    connections,
    database,
    redis,
    peerHttp,
    members: { readCertificate: panelTls.readCertificate, answerReplica: createReplicaAnswer(environment.redisUrl) },
    peerAuth: createPeerAuth({ nodeFile, clock, log, onNextSecret }),
  };
}

function createRoutes(
  environment: Environment,
  log: Logger,
  outside: Outside,
  cluster: ClusterContext,
  panel: Panel,
): App['app'] {
  const roleView = () => ({ ...balancerView(cluster), connectionsTimeOut: ownReadiness(cluster).connections_time_out });
  const forwardCall = connectCallForwarding(cluster, outside.peerHttp);
  const writeForwarding = connectWriteForwarding(cluster, panel, outside.connections.panel);
  const { app, register, registeredNames } = createApp({
    log,
    random,
    clock: cluster.clock,
    sessions: panel.sessions,
    browsers: panel.browsers,
    apiTokens: panel.apiTokens,
    keyedWrites: panel.keyedWrites,
    copyWait: {
      clock: cluster.clock,
      takesWrites: () => cluster.roles.view().writesAllowed && cluster.database.view().state === 'writable',
      awaitCopy: ({ isSale }) => (isSale ? awaitCopy(cluster) : awaitCopyUnlessCutOff(cluster)),
    },
    peerAuth: withCallerChecks(outside.peerAuth, cluster),
    isSecondary: () => cluster.roles.view().configured === 'secondary',
    forwardToMain: forwardCall,
    relay: createRelay(writeForwarding),
    webDist: environment.webDist,
    readChallenge,
    trustedProxies: environment.trustedProxies,
    logHasSpace: createLogSpaceCheck(),
    writes: () => {
      const view = cluster.roles.view();
      return { allowed: view.writesAllowed, isCutOff: isCutOff(cluster), mainApiUrl: view.mainApiUrl };
    },
    roleView,
  });
  const status = createStatusCache({ readStatus: () => readStatus(cluster), nowMs: cluster.clock.nowMs });
  cluster.roles.onChange(() => {
    status.forget();
  });
  registerAboutRoutes(register, { roleView, registeredNames, version: environment.panelVersion });
  registerPanelRoutes(
    register,
    panel,
    panelsView(cluster, () => writeForwarding.route() !== 'off'),
  );
  registerChannelRoutes(register, panel, (channel, sent) => logTestNotification(cluster, channel, sent));
  registerRouterRoutes(register, cluster, panel.devices);
  const searchRejectLog = createRejectLogSearch({ log, stateDir: environment.stateDir });
  registerRejectRoutes(register, cluster, panel.subscribers, searchRejectLog);
  registerCoaRoutes(register, outside.coa, panel);
  registerClusterPeopleRoutes(register, cluster, status);
  registerChecklistRoutes(register, cluster, status);
  registerClusterScriptRoutes(register, cluster, status);
  registerClusterServerRoutes(register, cluster, status);
  registerLostRowRoutes(register, cluster, panel);
  registerRetentionRoutes(register, outside.retention);
  registerRoleChangeRoutes(register, cluster, status);
  registerSwitchoverRoutes(register, cluster, status, forwardCall);
  registerBackupRoutes(register, cluster, status);
  return withMetrics(app, register, cluster);
}

function connectTasks(
  environment: Environment,
  log: Logger,
  { connections, database, retention, coa, ports: { nodeFile, clock } }: Outside,
  panel: Panel,
): Pick<ServerParts, 'watchDatabase' | 'prepare' | 'retention' | 'panel'> {
  const { panelEncryptionKey } = environment;
  const radius = panelEncryptionKey === null ? null : radiusLogin(panelEncryptionKey);
  const prepare: ServerParts['prepare'] = async (allowSlowMigration) => {
    const outcome = await prepareDatabase({ connections, nodeFile, log, radius, allowSlowMigration });
    if (outcome === 'in_recovery') return 'done';
    const { adminPassword, stateDir } = environment;
    const show = (username: string, password: string) =>
      showPassword({ output: process.stdout, stateDir }, username, password);
    await ensureFirstAdmin({ users: panel.users, adminPassword, show });
    retention.wake();
    return outcome === 'postponed' ? outcome : 'done';
  };
  const canAsk = (): boolean => {
    const { state } = database.view();
    const hasLogin = connections.givenPanelRole !== null || nodeFile.get().panel_database !== null;
    return hasLogin && (state === 'writable' || state === 'recovery');
  };
  return {
    watchDatabase: (signal) => database.run(signal),
    prepare,
    retention,
    panel: { ...createPanelTasks(panel, clock, canAsk), ...coa.tasks },
  };
}

/**
 * Returns everything that the panel's own part (users, subscribers, RADIUS) can learn about the cluster. There is
 * only one other link between this part and the cluster: the read-only guard and write forwarding, before its routes.
 */
function panelsView(cluster: ClusterContext, relaysWrites: () => boolean): ClusterFactsForPanel {
  return {
    writes() {
      if (isCutOff(cluster)) return { ...WRITES_WHILE_CUT_OFF, main_url: null };
      const { writesAllowed, sentence, said, mainApiUrl } = cluster.roles.view();
      if (!writesAllowed && relaysWrites())
        return { allowed: true, ...say('Writes are accepted.'), main_url: mainApiUrl };
      return { allowed: writesAllowed, sentence, said, main_url: mainApiUrl };
    },
    accountsFromMainSince: () => cluster.nodeFile.get().accounts_from_main_since,
    termAsMain: () => termAsMain(cluster),
    radiusAddress: () => addressOfMain(cluster),
    ownFigures() {
      const { cpuPercent, memoryPercent, diskPercent } = cluster.memory.resources;
      return { cpu_percent: cpuPercent, memory_percent: memoryPercent, disk_percent: diskPercent };
    },
  };
}
