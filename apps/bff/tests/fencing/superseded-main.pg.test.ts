/**
 * Tests an old main that comes back after another server was promoted: it meets the higher term and fences itself
 * (docs/safety.md#shutting-main, docs/safety.md#terms).
 */
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startWriters } from '@proxpanel/testbed/ha/writers';
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair } from '@proxpanel/testbed/pair';
import { addSubscriber, expectRefusal, readNodeFile, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { promoteWhenLost, writableServers } from '../support/promotions.ts';

let testbed: Testbed;
let main: TestServer;
let secondary: TestServer;
let mainPanel: PanelClient;
let panel: PanelClient;

beforeAll(async () => {
  ({ testbed, one: main, other: secondary, onePanel: mainPanel, otherPanel: panel } = await makePair());

  await addSubscriber(mainPanel, 'on-the-old-main');
  await waitFor(() => subscribersOf(secondary), { describe: 'the row to arrive', until: (rows) => rows.length === 1 });
  // With this setting of an admin no fence is possible (docs/safety.md#fence): PostgreSQL would stop instead of restarting
  // read-only.
  await main.postgres.query('ALTER SYSTEM SET restart_after_crash = off');
  await main.postgres.query('SELECT pg_reload_conf()');
  await main.kill();
  // Remove the fail-safe (docs/safety.md#fail-safe), as an admin might do. This PostgreSQL then comes up writable.
  await rm(join(main.postgres.dataDirectory, 'standby.signal'));
  await promoteWhenLost(panel);
}, 240_000);

afterAll(() => testbed.dispose());

test('a session made on the old main before the failover is good on the new one', async () => {
  const headers = { authorization: `Bearer ${mainPanel.token ?? ''}` };
  const me = await secondary.panel().get<{ user: { username: string } }>('/api/auth/me', { headers });
  expect(me.status).toBe(200);
  expect(JSON.stringify(me.body)).toContain('"admin"');
  const written = await secondary.panel().post('/api/subscribers', { username: 'by-an-old-session' }, { headers });
  expect(written.status).toBe(201);
});

test('where the fence is impossible the gate is shut all the same, no write is acknowledged, and the page says why', async () => {
  // These clients signed in before main died. They send writes from the first moment at which the panel serves again.
  const writers = startWriters({ targets: [throughPanel('main', mainPanel)], clients: 4, prefix: 'too-late' });
  try {
    await main.start();
    // The event comes a moment after the notice, and the panel is killed soon.
    const status = await waitForStatus(
      mainPanel,
      'the page to say that the fence failed, and to list the event',
      ({ notices, events }) =>
        notices.some(({ code }) => code === 'fence') &&
        events.some(({ message }) => message.includes('reported a newer main server')),
    );
    const sentence = status.notices.find(({ code }) => code === 'fence')?.sentence;
    expect(sentence).toMatch(/restart_after_crash/);
    expect(status.notices.find(({ code }) => code === 'fenced')?.severity).toBe('critical');
    expect(status.writes.allowed).toBe(false);
    expect(status.server.role_sentence).toMatch(/[Ss]uperseded/);
    // PostgreSQL still runs: the panel did not try a fence that would stop it.
    expect(await main.postgres.isInRecovery()).toBe(false);
    await waitFor(() => (writers.outcomes['503 READ_ONLY'] ?? 0) >= 20, { describe: 'the writers to be refused' });
    // The panel still knows this after a restart.
    await main.bff.kill();
    await main.start();
    await waitForStatus(mainPanel, 'the page to say it again', ({ notices }) =>
      notices.some(({ code }) => code === 'fence'),
    );
  } finally {
    await writers.stop();
  }
  expect(writers.ids).toEqual([]);
  expect(Object.keys(writers.outcomes).filter((answer) => !/^(503 .+|no answer)$/.test(answer))).toEqual([]);
  expect(await subscribersOf(main)).toEqual(['on-the-old-main']);
});

test('once the fence is possible it happens by itself, and outlasts restarts of the panel and of PostgreSQL', async () => {
  await main.postgres.query('ALTER SYSTEM SET restart_after_crash = on');
  await main.postgres.query('SELECT pg_reload_conf()');
  await waitFor(() => main.postgres.isInRecovery(), { describe: 'the fence', deadlineMs: 60_000 });
  expect(existsSync(join(main.postgres.dataDirectory, 'standby.signal'))).toBe(true);
  const status = await waitForStatus(
    mainPanel,
    'the page to say that it is shut and has diverged, and no longer that it is not shut',
    ({ notices, nodes }) =>
      notices.some(({ code }) => code === 'diverged') &&
      !notices.some(({ code }) => code === 'fence') &&
      nodes.some((node) => node.is_self && node.status === 'diverged'),
  );
  expect(status.server.effective_role).toBe('secondary');
  // There is only one event, although the panel tried the fence several times.
  expect(status.events.filter(({ message }) => message.includes('reported a newer main server'))).toHaveLength(1);

  await main.bff.kill();
  await main.postgres.stop('immediate');
  const writers = startWriters({ targets: [throughPanel('main', mainPanel)], clients: 2, prefix: 'after-the-fence' });
  try {
    await main.start();
    await waitForStatus(mainPanel, 'the page to know it still', ({ nodes }) =>
      nodes.some((node) => node.is_self && node.status === 'diverged'),
    );
    await waitFor(() => (writers.outcomes['503 READ_ONLY'] ?? 0) >= 10, { describe: 'the writers to be refused' });
  } finally {
    await writers.stop();
  }
  expect(writers.ids).toEqual([]);
  expect(await writableServers(main, secondary)).toEqual(['other (main)']);
});

test('its database is shut again when somebody opens it, and that is told', async () => {
  await main.postgres.stop();
  await rm(join(main.postgres.dataDirectory, 'standby.signal'));
  await main.postgres.start();
  await waitFor(() => main.postgres.isInRecovery(), { describe: 'the fence', deadlineMs: 60_000 });
  const { events } = await waitForStatus(mainPanel, 'the event', ({ events: all }) =>
    all.some(({ message }) => message.startsWith('This server must not take writes')),
  );
  expect(events.filter(({ type }) => type === 'main_fenced')).toMatchObject([
    { severity: 'critical', message: expect.stringContaining('came up writable') },
    { severity: 'critical', message: expect.stringContaining('reported a newer main server') },
  ]);
});

test('its clients are told where main is, it keeps its own rows and takes none of the new main’s', async () => {
  const reply = await mainPanel.post('/api/subscribers', { username: 'asked-here' });
  expectRefusal(reply, 'READ_ONLY');
  expect(reply.headers['x-main-server']).toBe(secondary.url);
  await addSubscriber(panel, 'on-the-new-main');
  expect(await subscribersOf(secondary)).toEqual(['by-an-old-session', 'on-the-new-main', 'on-the-old-main']);
  expect(await subscribersOf(main)).toEqual(['on-the-old-main']);
  // The old main's node.json says that it is fenced. Both servers agree on the term and on main.
  const { membership } = readNodeFile(main);
  expect(membership).toMatchObject({ term: 2, main_node_id: readNodeFile(secondary).membership?.node_id });
  expect(membership?.fence).toMatchObject({ term: 2 });
  const seen = await waitForStatus(panel, 'the new main to hear of the old one', ({ nodes }) =>
    nodes.some((node) => !node.is_self && Date.now() - Date.parse(node.last_seen_at ?? '') < 10_000),
  );
  expect(seen.nodes.filter((node) => node.is_main).map((node) => node.is_self)).toEqual([true]);
});

test('it may leave with its database, which then takes writes of its own and is fenced no more', async () => {
  const reply = await mainPanel.expectOk(
    mainPanel.post<{ told_main: boolean; sentence: string }>('/api/cluster/leave', { promote_database: true }),
  );
  expect(reply.told_main).toBe(true);
  await addSubscriber(mainPanel, 'on-its-own');
  expect(await subscribersOf(main)).toEqual(['on-its-own', 'on-the-old-main']);
  expect(await subscribersOf(secondary)).not.toContain('on-its-own');
  expect(readNodeFile(main).membership).toBeNull();
});
