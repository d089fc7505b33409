/** Does the panel's work inside the process of a command. Used when the panel is stopped on this host. */
import { decide } from '@proxpanel/failover/decision/decide';
import { pino } from 'pino';
import { extendLease } from '@proxpanel/cluster/lease/planned-restart';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { configuredRole } from '@proxpanel/cluster/state/membership';
import { observeForDecision, policyOf } from '@proxpanel/cluster/observing/observe-for-decision';
import { observeReplication } from '@proxpanel/cluster/observing/observe-replication';
import { probePeers } from '@proxpanel/cluster/peers/probe-peers';
import { fetchRadiusReports, measureRadius } from '@proxpanel/cluster/radius/watch-radius';
import { bootMs } from '@proxpanel/cluster/state/peer-contact';
import { createContext, type Context } from './context.ts';
import { readStoredListener } from './https-listener.ts';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { Fault } from '@proxpanel/contracts/fault';
import { startHttpServer, type HttpServer } from '../http/connections/server.ts';
import { createLogger } from '@proxpanel/adapters/log';
import { shutGateUntilAsked } from '@proxpanel/cluster/loops/cluster-loops';
import { startServices, type RunningServices } from '@proxpanel/cluster/loops/service';
import type { HostedPanel } from '@proxpanel/cli/open-panel';

const PROBE_LIMIT_MS = 4_000;
const ARBITER_LIMIT_MS = 2_000;
const LOGIN_LIMIT_MS = 5_000;
const RADIUS_LIMIT_MS = 6_000;
const SHUTDOWN_LIMIT_MS = 1_000;

/**
 * Connects the panel's parts in this process, and reads once what a panel reads regularly. Changes nothing, with one
 * exception: if another server reports a higher term, the rules of docs/safety.md#terms apply at once.
 */
export async function runPanelInProcess(environment: Environment, verbose: boolean): Promise<HostedPanel> {
  const log = createLogger(verbose ? 'info' : 'silent', pino.destination(2));
  const context = await createContext(environment, log);
  const servers: HttpServer[] = [];
  let services: RunningServices | null = null;
  try {
    context.cluster.memory.https = await readStoredListener(environment);
    await logInToArbiter(context, environment.arbiter?.urls ?? []);
    await Promise.all([lookAround(context.cluster), lookAtRadius(context)]);
    const ownDoor = await startHttpServer(context.app, { host: '127.0.0.1', port: 0, tls: null });
    servers.push(ownDoor);
    return {
      baseUrl: `http://127.0.0.1:${String(ownDoor.address.port)}`,
      act() {
        if (services !== null) return;
        shutGateUntilAsked(context.cluster);
        services = startServices(context.services, context.cluster);
      },
      async serveToOthers() {
        if (servers.length < 2) servers.push(await startHttpServer(context.app, environment, context.members));
      },
      close: () => close(context, services, servers),
    };
  } catch (error) {
    await close(context, services, servers);
    throw error;
  }
}

async function close(
  context: Context,
  services: RunningServices | null,
  servers: readonly HttpServer[],
): Promise<{ leaseExtended: boolean }> {
  await Promise.all([services?.stop(), ...servers.map((server) => server.stop(SHUTDOWN_LIMIT_MS))]);
  // Extend the lease only after the loops have ended: a running loop would shorten it again. If this server takes no
  // writes, do not extend the lease: another server may need it.
  const takesWrites = services !== null && context.cluster.database.view().state === 'writable';
  const leaseExtended = takesWrites && (await extendLease(context.cluster));
  await context.close();
  return { leaseExtended };
}

/** A command reads the arbiter only once, and a read does not wait for a slow login (docs/safety.md#arbiter-login). */
async function logInToArbiter({ arbiterLogin }: Context, urls: readonly string[]): Promise<void> {
  const signal = AbortSignal.timeout(LOGIN_LIMIT_MS);
  // The read reports a failure.
  for (const url of urls) await arbiterLogin?.token(url, signal).catch(() => undefined);
}

/** Reads once what the loops of a panel read regularly. */
async function lookAround(context: ClusterContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  context.memory.databaseSinceMs = bootMs(context);
  const [running] = (await context.operationFiles.list()).filter(({ state }) => state === 'running');
  context.memory.operation = running ?? null;
  await Promise.all([context.database.look(), context.redis.look()]);
  if (membership?.is_active !== true) return;
  await Promise.all([
    observeReplication(context).catch(ignoreFault),
    probePeers(context, AbortSignal.timeout(PROBE_LIMIT_MS)),
    lookAtArbiter(context, membership.cluster_id),
  ]);
  await context.database.look();
  const current = context.nodeFile.get().membership ?? membership;
  context.memory.decision = decide(
    observeForDecision(context, current),
    context.memory.decisionMemory,
    policyOf(context, current),
  );
  // While main's panel is stopped, nothing asks other servers whether main may take writes. PostgreSQL alone decides it, so
  // show the gate (the panel's own block for writes) as open.
  const isMain = configuredRole(current) === 'main';
  if (isMain) context.roles.openGate('asking');
}

/** FreeRADIUS runs without the panel, so its state is of interest now, too. */
async function lookAtRadius({ cluster, radius }: Context): Promise<void> {
  const signal = AbortSignal.timeout(RADIUS_LIMIT_MS);
  await Promise.all([measureRadius(cluster, radius, signal), fetchRadiusReports(cluster, signal)]);
}

/** Only reads the arbiter's state. Does not renew this server's own lease. */
async function lookAtArbiter(context: ClusterContext, clusterId: string): Promise<void> {
  if (!context.arbiter.configured) return;
  const { arbiter } = context.memory;
  const askedMs = bootMs(context);
  try {
    const view = await context.arbiter.read(clusterId, AbortSignal.timeout(ARBITER_LIMIT_MS));
    Object.assign(arbiter, { view, heardMs: askedMs, silent: false, sentence: '' });
  } catch (error) {
    arbiter.silent = true;
    arbiter.sentence = error instanceof Fault ? error.message : 'It did not answer in time.';
  }
}

function ignoreFault(error: unknown): void {
  if (!(error instanceof Fault)) throw error;
}
