/**
 * Checks an import's rows against the stored subscribers, and saves them. Each statement handles one batch, so the usual time-out
 * fits files of any size.
 */
import { sql } from 'kysely';
import { Fault } from '@proxpanel/contracts/fault';
import type { Conflict, ImportCatalog, ImportStore, PlannedRow, StoredSubscriber } from '@proxpanel/panel/import-ports';
import type { Owner } from '@proxpanel/panel/ports';
import type { Connections } from '../connections/connection.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { faultsOfConstraints, withPatientAuditRow, type Changing } from './audit.ts';
import { createBusinessCalendar, readTimeZone } from './business-calendar.ts';
import { findChangedSince, readJournalFacts } from './import-journal.ts';
import { BATCH_SETTINGS, lockMassChanges, queryIn } from './mass-changes/transaction.ts';
import { StagedBatches, type Batch } from './staged-batches.ts';

const VALUES = ['password_sealed', 'service_id', 'reseller_id', 'expires_at', 'is_active', 'fixed_ip', 'note'];
const COLUMNS = sql.raw(VALUES.join(', '));
const STAGED_COLUMNS = sql.raw(VALUES.map((name) => `staged.${name}`).join(', '));
const STAGED_TYPES =
  sql.raw(`id integer, row_version integer, digest text, username text, password_sealed bytea, service_id integer,
  reseller_id integer, expires_at timestamptz, is_active boolean, fixed_ip inet, note text`);
const DIGESTED_COLUMNS = ['username', ...VALUES].map((name) => `subscribers.${name}`).join(', ');
const DIGEST = sql.raw(`hashtextextended(ROW(${DIGESTED_COLUMNS})::text, 0)::text`);

export function createImportStore(pools: Pick<Connections, 'panel' | 'cluster'>): ImportStore {
  const { panel } = pools;
  return {
    readJournal: () => readJournalFacts(pools),
    readCatalog: (owner) => panel.guard(() => readCatalog(panel, owner)),
    async transaction(work) {
      const staged = new StagedBatches();
      return withPatientAuditRow(panel, async (db, audit) => {
        await queryIn(db)(BATCH_SETTINGS);
        return work({
          find: (usernames) => find(db, usernames),
          findChangedSince: (wanted) => findChangedSince(db, wanted),
          findNames: (lowerCase, ownerId) => findNames(db, lowerCase, ownerId),
          findTakenAddresses: (rows) => findTakenAddresses(db, rows),
          stage: (rows) => staged.add(rows),
          async save(actor, onSaved) {
            if (staged.isEmpty) return;
            await lockMassChanges(queryIn(db));
            const changes = { added: 0, updated: 0 };
            for await (const batch of staged.read()) {
              await saveBatch(db, batch).catch(refuseTaken);
              changes.added += batch.added;
              changes.updated += batch.updated;
              await onSaved(changes.added + changes.updated);
            }
            await audit({ actor, action: 'import', entity: 'subscriber', entityId: 'csv', changes });
          },
        });
      }).finally(() => staged.close());
    },
  };
}

async function readCatalog(panel: DatabasePool, owner: Owner): Promise<ImportCatalog> {
  const calendar = createBusinessCalendar(panel);
  const stored = await panel.db.selectFrom('services').select(['id', 'name', 'expiry_value', 'expiry_unit']).execute();
  const services: ImportCatalog['services'][number][] = [];
  for (const { id, name, expiry_value: count, expiry_unit: unit } of stored) {
    services.push({
      id,
      name,
      expiresAt: count === null ? null : await calendar.add(panel.clock.nowMs(), count, unit),
    });
  }
  const all = panel.db.selectFrom('users').select(['id', 'username as name']).where('role', '=', 'reseller');
  const resellers = await (owner === null ? all : all.where('username', '=', owner)).execute();
  return { timeZone: await readTimeZone(panel), nowMs: panel.clock.nowMs(), services, resellers };
}

async function find(db: Changing, usernames: readonly string[]): Promise<StoredSubscriber[]> {
  const query = sql<StoredSubscriber>`
    SELECT id, row_version, username, ${COLUMNS}, ${DIGEST} AS digest FROM subscribers WHERE username = ANY(${usernames}::text[])`;
  return (await query.execute(db)).rows;
}

async function findNames(db: Changing, lowerCase: readonly string[], ownerId: number | null): Promise<string[]> {
  const query = sql<{ username: string; reseller_id: number | null }>`
    SELECT username, reseller_id FROM subscribers WHERE name_key = ANY(${lowerCase}::text[])`;
  const { rows } = await query.execute(db);
  return rows.filter((row) => ownerId === null || row.reseller_id === ownerId).map(({ username }) => username);
}

async function findTakenAddresses(db: Changing, rows: readonly PlannedRow[]): Promise<Conflict[]> {
  const wanted = rows.flatMap(({ row, username, fixed_ip }) =>
    fixed_ip === null ? [] : [{ row, username, fixed_ip }],
  );
  if (wanted.length === 0) return [];
  const query = sql<Conflict>`
    SELECT row, 'fixed_ip' AS field, host(fixed_ip) AS value, NULL AS earlier
      FROM json_to_recordset(${JSON.stringify(wanted)}) AS wanted (row integer, username text, fixed_ip inet)
     WHERE username <> (SELECT username FROM subscribers WHERE fixed_ip = wanted.fixed_ip)`;
  return (await query.execute(db)).rows;
}

async function saveBatch(db: Changing, { json, added, updated }: Batch): Promise<void> {
  const staged = sql`ROWS FROM (json_to_recordset(${json}) AS (${STAGED_TYPES})) WITH ORDINALITY AS staged`;
  if (added > 0) {
    await sql`
      INSERT INTO subscribers (username, ${COLUMNS})
      SELECT username, ${COLUMNS} FROM ${staged} WHERE id IS NULL ORDER BY ordinality`.execute(db);
  }
  if (updated === 0) return;
  const { numAffectedRows } = await sql`
    UPDATE subscribers SET (${COLUMNS}) = (${STAGED_COLUMNS}), row_version = staged.row_version + 1, updated_at = now()
      FROM ${staged} WHERE subscribers.id = staged.id AND subscribers.row_version = staged.row_version
       AND ${DIGEST} = staged.digest`.execute(db);
  if (Number(numAffectedRows) !== updated)
    throw new Fault(
      'ROW_CHANGED',
      'Somebody changed a subscriber of the file meanwhile. Nothing was saved: import it again.',
    );
}

const TAKEN = 'Somebody took a name or an address of the file meanwhile. Nothing was saved: import it again.';
const refuseTaken = faultsOfConstraints({ duplicate: { username: TAKEN, fixed_ip: TAKEN } });
