/**
 * What a transaction notes about the rows that it adds: their records, audit rows, origins and idempotency keys. Each kind is read once for
 * all rows, and written once before the commit. No answer gets stale: keys are locked, and only one such transaction runs at a time.
 */
import type { Adding } from '@proxpanel/cluster/ports/lost-row-ports';
import type { AddedRow, RequestKey } from '@proxpanel/contracts/cluster/lost-rows';
import type { AuditedAct } from '@proxpanel/panel/ports';
import type { Session } from '../connections/session.ts';
import { findOrigins, noteOrigins, type SettledEntry } from '../journal/origins.ts';
import { KEY_COLUMNS } from '../lost-rows/read-writers.ts';
import type { Audit, Changing } from './audit.ts';
import { lockKeys } from './idempotency-keys.ts';

type Transaction = Pick<Session, 'query'>;

/** The tables of an older main lack `was_there` and `had_conflict`. */
export const ADDED_SQL = 'SELECT * FROM added_rows WHERE list_id = $1';
const RECORD_SQL = `
  INSERT INTO added_rows (list_id, number, at, actor, new_key, missing_secrets)
  SELECT $1, * FROM json_to_recordset($2) AS given (number integer, at timestamptz, "by" text, new_key jsonb, missing_secrets text[])`;
export const KEYS_SQL = `SELECT ${KEY_COLUMNS} FROM idempotency_keys WHERE id = ANY ($1)`;
const STORE_KEYS_SQL = `
  INSERT INTO idempotency_keys (id, fingerprint, reply, expires_at)
  SELECT id, fingerprint, reply::json, expires_at
    FROM json_to_recordset($1) AS given (id text, fingerprint text, reply text, expires_at timestamptz)
  ON CONFLICT (id) DO UPDATE SET fingerprint = excluded.fingerprint, reply = excluded.reply, expires_at = excluded.expires_at`;

const ACTIONS = {
  created: 'create',
  changed: 'change',
  deleted: 'remove',
  already_there: 'match',
  resolved: 'resolve',
} as const;

const FLAGS = ['was_there', 'had_conflict'] as const;
type Flag = (typeof FLAGS)[number];
export type StoredAddition = Omit<AddedRow, 'by' | Flag> & { readonly actor: string } & Partial<Record<Flag, boolean>>;

export const asAddedRow = (row: StoredAddition): AddedRow => ({
  number: row.number,
  at: row.at,
  by: row.actor,
  new_key: row.new_key,
  missing_secrets: row.missing_secrets,
  ...(row.was_there === true ? { was_there: true } : {}),
  ...(row.had_conflict === true ? { had_conflict: true } : {}),
});

type Records = Pick<Adding, 'readAhead' | 'added' | 'record' | 'findOrigins' | 'noteOrigins' | 'lockKeys' | 'storeKey'>;

/** Nothing is written until `save`. */
export function recordsIn(
  transaction: Transaction,
  db: Changing,
  audit: Audit,
  listId: string,
): Records & { readonly save: () => Promise<void> } {
  const added = createCache(async (numbers: number[]) => {
    const rows = await transaction.query<StoredAddition>(`${ADDED_SQL} AND number = ANY ($2)`, [listId, numbers]);
    return new Map(rows.map((row) => [row.number, asAddedRow(row)]));
  });
  const origins = createCache((ids: string[]) => findOrigins(transaction, ids));
  const keys = createCache(async (ids: string[]) => {
    await lockKeys(db, ids);
    return new Map((await transaction.query<RequestKey>(KEYS_SQL, [ids])).map((key) => [key.id, key]));
  });
  const [acts, entries]: [AuditedAct[], SettledEntry[]] = [[], []];
  return {
    async readAhead(rows) {
      const done = await added.get(rows.map(({ number }) => number));
      const open = rows.filter(({ number }) => !done.has(number));
      await origins.get(open.flatMap((row) => row.entries ?? []));
      await keys.get(open.flatMap(({ requests = [] }) => requests.flatMap((key) => key?.id ?? [])));
    },
    added: async (number) => (await added.get([number])).get(number) ?? null,
    record(row, { act, row: entityId, changes }) {
      added.set(row.number, row);
      acts.push({ actor: row.by, action: ACTIONS[act], entity: 'lost_row', entityId, changes });
      return Promise.resolve();
    },
    findOrigins: origins.get,
    async noteOrigins(table, rowId, given) {
      for (const { id, requestKey } of given) {
        if ((await origins.get([id])).has(id)) continue;
        origins.set(id, rowId);
        entries.push({ table_name: table, row_id: rowId, origin: id, request_key: requestKey });
      }
    },
    lockKeys: async (ids) => [...(await keys.get(ids)).values()],
    storeKey: (key) => Promise.resolve(keys.set(key.id, key)),
    async save() {
      if (keys.written.size > 0) await transaction.query(STORE_KEYS_SQL, [JSON.stringify([...keys.written.values()])]);
      if (added.written.size > 0) await insertRecords(transaction, listId, [...added.written.values()]);
      if (acts.length > 0) await audit(...acts);
      if (entries.length > 0) await noteOrigins(transaction, entries);
    },
  };
}

async function insertRecords(transaction: Transaction, listId: string, rows: readonly AddedRow[]): Promise<void> {
  await transaction.query(RECORD_SQL, [listId, JSON.stringify(rows)]);
  for (const flag of FLAGS) {
    const numbers = rows.filter((row) => row[flag] === true).map(({ number }) => number);
    const sql = `UPDATE added_rows SET ${flag} = true WHERE list_id = $1 AND number = ANY ($2)`;
    if (numbers.length > 0) await transaction.query(sql, [listId, numbers]);
  }
}

/** Calls `read` at most once for each key. `get` answers in the order of its keys, and leaves out those without a value. */
function createCache<Key, Value>(read: (keys: Key[]) => Promise<ReadonlyMap<Key, Value>>) {
  const stored = new Map<Key, Value | undefined>();
  const written = new Map<Key, Value>();
  return {
    written,
    set: (key: Key, value: Value): void => void written.set(key, value),
    get: async (keys: readonly Key[]): Promise<ReadonlyMap<Key, Value>> => {
      const unread = [...new Set(keys)].filter((key) => !stored.has(key) && !written.has(key));
      const found = unread.length === 0 ? undefined : await read(unread);
      for (const key of unread) stored.set(key, found?.get(key));
      return new Map(
        keys.flatMap((key) => {
          const value = written.get(key) ?? stored.get(key);
          return value === undefined ? [] : [[key, value] as const];
        }),
      );
    },
  };
}
