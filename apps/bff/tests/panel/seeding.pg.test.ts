/**
 * Panels that are filled for a trial: at any size, repeatable, and never by mistake somebody's real one.
 *
 * @module-tag long
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { SubscriberListReply } from '@proxpanel/contracts/panel/subscribers';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { fillPanel, resellersPassword } from '../support/fill-panel.ts';

let testbed: Testbed;
let main: TestServer;
let other: TestServer;

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  [main, other] = await Promise.all([testbed.addServer('main'), testbed.addServer('other')]);
}, 240_000);

afterAll(() => testbed.dispose());

async function one(server: TestServer, text: string): Promise<number> {
  const [row] = await server.postgres.query<{ count: number }>(`SELECT (${text})::integer AS count`);
  return row?.count ?? -1;
}

const subscribersOn = (server: TestServer) => one(server, 'SELECT count(*) FROM subscribers');
const auditsOn = (server: TestServer) => one(server, `SELECT count(*) FROM audit_log WHERE action = 'seed'`);

test('what is missing is added and nothing twice, beside one audit row of who did it', async () => {
  await fillPanel(main, 15_000);
  expect(await subscribersOn(main)).toBe(15_000);
  const audits = await auditsOn(main);
  await main.postgres.query('DELETE FROM subscribers WHERE id % 5000 = 0');
  const missing = 15_000 - (await subscribersOn(main));
  const again = await fillPanel(main, 15_000);
  expect([again.exitCode, again.stdout]).toEqual([
    0,
    expect.stringContaining(`Added ${String(missing)} subscribers to ${String(15_000 - missing)} in `),
  ]);
  expect(await subscribersOn(main)).toBe(15_000);
  expect(await auditsOn(main)).toBe(audits + 1);
  expect((await fillPanel(main, 15_000)).stdout).toContain('nothing was added');
  expect(await auditsOn(main)).toBe(audits + 1);
});

test('the same seed gives the same subscribers on another server, with passwords that open, and its resellers sign in', async () => {
  const password = resellersPassword(await fillPanel(other, 2_000));
  const names = `SELECT username, is_active, open_sessions, note FROM subscribers WHERE split_part(note, ': ', 2)::integer < 2000
                  ORDER BY username`;
  expect(await other.postgres.query(names)).toEqual(await main.postgres.query(names));
  expect(await one(other, 'SELECT count(DISTINCT password_sealed) FROM subscribers')).toBe(2_000);
  const key = other.bff.environment['PANEL_ENCRYPTION_KEY'] ?? '';
  const [opened] = await other.postgres.query<{ count: number }>(
    `SELECT count(panel_open(password_sealed))::integer AS count
       FROM subscribers, set_config('proxpanel.encryption_key', '${key}', false) AS given WHERE given <> ''`,
  );
  expect(opened?.count).toBe(2_000);
  const small = await other.panel().signIn('trial.small', password);
  const list = await small.expectOk(small.get<SubscriberListReply>('/api/subscribers'));
  expect(list.matches).toEqual({ count: 10, more: false });
});

test('beside real subscribers it does nothing until it is told to', async () => {
  await other.postgres.query(`INSERT INTO subscribers (username) VALUES ('a.real.one')`);
  const refused = await fillPanel(other, 3_000);
  expect([refused.exitCode, refused.stderr]).toEqual([1, expect.stringContaining('--beside-real-ones')]);
  expect(await subscribersOn(other)).toBe(2_001);
  const told = await fillPanel(other, 3_000, '--beside-real-ones');
  expect(told.exitCode).toBe(0);
  expect(await subscribersOn(other)).toBe(3_001);
});
