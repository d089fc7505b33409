/**
 * The connection pools for the local PostgreSQL: as superuser for the cluster's adapters, and as the panel's own role for
 * everything else (docs/settings.md#environment). A join replaces all roles by main's roles. So each pool has several
 * logins, and tries them in order.
 */
import { parseIntoClientConfig } from 'pg-connection-string';
import type { Login } from '@proxpanel/contracts/cluster/peer';
import type { AdapterClock, LogPort, NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { DamageFinder } from './damage-finder.ts';
import { createDatabasePool, type DatabasePool, type Target } from './pool.ts';

/** The panel's own role if PANEL_DATABASE_URL names none. It is no superuser and owns nothing. */
export const PANEL_ROLE = 'proxpanel_panel';

const SUSPEND_LIMIT_MS = 500;
/** The probe's answer is the only sign that a hanging disk is back. */
const DISK_PROBE_LIMIT_MS = 7 * 86_400_000;

export interface ConnectionOptions {
  /** DATABASE_URL: a superuser of the local server. */
  readonly databaseUrl: string;
  /** PANEL_DATABASE_URL, if given. */
  readonly panelDatabaseUrl: string | null;
  readonly nodeFile: NodeFilePort;
  readonly clock: AdapterClock;
  readonly log: LogPort;
}

export interface Connections {
  /** Superuser; commits never wait for a synchronous standby. */
  readonly cluster: DatabasePool;
  /** The panel's role. */
  readonly panel: DatabasePool;
  /** One superuser connection that stays open, because no new one can be made while the disk hangs. */
  readonly diskProbe: DatabasePool;
  /** Sees the errors of all three pools. */
  readonly damage: DamageFinder;
  /** Logins of the superuser pool, for code that makes its own connection. */
  readonly clusterTargets: () => readonly Target[];
  readonly panelTargets: () => readonly Target[];
  /** Role named by PANEL_DATABASE_URL; null without one. */
  readonly givenPanelRole: string | null;
  /**
   * True if DATABASE_URL or PANEL_DATABASE_URL accepts only certain certificates of PostgreSQL. The panel could not connect any
   * more if PostgreSQL had the cluster's certificate.
   */
  readonly checksCertificate: boolean;
  /** True while this process may not connect. PostgreSQL is being stopped then, and waits for each connection to end. */
  readonly isSuspended: () => boolean;
  /** Stops new connections and closes idle ones (at most 500 ms). Returns a function that allows them again. */
  suspend(): Promise<() => void>;
  close(): Promise<void>;
}

/** Creates the pools without connecting. When the logins in node.json change, the pools use the new ones at once. */
export function createConnections(options: ConnectionOptions): Connections {
  const { nodeFile, clock, log } = options;
  const main = targetOf(options.databaseUrl);
  const panel = options.panelDatabaseUrl === null ? null : targetOf(options.panelDatabaseUrl);

  const clusterTargets = (): Target[] => {
    const { cluster_database: login, former_logins: former } = nodeFile.get();
    return [main, ...withLogins(main, [login, ...former.map((of) => of.cluster_database)])];
  };
  const panelTargets = (): Target[] => {
    const { panel_database: login, former_logins: former } = nodeFile.get();
    const own = withLogins(main, [login, ...former.map((of) => of.panel_database)]);
    return panel === null ? own : [panel, ...own];
  };
  let suspended = false;
  const isSuspended = (): boolean => suspended;
  const damage = new DamageFinder(clock);
  const common = { isSuspended, clock, log, onError: (error: unknown) => damage.note(error) };
  const superuser = {
    applicationName: 'proxpanel-cluster',
    targets: clusterTargets,
    noTargetSentence: 'DATABASE_URL names no login.',
    commitLocally: true,
    ...common,
  };
  const pools = {
    cluster: createDatabasePool({ ...superuser, max: 5 }),
    diskProbe: createDatabasePool({ ...superuser, max: 1, statementTimeoutMs: DISK_PROBE_LIMIT_MS }),
    panel: createDatabasePool({
      applicationName: 'proxpanel-panel',
      targets: panelTargets,
      noTargetSentence: "The panel's own database role has not been made yet: PostgreSQL was not writable until now.",
      max: 10,
      ...common,
    }),
  };
  const stopFollowing = nodeFile.onChange(() => {
    for (const pool of Object.values(pools)) pool.refresh();
  });
  return {
    ...pools,
    damage,
    clusterTargets,
    panelTargets,
    givenPanelRole: panel?.user ?? null,
    checksCertificate: [main, panel].some(checksCertificate),
    isSuspended,
    async suspend() {
      suspended = true;
      await Promise.all(Object.values(pools).map((pool) => pool.endIdle(SUSPEND_LIMIT_MS)));
      return () => {
        suspended = false;
      };
    },
    async close() {
      stopFollowing();
      await Promise.all(Object.values(pools).map((pool) => pool.close()));
    },
  };
}

function checksCertificate(target: Target | null): boolean {
  const ssl = target?.ssl ?? false;
  return ssl === true || (ssl !== false && ssl.rejectUnauthorized !== false);
}

function withLogins(target: Target, logins: readonly (Login | null)[]): Target[] {
  return logins.flatMap((login) => (login === null ? [] : [{ ...target, ...login }]));
}

/**
 * Returns host, port, database, login and TLS of a postgres URL. Its other settings (application_name, time-outs) are
 * ignored, because this code sets them.
 */
function targetOf(url: string): Target {
  const { host, port, database, user, password, ssl } = parseIntoClientConfig(url);
  return Object.fromEntries(
    Object.entries({ host, port, database, user, password, ssl }).filter(([, value]) => value !== undefined),
  );
}
