/** The spools while main hangs, on a slow or full disk, and in a power cut. */
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { SPOOLS } from '@proxpanel/adapters/radius/radius-settings';
import { run, runChecked } from '@proxpanel/testbed/command';
import { makePerishableDisk, type PowerLossDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { RadiusServer, startRadius } from '@proxpanel/testbed/radius-server';
import { RadiusClient } from '@proxpanel/testbed/router/radius-client';
import { entryOf } from '@proxpanel/testbed/router/strict-router';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { findMissingRecords, LARGE_PROVIDER, RadiusTraffic } from '../support/radius-traffic.ts';

const secret = 'a-long-secret';
const subscriber = { username: 'anna', password: 'a-long-password' };

/** Preloaded into FreeRADIUS. While the file STALL exists, a thread stalls for 3 s just before it appends to a file. */
const STALLING_APPEND = `
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

off_t lseek(int file, off_t offset, int from) {
  if (from == SEEK_END && access(getenv("STALL"), F_OK) == 0) sleep(3);
  return syscall(SYS_lseek, file, offset, from);
}
`;

let testbed: Testbed;
let server: TestServer;
let disk: PowerLossDisk;
let radius: RadiusServer;

const stallPath = () => join(server.directory, 'stall');

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  disk = await makePerishableDisk(testbed.workspace, 'spool-disk', 64);
  server = await testbed.addServer('main');
  const panel = await server.panel().signIn();
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: '127.0.0.0/24', secret }));
  await panel.expectOk(panel.post('/api/subscribers', subscriber));
  const library = join(server.directory, 'stalling-append.so');
  await runChecked(['gcc', '-shared', '-fPIC', '-o', library, '-x', 'c', '-'], { input: STALLING_APPEND });
  class RadiusOnDisk extends RadiusServer {
    override readonly spoolDirectory = join(disk.directory, 'spool');
    protected override command() {
      return ['env', `LD_PRELOAD=${library}`, `STALL=${stallPath()}`, ...super.command()];
    }
  }
  radius = await startRadius(server, RadiusOnDisk);
});

afterAll(() => testbed.dispose());

const startTraffic = (signInsPerSecond = LARGE_PROVIDER.signInsPerSecond) =>
  new RadiusTraffic({
    entries: [entryOf(radius)],
    secret,
    ...subscriber,
    rate: { ...LARGE_PROVIDER, signInsPerSecond },
  });

async function waitForRecords({ acknowledged }: RadiusTraffic, count: number) {
  const wanted = acknowledged.length + count;
  await waitFor(() => acknowledged.length >= wanted, { describe: `${String(count)} more records` });
}

async function lockTable(table: string) {
  const client = new pg.Client({ connectionString: server.postgres.url('proxpanel', '127.0.0.1') });
  await client.connect();
  await client.query(`BEGIN; LOCK TABLE ${table}`);
  return { [Symbol.asyncDispose]: () => client.end() };
}

async function countWaiting(statement: string) {
  const query = "SELECT FROM pg_stat_activity WHERE starts_with(query, $1) AND wait_event_type = 'Lock'";
  return (await server.postgres.query(query, [statement])).length;
}

async function findPrograms(name: string) {
  const { stdout } = await run(['pgrep', '--full', `${name} ${radius.spoolDirectory}`]);
  return stdout.split('\n').filter(Boolean).map(Number);
}

test('while all readers wait for main, 8 sign-ins have a thread and a connection each', async () => {
  using stack = new DisposableStack();
  const router = stack.adopt(new RadiusClient({ entries: [entryOf(radius)], secret }), (each) => each.close());
  const signIn = async () =>
    (await router.request('Access-Request', { 'User-Name': subscriber.username, 'User-Password': subscriber.password }))
      ?.code;
  await using traffic = startTraffic(0);
  {
    await using _accounting = await lockTable('radacct');
    await expect.poll(() => countWaiting('SELECT panel_store_record')).toBe(SPOOLS.length);
    await traffic.stop();
    await using subscribers = await lockTable('subscribers');
    const answers = Promise.all(Array.from({ length: 8 }, signIn));
    await expect.poll(() => countWaiting('SELECT * FROM panel_sign_in')).toBe(8);
    await subscribers[Symbol.asyncDispose]();
    expect(await answers).toEqual(Array(8).fill('Access-Accept'));
  }
  await expect.poll(() => findMissingRecords(server, traffic)).toEqual([]);
});

test('a stop that ends in a kill, because the readers wait for main, loses no record', async () => {
  await using traffic = startTraffic(0);
  {
    await using _accounting = await lockTable('radacct');
    await expect.poll(() => countWaiting('SELECT panel_store_record')).toBe(SPOOLS.length);
    await traffic.stop();
    expect(await radius.stop()).toBe(false);
  }
  await radius.start();
  await expect.poll(() => findMissingRecords(server, traffic)).toEqual([]);
});

test.each(['sync-spool.pl', 'pass-spool.pl'])('a hung %s blocks no request; a dead one is replaced', async (name) => {
  await using traffic = startTraffic();
  const find = () => findPrograms(name);
  const [pid = NaN] = await waitFor(find, { describe: 'one program', until: (pids) => pids.length === 1 });
  process.kill(pid, 'SIGSTOP');
  try {
    await waitForRecords(traffic, 300);
  } finally {
    process.kill(pid, 'SIGKILL');
  }
  await waitFor(find, { describe: 'a new program', until: (pids) => pids.some((each) => each !== pid) });
  await traffic.stop();
  expect(traffic.failures).toEqual([]);
  await expect.poll(() => findMissingRecords(server, traffic)).toEqual([]);
});

test('a record whose write stalls is stored, alone in its file or after another', async () => {
  await using stack = new AsyncDisposableStack();
  const options = { entries: [entryOf(radius)], secret, timeoutMs: 30_000 };
  const router = stack.adopt(new RadiusClient(options), (each) => each.close());
  const acknowledged: string[] = [];
  const send = async (session: string, type: string) => {
    const mark = `${type} of ${session}`;
    const record = { 'Acct-Session-Id': session, 'Acct-Status-Type': type, 'Connect-Info': mark };
    const reply = await router.request('Accounting-Request', { 'User-Name': subscriber.username, ...record });
    expect(reply?.code).toBe('Accounting-Response');
    acknowledged.push(mark);
  };
  await send('first', 'Start');
  await writeFile(stallPath(), '');
  stack.defer(() => rm(stallPath()));
  await send('first', 'Stop');
  await send('second', 'Start');
  await expect.poll(() => findMissingRecords(server, { acknowledged })).toEqual([]);
});

test('a record that a full disk has cut off takes no later record with it', async () => {
  await using traffic = startTraffic(0);
  let cutOff: Set<string>;
  {
    await using _accounting = await lockTable('radacct');
    await expect.poll(() => countWaiting('SELECT panel_store_record')).toBe(SPOOLS.length);
    await waitForRecords(traffic, 100);
    const before = traffic.acknowledged.length;
    const filler = await disk.fillUp();
    await waitFor(() => traffic.failures.length >= 100, { describe: 'the spools to refuse records' });
    cutOff = new Set(traffic.acknowledged.slice(before));
    await rm(filler);
    await waitForRecords(traffic, 200);
    await traffic.stop();
  }
  const acknowledged = traffic.acknowledged.filter((mark) => !cutOff.has(mark));
  await expect.poll(() => findMissingRecords(server, { acknowledged })).toEqual([]);
  expect((await findMissingRecords(server, traffic)).length).toBeLessThanOrEqual(SPOOLS.length);
});

test('a power cut loses only the last records of a spool that waits for main', async () => {
  await using traffic = startTraffic(0);
  await waitForRecords(traffic, 1);
  await server.postgres.stop();
  await waitForRecords(traffic, 300);
  const older = [...traffic.acknowledged];
  // Three seconds, which allows for a busy disk. Linux itself would write the files after 30.
  await waitForRecords(traffic, 300);
  await disk.losePower();
  await radius.kill();
  await traffic.stop();
  await disk.restore();
  await server.postgres.start();
  await radius.start();
  await expect.poll(() => findMissingRecords(server, { acknowledged: older })).toEqual([]);
});
