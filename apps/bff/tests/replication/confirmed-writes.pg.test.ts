/** The reply to a write waits until the secondary has it (docs/api.md#confirmed-writes), with the default settings. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { pauseBackend } from '@proxpanel/testbed/pause-backend';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { cli } from '../support/command-line.ts';
import { findLostSales, startClerks, waitUntilRepliesWait } from '../support/confirmed-sales.ts';
import { importByApi } from '../support/imports.ts';
import { subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { meStatus, signIn } from '../support/sessions.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

const PASSWORD = 'a long password of a clerk';
let pair: Pair;

beforeAll(async () => {
  pair = await makePair({ timers: 'long', control: true, environment: { FORWARD_WRITES: 'true' } });
});
beforeEach(async () => waitUntilRepliesWait(pair, (await waitUntilSettled(pair)).main));
afterAll(() => pair.testbed.dispose());

const sell = (username: string, headers = {}, panel = pair.onePanel) =>
  panel.post('/api/subscribers', { username }, { headers, timeoutMs: 60_000 });

/** Waits until somebody on main has asked three times how far the secondary is. */
async function untilPolled(): Promise<void> {
  const polls = new Set<string>();
  const now = new Date();
  const sql = `SELECT max(query_start)::text AS at FROM pg_stat_activity
    WHERE query LIKE '%flush_lsn::text AS flushed%' AND pid <> pg_backend_pid() AND query_start > $1 HAVING count(*) > 0`;
  const count = async () => {
    for (const { at } of await pair.one.postgres.query<{ at: string }>(sql, [now])) polls.add(at);
    return polls.size >= 3;
  };
  await waitFor(count, { describe: 'a reply to wait', intervalMs: 20 });
}

/** Expects that the write is answered only after the secondary goes on. */
async function expectToWait<Reply>(write: () => Promise<Reply>, meanwhile?: () => Promise<void>): Promise<Reply> {
  using receiver = await pauseBackend(pair.other.postgres, 'walreceiver');
  let isAnswered = false;
  const reply = write().finally(() => (isAnswered = true));
  await untilPolled();
  await meanwhile?.();
  expect(isAnswered).toBe(false);
  receiver.resume();
  return await reply;
}

test('a sale waits, also through the secondary', async () => {
  expect(await expectToWait(() => sell('amal'))).toMatchObject({ status: 201 });
  expect(await expectToWait(() => sell('badr', {}, pair.otherPanel))).toMatchObject({ status: 201 });
});

test('the repeat of a sale whose caller has left waits too, and holds no lock', async () => {
  const headers = { 'idempotency-key': 'sale of dana' };
  const hasLeft = Promise.withResolvers<void>();
  const repeat = async () => {
    const first = pair.onePanel.post('/api/subscribers', { username: 'dana' }, { headers, timeoutMs: 1_000 });
    await expect(first.finally(hasLeft.resolve)).rejects.toThrow('timeout');
    return sell('dana', headers);
  };
  const reply = await expectToWait(repeat, async () => {
    await hasLeft.promise;
    await pair.one.postgres.query("SET lock_timeout = '2s'; UPDATE subscribers SET note = 'free'");
    await untilPolled();
  });
  expect([reply.status, reply.headers['idempotent-replayed']]).toEqual([201, 'true']);
});

test('an import waits before it says "imported", by API and by command', async () => {
  const report = await expectToWait(() => importByApi(pair.onePanel, 'username,password\nhadi,secret\n'));
  expect(report).toMatchObject({ outcome: 'imported' });
  const file = join(pair.one.directory, 'subscribers.csv');
  await writeFile(file, 'username,password\nlina,secret\n');
  expect(await expectToWait(() => cli(pair.one, 'import', file))).toMatchObject({ exitCode: 0 });
});

test('a disabled person is refused before the reply waits, and sign-ins go on', async () => {
  const own = { own_password: pair.one.adminPassword };
  const person = { username: 'rana', role: 'viewer', password: PASSWORD, ...own };
  await pair.onePanel.expectOk(pair.onePanel.post('/api/people', person));
  const session = await signIn(pair.one, 'rana', PASSWORD);
  const disable = () => pair.onePanel.patch('/api/people/rana', { is_active: false, ...own });
  const reply = await expectToWait(disable, async () => {
    expect(await meStatus(pair.one, session)).toBe(401);
    await signIn(pair.one);
  });
  expect(reply.status).toBe(200);
});

test('a command waits while the panel is stopped', async () => {
  await pair.one.bff.stop();
  const enabled = await expectToWait(() => cli(pair.one, 'user', 'enable', 'rana'));
  await pair.one.bff.start();
  expect(enabled).toMatchObject({ exitCode: 0, stdout: 'rana can sign in again.' });
});

test('main goes on alone beside a secondary that hangs, and a token is shown meanwhile', async () => {
  using _receiver = await pauseBackend(pair.other.postgres, 'walreceiver');
  const wanted = { name: 'billing', scopes: ['panel'], own_password: pair.one.adminPassword };
  const sale = sell('maya');
  const first = await Promise.race([sale, pair.onePanel.post('/api/cluster/tokens', wanted)]);
  expect(first.body).toHaveProperty('token');
  expect([(await sale).status, (await sell('nour')).status]).toEqual([201, 201]);
});

test('if main is shut during the wait, the outcome is unknown, also without a key', async () => {
  await pair.onePanel.expectOk(pair.onePanel.patch('/api/cluster/settings', { forward_writes: false }));
  {
    using _receiver = await pauseBackend(pair.other.postgres, 'walreceiver');
    const replies = Promise.all([sell('omar'), importByApi(pair.onePanel, 'username,password\nsami,secret\n')]);
    const committed = "SELECT FROM subscribers WHERE username IN ('omar', 'sami')";
    await waitFor(async () => (await pair.one.postgres.query(committed)).length === 2, { describe: 'both commits' });
    await pair.one.postgres.kill();
    expect(await replies).toMatchObject([
      { status: 504, body: { code: 'OUTCOME_UNKNOWN' } },
      { type: 'fault', code: 'OUTCOME_UNKNOWN' },
    ]);
  }
  await pair.one.postgres.start();
});

test('a switchover does not wait for a reply, which succeeds with the grant', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const panel = panelOf(pair, main);
  await waitForStatus(panel, 'a switchover to be offered', ({ promote }) => promote.allowed);
  using receiver = await pauseBackend(secondary.postgres, 'walreceiver');
  const sale = sell('tala', {}, panel);
  await waitFor(async () => (await subscribersOf(main)).includes('tala'), { describe: 'the commit' });
  const asked = panel.post<{ operation_id: string }>('/api/cluster/promote', { mode: 'switchover' });
  const { operation_id: id } = await panel.expectOk(asked);
  await waitFor(() => main.postgres.isInRecovery().catch(() => true), { describe: 'main to stop' });
  receiver.resume();
  expect((await sale).status).toBe(201);
  expect(await waitForOperation(pair, main, id)).toMatchObject({ state: 'completed' });
  expect(await subscribersOf(secondary)).toContain('tala');
});

test('switchovers leave no committed sale with an unknown outcome, and lose none', async () => {
  const clerks = startClerks(pair);
  try {
    for (let round = 0; round < 2; round += 1) {
      const { main } = await waitUntilSettled(pair);
      await clerks.waitForAcks(20);
      expect(await waitForOperation(pair, main, await askToSwitch(pair, main))).toMatchObject({ state: 'completed' });
    }
    await clerks.waitForAcks(20);
  } finally {
    await clerks.stop();
  }
  expect(Object.keys(clerks.outcomes)).not.toContain('504 OUTCOME_UNKNOWN');
  expect(await findLostSales(clerks, (await waitUntilSettled(pair)).main)).toEqual([]);
});
