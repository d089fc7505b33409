/** Tests what proves that only a subscriber's `open_sessions` has changed (docs/safety.md#untouched-rows). */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';
import { findUnedited } from './unedited-subscribers.ts';

let database: PanelDatabase;

beforeAll(async () => {
  database = await startPanelDatabase();
  await database.server.query(`INSERT INTO subscribers (username) VALUES ('anna'), ('omar')`);
}, 60_000);
afterAll(() => database[Symbol.asyncDispose]());

const edit = `UPDATE subscribers SET note = note || 'x' WHERE id = 1`;

test.each([
  ['a session', 'UPDATE subscribers SET open_sessions = open_sessions + 1', ['1', '2']],
  ['an edit that is rolled back', `BEGIN; ${edit}; ROLLBACK`, ['1', '2']],
  ['an edit by plain SQL', edit, ['2']],
  [
    'an edit together with a session',
    `UPDATE subscribers SET is_active = false, open_sessions = 9 WHERE id = 1`,
    ['2'],
  ],
  [
    'a subscriber who is put back from a backup',
    `DELETE FROM subscribers WHERE id = 1; INSERT INTO subscribers (id, username) OVERRIDING SYSTEM VALUE VALUES (1, 'anna')`,
    ['2'],
  ],
  [
    'an edit while the trigger was off',
    `ALTER TABLE subscribers DISABLE TRIGGER panel_note_edit; ${edit}; ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_note_edit`,
    [],
  ],
])('who is unedited after %s', async (_, sql, ids) => {
  const [fork] = await database.server.query<{ xid: number }>('SELECT pg_current_xact_id()::text::int AS xid');
  await database.server.query(sql);
  const query = <Row extends object>(text: string, values: readonly unknown[] = []) =>
    database.server.query<Row>(text, [...values]);
  const found = await findUnedited({ query }, [{ id: '1' }, { id: '2' }], fork?.xid ?? 0);
  expect([...found].map((row) => row['id'])).toEqual(ids);
});
