/** The panel's subscribers, in the local database. */
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { Subscriber, SubscriberFilters } from '@proxpanel/contracts/panel/subscribers';
import type { ExportedSubscriber, Owner, RowTarget, SubscriberStore, SubscriberValues } from '@proxpanel/panel/ports';
import {
  differences,
  faultsOfConstraints,
  requireRow,
  requireSameVersion,
  withAuditRow,
  withoutSecrets,
  type Changing,
} from './audit.ts';
import { readExportTime } from './export-time.ts';
import { streamSubscribers } from './subscriber-export.ts';
import { refuseLockedSubscriber } from './lock-waits.ts';
import { readHeldName } from './held-name.ts';
import { readSignInFacts } from './sign-in-facts.ts';
import { requireReseller } from './users.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { conditions, listSubscribers, subscriberRows, type OwnerId } from './subscriber-queries.ts';
import { unlessTableMissing } from '../connections/before-migration.ts';

const USAGE_DAYS = 62;

type Db = DatabasePool['db'];

/** Creates the store. It uses the panel's own PostgreSQL role. Its faults are described in `panel/src/ports.ts`. */
export function createSubscriberStore(panel: DatabasePool): SubscriberStore {
  const { db } = panel;
  return {
    list: (query, owner) => panel.guard(async () => listSubscribers(db, query, await ownerIdOf(db, owner))),
    stream: (filters, owner) => stream(panel, filters, owner),
    exportTime: () => readExportTime(panel),
    find: (id, owner) => panel.guard(() => find(db, id, owner)),
    insert: (values, actor) =>
      withAuditRow(panel, async (change, audit) => {
        await requireReseller(change, values.reseller_id);
        const { id } = await change
          .insertInto('subscribers')
          .values(withStoredTime(values))
          .returning('id')
          .executeTakeFirstOrThrow()
          .catch(taken(values.username));
        await audit({ actor, action: 'create', entity: 'subscriber', entityId: id, changes: withoutSecrets(values) });
        return find(change, id, null);
      }),
    update: (target, values, actor) => update(panel, target, values, actor),
    remove: (target, actor) => remove(panel, target, actor),
    usage: (id, owner) =>
      panel.guard(async () => {
        await find(db, id, owner);
        return usageOf(db, id);
      }),
    signInFacts: (id, owner) =>
      panel.guard(async () => {
        await find(db, id, owner);
        return readSignInFacts(db, id);
      }),
    heldName: (id, owner) =>
      panel.guard(async () => {
        await find(db, id, owner);
        return readHeldName(db, id);
      }),
    count: () =>
      panel.guard(async () => {
        const row = await db
          .selectFrom('subscribers')
          .select((select) => select.fn.countAll<number>().as('count'))
          .executeTakeFirstOrThrow();
        return row.count;
      }),
  };
}

async function usageOf(db: Db, id: number): Promise<ReplyOf<'subscriberUsage'>> {
  const days = await db
    .selectFrom('fup_counters')
    .select((select) => [
      select.fn<string>('to_char', ['day', select.val('YYYY-MM-DD')]).as('day'),
      'download_bytes',
      'upload_bytes',
    ])
    .where('subscriber_id', '=', id)
    .orderBy('fup_counters.day', 'desc')
    .limit(USAGE_DAYS)
    .execute();
  const quota = db
    .selectFrom('fup_states')
    .select((select) => [
      select.fn<string>('to_char', ['began_on', select.val('YYYY-MM-DD')]).as('began_on'),
      'today_bytes',
      'period_bytes',
      'daily_quota_bytes',
      'monthly_quota_bytes',
      'is_slowed',
    ])
    .where('subscriber_id', '=', id)
    .executeTakeFirst()
    .then((row) => row ?? null);
  return { days, quota: await unlessTableMissing(quota, undefined) };
}

/** Returns the owner's id. If the reseller does not exist any more, returns 0, which is the id of nobody. */
export async function ownerIdOf(db: Db | Changing, owner: Owner): Promise<OwnerId> {
  if (owner === null) return null;
  const row = await db.selectFrom('users').select('id').where('username', '=', owner).executeTakeFirst();
  return row?.id ?? 0;
}

async function find(db: Db | Changing, id: number, owner: Owner): Promise<Subscriber> {
  const whose = await conditions(db, { search: '' }, await ownerIdOf(db, owner));
  const row = await subscriberRows(db).where('subscribers.id', '=', id).where(whose).executeTakeFirst();
  return requireRow(row, 'subscriber');
}

function update(panel: DatabasePool, { id, rowVersion, owner }: RowTarget, values: SubscriberValues, actor: string) {
  return withAuditRow(panel, async (change, audit) => {
    const before = await lock(change, id, owner);
    requireSameVersion(`"${before.username}"`, rowVersion, before.row_version);
    await requireReseller(change, values.reseller_id);
    const columns = withStoredTime(values);
    await change
      .updateTable('subscribers')
      .set({ ...columns, row_version: before.row_version + 1, updated_at: new Date(panel.clock.nowMs()).toISOString() })
      .where('id', '=', id)
      .execute()
      .catch(taken(values.username ?? ''));
    await audit({ actor, action: 'change', entity: 'subscriber', entityId: id, changes: differences(before, columns) });
    return find(change, id, null);
  });
}

function remove(panel: DatabasePool, { id, rowVersion, owner }: RowTarget, actor: string): Promise<void> {
  return withAuditRow(panel, async (change, audit) => {
    const before = await lock(change, id, owner);
    requireSameVersion(`"${before.username}"`, rowVersion, before.row_version);
    await change.deleteFrom('subscribers').where('id', '=', id).execute();
    const changes = { username: [before.username, null] };
    await audit({ actor, action: 'remove', entity: 'subscriber', entityId: id, changes });
  });
}

/** Reads the row and locks it. Until the end of the transaction, nobody else can change it. */
async function lock(change: Changing, id: number, owner: Owner) {
  await find(change, id, owner);
  const query = change.selectFrom('subscribers').selectAll().where('id', '=', id).forUpdate();
  return requireRow(await query.executeTakeFirst().catch(refuseLockedSubscriber), 'subscriber');
}

async function* stream(
  panel: DatabasePool,
  filters: SubscriberFilters,
  owner: Owner,
): AsyncGenerator<readonly ExportedSubscriber[]> {
  const whose = await panel.guard(async () => conditions(panel.db, filters, await ownerIdOf(panel.db, owner)));
  yield* streamSubscribers(panel, whose);
}

/**
 * Writes the time in the form in which the database returns it. Otherwise an unchanged time in another notation would look
 * like a change in the audit log.
 */
function withStoredTime<Values extends SubscriberValues>(values: Values): Values {
  return values.expires_at == null ? values : { ...values, expires_at: new Date(values.expires_at).toISOString() };
}

const taken = (username: string) =>
  faultsOfConstraints({
    duplicate: {
      username: `There is already a subscriber "${username}".`,
      fixed_ip: 'Another subscriber has this IP address.',
    },
  });
