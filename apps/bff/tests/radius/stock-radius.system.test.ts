/**
 * Tests FreeRADIUS with its own configuration and its own statements, on two joined servers (docs/radius.md). A router asks both
 * while main changes: each record that was acknowledged must count, and must count once.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pauseBackend } from '@proxpanel/testbed/pause-backend';
import { startRadius, type RadiusServer } from '@proxpanel/testbed/radius-server';
import type { TestServer } from '@proxpanel/testbed/server';
import { StockRadius } from '@proxpanel/testbed/stock-radius';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { waitForStatus } from '../support/panel-status.ts';
import { promoteWhenLost } from '../support/promotions.ts';
import { record, reusedIdRecords, sessionsOf } from '../support/radius.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

/** The package's own configuration knows 127.0.0.1 with another secret. */
const router = { 'Packet-Src-IP-Address': '127.0.0.7', 'NAS-IP-Address': '127.0.0.7' };
const secret = 'a-long-secret';

let pair: Pair;
let secretPath: string;
let radius: readonly [RadiusServer, RadiusServer];

beforeAll(async () => {
  pair = await makePair();
  const panel = panelOf(pair, pair.one);
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: '127.0.0.0/24', secret }));
  const sold = { name: 'Fair', download_kbps: 20_000, upload_kbps: 5_000, monthly_quota_bytes: 1_000_000 };
  const body = { ...sold, slow_download_kbps: 1_000, slow_upload_kbps: 500 };
  const { id } = await panel.expectOk(panel.post<{ id: number }>('/api/services', body));
  for (const username of ['anna', 'bert', 'arrived', 'stayed', 'reuser']) {
    const subscriber = { username, password: `${username}-password`, service_id: id };
    await panel.expectOk(panel.post('/api/subscribers', subscriber));
  }
  radius = await Promise.all([startRadius(pair.one, StockRadius), startRadius(pair.other, StockRadius)]);
  secretPath = join(pair.one.directory, 'radius-secret');
  writeFileSync(secretPath, `${secret}\n`, { mode: 0o600 });
}, 240_000);

afterAll(() => pair.testbed.dispose());

/** Signs in as a router does. Returns radclient's output with the reply. */
async function signIn({ server, port }: RadiusServer, username: string, password: string): Promise<string> {
  const packet = { 'User-Name': username, 'User-Password': `"${password}"`, ...router };
  const input = Object.entries(packet).map(([name, value]) => `${name} = ${value}`);
  const options = ['-x', '-r', '3', '-t', '5', '-S', secretPath];
  const command = ['radclient', ...options, `${server.address}:${String(port)}`, 'auth'];
  return (await server.run(command, { input: input.join('\n') })).stdout;
}

/** Sends the record again until it is acknowledged, as a router does. FreeRADIUS waits 30 s after a connection has failed. */
const account = (on: RadiusServer, packet: string): Promise<number> =>
  waitFor(() => on.account([packet], secretPath, 3), {
    describe: `the FreeRADIUS of ${on.server.name} to acknowledge a record`,
    deadlineMs: 150_000,
    until: (count) => count === 1,
  });

async function usedBy(server: TestServer, username: string): Promise<number> {
  const [row] = await server.postgres.query<{ used: string }>(
    'SELECT sum(download_bytes) AS used FROM fup_counters JOIN subscribers ON id = subscriber_id WHERE username = $1',
    [username],
  );
  return Number(row?.used);
}

test('on both servers FreeRADIUS lets in, refuses, and logs it without the password', async () => {
  for (const each of radius) {
    expect(await signIn(each, 'anna', 'anna-password')).toMatch(
      /Access-Accept[^]*Message-Authenticator[^]*Mikrotik-Rate-Limit = "5000k\/20000k"/,
    );
    expect(await signIn(each, 'anna', 'wrong')).toMatch(/Received Access-Reject[^]*Message-Authenticator/);
  }
  const logged = await pair.one.postgres.query('SELECT username, pass, reply FROM radpostauth ORDER BY id');
  const both = ['Access-Accept', 'Access-Reject'].map((reply) => ({ username: 'anna', pass: null, reply }));
  expect(logged).toEqual([...both, ...both]);
});

test('each server accounts, a repeated record counts once, and a used up quota slows the next connection', async () => {
  const used = { ...router, 'Acct-Session-Time': 60, 'Acct-Output-Octets': 600_000 };
  for (const [index, each] of radius.entries()) {
    const session = `session-${String(index)}`;
    await account(each, record('anna', session, 'Start', router));
    for (const type of ['Interim-Update', 'Interim-Update', 'Stop', 'Stop'] as const) {
      await account(each, record('anna', session, type, used));
    }
  }
  expect(await sessionsOf(pair.one, 'anna')).toMatchObject([
    { acctsessionid: 'session-0', acctoutputoctets: '600000', acctstoptime: expect.any(Date) },
    { acctsessionid: 'session-1', acctoutputoctets: '600000', acctstoptime: expect.any(Date) },
  ]);
  expect(await usedBy(pair.one, 'anna')).toBe(1_200_000);
  expect(await signIn(radius[1], 'anna', 'anna-password')).toContain('Mikrotik-Rate-Limit = "500k/1000k"');
});

test('a reused session id gives two rows, and both count', async () => {
  for (const packet of reusedIdRecords('reuser', router)) await account(radius[0], packet);
  expect(await sessionsOf(pair.one, 'reuser')).toMatchObject(
    ['3000000000', '5000000000'].map((bytes) => ({ acctoutputoctets: bytes, acctstoptime: expect.any(Date) })),
  );
  expect(await usedBy(pair.one, 'reuser')).toBe(8e9);
});

interface Router {
  /** How many records both servers have acknowledged. */
  readonly sent: number;
  /** Returns how many bytes were acknowledged. */
  readonly stop: () => Promise<number>;
}

/**
 * Sends growing counters of one session to both servers in turn, each until it is acknowledged.
 *
 * @param sendMore sends something else together with each record.
 */
function startRouter(session: string, sendMore?: (number: number) => Promise<unknown>): Router {
  const state = { sent: 0, isStopped: false };
  const run = async (): Promise<number> => {
    await account(radius[0], record('bert', session, 'Start', router));
    while (!state.isStopped) {
      const number = state.sent + 1;
      const used = { ...router, 'Acct-Session-Time': number, 'Acct-Output-Octets': number * 100 };
      const packet = record('bert', session, 'Interim-Update', used);
      await Promise.all([...radius.map((each) => account(each, packet)), sendMore?.(number)]);
      state.sent = number;
    }
    return state.sent * 100;
  };
  const running = run();
  return {
    get sent() {
      return state.sent;
    },
    stop: () => {
      state.isStopped = true;
      return running;
    },
  };
}

async function waitForRecords(sender: Router): Promise<void> {
  const before = sender.sent;
  await waitFor(() => sender.sent, {
    describe: 'FreeRADIUS to acknowledge new records',
    deadlineMs: 120_000,
    until: (sent) => sent >= before + 3,
  });
}

test('through a switchover every acknowledged byte counts, and counts once', async () => {
  const sender = startRouter('planned');
  await waitForRecords(sender);
  const operation = await waitForOperation(pair, pair.other, await askToSwitch(pair, pair.one));
  expect(operation.state, JSON.stringify(operation)).toBe('completed');
  await waitForRecords(sender);
  const acknowledged = await sender.stop();
  const { main } = await waitUntilSettled(pair);
  expect(main).toBe(pair.other);
  expect(await sessionsOf(main, 'bert')).toMatchObject([{ acctoutputoctets: String(acknowledged) }]);
  expect(await usedBy(main, 'bert')).toBe(acknowledged);
  for (const each of radius) expect(await signIn(each, 'anna', 'anna-password')).toContain('Access-Accept');
}, 300_000);

/** Ends one session of bert with these bytes. No later record could make up for a lost one, as it does within a session. */
function endSession(on: RadiusServer, session: string, bytes: number): Promise<number> {
  return account(
    on,
    record('bert', session, 'Stop', { ...router, 'Acct-Session-Time': 60, 'Acct-Output-Octets': bytes }),
  );
}

/** Sends a record for a subscriber of its own, and returns when main has written it, and has answered or waits for the secondary. */
async function sendIntoPause(main: TestServer, username: string, bytes: number) {
  const used = { ...router, 'Acct-Session-Time': 60, 'Acct-Output-Octets': bytes };
  let isAnswered = false;
  const answer = account(radius[0], record(username, username, 'Stop', used)).then(() => (isAnswered = true));
  const waiting = `SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE '%' || $1 || '%'`;
  await waitFor(async () => isAnswered || (await main.postgres.query(waiting, [username])).length > 0, {
    describe: `main to write the record of ${username}`,
  });
  return { answer };
}

test('with sync, main may die in the middle of the records: every acknowledged byte counts, and counts once', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const [mainsPanel, panel] = [panelOf(pair, main), panelOf(pair, secondary)];
  await mainsPanel.expectOk(mainsPanel.patch('/api/cluster/settings', { durability: 'sync' }));
  await waitForStatus(mainsPanel, 'commits to wait', ({ durability }) => durability?.state === 'sync');
  await waitForStatus(panel, 'the secondary to know it', ({ durability }) => durability?.wanted === 'sync');
  const before = await usedBy(main, 'bert');
  const sender = startRouter('killed', (number) => endSession(radius[1], `short-${String(number)}`, 7));
  await waitForRecords(sender);

  // Make the two worst moments certain. The secondary gets one record whose answer is lost, and never gets another one.
  using receiver = await pauseBackend(secondary.postgres, 'walreceiver');
  const arrived = await sendIntoPause(main, 'arrived', 1_000);
  const allSent = 'SELECT FROM pg_stat_replication WHERE sent_lsn >= pg_current_wal_flush_lsn()';
  await waitFor(async () => (await main.postgres.query(allSent)).length > 0, { describe: 'main to send its WAL' });
  await pauseBackend(main.postgres, 'walsender');
  const stayed = await sendIntoPause(main, 'stayed', 2_000);
  receiver.resume();
  await waitFor(async () => (await usedBy(secondary, 'arrived')) === 1_000, { describe: 'the record that was sent' });
  await main.kill();
  expect(await usedBy(secondary, 'stayed')).toBe(0);

  await promoteWhenLost(panel, { reason: 'main burnt down' });
  await Promise.all([arrived.answer, stayed.answer]);
  await waitForRecords(sender);
  const acknowledged = await sender.stop();
  expect([await usedBy(secondary, 'arrived'), await usedBy(secondary, 'stayed')]).toEqual([1_000, 2_000]);
  expect(await usedBy(secondary, 'bert')).toBe(before + acknowledged + sender.sent * 7);
  for (const each of radius) expect(await signIn(each, 'anna', 'anna-password')).toContain('Access-Accept');
}, 300_000);
