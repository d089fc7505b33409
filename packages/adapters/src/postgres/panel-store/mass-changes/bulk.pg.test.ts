import { expect, test } from 'vitest';
import { findIdsForBulk, runBulkAction } from '@proxpanel/panel/mass-changes/bulk-action';
import { ADMIN, ALL, SHOP, useMassChanges } from '../../testing/mass-changes.ts';

const { bulk, column, database, deps, racing, sql } = useMassChanges();
const NONE = { changed: 0, unchanged: 0, never_expires: 0, without_service: 0, missing: 0 };
const MANY = "INSERT INTO subscribers (username) SELECT 'user-' || n FROM generate_series(1, 996) AS n";
const MANY_IDS = Array.from({ length: 1_000 }, (_, index) => index + 1);

test('adds business days to the stored expiry, also a past one, and leaves "never" alone', async () => {
  await sql("UPDATE subscribers SET expires_at = '9999-12-31T00:00Z' WHERE id = 4");
  const reply = await bulk({ action: 'add_days', days: 2, ids: [...ALL, 1, 99] });
  expect(reply).toEqual({ counts: { ...NONE, changed: 2, never_expires: 2, missing: 1 } });
  // Summer time begins on 26 March 2090.
  const expiries = ['2090-03-27T10:00:00.000Z', '2020-01-03T00:00:00.000Z', null, '9999-12-31T00:00:00.000Z'];
  expect(await column('expires_at')).toEqual(expiries);
  expect(await column('row_version')).toEqual([1, 1, 0, 0]);
  expect(await database().newAudit()).toEqual([
    {
      actor: 'admin',
      action: 'bulk',
      entity: 'subscriber',
      entity_id: 'bulk',
      changes: { action: 'add_days', days: 2, changed: 2 },
    },
  ]);
});

test('renews from the expiry, or from now if it has passed', async () => {
  await sql('UPDATE subscribers SET service_id = 2 WHERE id = 2');
  const { counts } = await bulk({ action: 'renew', ids: ALL });
  expect(counts).toEqual({ ...NONE, changed: 2, never_expires: 1, without_service: 1 });
  expect((await column('expires_at'))[0]).toBe('2090-04-25T10:00:00.000Z');
  expect((await column('(expires_at - updated_at)::text'))[1]).toBe('12:00:00');
});

test('enables, disables, and changes the service and the reseller', async () => {
  await bulk({ action: 'disable', ids: [1, 2] });
  expect((await bulk({ action: 'enable', ids: [2, 3] })).counts).toEqual({ ...NONE, changed: 1, unchanged: 1 });
  await bulk({ action: 'set_service', service_id: 2, ids: [1, 4] });
  await bulk({ action: 'set_reseller', reseller_id: null, ids: [1] });
  await bulk({ action: 'set_reseller', reseller_id: 2, ids: [3, 4] });
  expect(await column("concat_ws(' ', is_active, service_id, reseller_id)")).toEqual([
    'f 2',
    't 1 2',
    't 2 2',
    't 2 2',
  ]);
  expect(await sql('SELECT subscribers FROM reseller_counts ORDER BY reseller_id')).toEqual([
    { subscribers: 0 },
    { subscribers: 3 },
  ]);
});

test('refuses a service or a reseller that does not exist, also in a preview', async () => {
  await expect(bulk({ action: 'set_service', service_id: 9, ids: ALL, preview: true })).rejects.toThrow(
    'no such service',
  );
  await expect(bulk({ action: 'set_reseller', reseller_id: 9, ids: ALL })).rejects.toThrow('no such reseller');
});

test('gives each deleted subscriber an audit entry with its name', async () => {
  await database().newAudit();
  await bulk({ action: 'delete', ids: [1, 3] });
  expect(await column('username')).toEqual(['omar', 'sami']);
  expect(await database().newAudit()).toMatchObject([
    { action: 'remove', entity_id: '1', changes: { username: ['anna', null] } },
    { action: 'remove', entity_id: '3' },
    { action: 'bulk', changes: { action: 'delete', changed: 2 } },
  ]);
});

test('a preview counts, gives examples and saves nothing', async () => {
  const anna = { service_name: 'Home', reseller_name: 'shop', expires_at: '2090-03-25T11:00:00.000Z', is_active: true };
  expect(await bulk({ action: 'set_service', service_id: 2, ids: [1, 3], preview: true })).toEqual({
    counts: { ...NONE, changed: 1, unchanged: 1 },
    examples: [{ id: 1, username: 'anna', before: anna, after: { ...anna, service_name: 'Office' } }],
  });
  expect((await bulk({ action: 'delete', ids: [1], preview: true })).examples).toMatchObject([{ after: null }]);
  expect(await sql('TABLE cluster_journal')).toEqual([]);
});

test("a reseller neither sees nor changes others' subscribers, and moves nobody", async () => {
  expect((await findIdsForBulk(deps(), SHOP, { search: '' })).toSorted((one, other) => one - other)).toEqual([1, 3]);
  expect((await bulk({ action: 'disable', ids: [2, 4], preview: true }, SHOP)).examples).toEqual([]);
  expect((await bulk({ action: 'delete', ids: ALL }, SHOP)).counts).toEqual({ ...NONE, changed: 2, missing: 2 });
  expect(await column('username')).toEqual(['omar', 'sami']);
  await expect(bulk({ action: 'set_reseller', reseller_id: 1, ids: ALL }, SHOP)).rejects.toMatchObject({
    code: 'ADMIN_ONLY',
  });
});

test('computes from what another transaction commits while it waits for the row', async () => {
  const sale = "UPDATE subscribers SET expires_at = '2091-01-01T00:00Z', service_id = 2 WHERE id = 1";
  await racing(sale, () => bulk({ action: 'renew', ids: [1] }));
  expect((await column('expires_at'))[0]).toBe('2091-01-01T12:00:00.000Z');
  const moved = await racing('UPDATE subscribers SET reseller_id = 2 WHERE id = 1', () =>
    bulk({ action: 'delete', ids: [1] }, SHOP),
  );
  expect(moved.counts).toEqual({ ...NONE, missing: 1 });
});

test('reports its progress, and saves nothing if the role ends after the first batch', async () => {
  await sql(MANY);
  const done: number[] = [];
  const ending = { ...deps(), awaitCopy: () => Promise.resolve(done.length < 2) };
  const running = runBulkAction(ending, ADMIN, { action: 'disable', ids: MANY_IDS }, (progress) =>
    done.push(progress.done),
  );
  await expect(running).rejects.toMatchObject({ code: 'READ_ONLY' });
  expect(done).toEqual([0, 500]);
  expect(await sql('SELECT FROM subscribers WHERE NOT is_active')).toEqual([]);
});

test('refuses a second one while it saves, but not a preview', async () => {
  const others: PromiseSettledResult<unknown>[] = [];
  async function awaitCopy(): Promise<boolean> {
    others.push(
      ...(await Promise.allSettled([false, true].map((preview) => bulk({ action: 'disable', ids: ALL, preview })))),
    );
    return true;
  }
  await runBulkAction({ ...deps(), awaitCopy }, ADMIN, { action: 'disable', ids: [1] }, () => undefined);
  expect(others).toMatchObject([{ reason: { code: 'BUSY' } }, { value: { counts: { changed: 4 } } }]);
});
