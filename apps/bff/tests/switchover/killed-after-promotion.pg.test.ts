/**
 * Tests a planned change with `durability = sync` in which the new main's PostgreSQL is killed at the worst moment: it takes
 * writes already, and its panel does not know that yet. The former main then takes its role back, and nothing that a client
 * heard of may be missing there (docs/safety.md#promotion).
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { IN_CLEAR, makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { waitForStatus } from '../support/panel-status.ts';
import { startStatementGate, type StatementGate } from '../support/statement-gate.ts';
import { askToSwitch, expectNothingLost, startClients, waitForOperation } from '../support/switchovers.ts';

/** The panel's question whether pg_promote has ended. */
const hasEnded = /^SELECT pg_is_in_recovery\(\) AS in_recovery$/;

let pair: Pair;
let gate: StatementGate;

beforeAll(async () => {
  // The gate cannot pass on the handshake with which a panel checks its certificate.
  pair = await makePair({ writers: true, environment: IN_CLEAR });
  gate = await startStatementGate(pair.other.ports.postgres, hasEnded);
  const url = new URL(pair.other.postgres.url('proxpanel', '127.0.0.1'));
  url.port = String(gate.port);
  await pair.other.bff.restart({ DATABASE_URL: url.href });
}, 240_000);

afterAll(async () => {
  await pair.testbed.dispose();
  await gate[Symbol.asyncDispose]();
});

test('safety.md#promotion: with sync, a promotion that nobody has recorded acknowledges no write', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  expect(secondary.name).toBe(pair.other.name);
  const panel = panelOf(pair, main);
  await panel.expectOk(panel.patch('/api/cluster/settings', { durability: 'sync' }));
  await waitForStatus(panel, 'commits to wait for the secondary', ({ durability }) => durability?.state === 'sync');
  const writers = startClients(pair);
  try {
    await writers.waitForAcks(50);
    gate.reset(0);
    const id = await askToSwitch(pair, main);
    const clientsWait = "SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
    await waitFor(async () => !(await secondary.postgres.isInRecovery()), { describe: 'pg_promote to have ended' });
    await waitFor(
      async () =>
        writers.acks.some(({ server }) => server === secondary.name) ||
        (await secondary.postgres.query(clientsWait)).length > 0,
      { describe: 'a client to write on the new main' },
    );
    await secondary.postgres.kill();
    gate.reset(Infinity);
    // It comes up taking writes: the promotion has removed standby.signal.
    await secondary.postgres.start();
    expect(await waitForOperation(pair, main, id)).toMatchObject({ state: 'rolled_back' });
    await writers.waitForAck(monotonicMs(), { server: main.name });
    await expectNothingLost(main, writers);
  } finally {
    await writers.stop();
  }
}, 120_000);
