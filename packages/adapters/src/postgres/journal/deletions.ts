/** SQL for what the journal knows of deleted subscribers. */

/** Returns a query for the entry of this subscriber's deletion, unless something has happened to the id since. */
export const deletionSql = (id: string): string => `
  SELECT * FROM (SELECT xid, old_values, new_values FROM cluster_journal
                  WHERE table_name = 'subscribers' AND row_id = ${id} AND origin IS NULL ORDER BY lsn DESC LIMIT 1) AS newest
   WHERE new_values IS NULL`;

/** A condition on the entry `entry`: the deletion of a subscriber has detached this invoice. */
export const IS_DETACHMENT = `(
  entry.table_name = 'invoices' AND entry.new_values IS NOT DISTINCT FROM '{"subscriber_id": null}' AND (
    SELECT count(*) > 0 FROM cluster_journal AS deletion
     WHERE deletion.table_name = 'subscribers' AND deletion.row_id = (entry.old_values ->> 'subscriber_id')::bigint
       AND deletion.xid = entry.xid AND deletion.new_values IS NULL))`;

/** Returns a query for the invoices that the deletions of these subscribers have detached. It reads the whole journal. */
export const detachedInvoicesSql = (ids: string): string => `
  SELECT DISTINCT row_id AS invoice_id, (old_values ->> 'subscriber_id')::integer AS owner FROM cluster_journal AS entry
   WHERE table_name = 'invoices' AND old_values ->> 'subscriber_id' = ANY (${ids}::text[]) AND ${IS_DETACHMENT}`;
