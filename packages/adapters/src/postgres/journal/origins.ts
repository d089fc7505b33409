/** Main notes in its journal which entries of other servers it has settled, so that no second list adds them again. */
import type { Session } from '../connections/session.ts';

type Transaction = Pick<Session, 'query'>;

/** This row of main stands for the entry `origin`. */
export interface SettledEntry {
  readonly table_name: string;
  readonly row_id: string;
  readonly origin: string;
  readonly request_key: string | null;
}

const FIND_SQL = `
  SELECT asked, row_id::text FROM unnest($1::uuid[]) AS asked,
         LATERAL (SELECT row_id FROM cluster_journal WHERE id = asked OR origin = asked ORDER BY lsn DESC LIMIT 1) AS found`;

const NOTE_SQL = `
  INSERT INTO cluster_journal (table_name, row_id, origin, request_key)
  SELECT * FROM json_to_recordset($1) AS given (table_name text, row_id bigint, origin uuid, request_key text)`;

/** Returns those of the entries that main has, or has settled, each with the id of main's row. */
export async function findOrigins(session: Transaction, ids: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const found = await session.query<{ asked: string; row_id: string }>(FIND_SQL, [ids]);
  return new Map(found.map(({ asked, row_id: rowId }) => [asked, rowId]));
}

export async function noteOrigins(session: Transaction, entries: readonly SettledEntry[]): Promise<void> {
  await session.query(NOTE_SQL, [JSON.stringify(entries)]);
}
