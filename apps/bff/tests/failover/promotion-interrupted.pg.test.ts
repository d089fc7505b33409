/**
 * Kills the candidate's panel in the middle of a promotion and starts it again. The promotion goes on, or says that it
 * failed, and in the end there is one main (docs/safety.md#promotion: every step may be repeated;
 * docs/safety.md#being-main). SIGSTOP pauses a process, so that the panel dies at a known moment.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { pauseBackend, pauseUntilResumed, type Paused } from '@proxpanel/testbed/pause-backend';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, type Pair, panelOf, waitUntilSettled } from '@proxpanel/testbed/pair';
import { killQuietly } from '@proxpanel/testbed/kill-quietly';
import { addSubscriber, readNodeFile, waitForStatus } from '../support/panel-status.ts';
import {
  beginPromotion,
  eventTypesOf,
  promote,
  readHistory,
  readOperationFile,
  readPromotionRows,
  waitForEnd,
  writableServers,
} from '../support/promotions.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await makePair();
});

afterAll(() => pair.testbed.dispose());

/** Starts the server that the previous test has killed, kills the present main, and returns the secondary. */
async function loseMain(): Promise<TestServer> {
  await Promise.all([pair.one, pair.other].filter(({ bff }) => !bff.isRunning()).map((server) => server.start()));
  const { main, secondary } = await waitUntilSettled(pair);
  await killQuietly(main, secondary);
  return secondary;
}

interface Interruption {
  server: TestServer;
  phase: string;
  /** Pauses the process that the phase needs, so that the phase lasts. */
  holdUp: () => Promise<Paused>;
  /** Returns whether the test may kill the panel now. Without it the test waits only for the phase. */
  readyToDie?: () => boolean;
  /** Runs after the panel's death and before its next start. */
  meanwhile?: () => Promise<void>;
}

/** Promotes the server, kills its panel during the phase, and starts the panel again. Returns how the operation ended. */
async function interrupt({ server, phase, holdUp, readyToDie, meanwhile }: Interruption): Promise<Operation> {
  const panel = panelOf(pair, server);
  await waitForStatus(
    panel,
    'a promotion to be possible',
    ({ promote: offer }) => offer.allowed && offer.mode === 'emergency',
  );
  using paused = await holdUp();
  const operationId = await beginPromotion(panel);
  const isThere = (operation: Operation | null) =>
    operation?.phases.some(({ name, state }) => name === phase && state === 'running') === true;
  await waitFor(() => readOperationFile(server), {
    describe: `the phase ${phase}`,
    intervalMs: 5,
    deadlineMs: 45_000,
    until: isThere,
  });
  if (readyToDie) await waitFor(readyToDie, { describe: 'the moment', intervalMs: 5 });
  await server.bff.kill();
  expect(readOperationFile(server)).toSatisfy(isThere);
  paused.resume();
  await meanwhile?.();
  await server.bff.start();
  await server.bff.waitUntilReady();
  return await waitForEnd(panel, operationId);
}

/** Expects all that must be true after a completed promotion of the server. */
async function expectOneMain(server: TestServer, term: number): Promise<void> {
  const nodeId = readNodeFile(server).membership?.node_id;
  const panel = panelOf(pair, server);
  // A restarted panel asks the other servers before it takes writes.
  await waitForStatus(
    panel,
    'the page to call it main, and to take writes',
    ({ server: self, writes }) => self.effective_role === 'main' && writes.allowed,
  );
  await addSubscriber(panel, `in-term-${String(term)}`);
  await waitFor(() => writableServers(pair.one, pair.other), {
    describe: 'one writable server',
    deadlineMs: 60_000,
    until: (names) => names.join() === `${server.name} (main)`,
  });
  const history = await readHistory(server);
  const rows = await readPromotionRows(server);
  expect(rows.at(-1)).toMatchObject({ term, node_id: nodeId, timeline: history.timeline, fork_lsn: history.forkLsn });
  // The database has exactly one row for each promotion, and no term twice.
  expect(new Set(rows.map((row) => row.term)).size).toBe(rows.length);
  expect(readNodeFile(server).membership?.promotions.at(-1)?.promotion_id).toBe(rows.at(-1)?.promotion_id);
  const completed = (await eventTypesOf(server)).filter((type) => type === 'failover_completed');
  expect(completed).toHaveLength(rows.length);
  const [source] = await server.postgres.query("SELECT current_setting('primary_conninfo') AS conninfo");
  expect(source).toEqual({ conninfo: '' });
  const delays = await server.postgres.query("SELECT current_setting('max_standby_streaming_delay') AS value");
  expect(delays).toEqual([{ value: '30s' }]);
}

test(
  'killed before the database was promoted: it says so, is read-only as before, and can be promoted again',
  { tags: 'long' },
  async () => {
    const server = await loseMain();
    const client = new pg.Client({ connectionString: server.postgres.url('proxpanel', '127.0.0.1') });
    client.on('error', () => undefined);
    await client.connect();
    const operation = await interrupt({
      server,
      phase: 'prepare_candidate',
      // This client does not end when it is told to, and the candidate waits for it.
      holdUp: async () => {
        const { rows } = await client.query<{ pid: number }>('SELECT pg_backend_pid() AS pid');
        return pauseUntilResumed(Number(rows[0]?.pid));
      },
    });
    await client.end();
    expect(operation.state).toBe('failed');
    expect(operation.outcome).toMatch(/[Pp]romote again/);
    expect(await server.postgres.isInRecovery()).toBe(true);
    const again = await promote(panelOf(pair, server));
    expect(again.state, JSON.stringify(again)).toBe('completed');
    const term = readNodeFile(server).membership?.term ?? 0;
    expect(term).toBeGreaterThanOrEqual(2);
    await expectOneMain(server, term);
  },
);

test('killed while PostgreSQL leaves recovery: started again it finds out, and ends what was begun', async () => {
  const server = await loseMain();
  const operation = await interrupt({
    server,
    phase: 'promote_database',
    holdUp: () => pauseBackend(server.postgres, 'startup'),
    // `pg_promote` writes this file for the startup process, which the test has paused.
    readyToDie: () => existsSync(join(server.postgres.dataDirectory, 'promote')),
    // PostgreSQL leaves recovery while no panel runs, so node.json does not know of the promotion yet.
    meanwhile: async () => {
      await waitFor(async () => !(await server.postgres.isInRecovery()), { describe: 'PostgreSQL to leave recovery' });
    },
  });
  expect(operation.state, JSON.stringify(operation)).toBe('completed');
  await expectOneMain(server, readNodeFile(server).membership?.term ?? 0);
});

test(
  'killed after the record was written: started again it ends what is left, and writes nothing twice',
  { tags: 'long' },
  async () => {
    const server = await loseMain();
    const operation = await interrupt({
      server,
      phase: 'promote_redis',
      holdUp: async () => {
        const info = String(await server.redis.command('INFO', 'server'));
        return pauseUntilResumed(Number(/process_id:(\d+)/.exec(info)?.[1]));
      },
    });
    expect(operation.state, JSON.stringify(operation)).toBe('completed');
    await expectOneMain(server, readNodeFile(server).membership?.term ?? 0);
  },
);
