/** Tests role changes while the new main cannot finish a checkpoint (docs/safety.md#end-of-wal, docs/safety.md#durability). */
import { expect, test } from 'vitest';
import { arbiterOf, makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { pauseBackend } from '@proxpanel/testbed/pause-backend';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { addSubscriber, readNodeFile, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { promoteWhenLost, readOperation } from '../support/promotions.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

const backendsOf = ({ postgres }: TestServer, condition: string) =>
  postgres.query(`SELECT 1 FROM pg_stat_activity WHERE ${condition}`);
const IN_CHECKPOINT = "query = 'CHECKPOINT' AND state = 'active'";

/** Returns whether a commit waits while main's WAL sender is stopped. */
async function isCommitHeld(main: TestServer, username: string) {
  using sender = await pauseBackend(main.postgres, 'walsender');
  const seen = { isDone: false, isHeld: false };
  const insert = main.postgres.query('INSERT INTO subscribers (username) VALUES ($1)', [username]);
  const commit = insert.finally(() => (seen.isDone = true));
  const waiting = "wait_event = 'SyncRep' AND query LIKE 'INSERT INTO subscribers%'";
  while (!seen.isDone && !seen.isHeld) seen.isHeld = (await backendsOf(main, waiting)).length > 0;
  sender.resume();
  await commit;
  return seen.isHeld;
}

async function readRecordedState(pair: Pair) {
  const key = btoa(`/proxpanel/${readNodeFile(pair.one).membership?.cluster_id ?? ''}/durability`);
  const { kvs } = (await arbiterOf(pair).client.call('/v3/kv/range', { key })) as { kvs: [{ value: string }] };
  return (JSON.parse(atob(kvs[0].value)) as { state: string }).state;
}

/** The secondary's page shows the arbiter's record. */
async function waitForSync(pair: Pair) {
  const { main, secondary } = await waitUntilSettled(pair);
  for (const server of [main, secondary])
    await waitForStatus(panelOf(pair, server), 'sync', ({ durability }) => durability?.state === 'sync');
}

test('a switchover ends before the checkpoint, and sync is recorded only when commits wait', async () => {
  await using pair = await makePair({ arbiter: true, timers: 'long', environment: { DURABILITY: 'sync' } });
  const { one, other, onePanel, otherPanel } = pair;
  await waitForSync(pair);
  using checkpointer = await pauseBackend(other.postgres, 'checkpointer');
  expect(await waitForOperation(pair, one, await askToSwitch(pair, one))).toMatchObject({ state: 'completed' });
  await waitUntilSettled(pair);
  expect(await otherPanel.patch('/api/cluster/settings', { auto_rejoin: 'off' })).toMatchObject({ status: 200 });

  const senders = () => other.postgres.query('SELECT sync_state FROM pg_stat_replication');
  await expect.poll(senders).toEqual([{ sync_state: 'quorum' }]);
  expect(await isCommitHeld(other, 'alone')).toBe(false);
  expect(await readRecordedState(pair)).toBe('async');
  const known = await waitForStatus(otherPanel, 'a known state', ({ durability }) => durability?.state !== 'unknown');
  expect(known.durability?.state).toBe('degraded');
  // The secondary has the record of its last look at the arbiter.
  await waitForStatus(onePanel, 'degraded', ({ durability }) => durability?.state === 'degraded');
  expect(readNodeFile(other).membership?.durability?.state).not.toBe('sync');

  checkpointer.resume();
  await waitForSync(pair);
  expect(await isCommitHeld(other, 'on-both')).toBe(true);
}, 180_000);

test('a rewind and the next switchover wait for the checkpoint, while main takes writes', async () => {
  await using pair = await makePair();
  const { one: old, other: main, onePanel: oldPanel, otherPanel: mainPanel } = pair;
  using checkpointer = await pauseBackend(main.postgres, 'checkpointer');
  using _sender = await pauseBackend(old.postgres, 'walsender');
  await addSubscriber(oldPanel, 'only-on-the-old-main');
  await old.kill();
  await promoteWhenLost(mainPanel);
  await expect.poll(() => backendsOf(main, IN_CHECKPOINT), { message: "the panel's checkpoint" }).toHaveLength(1);
  await old.start();
  await waitForStatus(oldPanel, 'Rejoin', ({ divergence, actions }) => divergence !== null && actions.rejoin.allowed);
  const rejoin = await oldPanel.expectOk(oldPanel.post<{ script_path: string }>('/api/cluster/rejoin', {}));
  expect(readNodeFile(old).membership?.divergence?.code).toBe('past_fork');
  const script = old.run(['bash', rejoin.script_path], { timeoutMs: 120_000 });
  await waitFor(() => backendsOf(main, IN_CHECKPOINT), {
    describe: "the script's checkpoint beside the panel's",
    deadlineMs: 30_000,
    until: (backends) => backends.length === 2,
    summarise: () => readNodeFile(old).join_script?.phases,
  });
  await addSubscriber(mainPanel, 'during-the-rewind');
  checkpointer.resume();
  const { exitCode, stdout, stderr } = await script;
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toContain('rewinding from last common checkpoint');
  expect(stdout).not.toContain('[base_backup]');
  await waitUntilSettled(pair);
  await expect.poll(() => subscribersOf(old)).toEqual(['during-the-rewind']);

  using again = await pauseBackend(main.postgres, 'checkpointer');
  const id = await askToSwitch(pair, main, { confirm: 'DC1 Primary' });
  await expect.poll(() => backendsOf(main, IN_CHECKPOINT)).toHaveLength(1);
  const readCheck = async () => (await readOperation(mainPanel, id)).phases[0];
  // The record is written while the step already runs.
  await expect.poll(readCheck).not.toMatchObject({ state: 'pending' });
  await addSubscriber(mainPanel, 'during-the-check');
  expect(await readCheck()).toMatchObject({ name: 'check', state: 'running' });
  expect(await mainPanel.patch('/api/cluster/settings', { auto_rejoin: 'off' })).toMatchObject({
    headers: { 'retry-after': '1' },
    body: { code: 'BUSY', reasons: [{ code: 'operation_running' }] },
  });
  again.resume();
  expect(await waitForOperation(pair, main, id)).toMatchObject({ state: 'completed' });
  expect(await subscribersOf(old)).toEqual(['during-the-check', 'during-the-rewind']);
}, 180_000);
