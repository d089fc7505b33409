/**
 * Connects the panel's own parts: its stores and its routes. These parts learn only what a panel must know of the
 * cluster.
 */
import type { MeReply } from '@proxpanel/contracts/accounts/auth';
import type { DashboardReply } from '@proxpanel/contracts/panel/dashboard';
import type { PanelFactsPort } from '@proxpanel/cluster/ports/ports';
import type { Register } from '../http/endpoints/call.ts';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import type { AwaitCopy } from '@proxpanel/panel/import-ports';
import type { ImageStore } from '@proxpanel/panel/ports';
import { routerLine } from '@proxpanel/panel/routers/router-lines';
import { createAuditTrail } from '@proxpanel/adapters/postgres/panel-store/audit';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { createCountStore } from '@proxpanel/adapters/postgres/panel-store/counts';
import { createPanelFacts } from '@proxpanel/adapters/postgres/panel-store/facts';
import { createKeyStore } from '@proxpanel/adapters/postgres/panel-store/idempotency-keys';
import { createKeyedWrites } from '@proxpanel/panel/keyed-writes';
import { createLargeWork } from '@proxpanel/panel/mass-changes/large-work';
import { createMassChangeStore } from '@proxpanel/adapters/postgres/panel-store/mass-changes/store';
import { createRecordStore } from '@proxpanel/adapters/postgres/panel-store/records';
import { createBusinessCalendar } from '@proxpanel/adapters/postgres/panel-store/business-calendar';
import { createRadiusSettingsStore } from '@proxpanel/adapters/postgres/panel-store/radius-settings';
import { createSettingsStore } from '@proxpanel/adapters/postgres/panel-store/settings';
import {
  createBandwidthRuleStore,
  createNasStore,
  createServiceStore,
} from '@proxpanel/adapters/postgres/panel-store/services';
import { listHeardRouters } from '@proxpanel/adapters/postgres/panel-store/heard-routers';
import { createImportStore } from '@proxpanel/adapters/postgres/panel-store/subscriber-import';
import { createSubscriberStore } from '@proxpanel/adapters/postgres/panel-store/subscribers';
import { createCountCache } from '@proxpanel/adapters/redis/count-cache';
import { connectToRedis } from '@proxpanel/adapters/redis/redis-connection';
import { registerAuthRoutes } from '../routes/auth-routes.ts';
import { registerImportRoutes } from '../routes/import-routes.ts';
import { registerMassChangeRoutes } from '../routes/mass-change-routes.ts';
import { registerPeopleRoutes } from '../routes/people-routes.ts';
import { registerRecordRoutes } from '../routes/record-routes.ts';
import { registerSellingRoutes } from '../routes/selling-routes.ts';
import { registerSubscriberRoutes } from '../routes/subscriber-routes.ts';
import { registerUploadRoutes } from '../routes/upload-routes.ts';
import { openChannels } from './channels.ts';
import { openZoneCopy } from './time-zone.ts';
import { registerTokenRoutes } from '../routes/token-routes.ts';
import { openAccess, type AccessSurroundings } from './access.ts';

/** Short, because a person waits for Redis here, and the panel also works without Redis. */
const REDIS_TIMEOUT_MS = 1_000;

export interface PanelSurroundings extends AccessSurroundings {
  readonly images: ImageStore;
  readonly awaitCopy: AwaitCopy;
}

/** The facts about the cluster that the panel's own parts may use. */
export interface ClusterFactsForPanel {
  readonly writes: () => MeReply['writes'];
  readonly accountsFromMainSince: () => string | null;
  /** null: this server is not main. */
  readonly termAsMain: () => number | null;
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

/** @throws Fault HOST_FAULT if STATE_DIR cannot be used. */
export async function createPanel(surroundings: PanelSurroundings) {
  const { environment, log, clock, connections, images } = surroundings;
  const redis = connectToRedis(environment.redisUrl, log, { name: 'proxpanel-panel', timeoutMs: REDIS_TIMEOUT_MS });
  const seal = createColumnSeal(environment.panelEncryptionKey);
  const access = await openAccess(surroundings, redis, seal);
  const zone = await openZoneCopy(surroundings);
  return {
    ...access,
    ...(await openChannels(surroundings, seal, zone)),
    readTimeZone: zone.read,
    subscribers: createSubscriberStore(connections.panel),
    imports: createImportStore(connections),
    massChanges: createMassChangeStore(connections),
    largeWork: createLargeWork(surroundings.takesWrites),
    takesWrites: surroundings.takesWrites,
    awaitCopy: surroundings.awaitCopy,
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
  registerMassChangeRoutes(register, panel);
  registerSellingRoutes(register, { ...panel, ...view });
  registerRecordRoutes(register, { ...panel, ...view });
  registerUploadRoutes(register, panel);
}
