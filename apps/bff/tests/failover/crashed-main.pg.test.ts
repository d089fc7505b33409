/** A main without an arbiter whose PostgreSQL crashes, while no other server may take over. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { addSubscriber, readNodeFile, subscribersOf, waitForIdleMain, waitForStatus } from '../support/panel-status.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await makePair({ environment: { DB_DOWN_AFTER_MS: '1000' }, one: { environment: { RUN_SCRIPTS: 'true' } } });
}, 180_000);

afterAll(() => pair.testbed.dispose());

const promotions = () => readNodeFile(pair.one).membership?.promotions.length ?? 0;

async function resumesAfter(crash: () => Promise<void>): Promise<void> {
  const before = promotions();
  await crash();
  await waitFor(() => promotions() > before, { describe: 'main to promote itself again', deadlineMs: 60_000 });
  await waitForIdleMain(panelOf(pair, pair.one));
}

async function killBackend(): Promise<void> {
  await expect(pair.one.postgres.query("COPY (SELECT 1) TO PROGRAM 'kill -9 $PPID'")).rejects.toThrow(
    /onnection|ECONNRESET/,
  );
}

const standbyNames = async () =>
  (await pair.one.postgres.query<{ names: string }>("SELECT current_setting('synchronous_standby_names') AS names"))[0]
    ?.names;

test('safety.md#database-down: with failover off, a crashed PostgreSQL is started, and comes up read-only first', async () => {
  const { postgres } = pair.one;
  await waitUntilSettled(pair);
  await resumesAfter(async () => {
    // Otherwise the panel may start PostgreSQL first, and the file would vanish between its check and the start.
    await pair.one.bff.pause();
    await postgres.kill();
    await rm(join(postgres.dataDirectory, 'standby.signal'));
    pair.one.bff.resume();
  });
  await addSubscriber(panelOf(pair, pair.one), 'after-the-crash');
  expect((await waitUntilSettled(pair)).main).toBe(pair.one);
});

test('safety.md#backend-crash: main goes on while the secondary is off, but waits after a restart', async () => {
  const { one, other } = pair;
  const panel = panelOf(pair, one);
  await other.bff.stop();
  await other.postgres.stop();
  await resumesAfter(killBackend);
  await addSubscriber(panel, 'while-alone');
  await one.postgres.stop();
  await one.postgres.start();
  const { verdict } = await waitForStatus(panel, 'main to wait', (status) => status.verdict.code === 'main_waiting');
  expect(verdict.act?.code).toBe('claim_main');
  await other.postgres.start();
  await other.bff.start();
  await waitUntilSettled(pair);
  await expect.poll(() => subscribersOf(other), { timeout: 30_000 }).toContain('while-alone');
});

test('safety.md#backend-crash: commits go on waiting for the synchronous standby', async () => {
  const panel = panelOf(pair, pair.one);
  await panel.expectOk(panel.patch('/api/cluster/settings', { durability: 'sync' }));
  await waitFor(() => readNodeFile(pair.one).membership?.durability?.state === 'sync', { describe: 'sync' });
  const names = await standbyNames();
  expect(names).toContain('node_');
  await pair.other.bff.stop();
  await pair.other.postgres.stop();
  await resumesAfter(killBackend);
  expect(await standbyNames()).toBe(names);
});
