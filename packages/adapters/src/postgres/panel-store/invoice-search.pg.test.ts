import { Readable } from 'node:stream';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { invoiceFiltersSchema, listInvoicesQuerySchema } from '@proxpanel/contracts/panel/invoice-search';
import { exportInvoices } from '@proxpanel/panel/export-invoices';
import type { RecordStore } from '@proxpanel/panel/ports';
import { HOSTILE_TEXTS, startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';
import { writeCursor } from './cursor.ts';
import { createRecordStore } from './records.ts';

let database: PanelDatabase;
let records: RecordStore;

beforeAll(async () => {
  database = await startPanelDatabase();
  records = createRecordStore(database.panel);
  await database.server.query(`
    UPDATE radius_settings SET time_zone = 'Asia/Beirut';
    INSERT INTO subscribers (username, note) VALUES ('Amina', 'Amina Saab 03 123 456'), ('omar.new', '');
    INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor, status, issued_at) VALUES
      (1, 'Amina', 1000, 'paid', '2026-01-31 23:59:59.999+02'),
      (1, 'Amina', 2005, 'open', '2026-02-01 00:00+02'),
      (2, 'omar.old', 300, 'cancelled', '2026-02-28 23:59+02'),
      (NULL, '=gone', 40, 'open', '2026-03-01 00:00+02'),
      (1, 'Amina', 5, 'paid', '2026-01-15 12:00+02');
    INSERT INTO subscribers (username) SELECT 'bulk' || n || '@isp' FROM generate_series(1, 21000) AS n;
    INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor, issued_at)
    SELECT id, username, 1000000000000, '2020-01-01Z' FROM subscribers WHERE id > 2 AND id % 2 = 0`);
});
afterAll(() => database[Symbol.asyncDispose]());

const list = (query: object) => records.listInvoices(listInvoicesQuerySchema.parse(query));

test.each([
  [{ number: 'INV-000003' }, [3]],
  [{ number: ' inv ٣ ' }, [3]],
  [{ number: '3', status: 'paid' }, []],
  [{ number: '999999999999999' }, []],
  [{ search: 'MIN' }, [2, 1, 5]],
  [{ search: '03123456' }, [2, 1, 5]],
  [{ search: 'omar.new' }, [3]],
  [{ search: 'omar.old' }, [3]],
  [{ search: '=Gone' }, [4]],
  [{ search: '%' }, []],
  [{ subscriber_id: '1', status: 'paid' }, [1, 5]],
  [{ from: '2026-02-01', to: '28.2.2026' }, [3, 2]],
  [{ from: '2026-01-31', to: '2026-01-31' }, [1]],
  [{ from: '2026-03-01', to: '9999-12-31' }, [4]],
  [{ from: '2026-03-01', to: '2026-02-01' }, []],
  [{ to: '0001-01-01' }, []],
  ...HOSTILE_TEXTS.map((search): [object, number[]] => [{ search }, []]),
])('%j finds the invoices %j, and totals as many', async (query, ids) => {
  expect((await list(query)).rows.map(({ id }) => id)).toEqual(ids);
  const { open, paid, cancelled } = await records.totalInvoices(invoiceFiltersSchema.parse(query));
  expect(open.count + paid.count + cancelled.count).toBe(ids.length);
});

test.each([
  [{ number: 'forty' }, 'An invoice number looks like'],
  [{ from: '2026-02-30' }, 'The day is not valid'],
  [{ to: '03/04/2026' }, 'The day is not valid'],
  [{ to: '2026-02-01 10:00' }, 'The day is not valid'],
])('%j is refused', (query, sentence) => {
  expect(invoiceFiltersSchema.safeParse(query).error?.message).toContain(sentence);
});

test('totals are by status, also beyond the largest safe integer', async () => {
  expect(await records.totalInvoices({ from: '2026-01-01' })).toEqual({
    currency: 'EUR',
    other_currencies: [],
    open: { count: 2, amount_minor: 2_045 },
    paid: { count: 2, amount_minor: 1_005 },
    cancelled: { count: 1, amount_minor: 300 },
  });
  expect((await records.totalInvoices({ search: '@isp' })).open).toEqual({ count: 10_500, amount_minor: 1.05e16 });
});

test('pages of invoices with one time neither repeat nor skip any', async () => {
  const ids = (await Readable.from(records.streamInvoices({ search: '@isp' })).toArray()).flat().map(({ id }) => id);
  expect([ids.length, new Set(ids).size]).toEqual([10_500, 10_500]);
});

test('a search that many subscribers match finds their invoices, however old', async () => {
  await database.server.query(`
    INSERT INTO subscribers (username) SELECT 'x.early' || n FROM generate_series(1, 1001) AS n;
    INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor, issued_at)
    SELECT id, username, 1, '2019-01-01Z' FROM subscribers WHERE username = 'x.early7'`);
  expect((await list({ search: 'early' })).rows).toMatchObject([{ subscriber_name: 'x.early7' }]);
  const first = await list({ search: '@isp', limit: 2 });
  const second = await list({ search: '@isp', limit: 2, cursor: first.next });
  expect([...first.rows, ...second.rows]).toEqual((await list({ to: '2020-12-31', limit: 4 })).rows);
});

test('a cursor of another order, or with a broken time, is refused', async () => {
  const byId = (await list({ limit: 1 })).next;
  for (const cursor of [byId, writeCursor({ sort: 'invoices by time', value: 'soon', id: 1 })])
    await expect(list({ status: 'open', cursor })).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
});

test('the export has amounts in major units, and no formula', async () => {
  const text = (
    await Readable.from(exportInvoices({ records }, { status: 'open', from: '2026-01-01' })).toArray()
  ).join('');
  expect(text.split('\r\n')).toEqual([
    'number,subscriber_id,subscriber_name,service_name,amount,currency,status,issued_at,due_at',
    "INV-000004,,'=gone,,0.40,EUR,open,2026-02-28T22:00:00.000Z,",
    'INV-000002,1,Amina,,20.05,EUR,open,2026-01-31T22:00:00.000Z,',
    '',
  ]);
});
