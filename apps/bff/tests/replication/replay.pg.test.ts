/**
 * Tests a secondary whose replay has stopped (docs/safety.md#replay). Both pages tell the cause. Main refuses a planned
 * change before it stops its writes. The panel repairs what it may.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import {
  addSubscriber,
  expectRefusal,
  readNodeFile,
  readStatus,
  subscribersOf,
  waitForIdleMain,
  waitForStatus,
} from '../support/panel-status.ts';
import { askToPromote, promoteWhenLost, settingOf } from '../support/promotions.ts';

let pair: Pair;
/** The roles at the time when main's setting was raised. */
let raised: Record<'main' | 'secondary', TestServer>;

beforeAll(async () => {
  pair = await makePair();
}, 240_000);

afterAll(() => pair.testbed.dispose());

const setting = 'max_locks_per_transaction';

/** Raises the setting on main, as an admin may do who does not know that the standby needs the higher value first. */
async function raiseOn(main: TestServer, value: number): Promise<void> {
  await main.postgres.query(`ALTER SYSTEM SET ${setting} = ${String(value)}`);
  await main.postgres.stop();
  await main.postgres.start();
  await waitFor(() => main.postgres.isInRecovery(), {
    describe: 'main to promote itself again',
    until: (inRecovery) => !inRecovery,
  });
  await waitForIdleMain(panelOf(pair, main));
}

/**
 * Expects that both pages tell the cause, that the panel refuses a planned change because of it, and that main goes on
 * unchanged.
 */
async function expectToldAndRefused(
  { main, secondary }: Record<'main' | 'secondary', TestServer>,
  { code, words, remedy }: { code: string; words: RegExp; remedy: RegExp },
): Promise<void> {
  for (const server of [secondary, main]) {
    const { notices, promote } = await waitForStatus(
      panelOf(pair, server),
      `${server.name} to tell of ${code}`,
      (status) => status.notices.some((notice) => notice.code === code) && status.promote.mode === 'switchover',
    );
    const notice = notices.find((each) => each.code === code);
    expect(notice?.sentence).toMatch(words);
    // eslint-disable-next-line vitest/no-conditional-expect -- the command is for the secondary
    if (server === secondary) expect(notice?.command).toMatch(remedy);
    expect(promote.allowed).toBe(false);
    expect(promote.reasons.map((reason) => reason.code)).toContain(code);
  }
  const { term } = readNodeFile(main).membership ?? {};
  expectRefusal(await askToPromote(panelOf(pair, main), { mode: 'switchover' }), 'BLOCKED', words);
  await addSubscriber(panelOf(pair, main), `while-${code}`);
  expect(readNodeFile(main).membership).toMatchObject({ term, handover: null });
  expect((await readStatus(panelOf(pair, main))).writes.allowed).toBe(true);
}

/**
 * Kills main's panel first, so that it does not react. The fast stop of PostgreSQL then sends all of main's WAL to the
 * secondary.
 */
async function lose(main: TestServer): Promise<void> {
  await main.bff.kill();
  await main.postgres.stop();
}

test('safety.md#replay: both pages say so, and a planned change is refused before main is shut', async () => {
  const roles = await waitUntilSettled(pair);
  await roles.secondary.postgres.query('SELECT pg_wal_replay_pause()');
  await expectToldAndRefused(roles, {
    code: 'replay_paused',
    words: /somebody has paused that/,
    remedy: /pg_wal_replay_resume/,
  });
});

test('safety.md#replay: an emergency resumes it, and every row that was received is there', async () => {
  const [main, secondary] = [pair.one, pair.other];
  await addSubscriber(panelOf(pair, main), 'received-while-paused');
  await lose(main);
  expect(await subscribersOf(secondary)).not.toContain('received-while-paused');
  const { promote } = await waitForStatus(
    panelOf(pair, secondary),
    'the emergency to be offered',
    (status) => status.promote.mode === 'emergency' && status.promote.allowed,
  );
  expect(promote.warnings.map(({ code }) => code)).toContain('replay_paused');
  await promoteWhenLost(panelOf(pair, secondary));
  expect(await subscribersOf(secondary)).toContain('received-while-paused');
  await main.start();
  await waitUntilSettled(pair);
});

test(
  'safety.md#replay: a setting raised on main alone is told with both values, and main is not shut',
  { tags: 'long' },
  async () => {
    raised = await waitUntilSettled(pair);
    await raiseOn(raised.main, 80);
    await expectToldAndRefused(raised, {
      code: 'replay_cannot_end',
      words: /max_locks_per_transaction is 64 here and 80 on main/,
      remedy: /ALTER SYSTEM SET max_locks_per_transaction = 80.* restart$/,
    });
  },
);

test(
  'safety.md#replay: with main dead and no control it is refused, and the last PostgreSQL runs on',
  { tags: 'long' },
  async () => {
    const { main, secondary } = raised;
    await lose(main);
    const panel = panelOf(pair, secondary);
    const { promote } = await waitForStatus(panel, 'main to be lost', (status) => status.promote.mode === 'emergency');
    expect(promote).toMatchObject({ allowed: false });
    const confirm = readNodeFile(secondary).membership?.display_name;
    const refused = await askToPromote(panel, { confirm });
    expectRefusal(refused, 'BLOCKED', /64 here and 80 on main/, /Run this here: .* restart$/);
    expect(await secondary.postgres.isInRecovery()).toBe(true);
    expect(readNodeFile(secondary).membership?.main_node_id).toBe(readNodeFile(main).membership?.node_id);
  },
);

test(
  "safety.md#replay: with control it is restarted with main's value, and can be promoted",
  { tags: 'long' },
  async () => {
    const { main, secondary } = raised;
    await secondary.bff.restart({ RUN_SCRIPTS: 'true' });
    await waitFor(() => settingOf(secondary, setting).catch(String), {
      describe: "the secondary to run with main's value",
      deadlineMs: 60_000,
      until: (value) => value === '80',
    });
    await promoteWhenLost(panelOf(pair, secondary));
    expect(await subscribersOf(secondary)).toContain('while-replay_cannot_end');
    await main.start();
    await waitUntilSettled(pair);
    expect(readNodeFile(secondary).restarting_postgres_since).toBeNull();
  },
);
