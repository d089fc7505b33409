import { expect, test } from 'vitest';
import { useMassChanges } from '../testing/mass-changes.ts';
import { createRecordStore } from './records.ts';
import { createServiceStore } from './services.ts';
import { createSubscriberStore } from './subscribers.ts';

const { database, sql, bulk } = useMassChanges();

const RENAME_ALL = `
  UPDATE services SET name = name || ' new'; UPDATE users SET username = username || '.new';
  UPDATE subscribers SET username = username || '.new'; UPDATE panel_settings SET currency = 'LBP'`;
const RESET = "UPDATE users SET username = replace(username, '.new', ''); UPDATE panel_settings SET currency = 'EUR'";

/** Returns the entries, oldest first, as they read after each name and the currency have changed. */
async function readLater(filters: object = {}): Promise<object[]> {
  await sql(RENAME_ALL);
  const { rows } = await createRecordStore(database().panel).listAudit({ limit: 50, ...filters });
  await sql(RESET);
  return rows.toReversed().map(({ entity_name, names, currency }) => ({ entity_name, names, currency }));
}

test('entries keep the names and the currency of their time, also of a removed service', async () => {
  const { panel } = database();
  const moved = { service_id: 1, reseller_id: 2 };
  await createSubscriberStore(panel).update({ id: 3, rowVersion: 0, owner: null }, moved, 'ann');
  await createServiceStore(panel).update(2, { row_version: 0, price_minor: 5 }, 'ann');
  await createServiceStore(panel).remove(2, 1, 'ann');
  await createRecordStore(panel).insertTransaction({ reseller_id: 1, amount_minor: 5, note: '' }, 'ann');
  expect(await readLater()).toEqual([
    { entity_name: 'lina', names: { service_id: { 1: 'Home', 2: 'Office' }, reseller_id: { 1: 'shop', 2: 'kiosk' } } },
    { entity_name: 'Office', currency: 'EUR' },
    { entity_name: 'Office' },
    { entity_name: 'shop', names: { reseller_id: { 1: 'shop' } }, currency: 'EUR' },
  ]);
});

test("so do the entries of RADIUS' views and of an old main's rows", async () => {
  await sql(`
    INSERT INTO radusergroup (username, groupname) VALUES ('sami', 'Home');
    INSERT INTO audit_log (actor, action, entity, entity_id, changes)
    VALUES ('ann', 'change', 'lost_row', 'subscribers 1', '{"service_id": [null, "2"]}'),
           ('ann', 'give_up', 'lost_row', 'subscribers 1', '{}')`);
  expect(await readLater()).toEqual([
    { entity_name: 'sami', names: { service_id: { 1: 'Home' } } },
    { entity_name: 'anna', names: { service_id: { 2: 'Office' } } },
    { entity_name: null },
  ]);
});

test('so does what a bulk action has done to one subscriber', async () => {
  await bulk({ action: 'set_service', service_id: 2, ids: [1] });
  expect(await readLater({ entity: 'subscriber', entity_id: '1' })).toEqual([
    { entity_name: 'anna', names: { service_id: { 1: 'Home', 2: 'Office' } } },
  ]);
});
