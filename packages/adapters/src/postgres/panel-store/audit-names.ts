/** Links the audit log's ids with names. An entry from before version 2.3.0 has a name only if it set, changed or removed one. */
import { sql, type RawBuilder } from 'kysely';
import { LOST_ROW, recordOfEntry, tableOfEntity, type AuditedRecord } from '@proxpanel/contracts/panel/audit-search';
import { invoiceIdOf } from '@proxpanel/contracts/panel/invoice-search';
import type { AuditEntry } from '@proxpanel/contracts/panel/records';
import type { DatabasePool } from '../connections/pool.ts';
import { AUDIT_ID, AUDIT_NAME, INVOICE_NAME } from '../migrations/search-indexes.ts';

type Db = DatabasePool['db'];
type Entry = Pick<AuditEntry, 'action' | 'entity' | 'entity_id' | 'changes'>;

/** A row of `audit_log`. `migrations/audit-names.ts` fills in `names`. */
export type StoredEntry = Omit<AuditEntry, 'entity_name' | 'names' | 'currency'> & {
  readonly names?: (AuditEntry['names'] & { readonly entity?: string; readonly currency?: string }) | null;
};

/** For each entity: its rows with `id` and `name`, and `key`, which is the name in lower case. */
const NAMED_ROWS: Readonly<Record<string, string>> = {
  subscriber: 'SELECT id, username AS name, name_key AS key FROM subscribers',
  service: 'SELECT id, name, lower(name) AS key FROM services',
  bandwidth_rule: 'SELECT id, name, lower(name) AS key FROM bandwidth_rules',
  nas: 'SELECT id, name, lower(name) AS key FROM nas_devices',
  user: 'SELECT id, username AS name, lower(username) AS key FROM users',
  reseller: "SELECT id, username AS name, lower(username) AS key FROM users WHERE role = 'reseller'",
  invoice: `SELECT id, subscriber_name AS name, ${INVOICE_NAME} AS key FROM invoices`,
  transaction: `SELECT paid.id, username AS name, lower(username) AS key
                  FROM reseller_transactions AS paid JOIN users ON users.id = reseller_id`,
};

/** A row that was given up has the old main's id, which main may have given to another record. */
export const GIVE_UP = 'give_up';
const hasMainsId = ({ action }: Pick<Entry, 'action'>): boolean => action !== GIVE_UP;

const keyOf = ({ entity, entity_id: id }: AuditedRecord): string => `${entity} ${id}`;

/** Returns both forms in which entries name this record. */
export function spellingsOf(record: AuditedRecord): AuditedRecord[] {
  const table = tableOfEntity(record.entity);
  return table === undefined ? [record] : [record, { entity: LOST_ROW, entity_id: `${table} ${record.entity_id}` }];
}

function ownNameOf({ entity_id: id, changes }: Entry): string | undefined {
  // This entry has the account's name in place of its id, and a name may be a number.
  if (changes['sessions'] === 'one ended') return id;
  const names = [changes['username'] ?? changes['name'] ?? changes['subscriber_name']].flat();
  return names.findLast((name) => typeof name === 'string');
}

function unionOf(select: (entity: string, rows: RawBuilder<unknown>) => RawBuilder<unknown>): RawBuilder<unknown> {
  const parts = Object.entries(NAMED_ROWS).map(([entity, rows]) => select(entity, sql.raw(`(${rows}) AS named`)));
  return sql.join(parts, sql` UNION ALL `);
}

async function readPresentNames(db: Db, records: readonly AuditedRecord[]): Promise<[string, string][]> {
  const numbered = records.filter(
    ({ entity, entity_id: id }) => Object.hasOwn(NAMED_ROWS, entity) && /^\d{1,15}$/.test(id),
  );
  const parts = [...Map.groupBy(numbered, ({ entity }) => entity)].map(
    ([entity, own]) => sql`
      SELECT ${entity}::text AS entity, id::text AS entity_id, name COLLATE "C" FROM (${sql.raw(NAMED_ROWS[entity] ?? '')}) AS named
       WHERE id = ANY (${own.map(({ entity_id: id }) => id)}::bigint[])`,
  );
  if (parts.length === 0) return [];
  const { rows } = await sql<AuditedRecord & { name: string }>`${sql.join(parts, sql` UNION ALL `)}`.execute(db);
  return rows.map((row) => [keyOf(row), row.name]);
}

/** Oldest first, so that a map keeps the last name. */
async function readLoggedNames(db: Db, records: readonly AuditedRecord[]): Promise<[string, string][]> {
  const ids = records.flatMap(spellingsOf).map(({ entity_id: id }) => id);
  if (ids.length === 0) return [];
  const { rows } = await sql<Entry>`
    SELECT action, entity, entity_id, changes FROM audit_log
     WHERE ${sql.raw(AUDIT_ID)} = ANY (${ids}::text[]) AND ${sql.raw(AUDIT_NAME)} IS NOT NULL ORDER BY id`.execute(db);
  return rows.filter(hasMainsId).flatMap((row): [string, string][] => {
    const name = ownNameOf(row);
    return name === undefined ? [] : [[keyOf(recordOfEntry(row)), name]];
  });
}

const nameThenOf = (entry: StoredEntry): string | undefined => ownNameOf(entry) ?? entry.names?.entity;

/** Leaves out the names that this entry does not need: that of a large change has those of all services and resellers. */
function meaningsOf({ changes, names }: StoredEntry): Pick<AuditEntry, 'names' | 'currency'> {
  const used = (['service_id', 'reseller_id'] as const).flatMap((field) => {
    const ids = new Set([changes[field]].flat().map(String));
    const known = Object.entries(names?.[field] ?? {}).filter(([id]) => ids.has(id));
    return known.length === 0 ? [] : [[field, Object.fromEntries(known)] as const];
  });
  const currency =
    'amount_minor' in changes ? ([changes['currency']].flat().at(-1) ?? names?.currency) : names?.currency;
  return {
    ...(used.length === 0 ? {} : { names: Object.fromEntries(used) }),
    ...(typeof currency === 'string' ? { currency } : {}),
  };
}

/** Adds the name that the record had then, or else its present name, or else the last one that the log knows. */
export async function withNames(db: Db, entries: readonly StoredEntry[]): Promise<AuditEntry[]> {
  const unnamed = entries.filter((entry) => hasMainsId(entry) && nameThenOf(entry) === undefined).map(recordOfEntry);
  const present = new Map(await readPresentNames(db, unnamed));
  const gone = unnamed.filter((record) => !present.has(keyOf(record)) && tableOfEntity(record.entity) !== undefined);
  const names = new Map([...(await readLoggedNames(db, gone)), ...present]);
  return entries.map((entry) => {
    const { names: _stored, ...columns } = entry;
    const known = hasMainsId(entry) ? names.get(keyOf(recordOfEntry(entry))) : undefined;
    return { ...columns, entity_name: nameThenOf(entry) ?? known ?? null, ...meaningsOf(entry) };
  });
}

/** Returns the records that have or had this name, in any case, and the invoice with this number. */
export async function recordsNamed(db: Db, name: string): Promise<AuditedRecord[]> {
  const key = sql`lower(${name})`;
  const { rows } = await sql<AuditedRecord>`
    ${unionOf((entity, named) => sql`SELECT ${entity}::text AS entity, id::text AS entity_id FROM ${named} WHERE key = ${key}`)}
    UNION ALL SELECT 'invoice', id::text FROM invoices WHERE subscriber_id IN (SELECT id FROM subscribers WHERE name_key = ${key})
    UNION ALL SELECT 'user', username FROM users WHERE lower(username) = ${key}
    UNION ALL SELECT entity, entity_id FROM audit_log WHERE ${sql.raw(AUDIT_NAME)} = ${key} AND action <> ${GIVE_UP}`.execute(
    db,
  );
  const invoiceId = invoiceIdOf(name);
  return [
    ...rows.map(recordOfEntry),
    ...(invoiceId === null ? [] : [{ entity: 'invoice', entity_id: String(invoiceId) }]),
  ];
}
