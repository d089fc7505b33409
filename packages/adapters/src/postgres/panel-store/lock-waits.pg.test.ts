import pg from 'pg';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { callerAddress } from '@proxpanel/panel/caller-address';
import { pendingKey } from '@proxpanel/panel/idempotency-ports';
import type { SubscriberStore } from '@proxpanel/panel/ports';
import { waitFor } from '@proxpanel/testbed/wait-for';
import type { DatabasePool } from '../connections/pool.ts';
import { startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';
import { withAuditRow, withPatientAuditRow } from './audit.ts';
import { createRecordStore } from './records.ts';
import { createServiceStore } from './services.ts';
import { createSubscriberStore } from './subscribers.ts';
import { createResellerStore } from './users.ts';

let database: PanelDatabase;
let subscribers: SubscriberStore;

beforeAll(async () => {
  database = await startPanelDatabase();
  subscribers = createSubscriberStore(database.panel);
});
afterAll(() => database[Symbol.asyncDispose]());

const add = (username: string): Promise<Subscriber> => subscribers.insert({ username }, 'ann');
const edit = ({ id }: Subscriber): Promise<Subscriber> =>
  subscribers.update({ id, rowVersion: 0, owner: null }, { note: 'edited' }, 'ann');
const faultOf = (write: Promise<unknown>): Promise<unknown> => write.then(() => null).catch((error: unknown) => error);
const changing = ({ id }: Subscriber): string => `UPDATE subscribers SET note = 'large' WHERE id = ${String(id)}`;

/** Runs `statement` in a transaction that stays open until the test ends. */
async function begin(statement: string): Promise<pg.Client> {
  const client = new pg.Client(database.server.url());
  await client.connect();
  onTestFinished(() => client.end());
  await client.query(`BEGIN; ${statement}`);
  return client;
}

/** Waits until a statement has waited for a lock for this long. */
async function untilWaiting(ms: number): Promise<void> {
  const waiting = "SELECT FROM pg_locks WHERE waitstart < clock_timestamp() - $1 * interval '1 ms'";
  await waitFor(async () => (await database.server.query(waiting, [ms])).length > 0, {
    describe: 'a wait for a lock',
    intervalMs: 20,
  });
}

test('a hundred writes of a locked subscriber get BUSY, while other work goes on', async () => {
  const [locked, free] = [await add('locked'), await add('free')];
  await begin(changing(locked));
  const refused = Promise.all(Array.from({ length: 100 }, () => faultOf(edit(locked))));
  expect(await edit(free)).toMatchObject({ note: 'edited' });
  expect(await subscribers.find(locked.id, null)).toMatchObject({ note: '' });
  for (const fault of await refused) expect(fault).toMatchObject({ code: 'BUSY' });
});

test('each kind of write that meets a lock gets BUSY', async () => {
  const { panel, server } = database;
  const resellers = createResellerStore(panel);
  const rob = await resellers.insert({ username: 'rob', display_name: 'Rob', password_hash: 'x' }, 'ann');
  const [service] = await server.query<{ id: number }>(
    "INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_unit, pool) VALUES ('Gold', 1, 1, 0, 'day', '') RETURNING id",
  );
  const serviceId = service?.id ?? 0;
  const { id } = await add('held');
  await begin(`UPDATE subscribers SET note = 'large' WHERE id = ${String(id)};
    INSERT INTO subscribers (username, reseller_id, service_id) VALUES ('imported', ${String(rob.id)}, ${String(serviceId)})`);
  const writes = [
    subscribers.remove({ id, rowVersion: 0, owner: null }, 'ann'),
    createRecordStore(panel).insertInvoice({ subscriber_id: id, amount_minor: 1, due_at: null }, 'ann'),
    subscribers.insert({ username: 'robs', reseller_id: rob.id }, 'ann'),
    add('imported'),
    createServiceStore(panel).remove(serviceId, 0, 'ann'),
    resellers.update(rob.id, { row_version: 0, display_name: 'Robert' }, 'ann'),
  ];
  const faults = await Promise.all(writes.map(faultOf));
  for (const fault of faults) expect(fault).toMatchObject({ code: 'BUSY' });
  expect(faults).toContainEqual(expect.objectContaining({ message: expect.stringContaining('this subscriber') }));
});

test('a write outlasts a brief lock, and keeps its key and its address', async () => {
  const online = await add('online');
  const accounting = await begin(`UPDATE subscribers SET open_sessions = 1 WHERE id = ${String(online.id)}`);
  const key = { id: 'brief', fingerprint: '', replyOf: () => null };
  const edited = callerAddress.run('203.0.113.7', () => pendingKey.run(key, () => edit(online)));
  await untilWaiting(50);
  await accounting.query('COMMIT');
  expect(await edited).toMatchObject({ note: 'edited', is_online: true, row_version: 1 });
  const stored = 'SELECT idempotency_keys.id FROM audit_log, idempotency_keys WHERE address IS NOT NULL';
  expect(await database.server.query(stored)).toEqual([{ id: 'brief' }]);
});

test('a small write gives way in a deadlock', async () => {
  const [first, second] = [await add('first'), await add('second')];
  const large = await begin(changing(first));
  const [holding, blocking] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const small = withAuditRow(database.panel, async (db) => {
    await db.updateTable('subscribers').set({ note: 'small' }).where('id', '=', second.id).execute();
    holding.resolve();
    await blocking.promise;
    await db.updateTable('subscribers').set({ note: 'small' }).where('id', '=', first.id).execute();
  });
  await holding.promise;
  // The large work waits first, so PostgreSQL would end it.
  const saved = large.query(`${changing(second)}; COMMIT`);
  await untilWaiting(50);
  blocking.resolve();
  await expect(Promise.all([saved, small])).resolves.toHaveLength(2);
});

test('large work, a repeated key and a write during a migration wait longer', async () => {
  const { panel } = database;
  const { id } = await add('awaited');
  const holder = await begin(`LOCK audit_log IN SHARE MODE; SELECT FROM subscribers WHERE id = ${String(id)} FOR UPDATE;
    SELECT pg_advisory_xact_lock(hashtextextended('running', 0))`);
  let runs = 0;
  const large = withPatientAuditRow(panel, (db) => {
    runs += 1;
    return db.deleteFrom('subscribers').where('id', '=', id).execute();
  });
  const key = { id: 'running', fingerprint: '', replyOf: () => null };
  const writes = Promise.all([large, pendingKey.run(key, () => add('repeated')), add('migrated')]);
  await untilWaiting(1_300);
  await holder.query('COMMIT');
  await writes;
  expect(runs).toBe(1);
});

test('a write goes through if a migration ends between its try and its look at the locks', async () => {
  const migration = await begin('LOCK audit_log IN SHARE MODE');
  const panel: DatabasePool = Object.create(database.panel, {
    guard: { value: database.panel.guard.bind(database.panel) },
    query: { value: (text: string) => migration.query('COMMIT').then(() => database.panel.query(text)) },
  });
  expect(await createSubscriberStore(panel).insert({ username: 'just-in-time' }, 'ann')).toMatchObject({
    row_version: 0,
  });
});
