/** Reads and writes transactions, invoices and the audit log. These lists only grow, and the newest rows are read first. */
import { Fault } from '@proxpanel/contracts/fault';
import type { RecordStore } from '@proxpanel/panel/ports';
import { bePatient, withAuditRow, differences, requireRow, requireSameVersion, type Changing } from './audit.ts';
import { listAudit, listAuditActors } from './audit-search.ts';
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
    listAudit: (query, entities) => listAudit(panel, query, entities),
    listAuditActors: () => listAuditActors(panel),
    listTransactions: (query) =>
      panel.guard(() =>
        readNewestFirst({ name: 'transactions' }, query, ({ after, orderBy, limit }) =>
          db.selectFrom(transactions(db).as('paid')).selectAll().where(after).orderBy(orderBy).limit(limit).execute(),
        ),
      ),
    insertTransaction: (body, actor) =>
      withAuditRow(panel, async (change, audit) => {
        await requireReseller(change, body.reseller_id);
        const { id } = await change
          .insertInto('reseller_transactions')
          .values({ ...body, actor })
          .returning('id')
          .executeTakeFirstOrThrow();
        await audit({ actor, action: 'create', entity: 'transaction', entityId: id, changes: body });
        return requireRow(
          await transactions(change).where('reseller_transactions.id', '=', id).executeTakeFirst(),
          'transaction',
        );
      }),
    listInvoices: (query) => listInvoices(panel, query),
    streamInvoices: (filters) => streamInvoices(panel, filters),
    totalInvoices: (filters) => totalInvoices(panel, filters),
    findInvoice: (id) => panel.guard(() => invoiceWith(db, id)),
    insertInvoice: (body, actor) =>
      withAuditRow(panel, async (change, audit) => {
        const names = await namesForInvoice(change, body.subscriber_id);
        // A repeat after the insert would skip an invoice number.
        await bePatient(change);
        const values = { ...body, ...names, due_at: asWritten(body.due_at) };
        const { id } = await change.insertInto('invoices').values(values).returning('id').executeTakeFirstOrThrow();
        await audit({ actor, action: 'create', entity: 'invoice', entityId: id, changes: values });
        return invoiceWith(change, id);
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

function transactions(db: Db) {
  return db
    .selectFrom('reseller_transactions')
    .innerJoin('users', 'users.id', 'reseller_transactions.reseller_id')
    .select([
      'reseller_transactions.id',
      'reseller_id',
      'users.username as reseller_name',
      'amount_minor',
      'note',
      'actor',
      'at',
    ]);
}

async function invoiceWith(db: Db, id: number) {
  const row = await db.selectFrom('invoices').selectAll().where('id', '=', id).executeTakeFirst();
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
