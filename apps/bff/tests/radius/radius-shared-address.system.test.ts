/** Two routers with their own entries report the same NAS-IP-Address (docs/radius.md#routers-that-report-the-same-address). */
import { chown, rename, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { startRadius, type RadiusServer } from '@proxpanel/testbed/radius-server';
import { RadiusClient, type Attributes } from '@proxpanel/testbed/router/radius-client';
import { entryOf } from '@proxpanel/testbed/router/strict-router';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { isSpoolEmpty } from '../support/radius.ts';

const secret = 'a-long-secret';
const REPORTED = '192.168.88.1';
const NORTH = '127.9.0.1';
const NORTH_AGAIN = '127.9.0.2';
/** Its entry lies inside the network of the other one. */
const SOUTH = '127.9.0.200';

let testbed: Testbed;
let server: TestServer;
let radius: RadiusServer;

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  server = await testbed.addServer('main');
  const panel = await server.panel().signIn();
  await panel.expectOk(panel.post('/api/nas', { name: 'north', address: '127.9.0.0/24', secret }));
  await panel.expectOk(panel.post('/api/nas', { name: 'south', address: SOUTH, secret }));
  for (const username of ['north', 'south']) await panel.expectOk(panel.post('/api/subscribers', { username }));
  radius = await startRadius(server);
}, 240_000);

afterAll(() => testbed.dispose());

beforeEach(async () => {
  await server.postgres.query('DELETE FROM radacct; DELETE FROM nasreload');
});

const drained = (): Promise<boolean> => waitFor(() => isSpoolEmpty(radius), { describe: 'the spool to be empty' });

/** Sends a record from this address, and waits until it is stored. */
async function send(address: string, type: string, secondsAgo: number, more: Attributes = {}): Promise<void> {
  const router = new RadiusClient({ entries: [entryOf(radius)], secret, address });
  const record = { 'Acct-Status-Type': type, 'NAS-IP-Address': REPORTED, 'Acct-Delay-Time': secondsAgo, ...more };
  const reply = await router.request('Accounting-Request', record);
  router.close();
  expect(reply).not.toBeNull();
  await drained();
}

const session = (name: string): Attributes => ({ 'User-Name': name, 'Acct-Session-Id': name });

async function sessions(): Promise<string[]> {
  const rows = await server.postgres.query<{ state: string }>(
    "SELECT username || ' ' || coalesce(acctterminatecause, 'open') AS state FROM radacct ORDER BY username, radacctid",
  );
  return rows.map(({ state }) => state);
}

async function connectBoth(): Promise<void> {
  await send(NORTH, 'Start', 120, session('north'));
  await send(SOUTH, 'Start', 120, session('south'));
}

test.each([
  ['Accounting-On', NORTH, ['north NAS-Reboot', 'south open'], 'south'],
  ['Accounting-Off', SOUTH, ['north open', 'south NAS-Reboot'], 'north'],
  ['Accounting-On', NORTH_AGAIN, ['north NAS-Reboot', 'south open'], 'south'],
])("%s from %s closes only the sessions of the sender's entry", async (type, address, expected, username) => {
  await connectBoth();
  await send(address, type, 0);
  expect(await sessions()).toEqual(expected);
  expect(await server.postgres.query('SELECT username FROM subscribers WHERE open_sessions > 0')).toEqual([
    { username },
  ]);
});

test("a reboot closes neither a later session nor the other router's late Start", async () => {
  await send(SOUTH, 'Start', 120, session('south'));
  await send(NORTH, 'Start', 0, session('north'));
  await send(NORTH, 'Accounting-On', 60);
  await send(SOUTH, 'Start', 120, session('south-late'));
  expect(await sessions()).toEqual(['north open', 'south open', 'south-late open']);
});

test('after the reboot, a late interim leaves the session closed, and its id can be used again', async () => {
  await connectBoth();
  await send(NORTH, 'Accounting-On', 60);
  await send(NORTH, 'Interim-Update', 90, { ...session('north'), 'Acct-Session-Time': 30 });
  await send(NORTH, 'Start', 0, session('north'));
  expect(await sessions()).toEqual(['north NAS-Reboot', 'north open', 'south open']);
});

test('a reboot closes sessions without a source address, and those whose source has no entry', async () => {
  await connectBoth();
  await server.postgres.query(
    `INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, source_address, acctstarttime)
     VALUES ('1', '1', 'released', $1, NULL, now() - interval '1 hour'), ('2', '2', 'moved', $1, '10.0.0.1', now() - interval '1 hour')`,
    [REPORTED],
  );
  await send(NORTH, 'Accounting-On', 0);
  expect(await sessions()).toEqual(['moved NAS-Reboot', 'north NAS-Reboot', 'released NAS-Reboot', 'south open']);
});

test('a router that has its address to itself also closes a Start that arrives after its reboot', async () => {
  await send(NORTH, 'Start', 120, session('north'));
  await send(NORTH_AGAIN, 'Accounting-On', 0);
  await send(NORTH, 'Start', 120, session('north-late'));
  expect(await sessions()).toEqual(['north NAS-Reboot', 'north-late NAS-Reboot']);
});

test("a reboot in an earlier release's spool has no source address, and closes all sessions", async () => {
  await connectBoth();
  const draft = join(server.directory, 'released-spool');
  const lines = ['Acct-Status-Type = Accounting-On', `NAS-IP-Address = ${REPORTED}`, 'Timestamp = 1767607200'];
  await writeFile(draft, `Mon Jan  5 10:00:00 2026\n${lines.map((line) => `\t${line}\n`).join('')}\n`);
  await server.postgres.query("UPDATE radacct SET acctstarttime = '2026-01-01'");
  const { uid, gid } = await stat(radius.spoolDirectory);
  await chown(draft, uid, gid);
  await rename(draft, join(radius.spoolDirectory, '0', 'detail.work'));
  await drained();
  expect(await sessions()).toEqual(['north NAS-Reboot', 'south NAS-Reboot']);
});
