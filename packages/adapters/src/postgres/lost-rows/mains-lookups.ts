/** On main: reads what shows whether one of its rows is the same as a row of a list (docs/safety.md#duplicates). */
import pg from 'pg';
import type { MainsTable } from '@proxpanel/cluster/ports/lost-row-ports';
import { Fault } from '@proxpanel/contracts/fault';
import type { Session } from '../connections/session.ts';
import { namedValues, valuesSql, type TableOnDisk } from './row-tables.ts';

/** Decrypts with PANEL_ENCRYPTION_KEY. Throws a Fault if it cannot. */
export type OpenSealed = (sealed: Buffer) => string;

const IS_CREATION = 'table_name = $1 AND lsn > $2 AND old_values IS NULL AND new_values IS NOT NULL';

const RENAMED_SQL = `
  SELECT new_values ->> $3 AS name, row_id::text AS id FROM public.cluster_journal
   WHERE ${IS_CREATION} AND row_id IN (
     SELECT row_id FROM public.cluster_journal WHERE table_name = $1 AND lsn > $2 AND old_values ? $3 AND new_values ? $3)
   ORDER BY lsn DESC`;

export function lookupsOf(
  transaction: Pick<Session, 'query'>,
  table: TableOnDisk,
  open: OpenSealed,
): Pick<MainsTable, 'asCreated' | 'renamedSince' | 'sameSecrets'> {
  const known = (row: object): string[] => table.columns.map(({ name }) => name).filter((name) => name in row);
  return {
    async asCreated(id, afterLsn) {
      const [found] = await transaction.query<{ values: (string | null)[] }>(
        `SELECT ${valuesSql(table, 'first')} AS values
           FROM public.cluster_journal, jsonb_populate_record(NULL::${table.sql_name}, new_values) AS first
          WHERE ${IS_CREATION} AND row_id = $3 ORDER BY lsn DESC LIMIT 1`,
        [table.name, afterLsn, id],
      );
      return found === undefined ? null : namedValues(table, found.values, () => '').row;
    },
    async renamedSince(column, afterLsn) {
      const found = await transaction.query<{ name: string; id: string }>(RENAMED_SQL, [table.name, afterLsn, column]);
      return new Map(found.map(({ name, id }) => [name, id]));
    },
    async sameSecrets(key, sealed) {
      const [keys, names] = [known(key), known(sealed)];
      if (names.length === 0) return [];
      const [found] = await transaction.query<{ secrets: (string | null)[] }>(
        `SELECT ARRAY[${names.map((name) => `${pg.escapeIdentifier(name)}::text`).join(', ')}] AS secrets FROM ONLY ${table.sql_name}
          WHERE ${keys.map((name, index) => `${pg.escapeIdentifier(name)} = $${String(index + 1)}`).join(' AND ')}`,
        keys.map((name) => key[name]),
      );
      return names.filter((name, index) => isSameSecret(open, sealed[name], found?.secrets[index]));
    },
  };
}

/** Each encryption of one password gives other bytes. A secret that cannot be decrypted equals only itself. */
function isSameSecret(open: OpenSealed, one: string | null = null, other: string | null = null): boolean {
  if (one === other) return true;
  if (one === null || other === null) return false;
  const bytesOf = (text: string): Buffer =>
    text.startsWith('\\x') ? Buffer.from(text.slice(2), 'hex') : Buffer.from(text, 'base64');
  try {
    return open(bytesOf(one)) === open(bytesOf(other));
  } catch (error) {
    if (error instanceof Fault) return false;
    throw error;
  }
}
