/** The WAL for an absent secondary nearly fills main's real disk (docs/safety.md#absent-members). */
import { statfs } from 'node:fs/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makePerishableDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { addSubscriber, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { runScript } from '../support/scripts.ts';

let pair: Pair;

beforeAll(async () => {
  // Main always keeps 1 GB of WAL. Without recycling, the WAL that it gives up shows as free space.
  const postgresSettings = { wal_recycle: 'off', max_slot_wal_keep_size: '50GB' };
  pair = await makePair({
    postgresSettings,
    prepare: async ({ workspace }) => void (await makePerishableDisk(workspace, 'one', 1_900)),
  });
}, 240_000);

afterAll(() => pair.testbed.dispose());

async function freeBytes(): Promise<number> {
  const { bavail, bsize } = await statfs(pair.one.postgres.dataDirectory);
  return bavail * bsize;
}

const writeSegment = () => pair.one.postgres.query("SELECT pg_logical_emit_message(false, '', ''), pg_switch_wal()");
const keepsWal = async () =>
  (await pair.one.postgres.query('SELECT FROM pg_replication_slots WHERE restart_lsn IS NOT NULL')).length > 0;
const waitForNotice = (wanted: string) =>
  waitForStatus(panelOf(pair, pair.one), wanted, ({ notices }) => notices.some(({ code }) => code === wanted));

async function fillUntilReleased(): Promise<void> {
  while ((await freeBytes()) > 150_000_000 && (await keepsWal())) {
    await writeSegment();
    // Removes the WAL from before the absence, so that only the slot fills the disk.
    await pair.one.postgres.query('CHECKPOINT');
  }
  await waitForNotice('slot_released');
  await waitFor(freeBytes, { describe: 'the space to be free', until: (bytes) => bytes > 500_000_000 });
}

/** Returns what the script printed. */
async function rejoin(username: string): Promise<string> {
  const panel = panelOf(pair, pair.other);
  const script = await panel.expectOk(panel.post<{ script_path: string }>('/api/cluster/rejoin', {}));
  const { exitCode, output } = await runScript(pair.other, script.script_path);
  expect(exitCode, output).toBe(0);
  await waitUntilSettled(pair);
  await addSubscriber(panelOf(pair, pair.one), username);
  await waitFor(() => subscribersOf(pair.other), { describe: username, until: (rows) => rows.includes(username) });
  return output;
}

test('main warns, gives up the slot and keeps sync; the secondary returns by a clone', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const mainPanel = panelOf(pair, main);
  await mainPanel.expectOk(mainPanel.patch('/api/cluster/settings', { durability: 'sync' }));
  await waitForStatus(mainPanel, 'sync', ({ durability }) => durability?.state === 'sync');
  const settings = () =>
    main.postgres.query(
      "SELECT setting FROM pg_settings WHERE name IN ('synchronous_standby_names', 'max_slot_wal_keep_size')",
    );
  const before = await settings();
  await secondary.kill();
  while ((await freeBytes()) > 1_100_000_000) await writeSegment();
  await waitForNotice('slot_keeps_wal');
  expect(await keepsWal()).toBe(true);
  await fillUntilReleased();
  expect(await settings()).toEqual(before);
  await waitForStatus(mainPanel, 'the event', ({ events }) => events.some(({ details }) => 'released_slot' in details));
  expect(await keepsWal()).toBe(false);

  await secondary.start();
  await waitForStatus(panelOf(pair, secondary), 'the offer', ({ actions }) => actions.rejoin.allowed);
  expect(await rejoin('after-the-clone')).not.toContain('[rewind]');
  await mainPanel.expectOk(mainPanel.patch('/api/cluster/settings', { durability: 'async' }));
}, 240_000);

test(
  'a secondary that was promoted meanwhile lists its own rows before the clone',
  { tags: 'long', timeout: 240_000 },
  async () => {
    const { main, secondary } = await waitUntilSettled(pair);
    const panel = panelOf(pair, secondary);
    await addSubscriber(panelOf(pair, main), 'on-both');
    await expect.poll(() => subscribersOf(secondary)).toContain('on-both');
    await secondary.kill();
    await fillUntilReleased();
    await addSubscriber(panelOf(pair, main), 'while-away');
    await secondary.postgres.start();
    await secondary.postgres.query('SELECT pg_promote()');
    await secondary.postgres.query(
      "SET synchronous_commit = local; UPDATE subscribers SET username = 'only-here' WHERE username = 'on-both'",
    );
    await secondary.start();
    await waitForStatus(panel, 'the divergence', ({ divergence }) => divergence !== null);
    await rejoin('after-the-repair');
    expect(await panel.expectOk(panel.get('/api/cluster/lost-rows'))).toMatchObject({
      lists: [
        { tables: expect.arrayContaining([expect.objectContaining({ name: 'subscribers', changed: 1 })]) as unknown },
      ],
    });
    expect(main.postgres.readLog()).not.toContain('No space left');
  },
);
