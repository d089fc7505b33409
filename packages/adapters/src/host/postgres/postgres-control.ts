/** Starts and stops the local PostgreSQL (docs/safety.md#control), with the method that POSTGRES_CONTROL names. */
import type { PostgresControlPort } from '@proxpanel/cluster/ports/postgres-ports';
import { Fault } from '@proxpanel/contracts/fault';
import type { PostgresControlMethod } from './control-way.ts';
import { askForOrphans, createAgentWay } from './postgres-control-agent.ts';
import { createDockerWay } from './postgres-control-docker.ts';
import { createPgCtlClusterWay, createPgCtlWay, locateDebianCluster } from './postgres-control-local.ts';
import { raiseSettingsAtStart } from './raise-at-start.ts';
import { findOrphans } from './orphans.ts';

/** The parsed value of POSTGRES_CONTROL. */
export type ControlMethod =
  | { readonly kind: 'docker'; readonly container: string }
  | { readonly kind: 'pg_ctlcluster'; readonly version: string; readonly name: string }
  | { readonly kind: 'pg_ctl'; readonly dataDirectory: string }
  | { readonly kind: 'supervised' };

export interface PostgresControlOptions {
  /**
   * Returns the method to use now, or null. The port calls this each time, because the method may depend on PostgreSQL's
   * data directory. The panel learns this directory only from the database.
   */
  readonly method: () => ControlMethod | null;
  /** The value of RUN_SCRIPTS. If it is false, the panel may use only the method `supervised`. */
  readonly runScripts: boolean;
  /** The value of POSTGRES_AGENT. null: the panel controls PostgreSQL itself. */
  readonly agent?: string | null;
  /** Only for `supervised`: stops PostgreSQL over a connection to it (a fast stop). Resolves when PostgreSQL has ended. */
  readonly stopFromInside: (signal: AbortSignal) => Promise<void>;
}

/**
 * Creates the port that starts and stops PostgreSQL.
 *
 * If no method is known, or if the method needs RUN_SCRIPTS and that is off, the panel cannot control PostgreSQL. In this
 * case, `kind` and `livingProcesses` return null, and all other calls but those about orphans fail with HOST_FAULT.
 */
export function createPostgresControl(options: PostgresControlOptions): PostgresControlPort {
  const method = (): ControlMethod | null => {
    const found = options.method();
    return found?.kind === 'supervised' || options.runScripts ? found : null;
  };
  let made: { readonly key: string; readonly way: PostgresControlMethod } | null = null;
  const way = (): PostgresControlMethod => {
    const found = method();
    if (found === null) throw new Fault('HOST_FAULT', 'This panel cannot start or stop PostgreSQL: set RUN_SCRIPTS.');
    const key = JSON.stringify(found);
    // Keep the same object as long as the method is the same. It may remember facts from the time when PostgreSQL ran.
    if (made?.key !== key) made = { key, way: wayOf(found, options) };
    return made.way;
  };
  return {
    get kind() {
      return method()?.kind ?? null;
    },
    stop: async (signal) => way().stop(signal),
    start: async (signal) => way().start(signal),
    ensureStandbySignal: async (signal) => way().ensureStandbySignal(signal),
    latestCheckpoint: async (signal) => way().latestCheckpoint(signal),
    shutdownRecord: async (signal) => way().shutdownRecord(signal),
    endStop: async (signal) => way().endStop(signal),
    endOrphans: async (signal) => (method() === null ? undefined : way().endOrphans?.(signal)),
    async findOrphans(dataDirectory, signal) {
      const found = options.method();
      if (found?.kind === 'pg_ctlcluster' && options.agent != null) return askForOrphans(options.agent, found, signal);
      return dataDirectory === null ? [] : (await findOrphans(dataDirectory)).map(({ pid }) => pid);
    },
    livingProcesses: async () => (method() === null ? null : way().livingProcesses()),
  };
}

function wayOf(method: ControlMethod, { stopFromInside, agent = null }: PostgresControlOptions): PostgresControlMethod {
  switch (method.kind) {
    case 'docker':
      return createDockerWay(method.container);
    case 'pg_ctlcluster':
      if (agent !== null) return createAgentWay(agent, method.version, method.name);
      return raiseSettingsAtStart(createPgCtlClusterWay(method.version, method.name), (signal) =>
        locateDebianCluster(method.version, method.name, signal),
      );
    case 'pg_ctl':
      return raiseSettingsAtStart(createPgCtlWay(method.dataDirectory), () => Promise.resolve(method.dataDirectory));
    case 'supervised':
      return {
        stop: stopFromInside,
        // A supervisor, for example systemd, starts PostgreSQL again by itself.
        start: () => Promise.resolve(),
        ensureStandbySignal: () =>
          Promise.reject(new Fault('HOST_FAULT', 'This panel cannot reach the files of a supervised PostgreSQL.')),
        latestCheckpoint: () =>
          Promise.reject(
            new Fault('HOST_FAULT', 'A supervised PostgreSQL does not stay stopped: ask it for the end of its WAL.'),
          ),
        shutdownRecord: () => Promise.resolve(null),
        // Nothing to do here. `stop` has already started a process beside PostgreSQL, which ends a stop that takes too long.
        endStop: () => Promise.resolve(),
        livingProcesses: () => Promise.resolve(null),
      };
  }
}
