/**
 * Main's PostgreSQL dies while its panel lives. Main permits the promotion at once (the grant), and the secondary takes over
 * by itself (docs/safety.md#database-down).
 */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findOverlap } from '@proxpanel/testbed/ha/evaluate';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { rejoin } from '@proxpanel/testbed/ha/repair';
import { pauseBackend } from '@proxpanel/testbed/pause-backend';
import { findPostmaster } from '@proxpanel/testbed/postmaster';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { cli, paste } from '../support/command-line.ts';
import { readNodeFile, readStatus, waitForStatus } from '../support/panel-status.ts';
import { eventTypesOf } from '../support/promotions.ts';
import { startClients } from '../support/switchovers.ts';
import { waitUntilProtected } from '../support/protection.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await makePair({
    environment: { AUTO_FAILOVER: 'true', DB_DOWN_AFTER_MS: '1000', FAILOVER_AFTER_MS: '120000' },
    writers: true,
  });
}, 240_000);

afterAll(() => pair.testbed.dispose());

test('a slow restart by the command of the page leaves main main, and gives it no variable of root', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const panel = panelOf(pair, main);
  const term = readNodeFile(main).membership?.term;
  await main.postgres.query('ALTER SYSTEM SET max_files_per_process = 900');
  await main.postgres.query('SELECT pg_reload_conf()');
  const { database } = await waitForStatus(panel, 'the restart', (now) => now.database.restart_command !== null);
  await waitUntilProtected([pair.onePanel, pair.otherPanel], { deadlineMs: 45_000 });
  // PostgreSQL's stop waits for this process. So the restart lasts until main has decided what it does about it.
  using slow = await pauseBackend(main.postgres, 'background writer');
  const loggedBefore = main.bff.readLog().length;
  const pasted = paste(main, database.restart_command ?? 'false', { PGPASSWORD: 'of root' });
  await waitFor(() => main.bff.readLog().slice(loggedBefore), {
    describe: 'main to decide about its PostgreSQL, which is down',
    deadlineMs: 60_000,
    until: (log) => /"rules":\[2[67]\b/.test(log),
  });
  slow.resume();
  const { exitCode, stderr } = await pasted;
  expect(exitCode, stderr).toBe(0);
  expect((await waitUntilSettled(pair)).main.name).toBe(main.name);
  expect(readNodeFile(secondary).membership).toMatchObject({ term, last_failover: null });
  const after = await readStatus(panel);
  expect(after.database.pending_restart).toEqual([]);
  expect(after.events.map(({ type }) => type)).toEqual(expect.arrayContaining(['hold_set', 'hold_ended']));
  const pid = findPostmaster(main.postgres.dataDirectory)?.pid;
  expect(readFileSync(`/proc/${String(pid)}/environ`, 'utf8')).not.toContain('PGPASSWORD');
});

test('safety.md#database-down: main writes the grant and hands over, and comes back as a standby', async () => {
  const before = await waitUntilSettled(pair);
  const writers = startClients(pair);
  const beganMs = monotonicMs();
  try {
    await writers.waitForAcks(100);
    // A kill under writes loses rows now and then. Make sure that it does, so that every run takes the same way.
    using _sender = await pauseBackend(before.main.postgres, 'walsender');
    await before.main.postgres.query("INSERT INTO written.rows VALUES ('never sent')");
    await before.main.postgres.kill();
    await writers.waitForAck(monotonicMs(), { server: before.secondary.name });
    await waitFor(() => readNodeFile(before.main).membership, {
      describe: 'the old main to know its new one',
      until: (membership) => membership?.main_node_id !== membership?.node_id && membership?.handover == null,
    });
  } finally {
    await writers.stop();
  }
  expect(findOverlap(writers.acks, beganMs)).toEqual({ seconds: 0, overlapMs: 0, rows: 0 });
  // This failover blocks the next automatic one for an hour, or until an admin acknowledges it. So node.json must have it.
  // PostgreSQL takes writes a moment before that, and the panel allows writes after it.
  const taken = await waitFor(() => readNodeFile(before.secondary).membership, {
    describe: 'the new main to remember its failover',
    until: (membership) => membership?.last_failover != null,
  });
  expect(taken.main_node_id).toBe(taken.node_id);
  expect(taken.last_failover).toMatchObject({ term: taken.term, acknowledged: false });
  expect(await eventTypesOf(before.secondary)).toContain('failover_completed');
  await before.main.postgres.start();
  expect(await before.main.postgres.isInRecovery()).toBe(true);
  const panel = panelOf(pair, before.main);
  await waitForStatus(panel, 'the divergence', ({ divergence }) => divergence !== null);
  // On loopback, the old main connects from another address than its own. Main admits that one only after its promotion.
  const rule = "SELECT FROM pg_hba_file_rules WHERE '+replicator' = ANY (user_name) AND address = '127.0.0.1'";
  await waitFor(() => before.secondary.postgres.query(rule), {
    describe: 'the new main to admit the old one',
    until: (rules) => rules.length > 0,
  });
  await rejoin({ server: before.main, panel });
});

test('rows of a table that the panel does not know lead the verdict, until an admin gives them up', async () => {
  const panel = panelOf(pair, (await waitUntilSettled(pair)).main);
  const { verdict } = await waitForStatus(
    panel,
    'the missing rows, and the checklist',
    (now) => now.verdict.code === 'rows_missing' && now.verdict.also.some(({ code }) => code === 'took_over'),
  );
  const tookOver = verdict.also.find(({ code }) => code === 'took_over');
  const checklist = `/api/cluster/checklists/${String(tookOver?.params['promotion_id'])}`;
  await panel.expectOk(panel.patch(checklist, { keys: ['kept_rows'], state: 'waived', reason: 'Only test rows' }));
  const { lists } = await panel.expectOk(panel.get<{ lists: { id: string }[] }>('/api/cluster/lost-rows'));
  for (const { id } of lists)
    await panel.expectOk(panel.post(`/api/cluster/lost-rows/${id}/given-up`, { number: 'all' }));
  await waitForStatus(panel, 'the rows to be given up', (now) => now.verdict.code !== 'rows_missing');
});

test('while the failover blocks the next one, `status` does not end with 0, and the doctor warns', async () => {
  const { main } = await waitUntilSettled(pair);
  await waitForStatus(panelOf(pair, main), 'only the failover to be left', ({ verdict, nodes, indicators }) => {
    const isWell = nodes.every(({ status }) => status === 'online') && indicators.every(({ ok }) => ok !== false);
    return isWell && verdict.code === 'failover_unseen';
  });
  const { exitCode, stdout } = await cli(main, 'status');
  expect(exitCode, stdout).toBe(1);
  expect((await cli(main, 'doctor')).stdout).toMatch(/^WARNING verdict /m);
});
