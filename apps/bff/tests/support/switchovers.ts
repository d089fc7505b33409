/** Two joined servers that exchange their roles while clients write, and the checks after each change. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { findLostRows } from '@proxpanel/testbed/ha/evaluate';
import { startWriters, type Writers } from '@proxpanel/testbed/ha/writers';
import { joinServers } from '@proxpanel/testbed/join-servers';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type AddServerOptions, type Testbed, type TestbedOptions } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { readNodeFile, readStatus } from './panel-status.ts';
import { readOperation } from './promotions.ts';

const writerRole = 'test_writer';
const table = 'written.rows';

export interface Pair {
  testbed: Testbed;
  one: TestServer;
  other: TestServer;
  panels: ReadonlyMap<TestServer, PanelClient>;
}

/**
 * Creates two joined servers. Automatic failover is off unless `environment` turns it on, because most of these tests are
 * about what an admin asks for. `BFF_MAIN` names another build of the panel.
 *
 * @param prepare runs before the first server is created, e.g. to make a disk for it.
 */
export async function makePair(
  environment: Record<string, string> = {},
  prepare?: (testbed: Testbed) => Promise<void>,
  {
    mode = 'ports',
    timers = 'short',
    ...more
  }: Pick<AddServerOptions, 'postgresSettings' | 'postgresVersion'> & Pick<TestbedOptions, 'mode' | 'timers'> = {},
): Promise<Pair> {
  const testbed = await createTestbed({ mode, timers });
  await prepare?.(testbed);
  const bffMainPath = process.env['BFF_MAIN'];
  const options = {
    ...more,
    environment: { AUTO_FAILOVER: 'false', ...environment },
    ...(bffMainPath === undefined ? {} : { bffMainPath }),
  };
  const [one, other] = await Promise.all([testbed.addServer('one', options), testbed.addServer('other', options)]);
  for (const { postgres } of [one, other]) {
    const hba = join(postgres.dataDirectory, 'pg_hba.conf');
    // Write this line first, because PostgreSQL uses the first line that fits.
    await writeFile(hba, `host proxpanel ${writerRole} all trust\n${await readFile(hba, 'utf8')}`);
    await postgres.query('SELECT pg_reload_conf()');
  }
  await one.postgres.query(
    `CREATE ROLE ${writerRole} LOGIN; CREATE SCHEMA written AUTHORIZATION ${writerRole};
     CREATE TABLE ${table} (id text PRIMARY KEY); ALTER TABLE ${table} OWNER TO ${writerRole}`,
  );
  await joinServers(one, other);
  const panels = new Map([one, other].map((server) => [server, server.panel()] as const));
  await Promise.all([...panels.values()].map((panel) => panel.signIn()));
  return { testbed, one, other, panels };
}

export function panelOf({ panels }: Pair, server: TestServer): PanelClient {
  const panel = panels.get(server);
  if (panel === undefined) throw new Error(`${server.name} is not of this pair`);
  return panel;
}

/**
 * Lets the panels stop and start PostgreSQL (control), or forbids it. With control a planned change stops main's PostgreSQL;
 * without control it demotes main.
 */
export async function setControl({ one, other }: Pair, control: boolean): Promise<void> {
  await Promise.all([one, other].map(({ bff }) => bff.restart({ RUN_SCRIPTS: control ? 'true' : undefined })));
}

let started = 0;

/**
 * Starts two clients with 80 one-row transactions a second each. They try the servers in turn. More clients would take too
 * much CPU time from the servers.
 */
export function startClients({ testbed, one, other }: Pair): Writers {
  started += 1;
  return startWriters({
    workspace: testbed.workspace,
    config: {
      targets: [one, other].map(({ name, address, ports }) => ({ name, host: address, port: ports.postgres })),
      clients: 2,
      perSecond: 80,
      prefix: `w${String(started)}`,
      connectTimeoutMs: 1_000,
      statementTimeoutMs: 5_000,
      retryPauseMs: 100,
      user: writerRole,
      database: 'proxpanel',
      table,
    },
  });
}

/** Expects that the server has every acknowledged row. */
export async function expectNothingLost(server: TestServer, writers: Writers): Promise<void> {
  // Copy the list before the query. Rows that are acknowledged during the query may be missing from its result.
  const acks = [...writers.acks];
  const rows = await server.postgres.query<{ id: string }>(`SELECT id FROM ${table}`, [], { timeoutMs: 60_000 });
  const lost = findLostRows(acks, new Set(rows.map(({ id }) => id)));
  expect(lost.map(({ id, server: name }) => `${id} by ${name}`)).toEqual([]);
}

/**
 * Waits until one server is main and takes writes, and the other one streams from it. No operation, grant or fence may be
 * left. Returns both servers.
 */
export async function waitUntilSettled(
  pair: Pair,
  deadlineMs = 60_000,
): Promise<{ main: TestServer; secondary: TestServer }> {
  const faults = (): Promise<string[]> => findFaults(pair).catch((error: unknown) => [String(error)]);
  await waitFor(faults, {
    describe: 'one main, and the other server streaming from it',
    deadlineMs,
    intervalMs: 100,
    until: (found) => found.length === 0,
  });
  const oneIsMain = !(await pair.one.postgres.isInRecovery());
  return oneIsMain ? { main: pair.one, secondary: pair.other } : { main: pair.other, secondary: pair.one };
}

async function findFaults(pair: Pair): Promise<string[]> {
  const servers = [pair.one, pair.other];
  if (servers.some(({ postgres }) => !postgres.isRunning())) return ['a PostgreSQL is down'];
  const recovery = await Promise.all(servers.map(({ postgres }) => postgres.isInRecovery()));
  const main = servers[recovery.indexOf(false)];
  if (main === undefined || recovery.filter((state) => !state).length > 1) return [`in recovery: ${recovery.join()}`];
  const faults: string[] = [];
  const senders = await main.postgres.query("SELECT 1 FROM pg_stat_replication WHERE state = 'streaming'");
  if (senders.length !== 1) faults.push(`${String(senders.length)} standbys stream`);
  for (const server of servers) {
    const status = await readStatus(panelOf(pair, server));
    const { membership } = readNodeFile(server);
    if (status.operation?.state === 'running') faults.push(`${server.name}: ${status.operation.kind} runs`);
    const isMain = server === main;
    if (status.writes.allowed !== isMain) faults.push(`${server.name}: ${status.writes.sentence}`);
    if (status.server.effective_role !== (isMain ? 'main' : 'secondary'))
      faults.push(`${server.name} has another role`);
    const { handover } = membership ?? {};
    if (handover != null && handover.state !== 'discarded') faults.push(`${server.name}: ${handover.state}`);
    if (membership?.fence != null) faults.push(`${server.name} is fenced`);
    if (membership?.divergence != null) faults.push(`${server.name} has diverged: ${membership.divergence.reason}`);
    if (membership?.main_node_id !== readNodeFile(main).membership?.node_id) faults.push(`${server.name}: other main`);
  }
  return faults;
}

/** Waits until the page of the server `on` offers a planned change, and asks for it there. Returns the operation's id. */
export async function askToSwitch(pair: Pair, on: TestServer, body: object = {}): Promise<string> {
  const panel = panelOf(pair, on);
  await waitFor(() => readStatus(panel), {
    describe: 'the page to offer a planned change',
    intervalMs: 100,
    until: ({ promote }) => promote.allowed && promote.mode === 'switchover',
  });
  const ask = () => panel.post<{ operation_id: string }>('/api/cluster/promote', { mode: 'switchover', ...body });
  // Directly after a role change, the candidate refuses until main's newest promotion has reached its data. The page may
  // not know that yet.
  const reply = await panel.expectOk(
    waitFor(ask, {
      describe: 'the candidate to have compared its history with main',
      intervalMs: 100,
      until: ({ status, body: said }) => status !== 409 || !JSON.stringify(said).includes('"unproved"'),
    }),
  );
  return reply.operation_id;
}

export function waitForOperation(pair: Pair, server: TestServer, id: string, deadlineMs = 60_000): Promise<Operation> {
  return waitFor(() => readOperation(panelOf(pair, server), id), {
    describe: `the operation to end on ${server.name}`,
    deadlineMs,
    intervalMs: 50,
    until: ({ state }) => state !== 'running',
  });
}
