import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { listSubscribersQuerySchema, type Subscriber } from '@proxpanel/contracts/panel/subscribers';
import type { Owner, SubscriberStore } from '@proxpanel/panel/ports';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { exportSubscribers } from '@proxpanel/panel/subscribers/export-subscribers';
import { changeSubscriber } from '@proxpanel/panel/subscribers/save-subscriber';
import { startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';
import { createSubscriberStore } from './subscribers.ts';
import { createBusinessCalendar } from './business-calendar.ts';

const ADDRESS = '10.20.0.15';

let database: PanelDatabase;
let subscribers: SubscriberStore;
let shop: Subscriber;
let home: Subscriber;

beforeAll(async () => {
  database = await startPanelDatabase();
  subscribers = createSubscriberStore(database.panel);
});
afterAll(() => database[Symbol.asyncDispose]());
beforeEach(async () => {
  await database.server.query('DELETE FROM subscribers');
  shop = await subscribers.insert({ username: 'shop', fixed_ip: ADDRESS }, 'ann');
  home = await subscribers.insert({ username: 'home' }, 'ann');
});

async function namesOf(search: string, owner: Owner = null): Promise<string[]> {
  const page = await subscribers.list(listSubscribersQuerySchema.parse({ search }), owner);
  return page.subscribers.map(({ username }) => username);
}

const insertReply = (username: string, value: string) =>
  database.server.query("INSERT INTO radreply (username, attribute, value) VALUES ($1, 'Framed-IP-Address', $2)", [
    username,
    value,
  ]);

test('an address belongs to one subscriber at a time', async () => {
  const give = ({ id }: Subscriber, address: string | null) =>
    subscribers.update({ id, rowVersion: 0, owner: null }, { fixed_ip: address }, 'ann');
  await expect(give(home, ADDRESS)).rejects.toMatchObject({ code: 'DUPLICATE', details: { field: 'fixed_ip' } });
  expect(await give(shop, null)).toMatchObject({ fixed_ip: null });
  expect(await give(home, ADDRESS)).toMatchObject({ fixed_ip: ADDRESS });
});

test('a program that knows no addresses keeps them when it changes a subscriber', async () => {
  await subscribers.update({ id: shop.id, rowVersion: 0, owner: null }, { username: 'store', note: 'new' }, 'ann');
  await database.server.query(
    "INSERT INTO radcheck (username, attribute, value) VALUES ('store', 'Auth-Type', 'Reject')",
  );
  expect(await subscribers.find(shop.id, null)).toMatchObject({ is_active: false, fixed_ip: ADDRESS });
});

test('a reseller cannot set an address', async () => {
  const deps = {
    subscribers,
    calendar: createBusinessCalendar(database.panel),
    seal: createColumnSeal('c2'.repeat(32)),
  };
  const change = changeSubscriber(deps, { username: 'rob', role: 'reseller' }, home.id, {
    row_version: 0,
    fixed_ip: '10.0.0.1',
  });
  await expect(change).rejects.toMatchObject({ code: 'ADMIN_ONLY', details: { field: 'fixed_ip' } });
});

test('the search finds an address and names that contain it, but only for their owner', async () => {
  await subscribers.insert({ username: `cpe-${ADDRESS}` }, 'ann');
  expect(await namesOf(ADDRESS)).toEqual([`cpe-${ADDRESS}`, 'shop']);
  expect(await namesOf(ADDRESS, 'rob')).toEqual([]);
});

test('the export adds the address on request', async () => {
  const filters = { search: ADDRESS, with_fixed_ip: true };
  let text = '';
  for await (const chunk of exportSubscribers({ subscribers }, { username: 'ann', role: 'admin' }, filters))
    text += chunk;
  expect(text).toMatch(/^id,.*,created_at,fixed_ip\r\n\d+,shop,.*,10\.20\.0\.15\r\n$/);
});

test('the export adds its time on request, before the address', async () => {
  const filters = { search: ADDRESS, with_fixed_ip: true, with_exported_at: true };
  const pieces = await Array.fromAsync(exportSubscribers({ subscribers }, { username: 'ann', role: 'admin' }, filters));
  expect(pieces.join('')).toMatch(
    /,created_at,exported_at,fixed_ip\r\n\d+,shop,.*Z,[\d-]+T[\d:.]+Z,10\.20\.0\.15\r\n$/,
  );
});

test('another program sets, changes and removes an address in radreply', async () => {
  await database.newAudit();
  await insertReply('home', '10.20.0.016');
  await database.server.query("UPDATE radreply SET value = '10.20.0.17' WHERE value = '10.20.0.16'");
  await database.server.query("DELETE FROM radreply WHERE username = 'home'");
  expect(await database.newAudit()).toMatchObject([
    { changes: { fixed_ip: [null, '10.20.0.16'] } },
    { changes: { fixed_ip: ['10.20.0.16', '10.20.0.17'] } },
    { changes: { fixed_ip: ['10.20.0.17', null] } },
  ]);
});

test.each([
  ['home', ADDRESS, /Another subscriber has/],
  ['shop', '10.20.0.16', /has a row with/],
  ['nobody', '10.20.0.16', /no subscriber "nobody"/],
  ['home', '10.20.0.0/24', /is no address/],
  ['home', '255.255.255.254', /is no address/],
  ['home', '2001:db8::/32', /is no address/],
  ['home', 'dynamic', /is no address/],
])('radreply refuses to give %s the address %s', async (username, value, sentence) => {
  await expect(insertReply(username, value)).rejects.toThrow(sentence);
});

test('subscribers are read and searched before the column exists', async () => {
  await database.server.query('ALTER TABLE subscribers RENAME fixed_ip TO hidden');
  try {
    expect(await subscribers.find(shop.id, null)).toMatchObject({ username: 'shop', fixed_ip: null });
    expect(await namesOf(ADDRESS)).toEqual([]);
  } finally {
    await database.server.query('ALTER TABLE subscribers RENAME hidden TO fixed_ip');
  }
});
