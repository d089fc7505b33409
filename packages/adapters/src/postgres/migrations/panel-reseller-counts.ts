/**
 * The database itself keeps each reseller's number of subscribers, because counting a million takes most of a second. A
 * reseller has no row before the first subscriber.
 *
 * Each statement may be repeated: some databases got all this from an early form of the migration `0003_business`.
 */

export const RESELLER_COUNTS = [
  `CREATE TABLE IF NOT EXISTS reseller_counts (
     reseller_id integer PRIMARY KEY REFERENCES users ON DELETE CASCADE,
     subscribers integer NOT NULL)`,
  // Rows are locked in the order of their ids. So when two transactions move subscribers in opposite directions, one waits
  // for the other, and there is no deadlock. The function runs with its owner's rights: every role that may change
  // subscribers can update the counts, whatever other rights it has.
  `CREATE OR REPLACE FUNCTION panel_count_of_resellers() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
   BEGIN
     IF TG_OP = 'INSERT' THEN
       INSERT INTO reseller_counts AS counted
       SELECT reseller_id, count(*) FROM came WHERE reseller_id IS NOT NULL GROUP BY 1 ORDER BY 1
       ON CONFLICT (reseller_id) DO UPDATE SET subscribers = counted.subscribers + excluded.subscribers;
     ELSIF TG_OP = 'DELETE' THEN
       INSERT INTO reseller_counts AS counted
       SELECT reseller_id, -count(*) FROM went WHERE reseller_id IS NOT NULL GROUP BY 1 ORDER BY 1
       ON CONFLICT (reseller_id) DO UPDATE SET subscribers = counted.subscribers + excluded.subscribers;
     ELSIF TG_OP = 'UPDATE' THEN
       INSERT INTO reseller_counts AS counted
       SELECT * FROM (VALUES (OLD.reseller_id, -1), (NEW.reseller_id, 1)) AS moved (reseller_id, subscribers)
        WHERE reseller_id IS NOT NULL ORDER BY 1
       ON CONFLICT (reseller_id) DO UPDATE SET subscribers = counted.subscribers + excluded.subscribers;
     ELSE
       UPDATE reseller_counts SET subscribers = 0;
     END IF;
     RETURN NULL;
   END $$`,
  `CREATE OR REPLACE TRIGGER panel_count_new AFTER INSERT ON subscribers REFERENCING NEW TABLE AS came
     FOR EACH STATEMENT EXECUTE FUNCTION panel_count_of_resellers()`,
  `CREATE OR REPLACE TRIGGER panel_count_gone AFTER DELETE ON subscribers REFERENCING OLD TABLE AS went
     FOR EACH STATEMENT EXECUTE FUNCTION panel_count_of_resellers()`,
  `CREATE OR REPLACE TRIGGER panel_count_moved AFTER UPDATE OF reseller_id ON subscribers FOR EACH ROW
     WHEN (OLD.reseller_id IS DISTINCT FROM NEW.reseller_id) EXECUTE FUNCTION panel_count_of_resellers()`,
  `CREATE OR REPLACE TRIGGER panel_count_all_gone AFTER TRUNCATE ON subscribers
     FOR EACH STATEMENT EXECUTE FUNCTION panel_count_of_resellers()`,
  // The new triggers have locked the table. So no subscriber is added before this transaction ends.
  `INSERT INTO reseller_counts
   SELECT reseller_id, count(*) FROM subscribers WHERE reseller_id IS NOT NULL GROUP BY 1
   ON CONFLICT (reseller_id) DO UPDATE SET subscribers = excluded.subscribers`,
  // The sum of a reseller's transactions comes from this index alone. The older index stays. To drop it, this migration would
  // wait for a running pg_dump, and would block all changes of subscribers meanwhile.
  'CREATE INDEX IF NOT EXISTS reseller_transactions_sum ON reseller_transactions (reseller_id, id) INCLUDE (amount_minor)',
] as const;
