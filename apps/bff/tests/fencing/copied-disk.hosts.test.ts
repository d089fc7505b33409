/** Tests a copy of main's disk that runs on another machine: beside main, and in place of main (docs/safety.md#copies). */
import { appendFile, copyFile, cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ACKNOWLEDGED } from '@proxpanel/testbed/ha/generate-writes';
import type { EtcdServer } from '@proxpanel/testbed/etcd-server';
import { simulateReboot } from '@proxpanel/testbed/ha/machine-boot';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { readNodeFile } from '../support/panel-status.ts';
import { expectNothingLost, startClients } from '../support/switchovers.ts';

let pair: Pair;
let arbiter: EtcdServer;
let main: TestServer;
let secondary: TestServer;

beforeAll(async () => {
  const environment = { AUTO_FAILOVER: 'true', DB_DOWN_AFTER_MS: '60000', LEASE_TTL_MS: '6000' };
  pair = await makePair({ environment, mode: 'hosts', writers: true });
  [{ main, secondary }, arbiter] = await Promise.all([waitUntilSettled(pair), pair.testbed.addArbiter()]);
}, 240_000);

afterAll(() => pair.testbed.dispose());

/** Creates a new machine with a copy of main's present disk. PostgreSQL and the panel do not run there yet. */
async function copyMachine(name: string, environment = {}): Promise<TestServer> {
  const copy = await pair.testbed.addServer(name, { environment, start: { postgres: false, bff: false } });
  const { dataDirectory, socketDirectory } = copy.postgres;
  await rm(dataDirectory, { recursive: true });
  if (main.postgres.isRunning()) {
    const { user, password } = readNodeFile(main).membership?.replication ?? {};
    const source = `host=${main.address} user=${String(user)} password=${String(password)}`;
    // Main lets only members copy its database, so the secondary runs pg_basebackup.
    await secondary.postgres.runProgram('pg_basebackup', ['-D', dataDirectory, '-d', source, '-c', 'fast']);
  } else {
    await cp(main.postgres.dataDirectory, dataDirectory, { recursive: true, preserveTimestamps: true });
    await copy.run(['chown', '-R', `--reference=${main.postgres.dataDirectory}`, dataDirectory]);
  }
  await appendFile(join(dataDirectory, 'postgresql.auto.conf'), `unix_socket_directories = '${socketDirectory}'\n`);
  // All hosts of the testbed share one list of processes. With this file the copy would take main's guard for its own.
  await rm(join(dataDirectory, 'proxpanel.guard'), { force: true });
  await copyFile(join(main.stateDirectory, 'node.json'), join(copy.stateDirectory, 'node.json'));
  await simulateReboot({ server: copy });
  return copy;
}

async function start(copy: TestServer): Promise<void> {
  await copy.postgres.start();
  await copy.bff.start();
  await copy.bff.waitUntilReady();
}

/** Expects that the copy has left the cluster, says why in node.json and in its log, and takes no writes. */
async function expectToHaveLeft(copy: TestServer): Promise<void> {
  const { ended_membership: ended } = await waitFor(() => readNodeFile(copy), {
    describe: 'the copy to leave the cluster',
    until: ({ membership }) => membership === null,
  });
  expect(ended?.sentence).toMatch(/copy of the disk of "DC1 Primary".* read-only/);
  expect(copy.bff.readLog()).toMatch(/copy of the disk of/);
  expect(copy.bff.readLog()).not.toMatch(/promotes itself/);
  expect(await copy.postgres.isInRecovery()).toBe(true);
  for (const path of ['/read-write', '/master']) expect((await copy.panel().get(path)).status).toBe(503);
}

/** Returns what a running copy must not change on main: term, fence, promotions and lease. */
function reignOf(server: TestServer): object {
  const { term, fence, promotions, lease } = readNodeFile(server).membership ?? {};
  return { term, fence, promotions, lease };
}

/**
 * Runs `work` while clients write to main. Expects that main refuses no write, loses no row, and keeps its term, promotions
 * and lease.
 */
async function whileMainGoesOn(work: () => Promise<void>): Promise<void> {
  await waitUntilSettled(pair);
  const reign = reignOf(main);
  const writers = startClients(pair);
  try {
    await writers.waitForAcks(50);
    await work();
    await writers.waitForAcks(50);
  } finally {
    await writers.stop();
  }
  expect(writers.attempts.filter(({ server, outcome }) => server === main.name && outcome !== ACKNOWLEDGED)).toEqual(
    [],
  );
  expect(reignOf(main)).toEqual(reign);
  await expectNothingLost(main, writers);
}

test('a copy that is started beside main leaves the cluster, also one whose database was made writable', async () => {
  await whileMainGoesOn(async () => {
    const copy = await copyMachine('copy');
    await rm(join(copy.postgres.dataDirectory, 'standby.signal'));
    await start(copy);
    await expectToHaveLeft(copy);
  });
}, 120_000);

test(
  "one that is started while main's panel is away gives main's role to nobody, and leaves when that is back",
  { tags: 'long', timeout: 120_000 },
  async () => {
    await whileMainGoesOn(async () => {
      const copy = await copyMachine('early');
      await main.bff.stop();
      await start(copy);
      // The copy lacks the WAL that main wrote after the copy was made. To the secondary it looks like a main that has lost
      // WAL.
      await waitFor(() => copy.bff.readLog(), {
        describe: 'the secondary to refuse to take over',
        until: (log) => log.includes("Main's PostgreSQL takes writes."),
      });
      await main.bff.start();
      await expectToHaveLeft(copy);
    });
  },
);

test(
  'one in another network, made writable, that reaches the arbiter leaves the lease to main',
  { tags: 'long', timeout: 120_000 },
  async () => {
    for (const { bff } of [main, secondary]) await bff.restart(arbiter.environment);
    // The first lease brings a new term, and main takes writes before it has that lease.
    await waitFor(() => readNodeFile(main).membership?.lease, { describe: 'main to have taken its lease' });
    await whileMainGoesOn(async () => {
      const copy = await copyMachine('far', { ...arbiter.environment, LEASE_TTL_MS: '6000' });
      await rm(join(copy.postgres.dataDirectory, 'standby.signal'));
      for (const server of [main, secondary]) await pair.testbed.cutLink(copy, server);
      await start(copy);
      await waitFor(() => copy.postgres.isInRecovery().catch(() => false), { describe: 'the copy to shut its writes' });
      expect(copy.bff.readLog()).not.toMatch(/Nothing speaks against writes/);
      // The copy still cannot reach main, so it learns from the secondary that it is a copy.
      await pair.testbed.healLink(copy, secondary);
      await expectToHaveLeft(copy);
    });
  },
);

test(
  'an image that is started instead of main, at its address, is a member',
  { tags: 'long', timeout: 120_000 },
  async () => {
    await waitUntilSettled(pair);
    await main.bff.stop();
    await main.postgres.stop();
    const restored = await copyMachine('restored', arbiter.environment);
    await pair.testbed.cutHost(main);
    await restored.run(['ip', 'address', 'add', `${main.address}/25`, 'dev', 'eth0']);
    await secondary.run(['ip', 'neighbour', 'flush', 'dev', 'eth0']);
    await start(restored);
    const panels = [restored, secondary].map(async (server) => [server, await server.panel().signIn()] as const);
    await waitUntilSettled({ ...pair, one: restored, other: secondary, panels: new Map(await Promise.all(panels)) });
  },
);
