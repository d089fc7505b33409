/** Reads what the panel's transactions say about themselves: who made them, and under which idempotency key. */
import type { RequestKey } from '@proxpanel/contracts/cluster/lost-rows';
import type { Session } from '../connections/session.ts';
import type { RowChange } from '../formats/wal-changes.ts';
import { placeText } from './row-tables.ts';

/** So that a row with its keys fits into one call to main. */
export const KEY_FITS = 'length(reply::text) <= 5000';

export const KEY_COLUMNS = `id, fingerprint, reply::text,
  to_char(expires_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') AS expires_at`;

const ACTORS_SQL = 'SELECT ctid::text AS place, actor FROM public.audit_log WHERE ctid = ANY ($1::tid[])';
const KEYS_SQL = `
  SELECT ctid::text AS place, ${KEY_COLUMNS} FROM public.idempotency_keys
   WHERE ctid = ANY ($1::tid[]) AND ${KEY_FITS}`;

export interface WriterFiles {
  readonly audit: number | null;
  readonly keys: number | null;
}

/** By the id of the transaction. */
export interface Writers {
  readonly actors: ReadonlyMap<number, { readonly actor: string }>;
  readonly keys: ReadonlyMap<number, RequestKey>;
}

export async function readWriters(
  session: Session,
  files: WriterFiles,
  companions: readonly RowChange[],
): Promise<Writers> {
  const read = async <Row extends object>(file: number | null, sql: string): Promise<Map<number, Row>> => {
    const ofFile = companions.filter((change) => change.file === file);
    const xids = new Map(ofFile.map(({ place, writers }) => [placeText(place), writers[0] ?? 0]));
    const rows = xids.size === 0 ? [] : await session.query<{ place: string }>(sql, [[...xids.keys()]]);
    return new Map(rows.map(({ place, ...row }) => [xids.get(place) ?? 0, row as Row]));
  };
  return { actors: await read(files.audit, ACTORS_SQL), keys: await read(files.keys, KEYS_SQL) };
}
