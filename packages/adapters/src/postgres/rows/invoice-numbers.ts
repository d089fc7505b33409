/** Skips the invoice numbers that a lost main may have issued (docs/failover.md#invoice-numbers). */
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';

const LIMIT_MS = 2_000;

/** A repeat comes before the panel takes writes, so its row is among the newest. The log has no other index. */
const IS_DONE_SQL = `
  SELECT FROM (SELECT entity, entity_id FROM audit_log ORDER BY id DESC LIMIT 1000) AS newest
   WHERE entity = 'invoice_numbers' AND entity_id = $1`;

const SKIP_SQL = `
  SELECT setval(sequence, coalesce(pg_sequence_last_value(sequence), 0) + $1) AS last
    FROM (SELECT pg_get_serial_sequence('invoices', 'id')::regclass AS sequence) AS found`;

const AUDIT_SQL = `
  INSERT INTO audit_log (actor, action, entity, entity_id, changes) VALUES ('system', 'skip', 'invoice_numbers', $1, $2)`;

/** @param pool commits locally. The panel's own role may not move a sequence. */
export function skipInvoiceNumbers(pool: DatabasePool, promotionId: string, count: number): Promise<void> {
  return pool.session(
    async (session) => {
      if ((await session.query(IS_DONE_SQL, [promotionId])).length > 0) return;
      // A rollback does not undo `setval`. So first get the lock that the audit row needs.
      await session.query('BEGIN; LOCK TABLE audit_log IN ROW EXCLUSIVE MODE');
      const { last } = onlyRow(await session.query<{ last: number }>(SKIP_SQL, [count]));
      const changes = { number: [invoiceNumberOf(last - count + 1), invoiceNumberOf(last + 1)] };
      await session.query(AUDIT_SQL, [promotionId, JSON.stringify(changes)]);
      await session.query('COMMIT');
    },
    { timeoutMs: LIMIT_MS },
  );
}
