/** Tests what two joined servers notice of their FreeRADIUS (docs/radius.md#monitoring). */
import { rm, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { makePair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { startRadius, type RadiusServer } from '@proxpanel/testbed/radius-server';
import { entryOf, StrictRouter } from '@proxpanel/testbed/router/strict-router';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { readHeardRouters } from '@proxpanel/adapters/radius/monitoring/read-spool';
import { cli } from '../support/command-line.ts';

const secret = 'router-secret';
const patiently = { timeout: 90_000, interval: 500 };

let testbed: Testbed;
let main: TestServer;
let secondary: TestServer;
let panel: PanelClient;
let secondaryPanel: PanelClient;
let mainRadius: RadiusServer;
let secondaryRadius: RadiusServer;

beforeAll(async () => {
  ({
    testbed,
    one: main,
    other: secondary,
    onePanel: panel,
    otherPanel: secondaryPanel,
  } = await makePair({ timers: 'long' }));
  [mainRadius, secondaryRadius] = await Promise.all([startRadius(main), startRadius(secondary)]);
}, 240_000);

afterAll(() => testbed.dispose());

const status = (): Promise<ClusterStatus> => panel.expectOk(panel.get<ClusterStatus>('/api/cluster/status'));
const states = async () => (await status()).radius?.map(({ state }) => state);
const notices = async () =>
  (await status()).notices.map(({ code }) => code).filter((code) => code.startsWith('radius'));

test('both servers answer the probe, without any router or subscriber', async () => {
  await expect.poll(states, patiently).toEqual(['answering', 'answering']);
  expect((await status()).radius?.[1]).toMatchObject({
    ports: { authentication: secondaryRadius.port, accounting: secondaryRadius.accountingPort },
    spool: { bytes: 0, age_ms: 0, set_aside_records: 0 },
  });
  expect(await notices()).toEqual([]);
  expect((await cli(main, 'doctor')).stdout.match(/^ok +radius .* answers\./gm)).toHaveLength(2);
});

test("a router does not get the probe's Accept, and is heard only by the server that it asked", async () => {
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: '127.0.0.0/8', secret }));
  using router = new StrictRouter({ entries: [entryOf(mainRadius)], secret });
  expect((await router.signIn('proxpanel-probe', 'proxpanel-local-probe')).outcome).toBe('rejected');
  expect(await readHeardRouters(mainRadius.spoolDirectory)).toMatchObject([{ address: '127.0.0.1' }]);
  expect(await readHeardRouters(secondaryRadius.spoolDirectory)).toEqual([]);
});

test("main's status and doctor report the secondary's stopped FreeRADIUS and its spool", async () => {
  await secondaryRadius.stop();
  const files = ['0/detail', 'set-aside/record'].map((name) => join(secondaryRadius.spoolDirectory, name));
  const earlier = new Date(Date.now() - 600_000);
  for (const path of files) {
    await writeFile(path, 'record');
    await utimes(path, earlier, earlier);
  }
  await expect.poll(notices, patiently).toEqual(['radius_silent', 'radius_spool_late', 'radius_set_aside']);
  expect((await cli(main, 'doctor')).stdout).toMatch(/^FAULT +radius .* does not answer\.\n.*restart freeradius/m);
  const { stdout, exitCode } = await cli(main, 'status');
  expect(stdout).toMatch(/^radius .* does not answer\. Spool: 6 .* old\. Set aside: 1\./m);
  expect(exitCode).toBe(2);

  for (const path of files) await rm(path);
  await secondaryRadius.start();
  await expect.poll(notices, patiently).toEqual([]);
});

test('both pages name the session whose lock stops sign-ins, and leave it alone', async () => {
  const session = new pg.Client({ connectionString: main.postgres.url(), application_name: 'nightly' });
  await session.connect();
  try {
    const { rows } = await session.query<{ pid: number }>('SELECT pg_backend_pid() AS pid');
    await session.query("BEGIN; LOCK subscribers; SELECT 'a-password'");
    const named = expect.stringContaining(
      `session ${String(rows[0]?.pid)} on ${(await status()).radius?.[0]?.name ?? ''} locks`,
    );
    for (const client of [panel, secondaryPanel]) {
      const read = async () => {
        const { conditions } = await client.expectOk(client.get<ClusterStatus>('/api/cluster/status'));
        return conditions?.filter(({ code }) => code.startsWith('radius'));
      };
      await expect.poll(read, patiently).toMatchObject([
        { node_id: 1, consequence: named, command: null },
        { node_id: 2, consequence: named, command: null },
      ]);
      const { verdict, conditions } = await client.expectOk(client.get<ClusterStatus>('/api/cluster/status'));
      expect(JSON.stringify([verdict, conditions])).toMatch(/nightly.*replicated from main/);
      expect(JSON.stringify([verdict, conditions])).not.toMatch(/a-password|restart freeradius/);
    }
    await session.query('COMMIT');
  } finally {
    await session.end();
  }
  await expect.poll(notices, patiently).toEqual([]);
});

test('the probe goes through the local database, also while the panel is stopped', async () => {
  await secondary.bff.stop();
  await secondary.postgres.stop();
  expect((await cli(secondary, 'doctor')).stdout).toMatch(/^FAULT +radius .* cannot read its database/m);
});
