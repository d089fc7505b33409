/**
 * Connects the panel's own parts: its stores and its routes. These parts learn only what a panel must know of the
 * cluster.
 */
import type { Logger } from 'pino';
import type { MeReply } from '@proxpanel/contracts/accounts/auth';
import type { DashboardReply } from '@proxpanel/contracts/panel/dashboard';
import { signInSchema, type Revocation, type SignIn } from '@proxpanel/contracts/accounts/sessions';
import type { ClockPort, NodeFilePort, RandomPort, PanelFactsPort } from '@proxpanel/cluster/ports/ports';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import type { Register } from '../http/endpoints/call.ts';
import { openListFile } from '@proxpanel/adapters/host/state/list-file';
import { openRevocationFile } from '@proxpanel/adapters/host/state/revocation-file';
import { createDevices } from '../http/sessions/device-cookie.ts';
import { createRevocationList } from '@proxpanel/panel/sessions/revocation-list';
import { createSessions } from '@proxpanel/panel/sessions/session';
import { createAccountList, refreshingAfterChanges } from '@proxpanel/panel/accounts/account-list';
import { createRevocations } from '@proxpanel/panel/accounts/revocations';
import { createSecondFactors } from '@proxpanel/panel/accounts/second-factor';
import { createSignIns } from '@proxpanel/panel/accounts/sign-ins';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { createSignInQueue } from '@proxpanel/panel/accounts/sign-in-queue';
import type { ImageStore } from '@proxpanel/panel/ports';
import { routerLine } from '@proxpanel/panel/routers/router-lines';
import { createAuditTrail } from '@proxpanel/adapters/postgres/panel-store/audit';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { createCountStore } from '@proxpanel/adapters/postgres/panel-store/counts';
import { createPanelFacts } from '@proxpanel/adapters/postgres/panel-store/facts';
import { createKeyStore } from '@proxpanel/adapters/postgres/panel-store/idempotency-keys';
import { createKeyedWrites } from '@proxpanel/panel/keyed-writes';
import { createRecordStore } from '@proxpanel/adapters/postgres/panel-store/records';
import { createRevocationStore } from '@proxpanel/adapters/postgres/panel-store/revocations';
import { createBusinessCalendar } from '@proxpanel/adapters/postgres/panel-store/business-calendar';
import { createRadiusSettingsStore } from '@proxpanel/adapters/postgres/panel-store/radius-settings';
import { createSettingsStore } from '@proxpanel/adapters/postgres/panel-store/settings';
import {
  createBandwidthRuleStore,
  createNasStore,
  createServiceStore,
} from '@proxpanel/adapters/postgres/panel-store/services';
import { listHeardRouters } from '@proxpanel/adapters/postgres/panel-store/heard-routers';
import { createSignInStore } from '@proxpanel/adapters/postgres/panel-store/sign-ins';
import { createImportStore } from '@proxpanel/adapters/postgres/panel-store/subscriber-import';
import { createSubscriberStore } from '@proxpanel/adapters/postgres/panel-store/subscribers';
import { createResellerStore, createUserStore } from '@proxpanel/adapters/postgres/panel-store/users';
import { createCountCache } from '@proxpanel/adapters/redis/count-cache';
import { createRevocationCache } from '@proxpanel/adapters/redis/panel-revocations';
import { connectToRedis } from '@proxpanel/adapters/redis/redis-connection';
import { registerAuthRoutes } from '../routes/auth-routes.ts';
import { registerImportRoutes } from '../routes/import-routes.ts';
import { registerPeopleRoutes } from '../routes/people-routes.ts';
import { registerRecordRoutes } from '../routes/record-routes.ts';
import { registerSellingRoutes } from '../routes/selling-routes.ts';
import { registerSubscriberRoutes } from '../routes/subscriber-routes.ts';
import { registerUploadRoutes } from '../routes/upload-routes.ts';
import { openChannels } from './channels.ts';
import { registerTokenRoutes } from '../routes/token-routes.ts';
import { openApiTokens } from './api-tokens.ts';

/** Short, because a person waits for Redis here, and the panel also works without Redis. */
const REDIS_TIMEOUT_MS = 1_000;

export interface PanelSurroundings {
  readonly environment: Environment;
  readonly log: Logger;
  readonly clock: ClockPort;
  readonly random: RandomPort;
  readonly nodeFile: NodeFilePort;
  readonly connections: Connections;
  readonly images: ImageStore;
  /** Returns true when this server may take writes now. */
  readonly takesWrites: () => boolean;
  /** Tells main which sessions were signed out on this server. Does nothing when no other server is main. */
  readonly tellMain: (revocations: readonly Revocation[]) => Promise<void>;
  /** Tells main which sessions have begun on this server. Does nothing when no other server is main. */
  readonly tellMainOfSignIns: (signIns: readonly SignIn[]) => Promise<void>;
  readonly untilMembersAreKnown: () => Promise<void>;
}

/** The facts about the cluster that the panel's own parts may use. */
export interface ClusterFactsForPanel {
  readonly writes: () => MeReply['writes'];
  readonly accountsFromMainSince: () => string | null;
  /** The address of the present main, to which the routers send their RADIUS requests. */
  readonly radiusAddress: () => string;
  /** CPU, memory and disk of this server in percent; each is null until it has been measured. */
  readonly ownFigures: () => NonNullable<DashboardReply['server']>;
}

/** Returns the functions with which the cluster's code asks about the panel. */
export function describePanel(panel: Connections['panel']): PanelFactsPort {
  return {
    ...createPanelFacts(panel),
    async routers(radiusAddress) {
      const routers = await listHeardRouters(panel);
      return routers.map((router) => ({ ...router, command: routerLine(router, radiusAddress) }));
    },
  };
}

export type Panel = Awaited<ReturnType<typeof createPanel>>;

/**
 * Reads the list of signed-out sessions from the file on this server. So the server refuses these sessions from its first
 * request on.
 *
 * @throws Fault HOST_FAULT if the directory of this file cannot be used.
 */
export async function createPanel(surroundings: PanelSurroundings) {
  const { environment, log, clock, random, nodeFile, connections, images, untilMembersAreKnown } = surroundings;
  const redis = connectToRedis(environment.redisUrl, log, { name: 'proxpanel-panel', timeoutMs: REDIS_TIMEOUT_MS });
  const list = createRevocationList(clock.nowMs);
  const users = createUserStore(connections.panel);
  const accounts = createAccountList({ users, startTimer: clock.startTimer, log });
  const resellers = createResellerStore(connections.panel);
  const seal = createColumnSeal(environment.panelEncryptionKey);
  const revocations = createRevocations({
    list,
    database: createRevocationStore(connections.panel),
    cache: createRevocationCache(redis, clock.nowMs),
    file: await openRevocationFile({ stateDir: environment.stateDir, log }),
    mayStore: surroundings.takesWrites,
    tellMain: (revoked) =>
      surroundings.tellMain(
        revoked.map(({ jti, endsAtMs }) => ({ jti, expires_at: new Date(endsAtMs).toISOString() })),
      ),
    nowMs: clock.nowMs,
    log,
  });
  const sessions = createSessions({ nodeFile, clock, random, revocations: list, accounts, untilMembersAreKnown });
  return {
    ...refreshingAfterChanges({ users, resellers }, accounts),
    ...(await openChannels(surroundings, seal)),
    accounts,
    sessions,
    signIns: createSignIns({
      store: createSignInStore(connections.panel),
      file: await openListFile({ stateDir: environment.stateDir, log, name: 'sign-ins', entry: signInSchema }),
      mayStore: surroundings.takesWrites,
      tellMain: surroundings.tellMainOfSignIns,
      isOpen: sessions.isOpen,
      nowMs: clock.nowMs,
      log,
    }),
    revocations,
    apiTokens: await openApiTokens(surroundings, accounts, revocations),
    signInQueue: createSignInQueue(),
    browsers: createDevices(nodeFile, clock, random),
    subscribers: createSubscriberStore(connections.panel),
    imports: createImportStore(connections.panel),
    takesWrites: surroundings.takesWrites,
    services: createServiceStore(connections.panel),
    devices: createNasStore(connections.panel),
    records: createRecordStore(connections.panel),
    bandwidthRules: createBandwidthRuleStore(connections.panel),
    settings: createSettingsStore(connections.panel),
    radiusSettings: createRadiusSettingsStore(connections.panel),
    calendar: createBusinessCalendar(connections.panel),
    counts: createCountStore(connections.panel),
    countCache: createCountCache(redis),
    images,
    audit: createAuditTrail(connections.panel),
    keyedWrites: createKeyedWrites(createKeyStore(connections.panel), environment.panelEncryptionKey),
    seal,
    secondFactors: createSecondFactors({ seal, revocations, nowMs: clock.nowMs }),
    nowMs: clock.nowMs,
    close: () => {
      redis.close();
    },
  };
}

export function registerPanelRoutes(register: Register, panel: Panel, view: ClusterFactsForPanel): void {
  registerAuthRoutes(register, { ...panel, ...view, keepsSecrets: panel.seal.available });
  registerPeopleRoutes(register, panel);
  registerTokenRoutes(register, panel);
  registerSubscriberRoutes(register, panel);
  registerImportRoutes(register, panel);
  registerSellingRoutes(register, { ...panel, ...view });
  registerRecordRoutes(register, { ...panel, ...view });
  registerUploadRoutes(register, panel);
}
