/**
 * Tests servers whose data, WAL and state lie on one disk, and this disk fills (docs/safety.md#cannot-save). Each test leaves
 * both disks with room, and the pair settled.
 */
import { rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makePerishableDisk, type PowerLossDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { runChecked } from '@proxpanel/testbed/command';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { startOrdinaryWork, type OrdinaryWork } from '../support/ordinary-work.ts';
import { expectRefusal, waitForStatus } from '../support/panel-status.ts';
import { promote } from '../support/promotions.ts';

let pair: Pair;
let work: OrdinaryWork;
const disks = new Map<string, PowerLossDisk>();

const diskOf = ({ name }: TestServer) => disks.get(name) as PowerLossDisk;
const free = (server: TestServer) => rm(join(diskOf(server).directory, 'filler'), { recursive: true });

async function waitUntilNobodyCanSave(server: TestServer, why: string) {
  const { verdict } = await waitForStatus(
    panelOf(pair, server),
    'the page to say that nobody can save',
    (status) => status.verdict.code === 'cannot_save' && status.verdict.consequence.includes(why),
  );
  expect(verdict.sentence).toMatch(/^Nobody can save: .*'s disk is full\.$/);
  expect(verdict.consequence).toContain('Free some space');
}

async function expectOldMainToFollow(oldMain: TestServer, main: TestServer) {
  await work.waitForService(main);
  expect(await work.findLostSales(main)).toEqual([]);
  await free(oldMain);
  await work.waitForService(main, [main, oldMain]);
  await work.waitForRadius();
  expect((await waitUntilSettled(pair)).main).toBe(main);
}

/** Ends the pause after the last test's failover. */
async function armFailover(main: TestServer, secondary: TestServer) {
  const panel = panelOf(pair, main);
  await panel.expectOk(panel.post('/api/cluster/failover/acknowledge', {}));
  await waitForStatus(panelOf(pair, secondary), 'failover to be armed', ({ verdict }) => verdict.code !== 'flapping');
}

beforeAll(async () => {
  pair = await makePair({
    environment: { AUTO_FAILOVER: 'true', DB_DOWN_AFTER_MS: '1000', FAILOVER_AFTER_MS: '120000' },
    control: true,
    // As on Debian. The testbed's shared memory would need room on these disks.
    postgresSettings: { dynamic_shared_memory_type: 'posix' },
    hbaLines: ['host replication all 127.0.0.1/32 scram-sha-256'],
    prepare: async ({ workspace }) => {
      for (const name of ['one', 'other']) disks.set(name, await makePerishableDisk(workspace, name, 600));
    },
  });
  work = await startOrdinaryWork(pair);
}, 240_000);

afterAll(async () => {
  await work[Symbol.asyncDispose]();
  // A kill would leave the shared memory behind.
  await Promise.all([pair.one, pair.other].map(({ bff }) => bff.stop()));
  await Promise.all([pair.one, pair.other].map(({ postgres }) => postgres.stop('immediate')));
  await pair.testbed.dispose();
});

test('safety.md#room: a secondary with a full disk is told, and cannot become main before there is space', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const [mainPanel, panel] = [panelOf(pair, main), panelOf(pair, secondary)];
  const { directory } = diskOf(secondary);
  const { bavail, bsize } = await statfs(directory);
  await runChecked(['fallocate', '-l', String(bavail * bsize - 30_000_000), join(directory, 'filler')]);
  await waitForStatus(panel, 'the page to tell the disk', ({ notices }) =>
    notices.some(({ code, sentence }) => code === 'disk_full' && sentence.includes('are left')),
  );
  await waitForStatus(mainPanel, 'main to refuse the change', ({ promote }) =>
    promote.reasons.some(({ code }) => code === 'disk_full'),
  );
  await free(secondary);
  await waitForStatus(mainPanel, 'the change to be allowed again', ({ promote }) => promote.allowed);
});

test('safety.md#cannot-save: with both disks full main keeps its role and says that nobody can save', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await diskOf(secondary).fillUp();
  await diskOf(main).fillUp();
  for (const server of [main, secondary]) await waitUntilNobodyCanSave(server, 'No other server');
  // Small rows still fit into the last page of their table.
  const sell = () =>
    panelOf(pair, main).post('/api/subscribers', { username: crypto.randomUUID(), password: 'a-password' });
  const refused = await waitFor(sell, { describe: 'a sale to fail', until: ({ status }) => status !== 201 });
  expectRefusal(refused, 'DISK_FULL', 'nothing was saved');
  await work.waitForSignIn(main);
  await panelOf(pair, main).signIn();
  await free(main);
  await work.waitForService(main);
  await waitForStatus(panelOf(pair, main), 'the alarm to end', ({ verdict }) => verdict.code !== 'cannot_save');
  await free(secondary);
  await work.waitForService(main, [main, secondary]);
  expect((await waitUntilSettled(pair)).main).toBe(main);
});

test('safety.md#cannot-save: a main whose disk fills hands over, and follows when it has room again', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await diskOf(main).fillUp();
  await expectOldMainToFollow(main, secondary);
});

test('safety.md#cannot-save: while failover is paused, an admin promotes the secondary of a full main', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await diskOf(main).fillUp();
  await waitUntilNobodyCanSave(secondary, 'paused for an hour after a failover');
  expect(await promote(panelOf(pair, secondary), { mode: 'switchover' })).toMatchObject({ state: 'completed' });
  await expectOldMainToFollow(main, secondary);
});

test('safety.md#cannot-save: a main that a checkpoint crashes on its full disk hands over', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await armFailover(main, secondary);
  await diskOf(main).fillUp();
  await expect(main.postgres.query('CHECKPOINT')).rejects.toThrow(/terminat|closed|ECONNRESET/i);
  await expectOldMainToFollow(main, secondary);
});

test('safety.md#cannot-save: no invoice numbers are skipped if the old main has room for its recovery', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await armFailover(main, secondary);
  const readBlock = (server: TestServer) =>
    server.postgres.query('SELECT last_value / 100000 AS block FROM invoices_id_seq');
  const before = await readBlock(main);
  const { directory } = diskOf(main);
  const { bavail, bsize } = await statfs(directory);
  // Leave less than the 1 MiB that the probe needs.
  await runChecked(['fallocate', '-l', String(bavail * bsize - 900_000), join(directory, 'filler')]);
  await expectOldMainToFollow(main, secondary);
  expect(await readBlock(secondary)).toEqual(before);
});

test('safety.md#cannot-save: a main that runs out of inodes warns, and hands over after its crash', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await armFailover(main, secondary);
  const leaveInodes = (count: number) =>
    runChecked(
      [
        'sh',
        '-c',
        `mkdir -p filler && cd filler && seq -f ${count}-%.0f $(($(stat -f -c %d .) - ${count})) | xargs touch`,
      ],
      {
        cwd: diskOf(main).directory,
      },
    );
  await leaveInodes(1_000);
  for (const server of [main, secondary]) {
    await waitForStatus(
      panelOf(pair, server),
      'the warning',
      ({ verdict }) => verdict.sentence.includes('inodes'),
      60_000,
    );
  }
  // Enough for a probe's file, and too few for the next WAL files.
  await leaveInodes(8);
  const writeWal = "SELECT pg_logical_emit_message(true, 'test', repeat('x', 8000000)) FROM generate_series(1, 40)";
  await expect(main.postgres.query(writeWal)).rejects.toThrow(/No space left|terminat|closed|ECONNRESET/i);
  await expectOldMainToFollow(main, secondary);
});
