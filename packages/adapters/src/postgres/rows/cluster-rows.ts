/**
 * Reads and writes cluster_config, cluster_nodes and cluster_promotions. Every server has a copy of these rows
 * (docs/architecture.md#tables).
 */
import { sql, type Kysely } from 'kysely';
import type { ClusterConfigRow, ClusterRows, ClusterRowsPort } from '@proxpanel/cluster/ports/ports';
import { Fault } from '@proxpanel/contracts/fault';
import { checklistRowsOf } from './checklist-rows.ts';
import { appendEvents, listEvents } from './cluster-events.ts';
import { sqlState } from '../connections/faults.ts';
import { moveHeartbeatUrl } from './heartbeat-url-row.ts';
import { skipInvoiceNumbers } from './invoice-numbers.ts';
import { memberRowsOf } from './member-rows.ts';
import type { DatabasePool } from '../connections/pool.ts';
import type { Tables } from '../connections/tables.ts';

type Clock = Pick<DatabasePool['clock'], 'nowMs'>;
type Guard = <T>(work: () => Promise<T>) => Promise<T>;

/** Advisory-lock key; must be unique among our locks. */
const OPERATION_LOCK = 7_220_001;
const LOCK_TIMEOUT_MS = 4_000;

const configColumns = [
  'cluster_id',
  'role',
  'node_id',
  'is_active',
  'term',
  'secret_fingerprint',
  'settings',
] as const satisfies readonly (keyof ClusterConfigRow)[];

/**
 * Implements `ClusterRowsPort`. Commits must not wait for a standby. So all connections of the pool use `synchronous_commit
 * = local`, and transactions set it again (docs/safety.md#promotion). Faults: READ_ONLY in recovery, DATABASE_DOWN, BUSY
 * when another operation holds the lock for over 4 s.
 */
export function createClusterRows(pool: DatabasePool): ClusterRowsPort {
  const rows = rowsOf(pool.db, pool.clock, (work) => pool.guard(work));
  return {
    ...rows,
    readConfig: () => orWithoutTables(rows.readConfig(), null),
    listNodes: () => orWithoutTables(rows.listNodes(), []),
    listPromotions: () => orWithoutTables(rows.listPromotions(), []),
    listMembers: () => orWithoutTables(rows.listMembers(), []),
    newestRotation: () => orWithoutTables(rows.newestRotation(), null),
    newestChecklist: () => orWithoutTables(rows.newestChecklist(), null),
    findChecklist: (promotionId) => orWithoutTables(rows.findChecklist(promotionId), null),
    transaction: (work) =>
      pool.guard(() =>
        pool.db.transaction().execute(async (transaction) => {
          await sql`SELECT set_config('synchronous_commit', 'local', true),
                           set_config('lock_timeout', ${String(LOCK_TIMEOUT_MS)}, true)`.execute(transaction);
          // The lock needs its own statement. The next statements then see everything that the previous lock holder has
          // committed.
          await sql`SELECT pg_advisory_xact_lock(${OPERATION_LOCK})`.execute(transaction);
          return work(rowsOf(transaction, pool.clock, (inner) => inner()));
        }),
      ),
    skipInvoiceNumbers: (promotionId, count) => skipInvoiceNumbers(pool, promotionId, count),
    listEvents: (query) =>
      orWithoutTables(
        pool.guard(() => listEvents(pool.db, query)),
        { events: [], next_before: null },
      ),
  };
}

/**
 * Returns `nothing` when the tables do not exist: a database that was never migrated holds no cluster. Examples are a
 * standby that somebody else made, and a first start in recovery.
 */
async function orWithoutTables<T>(read: Promise<T>, nothing: T): Promise<T> {
  try {
    return await read;
  } catch (error) {
    if (error instanceof Fault && sqlState(error.cause) === '42P01') return nothing;
    throw error;
  }
}

/**
 * Inside a transaction `guard` does not change errors: Kysely rolls back, and the outer guard turns the error into a Fault.
 */
function rowsOf(db: Kysely<Tables>, clock: Clock, guard: Guard): ClusterRows {
  return {
    ...memberRowsOf(db, guard),
    ...checklistRowsOf(db, guard),
    readConfig: () =>
      guard(async () => (await db.selectFrom('cluster_config').select(configColumns).executeTakeFirst()) ?? null),
    listNodes: () => guard(() => db.selectFrom('cluster_nodes').selectAll().orderBy('id').execute()),
    writeConfig: (row) => guard(() => writeConfig(db, row, new Date(clock.nowMs()))),
    patchConfig: (patch) => guard(() => patchConfig(db, { ...patch, updated_at: new Date(clock.nowMs()) })),
    insertNode: (node) =>
      guard(() =>
        db
          .insertInto('cluster_nodes')
          .values({ ...node, last_heartbeat_at: null, slot_name: null, removed_at: null })
          .returningAll()
          .executeTakeFirstOrThrow(),
      ),
    patchNode: (id, patch) =>
      guard(async () => {
        if (Object.keys(patch).length === 0) return;
        const result = await db.updateTable('cluster_nodes').set(patch).where('id', '=', id).executeTakeFirst();
        if (result.numUpdatedRows === 0n) throw new Fault('NODE_UNKNOWN', `There is no node ${id} in this cluster.`);
      }),
    clearCluster: () =>
      guard(async () => {
        await db.deleteFrom('cluster_promotions').execute();
        await db.deleteFrom('cluster_rotations').execute();
        await db.deleteFrom('cluster_members').execute();
        await db.deleteFrom('cluster_nodes').execute();
        await db.deleteFrom('cluster_config').execute();
      }),
    moveHeartbeatUrl: (from, to) => guard(() => moveHeartbeatUrl(db, from, to)),
    appendEvents: (events) => guard(() => appendEvents(db, events)),
    insertPromotion: (promotion) =>
      guard(async () => {
        // A repetition after an interruption writes the same row again, which is no error.
        await db
          .insertInto('cluster_promotions')
          .values(promotion)
          .onConflict((conflict) => conflict.column('promotion_id').doNothing())
          .execute();
      }),
    listPromotions: () =>
      guard(() => db.selectFrom('cluster_promotions').selectAll().orderBy('term').orderBy('at').execute()),
  };
}

async function writeConfig(db: Kysely<Tables>, row: ClusterConfigRow, now: Date): Promise<void> {
  // Never overwrite the row of another active cluster: its members depend on it.
  const result = await db
    .insertInto('cluster_config')
    .values({ ...row, created_at: now, updated_at: now })
    .onConflict((conflict) =>
      conflict
        .column('the_only')
        .doUpdateSet({ ...row, created_at: now, updated_at: now })
        .where((where) =>
          where.or([
            where('cluster_config.is_active', '=', false),
            where('cluster_config.cluster_id', '=', row.cluster_id),
          ]),
        ),
    )
    .executeTakeFirst();
  if (result.numInsertedOrUpdatedRows === 0n) {
    throw new Fault('ALREADY_CONFIGURED', 'The database already holds an active cluster.');
  }
}

async function patchConfig(db: Kysely<Tables>, patch: Partial<ClusterConfigRow> & { updated_at: Date }): Promise<void> {
  const result = await db.updateTable('cluster_config').set(patch).executeTakeFirst();
  if (result.numUpdatedRows === 0n) throw new Fault('NOT_CONFIGURED', 'The database holds no cluster.');
}
