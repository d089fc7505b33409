/**
 * Tests programs that use the database through PgBouncer, while main changes (docs/load-balancers.md#pgbouncer).
 *
 * @module-tag long
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { waitForStatus } from './support/panel-status.ts';
import { startInserting, startPgbouncer, type Rows } from './support/pgbouncer.ts';
import { askToSwitch, waitForOperation } from './support/switchovers.ts';

const login = { user: 'reports', password: 'of-the-reports' };

let pair: Pair;
let port: number;

beforeAll(async () => {
  pair = await makePair({
    environment: { AUTO_FAILOVER: 'true', FAILOVER_AFTER_MS: '3000', DB_DOWN_AFTER_MS: '60000' },
  });
  const { main } = await waitUntilSettled(pair);
  await main.postgres.query(
    `CREATE ROLE ${login.user} LOGIN PASSWORD '${login.password}'; CREATE TABLE reported (id text PRIMARY KEY);
     GRANT ALL ON reported TO ${login.user}`,
  );
  port = await startPgbouncer(pair.testbed, [pair.one, pair.other], login);
}, 240_000);

afterAll(() => pair.testbed[Symbol.asyncDispose]());

async function moreRows({ acknowledged }: Rows): Promise<void> {
  const before = acknowledged.length;
  await waitFor(() => acknowledged.length - before, {
    describe: 'rows through PgBouncer',
    deadlineMs: 60_000,
    until: (count) => count >= 20,
  });
}

async function expectAllOn(server: TestServer, { acknowledged }: Rows): Promise<void> {
  const rows = await server.postgres.query<{ id: string }>('SELECT id FROM reported');
  const there = new Set(rows.map(({ id }) => id));
  expect(acknowledged.filter((id) => !there.has(id))).toEqual([]);
}

test('a planned change: the rows go to the new main, and none is lost', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const rows = startInserting(port, login, 'reported', 'planned');
  try {
    await moreRows(rows);
    const operation = await waitForOperation(pair, main, await askToSwitch(pair, main));
    expect(operation.state, JSON.stringify(operation)).toBe('completed');
    await moreRows(rows);
  } finally {
    await rows.stop();
  }
  await expectAllOn(secondary, rows);
});

test('main is killed: the rows go to the server that takes over, also when the old main is back', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await main.kill();
  const rows = startInserting(port, login, 'reported', 'killed');
  try {
    await moreRows(rows);
    await main.start();
    // Its WAL may end with a record that the new main lacks. Then it stays read-only, and follows only after a repair.
    await waitForStatus(
      await panelOf(pair, main).signIn(),
      'the old main to know that it is not main',
      ({ server }) => server.role === 'secondary' && server.effective_role === 'secondary',
    );
    await moreRows(rows);
  } finally {
    await rows.stop();
  }
  await expectAllOn(secondary, rows);
});
