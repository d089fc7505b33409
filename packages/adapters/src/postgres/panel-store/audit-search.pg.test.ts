import { afterAll, beforeAll, expect, test } from 'vitest';
import { listAuditQuerySchema } from '@proxpanel/contracts/panel/audit-search';
import type { RecordStore } from '@proxpanel/panel/ports';
import { HOSTILE_TEXTS, startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';
import { createRecordStore } from './records.ts';
import { createSubscriberStore } from './subscribers.ts';
import { createResellerStore } from './users.ts';

let database: PanelDatabase;
let records: RecordStore;

/** The comments number the entries. */
beforeAll(async () => {
  database = await startPanelDatabase();
  records = createRecordStore(database.panel);
  const subscribers = createSubscriberStore(database.panel);
  const target = (id: number, rowVersion: number) => ({ id, rowVersion, owner: null });
  await subscribers.insert({ username: 'Old' }, 'ann'); // 1
  await subscribers.update(target(1, 0), { username: 'c1043' }, 'ben'); // 2
  await subscribers.update(target(1, 1), { is_active: false }, 'ann'); // 3
  await records.insertInvoice({ subscriber_id: 1, amount_minor: 1, due_at: null }, 'ann'); // 4
  await records.updateInvoice(1, { row_version: 0, status: 'paid' }, 'ben'); // 5
  await database.server.query("INSERT INTO subscribers (username) VALUES ('imported')");
  await subscribers.update(target(2, 0), { note: 'x' }, 'ben'); // 6
  await subscribers.remove(target(2, 1), 'ann'); // 7
  const rob = { username: 'rob', display_name: '', password_hash: 'x' };
  await createResellerStore(database.panel).insert(rob, 'ann'); // 8
  await records.insertTransaction({ reseller_id: 1, amount_minor: 5, note: '' }, 'ann'); // 9
  await database.server.query(`
    INSERT INTO audit_log (actor, action, entity, entity_id, changes) VALUES
      ('ann', 'change', 'lost_row', 'subscribers 1', '{"note": ["", "y"], "done_by": "sara"}'), -- 10
      ('ann', 'match', 'lost_row', 'invoices 1', '{}'), -- 11
      ('ann', 'give_up', 'lost_row', 'subscribers 1', '{"name": "stranger"}'), -- 12
      ('ann', 'give_up', 'lost_row', 'invoices 1', '{}'), -- 13
      ('ann', 'import', 'subscriber', 'csv', '{}'); -- 14
    UPDATE audit_log SET at = '2026-05-01 12:00Z'::timestamptz + id * interval '1 day'`);
});
afterAll(() => database[Symbol.asyncDispose]());

const list = (query: object) => records.listAudit(listAuditQuerySchema.parse(query));

test('entries name their record, also after its removal and from an old main', async () => {
  expect((await list({})).rows.map((row) => row.entity_name).toReversed()).toEqual([
    ...['Old', 'c1043', 'c1043', 'c1043', 'c1043', 'imported', 'imported', 'rob', 'rob'],
    ...['c1043', 'c1043', 'stranger', null, null],
  ]);
});

test.each([
  [{ actor: 'ben' }, [6, 5, 2]],
  [{ actor: 'sara' }, [10]],
  [{ actor: 'ann', entity: 'invoice' }, [13, 11, 4]],
  [{ entity: 'lost_row' }, [13, 12, 11, 10]],
  [{ entity: 'subscriber', entity_id: '1' }, [10, 3, 2, 1]],
  [{ entity: 'invoice', entity_id: '1' }, [11, 5, 4]],
  [{ name: 'C1043' }, [11, 10, 5, 4, 3, 2, 1]],
  [{ name: 'old' }, [10, 3, 2, 1]],
  [{ name: 'imported' }, [7, 6]],
  [{ name: 'stranger' }, [12]],
  [{ name: 'inv-1' }, [11, 5, 4]],
  [{ name: 'rob' }, [9, 8]],
  [{ from: '2026-05-03', to: '2026-05-04' }, [3, 2]],
  [{ name: 'c1043', actor: 'ben', to: '2026-05-05' }, [2]],
  ...HOSTILE_TEXTS.map((text): [object, number[]] => [{ name: text, actor: text, entity: text }, []]),
])('%j finds the entries %j, on one page or several', async (query, ids) => {
  expect((await list(query)).rows.map(({ id }) => id)).toEqual(ids);
  const seen: number[] = [];
  for (let cursor: string | null | undefined; cursor !== null;) {
    const page = await list({ ...query, limit: 2, cursor });
    seen.push(...page.rows.map(({ id }) => id));
    cursor = page.next;
  }
  expect(seen).toEqual(ids);
});

test('the actors include former staff, and accounts without an entry', async () => {
  expect(await records.listAuditActors()).toEqual(['ann', 'ben', 'rob']);
});

test('an ended session names its account, even if that name is a number', async () => {
  await database.server.query(
    `INSERT INTO audit_log (actor, action, entity, entity_id, changes) VALUES ('ann', 'change', 'user', '1', '{"sessions": "one ended"}')`,
  );
  expect((await list({ limit: 1 })).rows).toMatchObject([{ entity_name: '1' }]);
});

test("a subscriber's new name finds the invoices made under the old one", async () => {
  await database.server.query("UPDATE subscribers SET username = 'c2000'");
  expect((await list({ name: 'c2000', entity: 'invoice' })).rows.map(({ id }) => id)).toEqual([11, 5, 4]);
});
