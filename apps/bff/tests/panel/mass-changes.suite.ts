/** Bulk actions and undo through the API and the command line (docs/mass-changes.md). */
import { beforeAll, expect, test } from 'vitest';
import { MAX_BULK_IDS, type BulkActionReply } from '@proxpanel/contracts/panel/bulk-actions';
import type { MassChangeList } from '@proxpanel/contracts/panel/undo';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { cli, paste } from '../support/command-line.ts';
import { importByApi } from '../support/imports.ts';
import { expectRefusal } from '../support/panel-status.ts';
import { sharedPair } from '../support/shared-pair.ts';
import { waitFor } from '@proxpanel/testbed/wait-for';

const BULK = '/api/subscribers/bulk';
const CHANGES = '/api/subscriber-changes';

let main: TestServer;
let secondary: TestServer;
let admin: PanelClient;
let onSecondary: PanelClient;
let ids: number[];

const expiries = async () => {
  const sql =
    "SELECT to_char(expires_at AT TIME ZONE 'UTC', 'YYYY-MM-DD') AS day FROM subscribers WHERE id = ANY ($1) ORDER BY id";
  return (await main.postgres.query<{ day: string }>(sql, [ids])).map(({ day }) => day);
};
const newestOn = async (panel: PanelClient) => (await panel.expectOk(panel.get<MassChangeList>(CHANGES))).rows[0];

beforeAll(async () => {
  ({ one: main, other: secondary, onePanel: admin, otherPanel: onSecondary } = await sharedPair());
  await main.postgres.query(
    "INSERT INTO subscribers (username, expires_at) VALUES ('mass-1', '2040-01-01T12:00Z'), ('mass-2', '2040-01-01T12:00Z')",
  );
  ({ ids } = await admin.expectOk(admin.get<{ ids: number[] }>('/api/subscriber-ids?search=mass-')));
});

test('a bulk action adds its days once for one key, which its preview does not use up', async () => {
  const send = (more: object) =>
    admin.post<BulkActionReply>(
      BULK,
      { action: 'add_days', days: 2, ids, ...more },
      { headers: { 'idempotency-key': 'outage' } },
    );
  expect((await send({ preview: true })).body.examples).toHaveLength(2);
  const [first, second] = [await send({}), await send({})];
  expect(second.body).toEqual(first.body);
  expect(await expiries()).toEqual(['2040-01-03', '2040-01-03']);
  const stored = await main.postgres.query("SELECT reply FROM idempotency_keys WHERE reply::jsonb ? 'counts'");
  expect(stored).toEqual([
    { reply: { counts: { changed: 2, unchanged: 0, never_expires: 0, without_service: 0, missing: 0 } } },
  ]);
});

test('a bulk action takes 100 000 ids, and refuses more, or a filter', async () => {
  const many = Array.from({ length: MAX_BULK_IDS }, (_, index) => 2_000_000_000 + index);
  const preview = (more: object) => admin.post<BulkActionReply>(BULK, { action: 'disable', preview: true, ...more });
  expect((await preview({ ids: many })).body.counts.missing).toBe(MAX_BULK_IDS);
  expect((await preview({ ids: [...many, 1] })).body).toMatchObject({
    error: expect.stringContaining('at most 100 000'),
  });
  const nested = await preview({ ids: many.map(() => ({})) });
  expect(nested.body).toMatchObject({ code: 'INVALID_REQUEST', error: expect.stringContaining('only a few fields') });
  expectRefusal(await preview({ ids, state: 'expired' }), 'INVALID_REQUEST');
});

test('a reseller neither lists nor undoes changes', async () => {
  const shop = { username: 'mass-shop', password: 'a long first password' };
  await admin.expectOk(admin.post('/api/resellers', { ...shop, display_name: 'Shop' }));
  const reseller = await main.panel().signIn(shop.username, shop.password);
  expectRefusal(await reseller.get(CHANGES), 'ADMIN_ONLY');
  expectRefusal(await reseller.post(`${CHANGES}/${(await newestOn(admin))?.id}/undo`, { preview: true }), 'ADMIN_ONLY');
  expect((await reseller.post(BULK, { action: 'delete', ids })).body).toMatchObject({
    counts: { changed: 0, missing: 2 },
  });
});

test('the secondary lists the same changes, asks main for the progress, and saves nothing', async () => {
  const newest = await newestOn(admin);
  await waitFor(() => newestOn(onSecondary), {
    describe: 'the change to be replayed',
    until: (row) => row?.id === newest?.id,
  });
  expect(await newestOn(onSecondary)).toEqual({ ...newest, kind: 'bulk', actor: 'admin' });
  expect((await onSecondary.get(`${CHANGES}/progress`)).body).toEqual({ running: null });
  expectRefusal(await onSecondary.post(`${CHANGES}/${newest?.id}/undo`, {}), 'READ_ONLY');
  expect((await cli(secondary, 'undo', newest?.id ?? '', '--yes')).stderr).toContain('Undo on the main server');
});

test("the manual's commands list, preview and undo, and name whom they leave", async () => {
  const id = (await newestOn(admin))?.id ?? '';
  await main.postgres.query("UPDATE subscribers SET expires_at = '2041-01-01T12:00Z' WHERE username = 'mass-2'");
  expect(await cli(main, 'undo', id)).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('--yes') });
  const { stdout } = await paste(main, blockNamed('undo').replaceAll('ID', id));
  expect(stdout).toMatch(new RegExp(`${id} .* bulk action +admin +2 changed \\(expires_at\\)`));
  expect(stdout).toContain('"mass-2" keeps expires_at: somebody has made a later change');
  expect(stdout).toContain('Dry run: nothing was changed.');
  expect(stdout).toContain('Undone. Subscribers: 1 changed back, 1 left wholly or in part.');
  expect(await expiries()).toEqual(['2040-01-01', '2041-01-01']);
});

test('an edited export keeps a renewal that was made since', async () => {
  const path = '/api/subscribers.csv?search=mass-&with_exported_at=true&with_fixed_ip=true';
  const file = await (
    await fetch(main.url + path, { headers: { authorization: `Bearer ${admin.token ?? ''}` } })
  ).text();
  await admin.expectOk(admin.post(BULK, { action: 'add_days', days: 30, ids: ids.slice(0, 1) }));
  const renewed = await expiries();
  const report = await importByApi(admin, file.replaceAll(',true,', ',false,'), 'update=true');
  expect(report).toMatchObject({
    outcome: 'imported',
    counts: { newer_kept: 1, shortened: 0 },
    changes: { is_active: 2 },
  });
  expect(await expiries()).toEqual(renewed);
});
