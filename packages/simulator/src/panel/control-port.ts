/** How the panel stops and starts the simulated PostgreSQL (docs/safety.md#control). */
import type { ClockPort } from '@proxpanel/cluster/ports/ports';
import type { PostgresControlPort } from '@proxpanel/cluster/ports/postgres-ports';
import { Fault } from '@proxpanel/contracts/fault';
import type { Postgres } from '../postgres/postgres.ts';
import { localCallMs, type Server, type World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';
import { POLL_MS, requireUp, SYSTEM_ID } from './replication-port.ts';

export const STOP_LIMIT_MS = 20_000;

/** Stops and starts PostgreSQL, if the panels of this world can do that. */
export function createControlPort(
  world: World,
  server: Server,
  process: PanelProcess,
  clock: ClockPort,
): PostgresControlPort {
  const { postgres } = server;
  const { canStart, isSupervised } = world.config;
  const ask = <Answer>(answer: () => Answer): Promise<Answer> =>
    process.ask(localCallMs(world), () => {
      if (server.stoppingBootId === server.machine.bootId && !isSupervised)
        throw new Fault('HOST_FAULT', "Root's helper does not start during a shutdown.");
      return answer();
    });
  return {
    kind: isSupervised ? 'supervised' : canStart ? 'pg_ctl' : null,
    async stop(signal) {
      const { incarnation } = postgres;
      await ask(() => {
        // The panel asks for this stop over a connection.
        if (isSupervised) requireUp(postgres);
        postgres.stop();
        if (isSupervised) supervise(server);
      });
      // Somebody may start it again at once.
      while (postgres.process !== 'down' && postgres.incarnation === incarnation) {
        signal.throwIfAborted();
        await clock.sleep(POLL_MS, signal);
      }
    },
    start: () => ask(() => postgres.start()),
    ensureStandbySignal: () => ask(() => void (postgres.standbySignal = true)),
    latestCheckpoint: () =>
      ask(() => {
        if (!postgres.isShutDown) throw new Fault('HOST_FAULT', 'PostgreSQL was not shut down in order.');
        return shutdownLsnOf(postgres);
      }),
    shutdownRecord: () =>
      ask(() => {
        const { number: timeline } = postgres.end.timeline;
        return postgres.isShutDown ? { lsn: shutdownLsnOf(postgres), timeline, systemIdentifier: SYSTEM_ID } : null;
      }),
    endStop: () => ask(() => postgres.kill()),
    findOrphans: () => Promise.resolve([]),
    endOrphans: () => Promise.resolve(),
    livingProcesses: () => Promise.resolve(postgres.process === 'down' ? 0 : 10),
  };
}

/** Where the record of the shutdown begins, which is the last record. */
function shutdownLsnOf({ end }: Postgres): bigint {
  return BigInt(end.before?.lsn ?? 0);
}

/** A process beside PostgreSQL kills it at the limit, and another program starts it again. Neither of them needs the panel. */
function supervise({ machine, postgres }: Server): void {
  const { incarnation } = postgres;
  const limitMs = machine.bootMs() + STOP_LIMIT_MS;
  const look = (): void => {
    if (postgres.incarnation === incarnation && machine.bootMs() >= limitMs) postgres.kill();
    if (postgres.incarnation === incarnation) machine.after(POLL_MS, look);
    else postgres.start();
  };
  if (postgres.isStopping) look();
}
