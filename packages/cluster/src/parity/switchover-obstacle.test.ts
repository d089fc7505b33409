import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { findSwitchoverObstacle } from './switchover-obstacle.ts';

const statistics = { code: 'STATISTICS_RESET', sentence: 'Statistics start anew.' };
const backup = { name: 'pg_basebackup', address: null, state: 'backup', sinceMs: 1_000, behindBytes: null };
const failing = { waiting: 3, oldestMs: 60_000, lastSuccessMs: null, lastFailureMs: 1_000 };
const usual = { refusals: [], warnings: [statistics], hindrances: { archiver: null, senders: [] } };

const find = (checkForShutdown: () => Promise<unknown>) =>
  findSwitchoverObstacle({
    database: { view: () => ({ state: 'writable' }) },
    memory: { parity: { switchover_obstacle: { sentence: 'Known before.' } } },
    replication: { checkForShutdown },
  } as never);

test.each([
  ['a refusal', { refusals: [{ code: 'LOGICAL_SLOTS', sentence: 'Drop them.' }] }, 'Drop them.'],
  ['a warning', { warnings: [statistics, { code: 'UNLOGGED_TABLES_EMPTY', sentence: 'Unlogged.' }] }, 'Unlogged.'],
  ['an archiver that fails', { hindrances: { archiver: failing, senders: [] } }, 'Its command fails'],
])('%s is an obstacle', async (_, checks, text) => {
  expect((await find(() => Promise.resolve({ ...usual, ...checks })))?.sentence).toContain(text);
});

test('the statistics and a running backup are none', async () => {
  expect(
    await find(() => Promise.resolve({ ...usual, hindrances: { archiver: null, senders: [backup] } })),
  ).toBeUndefined();
});

test('the last finding stays while PostgreSQL cannot be asked', async () => {
  expect(await find(() => Promise.reject(new Fault('DATABASE_DOWN', 'No.')))).toEqual({ sentence: 'Known before.' });
});
