/**
 * Tests programs that use the database through PgBouncer, while main changes (docs/load-balancers.md#pgbouncer).
 *
 * @module-tag long
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startWriters, type Writers } from '@proxpanel/testbed/ha/writers';
import { intoTable } from '@proxpanel/testbed/ha/write-targets';
import type { TestServer } from '@proxpanel/testbed/server';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { waitForStatus } from '../support/panel-status.ts';
import { startPgbouncer } from '../support/pgbouncer.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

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

function startInserting(prefix: string): Writers {
  const config = { host: '127.0.0.1', port, ...login, database: 'proxpanel', query_timeout: 5_000 };
  return startWriters({ targets: [intoTable('PgBouncer', config, 'reported')], prefix });
}

async function expectAllOn(server: TestServer, { ids }: Writers): Promise<void> {
  const rows = await server.postgres.query<{ id: string }>('SELECT id FROM reported');
  const there = new Set(rows.map(({ id }) => id));
  expect(ids.filter((id) => !there.has(id))).toEqual([]);
}

test('a planned change: the rows go to the new main, and none is lost', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const rows = startInserting('planned');
  try {
    await rows.waitForAcks(20);
    const operation = await waitForOperation(pair, main, await askToSwitch(pair, main));
    expect(operation.state, JSON.stringify(operation)).toBe('completed');
    await rows.waitForAcks(20);
  } finally {
    await rows.stop();
  }
  await expectAllOn(secondary, rows);
});

test('main is killed: the rows go to the server that takes over, also when the old main is back', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await main.kill();
  const rows = startInserting('killed');
  try {
    await rows.waitForAcks(20);
    await main.start();
    // Its WAL may end with a record that the new main lacks. Then it stays read-only, and follows only after a repair.
    await waitForStatus(
      await panelOf(pair, main).signIn(),
      'the old main to know that it is not main',
      ({ server }) => server.role === 'secondary' && server.effective_role === 'secondary',
    );
    await rows.waitForAcks(20);
  } finally {
    await rows.stop();
  }
  await expectAllOn(secondary, rows);
});
