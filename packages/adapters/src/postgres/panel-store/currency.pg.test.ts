import { Readable } from 'node:stream';
import { Migrator } from 'kysely/migration';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ChangePanelSettingsBody } from '@proxpanel/contracts/panel/records';
import { exportInvoices } from '@proxpanel/panel/export-invoices';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { migrate, migrations } from '../migrations/migrations.ts';
import { connect, recordingLog, type TestConnections } from '../testing/test-database.ts';
import { createRecordStore } from './records.ts';
import { createSettingsStore } from './settings.ts';
import { createResellerStore } from './users.ts';

// The tests are the steps of one company's history.
let server: PostgresServer;
let connections: TestConnections;

beforeAll(async () => {
  server = await startPostgres();
  connections = connect(server);
  const provider = { getMigrations: () => Promise.resolve(migrations) };
  await new Migrator({ db: connections.cluster.db, provider }).migrateTo('0033_audit_indexes');
  await server.query(`
    UPDATE panel_settings SET currency = 'USD';
    INSERT INTO users (username, role, password_hash) VALUES ('rob', 'reseller', 'x');
    INSERT INTO subscribers (username) VALUES ('amina')`);
});
afterAll(async () => {
  await connections.close();
  await server.dispose();
});

const records = () => createRecordStore(connections.cluster);
const invoice = (amount: number, expected?: string) =>
  records().insertInvoice({ subscriber_id: 1, amount_minor: amount, due_at: null }, 'ann', expected);
const pay = (amount: number, expected?: string) =>
  records().insertTransaction({ reseller_id: 1, amount_minor: amount, note: '' }, 'ann', expected);

async function changeSettings(values: Omit<ChangePanelSettingsBody, 'row_version'>): Promise<unknown> {
  const settings = createSettingsStore(connections.cluster);
  return settings.update({ ...values, row_version: (await settings.read()).row_version }, 'ann');
}

async function readMoney(): Promise<object> {
  const lines = (await Readable.from(exportInvoices({ records: records() }, {})).toArray()).join('').split('\r\n');
  return {
    invoices: (await records().listInvoices({ limit: 9 })).rows.map((row) => row.currency),
    exported: lines.slice(1, -1).map((line) => line.split(',')[5]),
    payments: (await records().listTransactions({ limit: 9 })).rows.map((row) => row.currency),
    totals: await records().totalInvoices({}),
    resellers: await createResellerStore(connections.cluster).list(),
  };
}

const IN_DOLLARS = {
  invoices: ['USD'],
  exported: ['USD'],
  payments: ['USD'],
  totals: { currency: 'USD', open: { count: 1, amount_minor: 4_000 }, other_currencies: [] },
  resellers: [{ balance_minor: 500, currency: 'USD', other_balances: [] }],
};

test("the tables of 2.2.0 are read and written in the company's currency, which cannot change yet", async () => {
  expect([await invoice(4_000, 'USD'), await pay(500, 'USD')]).toMatchObject([
    { currency: 'USD' },
    { currency: 'USD' },
  ]);
  expect(await readMoney()).toMatchObject(IN_DOLLARS);
  await expect(changeSettings({ currency: 'LBP' })).rejects.toMatchObject({ code: 'VERSION_MISMATCH' });
});

test('the migration gives existing rows the currency without writing them', async () => {
  const readStorage = () =>
    server.query(`
      SELECT xmin::text, pg_relation_filenode(tableoid) AS file FROM invoices
      UNION ALL SELECT xmin::text, pg_relation_filenode(tableoid) FROM reseller_transactions`);
  const before = await readStorage();
  await migrate(connections, recordingLog());
  expect(await readStorage()).toEqual(before);
  expect(await readMoney()).toMatchObject(IN_DOLLARS);
});

test('rows keep their currency, an insert by SQL gets the present one, and no sum adds two', async () => {
  await changeSettings({ currency: 'LBP' });
  await server.query(`
    CREATE ROLE billing; GRANT INSERT ON invoices, reseller_transactions TO billing; SET ROLE billing;
    INSERT INTO invoices (subscriber_name, amount_minor) VALUES ('amina', 7);
    INSERT INTO reseller_transactions (reseller_id, amount_minor, note, actor) VALUES (1, -9, '', 'billing'); RESET ROLE`);
  expect(await readMoney()).toMatchObject({
    invoices: ['LBP', 'USD'],
    exported: ['LBP', 'USD'],
    payments: ['LBP', 'USD'],
    totals: {
      currency: 'LBP',
      open: { count: 1, amount_minor: 7 },
      other_currencies: [{ currency: 'USD', open: { count: 1, amount_minor: 4_000 } }],
    },
    resellers: [{ balance_minor: -9, currency: 'LBP', other_balances: [{ currency: 'USD', balance_minor: 500 }] }],
  });
});

test('an amount that was typed in the former currency is refused, and uses up no number', async () => {
  const refusal = { code: 'ROW_CHANGED', message: expect.stringContaining('now LBP, not USD') };
  await expect(invoice(1, 'USD')).rejects.toMatchObject(refusal);
  await expect(pay(1, 'USD')).rejects.toMatchObject(refusal);
  expect(await invoice(1, 'LBP')).toMatchObject({ number: 'INV-000003', currency: 'LBP' });
});

test('relabelling corrects all rows with the wrong label, with one audit entry', async () => {
  await expect(changeSettings({ relabel: true })).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
  await server.query(
    "INSERT INTO invoices (subscriber_name, amount_minor) SELECT 'x', 1 FROM generate_series(1, 4500)",
  );
  await changeSettings({ currency: 'IQD', relabel: true });
  expect(await readMoney()).toMatchObject({
    payments: ['IQD', 'USD'],
    totals: { currency: 'IQD', open: { count: 4_502, amount_minor: 4_508 }, other_currencies: [{ currency: 'USD' }] },
  });
  expect((await records().listAudit({ limit: 1 })).rows[0]?.changes).toEqual({
    currency: ['LBP', 'IQD'],
    relabelled_invoices: 4_502,
    relabelled_payments: 1,
  });
});
