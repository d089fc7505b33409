/** Main notes in its journal which entries of other servers it has settled, so that no second list adds them again. */
import type { Adding } from '@proxpanel/cluster/ports/lost-row-ports';
import type { Session } from '../connections/session.ts';

const entriesFor = (id: string): string => `cluster_journal WHERE id = ${id} OR origin = ${id}`;

const FIND_SQL = `
  SELECT asked, row_id::text FROM unnest($1::uuid[]) AS asked, LATERAL (SELECT row_id FROM ${entriesFor('asked')} ORDER BY lsn DESC LIMIT 1) AS found`;

const NOTE_SQL = `
  INSERT INTO cluster_journal (table_name, row_id, origin, request_key)
  SELECT $1, $2, settled, key FROM unnest($3::uuid[], $4::text[]) AS given (settled, key)
   WHERE (SELECT count(*) FROM ${entriesFor('settled')}) = 0`;

export function originsIn(session: Pick<Session, 'query'>): Pick<Adding, 'findOrigins' | 'noteOrigins'> {
  return {
    async findOrigins(ids) {
      const found = await session.query<{ asked: string; row_id: string }>(FIND_SQL, [ids]);
      return new Map(found.map(({ asked, row_id: rowId }) => [asked, rowId]));
    },
    async noteOrigins(table, rowId, origins) {
      await session.query(NOTE_SQL, [
        table,
        rowId,
        origins.map(({ id }) => id),
        origins.map(({ requestKey }) => requestKey),
      ]);
    },
  };
}
