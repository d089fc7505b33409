/** Skips the invoice numbers that a lost server may have issued (docs/failover.md#invoice-numbers, docs/safety.md#restores). */
import pg from 'pg';
import { SKIPPED_BY_RESTORE } from '@proxpanel/cluster/ports/restored-server';
import { Fault } from '@proxpanel/contracts/fault';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';

const LIMIT_MS = 2_000;

/** A repeat comes before the panel takes writes, so its row is among the newest. An older main's tables have no other index. */
const IS_DONE_SQL = `
  SELECT FROM (SELECT entity, entity_id FROM audit_log ORDER BY id DESC LIMIT 1000) AS newest
   WHERE entity = 'invoice_numbers' AND entity_id = $1`;

const RESTORE_SKIPS_SQL = `
  SELECT WHERE obj_description('invoices_id_seq'::regclass, 'pg_class') IS DISTINCT FROM $1
           AND NOT EXISTS (SELECT FROM cluster_config WHERE settings -> 'skip_invoice_numbers' = 'false')`;

const NEXT_SQL = 'SELECT last_value + is_called::int AS next FROM invoices_id_seq';

/** A rollback does not undo `setval`. So first get the lock that the audit row needs. */
const BEGIN_SQL = 'BEGIN; LOCK TABLE audit_log IN ROW EXCLUSIVE MODE';
/** Where the gate is open: no invoice, and no other skip, may come between reading the sequence and setting it. */
const BEGIN_ALONE_SQL = `${BEGIN_SQL}; LOCK TABLE invoices IN SHARE ROW EXCLUSIVE MODE`;

const AUDIT_SQL = `
  INSERT INTO audit_log (actor, action, entity, entity_id, changes) VALUES ($1, 'skip', 'invoice_numbers', $2, $3)`;

/** @param pool commits locally. The panel's own role may not move a sequence. */
export function skipInvoiceNumbers(pool: DatabasePool, promotionId: string, count: number): Promise<void> {
  return pool.session(
    async (session) => {
      if ((await session.query(IS_DONE_SQL, [promotionId])).length > 0) return;
      await session.query(BEGIN_SQL);
      const from = await readNextInvoiceId(session);
      await moveSequence(session, { from, to: from + count, actor: 'system', cause: promotionId });
      await session.query('COMMIT');
    },
    { timeoutMs: LIMIT_MS },
  );
}

/**
 * Skips once for each restored server, unless the backup's setting is off. The mark is in the database, so a database that is
 * restored again skips again. It is a comment, because the audit row may be old by the next start, and slow to find.
 */
export function skipAfterRestore(pool: DatabasePool, serverId: string): Promise<void> {
  const mark = `Numbers were skipped after the restore of server ${serverId}.`;
  return pool.session(async (session) => {
    await session.query(BEGIN_ALONE_SQL);
    if ((await session.query(RESTORE_SKIPS_SQL, [mark])).length > 0) {
      await session.query(`COMMENT ON SEQUENCE invoices_id_seq IS ${pg.escapeLiteral(mark)}`);
      const from = await readNextInvoiceId(session);
      await moveSequence(session, { from, to: from + SKIPPED_BY_RESTORE, actor: 'system', cause: 'restore' });
    }
    await session.query('COMMIT');
  });
}

/** @throws Fault INVALID_REQUEST if that would lower the next number. */
export async function raiseNextInvoiceId(pool: DatabasePool, to: number, actor: string): Promise<void> {
  const found = await pool.session(async (session) => {
    // With `sync`, a failover skips nothing, so the standby must have this as it has an invoice.
    await session.query(`${BEGIN_ALONE_SQL}; SET LOCAL synchronous_commit = on`);
    const from = await readNextInvoiceId(session);
    if (to > from) await moveSequence(session, { from, to, actor, cause: 'next-invoice' });
    await session.query('COMMIT');
    return from;
  });
  if (to >= found) return;
  const sentence = `The next invoice is ${invoiceNumberOf(found)} already. A lower number may have been issued.`;
  throw new Fault('INVALID_REQUEST', sentence);
}

/** On a standby, the result is up to 32 too high: PostgreSQL logs a sequence ahead of its use. */
export async function readNextInvoiceId(database: Pick<Session, 'query'>): Promise<number> {
  return onlyRow(await database.query<{ next: number }>(NEXT_SQL)).next;
}

interface Move {
  readonly from: number;
  readonly to: number;
  readonly actor: string;
  /** The id in the audit row. */
  readonly cause: string;
}

async function moveSequence(session: Session, { from, to, actor, cause }: Move): Promise<void> {
  const changes = { number: [invoiceNumberOf(from), invoiceNumberOf(to)] };
  await session.query(AUDIT_SQL, [actor, cause, JSON.stringify(changes)]);
  await session.query(`SELECT setval('invoices_id_seq', $1)`, [to - 1]);
}
