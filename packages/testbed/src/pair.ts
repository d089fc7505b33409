/** The fixture for two joined servers, and the way to wait until they have settled. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { TestbedError } from './errors.ts';
import type { EtcdServer } from './etcd-server.ts';
import { configureMain, joinSecondary, type ConfiguredMain, type JoinedSecondary } from './join-servers.ts';
import { findPairFaults } from './pair-faults.ts';
import type { PanelClient } from './panel-client.ts';
import type { TestServer } from './server.ts';
import { createTestbed, type AddServerOptions, type Testbed, type TestbedOptions } from './testbed.ts';
import { waitFor } from './wait-for.ts';

/** The role and the table of `writers: true`. */
export const PAIR_WRITER = { user: 'test_writer', database: 'proxpanel', table: 'written.rows' } as const;

/** Two servers, each with a signed-in admin. `one` is the first main. */
export interface Members {
  readonly one: TestServer;
  readonly other: TestServer;
  readonly panels: ReadonlyMap<TestServer, PanelClient>;
}

export interface JoinedPair extends Members {
  readonly onePanel: PanelClient;
  readonly otherPanel: PanelClient;
  readonly joined: { readonly main: ConfiguredMain; readonly secondary: JoinedSecondary };
}

export interface Pair extends JoinedPair, AsyncDisposable {
  readonly testbed: Testbed;
}

export interface JoinOptions {
  /** Display names. Default "DC1 Primary" and "DC2 Standby". */
  names?: { main: string; secondary: string };
  /** Runs when `one` is main, and `other` has not joined yet. */
  beforeClone?: (onePanel: PanelClient) => unknown;
  /** Adds `PAIR_WRITER`, which needs no password. */
  writers?: boolean;
}

/** The options of `addServer` apply to both servers. */
export interface PairOptions extends JoinOptions, TestbedOptions, AddServerOptions {
  /** For one server only. Its `environment` is merged with the common one. The default name is the key. */
  one?: AddServerOptions & { name?: string };
  other?: AddServerOptions & { name?: string };
  /** Starts an etcd for both servers: see `arbiterOf`. */
  arbiter?: boolean;
  /** The panels may stop and start PostgreSQL (RUN_SCRIPTS). */
  control?: boolean;
  /** Runs before the servers are created, e.g. to make a disk for one. */
  prepare?: (testbed: Testbed) => unknown;
  /** Runs while both servers are still standalone. */
  beforeJoin?: (one: TestServer, other: TestServer) => unknown;
}

/** The environment of a main whose cluster does not use TLS, for a test that listens or switches it on. */
export const IN_CLEAR = { TLS: 'off' } as const;

/**
 * Creates a testbed with two joined, settled servers. They use TLS, as every new cluster does. Automatic failover is off unless
 * `environment` turns it on.
 */
export async function makePair(options: PairOptions = {}): Promise<Pair> {
  const testbed = await createTestbed(options);
  try {
    await options.prepare?.(testbed);
    const common = {
      ...(options.arbiter === true ? (await testbed.addArbiter()).environment : {}),
      ...(options.control === true ? { RUN_SCRIPTS: 'true' } : {}),
      ...options.environment,
    };
    const add = (key: 'one' | 'other'): Promise<TestServer> => {
      const { name = key, environment, ...own } = options[key] ?? {};
      return testbed.addServer(name, { ...options, ...own, environment: { ...common, ...environment } });
    };
    const [one, other] = await Promise.all([add('one'), add('other')]);
    await options.beforeJoin?.(one, other);
    return { ...(await joinPair(one, other, options)), testbed, [Symbol.asyncDispose]: () => testbed.dispose() };
  } catch (error) {
    await testbed.dispose();
    throw error;
  }
}

/** Like `makePair`, for two standalone servers that exist already. */
export async function joinPair(one: TestServer, other: TestServer, options: JoinOptions = {}): Promise<JoinedPair> {
  const { names = { main: 'DC1 Primary', secondary: 'DC2 Standby' } } = options;
  if (options.writers === true) await addWriter(one, other);
  const main = await configureMain(one, names.main);
  const onePanel = await one.panel().signIn();
  await options.beforeClone?.(onePanel);
  const secondary = await joinSecondary(one, other, main.clusterSecret, names.secondary);
  const otherPanel = await other.panel().signIn();
  const panels = new Map([[one, onePanel]]).set(other, otherPanel);
  await waitUntilSettled({ one, other, panels });
  return { one, other, panels, onePanel, otherPanel, joined: { main, secondary } };
}

/** Creates a further server, and joins it to `one` under its own name. */
export async function addSecondary(
  pair: Pair,
  name: string,
  options?: AddServerOptions,
): Promise<JoinedSecondary & { server: TestServer }> {
  const server = await pair.testbed.addServer(name.toLowerCase(), options);
  return { ...(await joinSecondary(pair.one, server, pair.joined.main.clusterSecret, name)), server };
}

async function addWriter(one: TestServer, other: TestServer): Promise<void> {
  const { user, database, table } = PAIR_WRITER;
  for (const { postgres } of [one, other]) {
    const hba = join(postgres.dataDirectory, 'pg_hba.conf');
    // Write this line first, because PostgreSQL uses the first line that fits.
    await writeFile(hba, `host ${database} ${user} all trust\n${await readFile(hba, 'utf8')}`);
    await postgres.query('SELECT pg_reload_conf()');
  }
  await one.postgres.query(
    `CREATE ROLE ${user} LOGIN; CREATE SCHEMA written AUTHORIZATION ${user};
     CREATE TABLE ${table} (id text PRIMARY KEY); ALTER TABLE ${table} OWNER TO ${user}`,
  );
}

export function panelOf({ panels }: Pick<Members, 'panels'>, server: TestServer): PanelClient {
  const panel = panels.get(server);
  if (panel === undefined) throw new TestbedError('MISUSE', `${server.name} is not of this pair`);
  return panel;
}

export function arbiterOf({ testbed }: Pair): EtcdServer {
  const [arbiter] = testbed.arbiters;
  if (arbiter === undefined) throw new TestbedError('MISUSE', 'this pair has no arbiter');
  return arbiter;
}

/**
 * Waits until one server is main and takes writes, and the other one streams from it and has compared its history with main's.
 * No operation, grant or fence may be left. Returns the servers by their roles.
 *
 * @throws TestbedError `DEADLINE` with what is still wrong.
 */
export async function waitUntilSettled(
  pair: Members,
  deadlineMs = 60_000,
): Promise<{ main: TestServer; secondary: TestServer }> {
  const look = async () => {
    const [main, secondary] = (await pair.one.postgres.isInRecovery())
      ? [pair.other, pair.one]
      : [pair.one, pair.other];
    return { main, secondary, faults: await findPairFaults(main, secondary, (server) => panelOf(pair, server)) };
  };
  const { main, secondary } = await waitFor(look, {
    describe: 'one main, and the other server streaming from it',
    deadlineMs,
    intervalMs: 150,
    until: ({ faults }) => faults.length === 0,
    summarise: ({ faults }) => faults,
  });
  return { main, secondary };
}
