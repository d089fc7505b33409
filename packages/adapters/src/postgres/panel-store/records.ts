/** Reads and writes transactions, invoices and the audit log. These lists only grow, and the newest rows are read first. */
import type { RawBuilder } from 'kysely';
import { Fault } from '@proxpanel/contracts/fault';
import type { RecordStore } from '@proxpanel/panel/ports';
import { bePatient, withAuditRow, differences, requireRow, requireSameVersion, type Changing } from './audit.ts';
import { listAudit, listAuditActors } from './audit-search.ts';
import { currencyOf, readCurrency, requireCurrency, withCurrency } from './currency.ts';
import { listInvoices, streamInvoices, totalInvoices, withNumber } from './invoice-search.ts';
import { refuseLockedSubscriber } from './lock-waits.ts';
import { readNewestFirst } from './newest-first.ts';
import { requireReseller } from './users.ts';
import type { DatabasePool } from '../connections/pool.ts';

type Db = DatabasePool['db'];

/** Creates the store. Its faults are described in `panel/src/ports.ts`. */
export function createRecordStore(panel: DatabasePool): RecordStore {
  const { db } = panel;
  return {
    listAudit: (query) => listAudit(panel, query),
    listAuditActors: () => listAuditActors(panel),
    listTransactions: (query) =>
      panel.guard(async () => {
        const paid = transactions(db, await currencyOf(db, 'reseller_transactions')).as('paid');
        return readNewestFirst({ name: 'transactions' }, query, ({ after, orderBy, limit }) =>
          db.selectFrom(paid).selectAll().where(after).orderBy(orderBy).limit(limit).execute(),
        );
      }),
    insertTransaction: (body, actor, expectedCurrency) =>
      withAuditRow(panel, async (change, audit) => {
        await requireReseller(change, body.reseller_id);
        const { id } = await change
          .insertInto('reseller_transactions')
          .values({ ...body, actor })
          .returning('id')
          .executeTakeFirstOrThrow();
        const made = await transactions(change, await currencyOf(change, 'reseller_transactions'))
          .where('reseller_transactions.id', '=', id)
          .executeTakeFirstOrThrow();
        requireCurrency(expectedCurrency, made.currency);
        const changes = { ...body, currency: made.currency };
        await audit({ actor, action: 'create', entity: 'transaction', entityId: id, changes });
        return made;
      }),
    listInvoices: (query) => listInvoices(panel, query),
    streamInvoices: (filters) => streamInvoices(panel, filters),
    totalInvoices: (filters) => totalInvoices(panel, filters),
    findInvoice: (id) => panel.guard(() => invoiceWith(db, id)),
    insertInvoice: (body, actor, expectedCurrency) =>
      withAuditRow(panel, async (change, audit) => {
        const names = await namesForInvoice(change, body.subscriber_id);
        // A refusal or a repeat after the insert would skip an invoice number.
        if (expectedCurrency !== undefined) requireCurrency(expectedCurrency, await readCurrency(change));
        await bePatient(change);
        const values = { ...body, ...names, due_at: asWritten(body.due_at) };
        const { id } = await change.insertInto('invoices').values(values).returning('id').executeTakeFirstOrThrow();
        const made = await invoiceWith(change, id);
        // The currency may have changed while the insert waited for a lock.
        requireCurrency(expectedCurrency, made.currency);
        const changes = { ...values, currency: made.currency };
        await audit({ actor, action: 'create', entity: 'invoice', entityId: id, changes });
        return made;
      }),
    updateInvoice: (id, { row_version: seen, ...values }, actor) =>
      withAuditRow(panel, async (change, audit) => {
        const before = requireRow(
          await change.selectFrom('invoices').selectAll().where('id', '=', id).forUpdate().executeTakeFirst(),
          'invoice',
        );
        requireSameVersion('the invoice', seen, before.row_version);
        await change
          .updateTable('invoices')
          .set({ ...values, row_version: seen + 1 })
          .where('id', '=', id)
          .execute();
        const changes = differences(before, values);
        await audit({ actor, action: 'change', entity: 'invoice', entityId: id, changes });
        return invoiceWith(change, id);
      }),
  };
}

function transactions(db: Db, currency: RawBuilder<string>) {
  return db
    .selectFrom('reseller_transactions')
    .innerJoin('users', 'users.id', 'reseller_transactions.reseller_id')
    .select([
      'reseller_transactions.id',
      'reseller_id',
      'users.username as reseller_name',
      'amount_minor',
      currency.as('currency'),
      'note',
      'actor',
      'at',
    ]);
}

async function invoiceWith(db: Db, id: number) {
  const [row] = await withCurrency(db, await db.selectFrom('invoices').selectAll().where('id', '=', id).execute());
  return withNumber(requireRow(row, 'invoice'));
}

async function namesForInvoice(
  db: Changing,
  id: number,
): Promise<{ subscriber_name: string; service_name: string | null }> {
  const row = await db
    .selectFrom('subscribers')
    .leftJoin('services', 'services.id', 'subscribers.service_id')
    .select(['username as subscriber_name', 'services.name as service_name'])
    .where('subscribers.id', '=', id)
    .forShare('subscribers')
    .executeTakeFirst()
    .catch(refuseLockedSubscriber);
  if (row === undefined) {
    throw new Fault('INVALID_REQUEST', 'There is no such subscriber.', { field: 'subscriber_id' });
  }
  return row;
}

function asWritten(time: string | null): string | null {
  return time === null ? null : new Date(time).toISOString();
}
