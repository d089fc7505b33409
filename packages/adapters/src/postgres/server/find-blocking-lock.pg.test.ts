import pg from 'pg';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';
import { findBlockingLock } from './find-blocking-lock.ts';

let database: PanelDatabase;

beforeAll(async () => {
  database = await startPanelDatabase();
});

afterAll(() => database[Symbol.asyncDispose]());

async function begin(application: string) {
  const session = new pg.Client({ connectionString: database.server.url(), application_name: application });
  await session.connect();
  onTestFinished(async () => {
    await session.query('ROLLBACK');
    await session.end();
  });
  await session.query('BEGIN');
  return session;
}

test.each([
  ['LOCK subscribers', 'subscribers'],
  ['REINDEX TABLE services', 'services'],
  ['LOCK subscribers IN EXCLUSIVE MODE', undefined],
  ['LOCK audit_log', undefined],
])('%s blocks sign-ins on: %s', async (statement, table) => {
  await (await begin('nightly')).query(statement);
  expect((await findBlockingLock(database.panel))?.table).toBe(table);
});

test('names a session that still waits for its lock', async () => {
  const [reader, waiter] = [await begin('report'), await begin('nightly')];
  await reader.query('SELECT FROM subscribers');
  const locking = waiter.query('LOCK subscribers');
  await expect.poll(() => findBlockingLock(database.panel)).toMatchObject({ session: { application: 'nightly' } });
  await reader.query('COMMIT');
  await locking;
});
