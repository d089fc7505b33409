/** Says from where on the journal is complete, and begins a new one where it is not (docs/safety.md#journal). */
import type { DatabasePool } from '../connections/pool.ts';
import type { Session } from '../connections/session.ts';
import { IS_JOURNAL_TRIGGER, JOURNAL_FINGERPRINT } from '../migrations/journal.ts';

const MARK_SQL = `SELECT pruned_lsn::text AS mark FROM public.cluster_journal_state WHERE fingerprint = ${JOURNAL_FINGERPRINT}`;

/**
 * `ENABLE TRIGGER ALL`, as in a restore of data, drops the `ALWAYS`. A trigger that an admin has left off stays off. TRUNCATE waits for
 * the journal's writers, so no running transaction has an entry before the new mark.
 */
const RESTART_SQL = `
  DO $$ DECLARE statement text; BEGIN
    SET LOCAL lock_timeout = '500ms';
    FOR statement IN SELECT format('ALTER TABLE %s ENABLE ALWAYS TRIGGER %I', tgrelid::regclass, tgname)
                       FROM pg_trigger WHERE ${IS_JOURNAL_TRIGGER} AND tgenabled = 'O' LOOP
      EXECUTE statement;
    END LOOP;
    IF ${JOURNAL_FINGERPRINT} IS NULL THEN RETURN; END IF;
    TRUNCATE cluster_journal;
    DELETE FROM cluster_journal_state;
    INSERT INTO cluster_journal_state (fingerprint, pruned_lsn) VALUES (${JOURNAL_FINGERPRINT}, pg_current_wal_insert_lsn());
  END $$`;

/** The tables of an older main have none. Works in a transaction too. */
export async function hasJournal(session: Pick<Session, 'query'>): Promise<boolean> {
  const sql = "SELECT WHERE has_table_privilege(to_regclass('public.cluster_journal'), 'SELECT')";
  return (await session.query(sql)).length > 0;
}

/** Returns the WAL position after which the journal has every change. null: it may have missed some. Needs a superuser. */
export async function readPruningMark(session: Pick<Session, 'query'>): Promise<string | null> {
  if (!(await hasJournal(session))) return null;
  return (await session.query<{ mark: string }>(MARK_SQL))[0]?.mark ?? null;
}

/** @throws Fault BUSY while a backup or another long transaction uses the tables. */
export async function ensureJournal(superuser: DatabasePool): Promise<'complete' | 'restarted' | 'off'> {
  if ((await readPruningMark(superuser)) !== null) return 'complete';
  await superuser.query(RESTART_SQL);
  return (await readPruningMark(superuser)) === null ? 'off' : 'restarted';
}
