/**
 * Promotes the secondary while main is alive. Main stops taking writes first, no client gets a 500, and main keeps every row
 * that it acknowledged. At no moment do two servers take writes (docs/api.md#read-only-servers,
 * docs/safety.md#shutting-main, docs/safety.md#guard).
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { startWriters, type Writers } from '@proxpanel/testbed/ha/writers';
import { INSISTS_ON_WRITING, intoTable, throughPanel } from '@proxpanel/testbed/ha/write-targets';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair } from '@proxpanel/testbed/pair';
import { expectRefusal, readNodeFile, readStatus, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { promote, readPromotionRows, writableServers } from '../support/promotions.ts';

let testbed: Testbed;
let main: TestServer;
let secondary: TestServer;
let mainPanel: PanelClient;
let panel: PanelClient;
let operation: Operation;
let byPanel: Writers;
let onMain: Writers;
let onSecondary: Writers;

function startDirectWriter({ name, postgres }: TestServer): Writers {
  const config = {
    connectionString: postgres.url('proxpanel', '127.0.0.1'),
    query_timeout: 5_000,
    ...INSISTS_ON_WRITING,
  };
  return startWriters({ targets: [intoTable(name, config, 'written')], prefix: name });
}

beforeAll(async () => {
  ({
    testbed,
    one: main,
    other: secondary,
    onePanel: mainPanel,
    otherPanel: panel,
  } = await makePair({ timers: 'long' }));

  await main.postgres.query('CREATE TABLE written (id text PRIMARY KEY)');
  await waitFor(() => secondary.postgres.query("SELECT 1 FROM pg_class WHERE relname = 'written'"), {
    describe: 'the table to arrive',
    until: (rows) => rows.length === 1,
  });
  byPanel = startWriters({ targets: [throughPanel(main.name, mainPanel)], clients: 8, prefix: 'hammer' });
  onMain = startDirectWriter(main);
  onSecondary = startDirectWriter(secondary);
  try {
    await waitFor(() => byPanel.acks.length >= 20 && onMain.acks.length >= 50, {
      describe: 'the writers to write',
    });
    // Before the promotion only main takes writes.
    expect(onSecondary.acks).toHaveLength(0);
    operation = await promote(panel, { confirm: 'DC2 Standby' });
    await waitFor(() => onSecondary.acks.length >= 50, { describe: 'the new main to take writes' });
    // Wait for 50 refusals: if the old main still took writes, it would have accepted one of these requests.
    await waitFor(() => (byPanel.outcomes['503 READ_ONLY'] ?? 0) >= 50, {
      describe: 'the old main to refuse',
    });
  } finally {
    await Promise.all([byPanel.stop(), onMain.stop(), onSecondary.stop()]);
  }
}, 240_000);

afterAll(() => testbed.dispose());

test('main is shut before the other is promoted, and the operation says so', async () => {
  expect(operation.state, JSON.stringify(operation)).toBe('completed');
  const fenced = operation.phases.find(({ name }) => name === 'fence_main');
  expect(fenced?.state).toBe('completed');
  expect(fenced?.detail).toMatch(/shut/);
  expect(await readPromotionRows(secondary)).toMatchObject([{ term: 2 }]);
});

test('never two writable servers: the old main’s last acknowledgement comes before the new main’s first', async () => {
  const lastOnMain = onMain.acks.at(-1);
  const firstOnSecondary = onSecondary.acks[0];
  expect(lastOnMain).toBeDefined();
  // The old main acknowledged its last row before the client heard of it. The new main acknowledged its first row after the
  // client sent it. So these two times prove the order.
  expect(lastOnMain?.sentMs).toBeLessThan(firstOnSecondary?.sentMs ?? 0);
  expect(lastOnMain?.heardMs).toBeLessThan(firstOnSecondary?.heardMs ?? 0);
  expect(await writableServers(main, secondary)).toEqual(['other (main)']);
});

test('writes that race the fence get 201, 503, an unknown outcome or no answer, and never a 500', () => {
  const odd = Object.keys(byPanel.outcomes).filter(
    (answer) => !/^(acknowledged|503 .+|504 OUTCOME_UNKNOWN|409 .+|no answer)$/.test(answer),
  );
  expect(odd).toEqual([]);
  expect(byPanel.outcomes['503 READ_ONLY']).toBeGreaterThan(0);
});

test('every row that the old main acknowledged, by the panel or directly, is in its database still', async () => {
  const subscribers = new Set(await subscribersOf(main));
  expect(byPanel.ids.filter((name) => !subscribers.has(name))).toEqual([]);
  const rows = await main.postgres.query<{ id: string }>('SELECT id FROM written');
  const written = new Set(rows.map(({ id }) => id));
  expect(onMain.acks.filter(({ id }) => !written.has(id))).toEqual([]);
});

test('the fenced main refuses writes by the panel with where main is, and by SQL even when asked for READ WRITE', async () => {
  const reply = await mainPanel.post('/api/subscribers', { username: 'too-late' });
  expectRefusal(reply, 'READ_ONLY', 'secondary server is read-only');
  expect(reply.headers['retry-after']).toMatch(/^[0-9]+$/);
  expect(reply.headers['x-main-server']).toBe(secondary.url);
  expect(await main.postgres.isInRecovery()).toBe(true);
  await expect(
    main.postgres.query("BEGIN; SET TRANSACTION READ WRITE; INSERT INTO written VALUES ('too-late'); COMMIT"),
  ).rejects.toMatchObject({ code: expect.stringMatching(/^(25006|0A000|55000|25001)$/) });
  // The old main still answers reads (docs/api.md#read-only-servers).
  expect((await mainPanel.get('/api/subscribers')).status).toBe(200);
});

test('the fenced main says so on its page and to the load balancers, and follows or says why it must not', async () => {
  // Under load the old main may or may not have sent all its WAL before the fence. The comparison (docs/safety.md#standings)
  // decides whether it follows the new main or has diverged.
  const status = await waitForStatus(
    mainPanel,
    'the fence on its page, and what became of it',
    ({ nodes, events, divergence }) =>
      events.some(({ type }) => type === 'main_fenced') &&
      (divergence !== null || nodes.some((node) => node.is_self && node.wal.state === 'streaming')),
    90_000,
  );
  expect(status.server.effective_role).toBe('secondary');
  expect(status.writes.allowed).toBe(false);
  expect(status.events.filter(({ type }) => type === 'main_fenced')).toMatchObject([
    { severity: 'critical', details: { own_term: 1, met_term: 2 } },
  ]);
  // The old main was fenced before the promotion, so there were never two mains to report.
  expect(status.events.map(({ type }) => type)).not.toContain('split_brain_detected');
  expect((await mainPanel.get('/primary')).status).toBe(503);
  expect((await mainPanel.get('/read-write')).status).toBe(503);
  expect(readNodeFile(main).membership).toMatchObject({ term: 2 });
  // The old main's database is still read-only: a fence must not end by itself.
  expect((await readStatus(mainPanel)).database.state).toBe('recovery');
});
