/**
 * Starts the BFF: reads the environment once, serves at once, and ends gracefully on SIGTERM and SIGINT
 * (docs/settings.md#environment, docs/architecture.md#modules).
 */
import { flushCompileCache } from 'node:module';
import { extendLeaseForRestart } from '@proxpanel/cluster/lease/planned-restart';
import { leaveIfCopied } from '@proxpanel/cluster/peers/end-membership';
import { prepareForShutdown } from '@proxpanel/cluster/loops/prepare-for-shutdown';
import { createHookPort } from '@proxpanel/adapters/host/hooks/hook-port';
import { createContext, type Context } from './context/context.ts';
import { createHttpsListener, readStoredListener } from './context/https-listener.ts';
import { createRadiusFollower } from './context/radius-follower.ts';
import { EnvironmentFault, readEnvironment, type Environment } from '@proxpanel/adapters/environment/environment';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { isSystemStopping } from '@proxpanel/adapters/host/system-shutdown';
import { sendSignsOfLife } from '@proxpanel/adapters/host/systemd-watchdog';
import { stateLockFault, takeStateLock } from '@proxpanel/adapters/host/state/state-lock';
import { besideAddedListener } from './http/added-https.ts';
import { startHttpServer, type HttpServer } from './http/connections/server.ts';
import { waitBeforeRetry } from '@proxpanel/cluster/operations/run-plan';
import { startServices, type RunningServices } from '@proxpanel/cluster/loops/service';
import { createLogger } from '@proxpanel/adapters/log';

/** Running replies get this time to end. docker stop kills the process after 10 s. */
const SHUTDOWN_LIMIT_MS = 5_000;

/** Runs while the panel still serves and its loops still run, because a hand-over needs both. */
async function prepareForStop({ cluster }: Context): Promise<void> {
  const isShutdown = isSystemStopping();
  if (isShutdown) await prepareForShutdown(cluster);
  await extendLeaseForRestart(cluster, isShutdown);
}

async function start(): Promise<void> {
  const environment: Environment = readEnvironment();
  const log = createLogger(environment.logLevel);
  // Also sees unhandled rejections. Node still ends the process, because nobody knows its state.
  process.on('uncaughtExceptionMonitor', (err, origin) =>
    log.fatal({ err, origin, defect: true }, 'the panel crashed'),
  );
  // The kernel releases this lock when the process ends, even after a crash.
  const lock = await takeStateLock(environment.stateDir, 'the panel');
  if (!lock.taken) throw stateLockFault(environment.stateDir, lock.holder);
  sendSignsOfLife(environment.notifySocket, log);
  const context: Context = await createContext(environment, log, (parts) => ({
    radiusConfiguration: createRadiusFollower(environment, parts.cluster),
    hooks: createHookPort(environment, parts.cluster.log),
    https: createHttpsListener(environment, parts),
  }));
  context.cluster.memory.isListOld = true;
  // Start the HTTP server first: the page and /health must answer while the database is away or slow to answer.
  const app = besideAddedListener(context.app, context.cluster.memory);
  const server: HttpServer = await startHttpServer(app, environment, context.members);
  // A server that runs from a copy of a member's disk must do nothing in the cluster. It leaves the cluster here, and waits
  // until its PostgreSQL is fenced (takes no writes any more).
  while (await leaveIfCopied(context.cluster)) await waitBeforeRetry(context.cluster, 1_000);
  // The first comparison with the other members must not find https missing.
  context.cluster.memory.https = await readStoredListener(environment);
  const services: RunningServices = startServices(context.services, context.cluster);
  log.info({ host: server.address.host, port: server.address.port, version: environment.panelVersion }, 'serving');
  // Write the cache now, and not only at the end: a panel may be killed.
  flushCompileCache();

  let stopping = false;
  const stop = (signal: string): void => {
    if (stopping) return;
    stopping = true;
    log.info({ signal }, 'stopping');
    prepareForStop(context)
      .then(() => Promise.all([server.stop(SHUTDOWN_LIMIT_MS), services.stop()]))
      .then(() => context.close())
      .then(
        () => process.exit(0),
        (error: unknown) => {
          context.cluster.log.error({ err: error }, 'graceful shutdown failed');
          process.exit(1);
        },
      );
  };
  process.on('SIGTERM', stop);
  process.on('SIGINT', stop);
}

start().catch((error: unknown) => {
  const known = error instanceof EnvironmentFault || error instanceof Fault;
  const detail = error instanceof Error && !known ? (error.stack ?? error.message) : messageOf(error);
  process.stderr.write(`proxpanel: ${detail}\n`);
  process.exit(1);
});
