/** Tests which changes make which requests (docs/radius-setup.md#disconnect-and-coa, docs/safety.md#disconnects). */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { CoaAnswer } from '@proxpanel/contracts/radius/coa';
import type { Batch, CoaQueue, CoaStore } from '@proxpanel/panel/coa-ports';
import { runBulkAction } from '@proxpanel/panel/mass-changes/bulk-action';
import { undoChange } from '@proxpanel/panel/mass-changes/undo-change';
import { readTables } from '../../lost-rows/row-tables.ts';
import { ADMIN, seal } from '../../testing/mass-changes.ts';
import { startPanelDatabase, type PanelDatabase } from '../../testing/panel-database.ts';
import { createMassChangeStore } from '../mass-changes/store.ts';
import { createCoaQueue } from './queue.ts';
import { createCoaStore } from './store.ts';

const ACK: CoaAnswer = { outcome: 'ack', error_cause: null };
const NAK: CoaAnswer = { outcome: 'nak', error_cause: 503 };
const SILENCE: CoaAnswer = { outcome: 'no_answer', error_cause: null };
const ANNA = 1;

let database: PanelDatabase;
let queue: CoaQueue;
let store: CoaStore;
const sql = (text: string) => database.server.query(text);

beforeAll(async () => {
  database = await startPanelDatabase();
  queue = createCoaQueue(database.panel);
  store = createCoaStore(database.panel);
}, 60_000);
afterAll(() => database[Symbol.asyncDispose]());

beforeEach(async () => {
  await sql(`
    DELETE FROM nas_devices; DELETE FROM radacct; DELETE FROM subscribers; DELETE FROM services; DELETE FROM users;
    DELETE FROM newest_sessions; DELETE FROM cluster_former_names; DELETE FROM cluster_coa_targets`);
  await plan();
  await sql(`
    INSERT INTO services (id, name, download_kbps, upload_kbps, price_minor, expiry_unit, pool, daily_quota_bytes, slow_download_kbps)
      OVERRIDING SYSTEM VALUE VALUES (1, 'Home', 20, 5, 0, 'month', '', 1000, 1), (2, 'Office', 90, 9, 0, 'month', '', NULL, NULL);
    INSERT INTO subscribers (id, username, service_id) OVERRIDING SYSTEM VALUE VALUES (1, 'anna', 1), (2, 'bert', 2);
    INSERT INTO nas_devices (id, name, address, type, secret_sealed, coa_enabled) OVERRIDING SYSTEM VALUE
      VALUES (1, 'towers', '10.0.0.0/24', 'mikrotik', '', true), (2, 'old', '10.0.0.9', 'mikrotik', '', false)`);
  await plan();
  await sql("UPDATE cluster_coa_state SET changed_at = now() - interval '1 hour'");
  await start('anna');
  await plan();
  await database.newAudit();
});

function start(
  name: string,
  { id = `${name}-1`, source = '10.0.0.1', ago = '5 minutes', ip = 'NULL', cookie = '' } = {},
) {
  return sql(`
    INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, source_address, framedipaddress, acctstarttime, class)
    VALUES ('${id}', '${id}', '${name}', '192.168.88.1', '${source}', ${ip}, now() - interval '${ago}',
            nullif('0x${Buffer.from(cookie).toString('hex')}', '0x'))`);
}

/** The sessions are spread over so many addresses of the entry "towers". */
function startMany(count: number, sources = 1) {
  return sql(`
    INSERT INTO subscribers (id, username, service_id) OVERRIDING SYSTEM VALUE
      SELECT 100 + n, 'many-' || n, 2 FROM generate_series(1, ${String(count)}) AS n;
    INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime)
      SELECT id, id, username, '10.0.0.10'::inet + id % ${String(sources)}, now() - interval '5 minutes' FROM subscribers WHERE id > 100`);
}

async function plan(): Promise<void> {
  while ((await queue.backlog()).needsPlan) await queue.plan();
}

const answer = (batches: readonly Batch[], given: CoaAnswer) =>
  queue.record(batches.map((batch) => ({ ...batch, answers: batch.requests.map(() => given) })));

/** Works the queue off, and returns what the routers get. */
async function sent(given = ACK): Promise<string[]> {
  await plan();
  const lines: string[] = [];
  while ((await queue.backlog()).hasDue) {
    const batches = await queue.take([]);
    lines.push(...batches.flatMap(({ requests }) => requests.map((each) => `${each.sessionId} ${each.rate ?? 'end'}`)));
    await answer(batches, given);
  }
  return lines;
}

const change = (values: string, name = 'anna') => sql(`UPDATE subscribers SET ${values} WHERE username LIKE '${name}'`);
const held = async () => (await store.status()).held;
const settle = async (action: 'send' | 'discard') =>
  store.settleHeld({ action, until: (await held()).until ?? '' }, 'admin');
const makeRetriesDue = () => sql('UPDATE cluster_coa_queue SET due_at = now() WHERE due_at IS NOT NULL');

describe('disconnects', () => {
  test.each([
    "UPDATE subscribers SET is_active = false WHERE username = 'anna'",
    "UPDATE subscribers SET expires_at = now() - interval '1 day' WHERE username = 'anna'",
    "UPDATE subscribers SET is_active = false, username = 'anne' WHERE username = 'anna'",
    "UPDATE subscribers SET username = 'anne' WHERE id = 1; DELETE FROM subscribers WHERE id = 1",
    "INSERT INTO radcheck (username, attribute, op, value) VALUES ('anna', 'Auth-Type', ':=', 'Reject')",
    "BEGIN; SET LOCAL session_replication_role = replica; DELETE FROM subscribers WHERE username = 'anna'; COMMIT",
  ])('%s ends only her session', async (statement) => {
    await start('bert');
    await sql(statement);
    expect(await sent()).toEqual(['anna-1 end']);
  });

  test('a TRUNCATE ends the sessions too', async () => {
    await sql('TRUNCATE subscribers CASCADE');
    expect(await sent()).toEqual(['anna-1 end']);
  });

  test.each([
    "UPDATE subscribers SET note = 'x', expires_at = now() + interval '1 day'",
    'BEGIN; UPDATE subscribers SET is_active = false; ROLLBACK',
    'UPDATE subscribers SET is_active = false; UPDATE subscribers SET is_active = true',
    "DELETE FROM subscribers WHERE id = 1; INSERT INTO subscribers (id, username) OVERRIDING SYSTEM VALUE VALUES (7, 'anna')",
    `UPDATE subscribers SET username = 'anne' WHERE id = 1; UPDATE subscribers SET username = 'anna' WHERE id = 2;
     UPDATE subscribers SET is_active = false WHERE id = 2`,
  ])('%s ends nothing', async (statement) => {
    await sql(statement);
    expect(await sent()).toEqual([]);
  });

  test.each([
    'UPDATE subscribers SET is_active = true',
    'UPDATE radacct SET acctstoptime = now()',
    'DELETE FROM radacct',
    "UPDATE nas_devices SET coa_enabled = (name = 'old')",
  ])('a queued one is dropped after %s', async (statement) => {
    await change('is_active = false');
    await plan();
    await sql(statement);
    expect(await sent()).toEqual([]);
  });

  test('a session is not ended because a failover has lost its subscriber or her renewal', async () => {
    await sql(
      `INSERT INTO subscribers (id, username, expires_at) OVERRIDING SYSTEM VALUE VALUES (3, 'renewed', '2020-01-01Z')`,
    );
    await start('renewed');
    await start('added');
    await sql('UPDATE cluster_coa_state SET fingerprint = NULL');
    expect(await sent()).toEqual([]);
    expect(await held()).toMatchObject({ count: 0 });
  });

  test('a reload of all subscribers under other ids ends nothing, and the sessions follow their names', async () => {
    await sql(`
      BEGIN; TRUNCATE subscribers CASCADE;
      INSERT INTO subscribers (id, username, is_active, service_id) OVERRIDING SYSTEM VALUE VALUES (1, 'aaron', false, 1), (2, 'anna', true, 2);
      COMMIT`);
    expect(await sent()).toEqual(['anna-1 9k/90k']);
    expect((await store.sessions(1, null)).sessions).toEqual([]);
    await change('is_active = false');
    expect(await sent()).toEqual(['anna-1 end']);
  });

  test('a session that was renamed unseen is not ended for a change that is rolled back', async () => {
    await start('bert');
    await change("is_active = false, username = 'bernd'", 'bert');
    await change('is_active = true', 'bernd');
    expect(await sent()).toEqual([]);
  });

  test('a name that is sold again neither shows nor ends nor saves the first one’s session', async () => {
    await change("username = 'anne'");
    await change("username = 'anna'", 'bert');
    expect((await store.sessions(2, null)).sessions).toEqual([]);
    await change('is_active = false');
    // As after a failover that has lost her renewal.
    await change("expires_at = '2020-01-01Z'", 'anne');
    await sql('DELETE FROM cluster_coa_changes WHERE subscriber_id = 1');
    expect(await sent()).toEqual([]);
    await change('is_active = true');
    await sql('DELETE FROM subscribers WHERE id = 1');
    expect(await sent()).toEqual(['anna-1 end']);
  });

  test('a session is found although the rename was before its Start, or while the switch was off', async () => {
    await sql('UPDATE nas_devices SET coa_enabled = false');
    await plan();
    await change("username = username || '.new'", '%');
    expect((await store.sessions(ANNA, null)).sessions).toHaveLength(1);
    await sql('UPDATE nas_devices SET coa_enabled = true');
    await change('is_active = false, service_id = NULL', '%');
    expect(await sent()).toEqual(['anna-1 end']);
    await start('bert');
    expect(await sent()).toEqual(['bert-1 end']);
  });

  test('a renamed session is still found after it was closed for its silence', async () => {
    await change("username = 'anne'");
    await sql("UPDATE radacct SET acctstoptime = now(), acctterminatecause = 'Stale-Session'");
    await queue.prune();
    await sql('UPDATE radacct SET acctstoptime = NULL, acctterminatecause = NULL');
    await change('is_active = false', 'anne');
    expect(await sent()).toEqual(['anna-1 end']);
  });

  test("a router's clock that is ahead does not make a session seem later than the change", async () => {
    await start('bert', { ago: '-1 hour' });
    await sql("UPDATE radacct SET acctsessiontime = 600 WHERE username = 'bert'");
    await change('is_active = false', 'bert');
    await sql("UPDATE cluster_coa_changes SET at = at - interval '5 minutes' WHERE kind = 'disabled'");
    expect(await sent()).toContain('bert-1 end');
  });

  test('a refused one is shown to the admin, unless the router has no such session', async () => {
    await start('bert');
    await change('is_active = false', 'bert');
    await sent(NAK);
    await sql('DELETE FROM subscribers WHERE id = 1');
    await sent({ outcome: 'nak', error_cause: 506 });
    expect(await held()).toMatchObject({ rows: [{ username: 'anna', hold: 'refused', reason: 'removed' }] });
  });

  test('a program that sets every expiry again and again leaves one note for each subscriber who is online', async () => {
    for (let round = 0; round < 3; round += 1) {
      await change('expires_at = NULL', '%');
      await change("expires_at = '2100-01-01Z'", '%');
    }
    await queue.prune();
    expect(await sql('SELECT username FROM cluster_coa_changes')).toEqual([{ username: 'anna' }]);
  });

  test('a Start that arrives after the change is ended, and one that began later waits for an admin', async () => {
    await change('is_active = false', 'bert');
    await plan();
    await sql(
      "UPDATE cluster_coa_changes SET at = at - interval '30 seconds', due_at = due_at - interval '30 seconds'",
    );
    await start('bert');
    await start('bert', { id: 'bert-2', ago: '1 second' });
    expect(await sent()).toEqual(['bert-1 end']);
    expect(await held()).toMatchObject({ rows: [{ username: 'bert', hold: 'signed_in_later', reason: 'disabled' }] });
  });

  test('an expiry before the Session-Timeout ends the session when it comes, also if it was put off', async () => {
    const passTime = () => sql('UPDATE cluster_coa_changes SET due_at = now() WHERE NOT is_planned');
    await change("expires_at = now() + interval '1 hour'");
    await change("expires_at = now() + interval '2 hours'");
    await passTime();
    expect(await sent()).toEqual([]);
    await sql(`
      ALTER TABLE subscribers DISABLE TRIGGER panel_queue_subscriber; UPDATE subscribers SET expires_at = now() - interval '1 second';
      ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_queue_subscriber`);
    await passTime();
    expect(await sent()).toEqual(['anna-1 end']);
  });

  test('a session whose address a newer one of the same router has is skipped', async () => {
    await start('bert', { id: 'replaced', ip: "'10.9.0.1'" });
    await start('bert', { id: 'kept', ip: "'10.9.0.2'" });
    await start('bert', { id: 'unaddressed', ip: "'0.0.0.0'" });
    await start('guest', { id: 'also-unaddressed', ip: "'0.0.0.0'", ago: '1 minute' });
    await start('guest', { id: 'newer', ip: "'10.9.0.1'", ago: '1 minute' });
    await start('guest', { id: 'elsewhere', ip: "'10.9.0.2'", ago: '1 minute', source: '10.0.0.2' });
    await change('is_active = false', 'bert');
    expect(await sent()).toEqual(['kept end', 'unaddressed end']);
  });

  test('one that is older than 15 minutes waits for an admin', async () => {
    await change('is_active = false');
    await sql("UPDATE cluster_coa_changes SET at = at - interval '4 minutes', due_at = due_at - interval '16 minutes'");
    expect(await sent()).toEqual([]);
    expect(await held()).toMatchObject({ count: 1, rows: [{ username: 'anna', hold: 'too_old' }] });
    expect(await settle('send')).toEqual({ count: 1 });
    expect(await sent()).toEqual(['anna-1 end']);
    expect(await database.newAudit()).toMatchObject([{ action: 'send', changes: { count: 1 } }]);
  });

  test('100 go at once, and the next within 5 minutes waits', async () => {
    await startMany(100);
    await change('is_active = false', 'many-%');
    expect(await sent()).toHaveLength(100);
    await change('is_active = false');
    expect(await sent()).toEqual([]);
    expect(await held()).toMatchObject({ rows: [{ username: 'anna', hold: 'too_many' }] });
    await sql("UPDATE cluster_coa_queue SET counted_at = counted_at - interval '5 minutes'");
    await start('bert');
    await change('is_active = false', 'bert');
    expect(await sent()).toEqual(['bert-1 end']);
  });

  test("a bulk action's disconnects wait too, and its undo withdraws them", async () => {
    await startMany(101);
    const deps = { massChanges: createMassChangeStore(database), seal, awaitCopy: () => Promise.resolve(true) };
    const ids = await deps.massChanges.findIds({ search: 'many-' }, null, 200);
    await runBulkAction(deps, ADMIN, { action: 'disable', ids }, () => undefined);
    expect(await sent()).toEqual([]);
    expect(await held()).toMatchObject({ count: 101 });
    const id = (await deps.massChanges.list({ limit: 1 })).rows[0]?.id ?? '';
    await undoChange(deps, { id, actor: 'admin', add_renewals: true, onProgress: () => undefined });
    expect(await sent()).toEqual([]);
    expect(await held()).toMatchObject({ count: 0 });
  });

  test('of 101 at once none goes, and an admin decides only on those that were shown', async () => {
    await startMany(101);
    await change('is_active = false', 'many-%');
    expect(await sent()).toEqual([]);
    await change('is_active = true', 'many-1');
    const shown = await held();
    expect([shown.count, shown.rows.length]).toEqual([100, 50]);
    await sql("UPDATE cluster_coa_queue SET held_at = held_at - interval '1 second'");
    const { until } = await held();
    await change('is_active = false');
    await plan();
    expect(await store.settleHeld({ action: 'discard', until: until ?? '' }, 'admin')).toEqual({ count: 100 });
    await settle('send');
    expect(await sent()).toEqual(['anna-1 end']);
  });

  test('the button ends the present sessions of an active subscriber, and shows the answer', async () => {
    const reply = await store.disconnect(ANNA, null, 'admin');
    expect(reply).toMatchObject({ coa_routers: 'some', sessions: [{ disconnect: { state: 'queued', answer: null } }] });
    await start('anna', { id: 'anna-2', ago: '1 second' });
    expect(await sent()).toEqual(['anna-1 end']);
    await sql("UPDATE radacct SET acctstoptime = now() WHERE acctsessionid = 'anna-1'");
    await queue.prune();
    expect((await store.sessions(ANNA, null)).sessions).toMatchObject([
      { is_open: true, router_name: 'towers', router_address: '10.0.0.1', disconnect: null, speed_change: null },
      { is_open: false, disconnect: { state: 'ended', answer: ACK } },
    ]);
    expect(await database.newAudit()).toMatchObject([{ action: 'disconnect', changes: { username: 'anna' } }]);
  });

  test('an answer is kept although the Stop was stored first', async () => {
    await store.disconnect(ANNA, null, 'admin');
    await plan();
    const batches = await queue.take([]);
    await sql('UPDATE radacct SET acctstoptime = now()');
    await queue.prune();
    await answer(batches, ACK);
    expect((await store.sessions(ANNA, null)).sessions).toMatchObject([{ disconnect: { answer: ACK } }]);
  });

  test('the button says why it can do nothing, and is closed to other resellers', async () => {
    await expect(store.disconnect(2, null, 'admin')).rejects.toThrow('no open session');
    await start('bert', { source: '10.0.0.9' });
    await expect(store.disconnect(2, null, 'admin')).rejects.toThrow('is off');
    await sql(`
      INSERT INTO users (username, role, password_hash) VALUES ('rob', 'reseller', 'x');
      UPDATE subscribers SET reseller_id = (SELECT id FROM users) WHERE id = 2`);
    await expect(store.disconnect(ANNA, 'rob', 'rob')).rejects.toMatchObject({ code: 'NOT_FOUND' });
    await expect(store.sessions(ANNA, 'rob')).rejects.toMatchObject({ code: 'NOT_FOUND' });
    expect((await store.sessions(2, 'rob')).sessions).toMatchObject([{ coa_enabled: false }]);
  });
});

describe('speeds', () => {
  test.each([
    ["UPDATE subscribers SET service_id = 2 WHERE username = 'anna'", '9k/90k'],
    ['UPDATE services SET download_kbps = 30 WHERE id = 1', '5k/30k'],
    [
      `INSERT INTO bandwidth_rules (service_id, name, from_time, to_time, download_kbps, upload_kbps, is_active)
       VALUES (1, 'always', '00:00', '24:00', 70, 7, true)`,
      '7k/70k',
    ],
    ["UPDATE radacct SET acctoutputoctets = 1000 WHERE username = 'anna'", '5k/1k'],
  ])('%s changes only her speed, once', async (statement, rate) => {
    await start('bert');
    await plan();
    await sql(statement);
    expect(await sent()).toEqual([`anna-1 ${rate}`]);
    await sql("UPDATE radacct SET acctinputoctets = 1; UPDATE cluster_coa_state SET fingerprint = ''");
    expect(await sent()).toEqual([]);
  });

  test.each(['DELETE FROM fup_counters', 'UPDATE services SET daily_quota_bytes = 5000'])(
    '%s gives the speed back',
    async (statement) => {
      await sql('UPDATE radacct SET acctoutputoctets = 1000');
      await sent();
      await sql(statement);
      expect(await sent()).toEqual(['anna-1 5k/20k']);
    },
  );

  test('a change between a sign-in and its Start is not missed', async () => {
    await change('service_id = 1', 'bert');
    await plan();
    await start('bert', { ago: '2 seconds' });
    expect(await sent()).toEqual(['bert-1 5k/20k']);
    await sql('UPDATE services SET upload_kbps = 6');
    await sent();
    await start('anna', { id: 'anna-2', ago: '2 seconds' });
    expect(await sent()).toEqual(['anna-2 6k/20k']);
  });

  test.each([
    ['a used-up quota', 'UPDATE radacct SET acctoutputoctets = 1000', '5k/1k', ['stale', 'untold']],
    ['another service', 'UPDATE subscribers SET service_id = 2', '9k/90k', ['stale', 'untold']],
    ['an edit of the service', 'UPDATE services SET upload_kbps = 6', '6k/20k', ['stale']],
  ])('a session is corrected if a copy without %s has accepted it', async (_, statement, rate, corrected) => {
    await sql(statement);
    await sent();
    await sql(`
      UPDATE cluster_coa_changes SET due_at = due_at - interval '1 hour';
      UPDATE cluster_coa_state SET changed_at = now() - interval '1 hour'`);
    await start('anna', { id: 'stale', cookie: 'proxpanel-rate=5k/20k' });
    await start('anna', { id: 'right', cookie: `proxpanel-rate=${rate}` });
    await start('anna', { id: 'untold' });
    await start('bert', { cookie: 'of another program' });
    expect(await sent()).toEqual(corrected.map((id) => `${id} ${rate}`));
  });

  test.each([
    ['failover_completed', {}, ['anna-1 5k/20k']],
    ['node_diverged', {}, ['anna-1 5k/20k']],
    ['rejoin_completed', {}, ['anna-1 5k/20k']],
    ['rejoin_completed', { is_compared: true }, []],
    ['switchover_completed', {}, []],
  ])('after %s with %j, the routers get %j, later and once', async (type, details, expected) => {
    await sql(`
      INSERT INTO cluster_events (id, at, type, actor, severity, message, details)
      VALUES (gen_random_uuid(), now(), '${type}', 'system', 'info', '', '${JSON.stringify(details)}')`);
    for (const lines of [[], expected, []]) {
      expect(await sent()).toEqual(lines);
      await makeRetriesDue();
      await sql('DELETE FROM cluster_events');
    }
  });

  test('a change while a request is on its way is sent after it', async () => {
    await change('service_id = 2');
    await plan();
    const batches = await queue.take([]);
    await change('service_id = 1');
    await plan();
    await answer(batches, ACK);
    expect(await sent()).toEqual(['anna-1 5k/20k']);
  });

  test('a refused CoA is shown, and leads to nothing else', async () => {
    await change('service_id = 2');
    expect(await sent(NAK)).toEqual(['anna-1 9k/90k']);
    await makeRetriesDue();
    expect(await sent()).toEqual([]);
    const { sessions } = await store.sessions(ANNA, null);
    expect(sessions).toMatchObject([{ disconnect: null, speed_change: { state: 'ended', answer: NAK } }]);
  });

  test('all sessions of a service are reached, a few at a time, and a disconnect goes first', async () => {
    await startMany(2_100);
    await sql('UPDATE services SET upload_kbps = 1 WHERE id = 2');
    await change('is_active = false', 'many-2000');
    await plan();
    const batches = await queue.take([]);
    expect(await queue.take(batches)).toEqual([]);
    const [batch] = batches;
    expect(batch?.requests).toHaveLength(50);
    expect(batch?.requests[0]).toMatchObject({ username: 'many-2000', rate: null });
    expect((await store.status()).queued).toEqual({ disconnects: 1, speed_changes: 2_100 });
  });
});

describe('routers that share a CoA address', () => {
  const requestsOf = (batches: readonly Batch[]) => batches.flatMap(({ requests }) => requests);

  beforeEach(async () => {
    await startMany(1_200, 40);
    await sql(`
      UPDATE nas_devices SET coa_address = '192.0.2.7' WHERE id = 1;
      INSERT INTO nas_devices (id, name, address, type, secret_sealed, coa_enabled) OVERRIDING SYSTEM VALUE
        VALUES (3, 'apart', '10.0.0.1', 'mikrotik', '', true)`);
    await change('service_id = 2');
    await plan();
  });

  test('get 50 requests at a time together, take turns, and hold up no other address', async () => {
    const first = (await queue.take([])).filter(({ target }) => target.address === '192.0.2.7');
    expect([first.length, requestsOf(first).length]).toEqual([40, 50]);
    expect(await queue.take(first)).toMatchObject([{ target: { address: '10.0.0.1' } }]);
    const [slow, answered] = [first.slice(0, 1), first.slice(1)];
    await answer(answered, ACK);
    const next = (await queue.take(slow)).filter(({ target }) => target.address === '192.0.2.7');
    expect(requestsOf([...slow, ...next])).toHaveLength(50);
    expect(await sent()).toHaveLength(1_201 - requestsOf(answered).length);
  });

  test('get their speeds again after a failover at 10 a second together', async () => {
    await sent();
    await sql(`
      INSERT INTO cluster_events (id, at, type, actor, severity, message, details)
      VALUES (gen_random_uuid(), now(), 'failover_completed', 'system', 'info', '', '{}')`);
    await plan();
    await sql('DELETE FROM cluster_events');
    expect(await sql('SELECT (max(due_at) - min(due_at))::text AS span FROM cluster_coa_queue')).toEqual([
      { span: '00:01:59.9' },
    ]);
  });
});

describe('routers', () => {
  test('a request is overdue after a minute, unless its router is silent', async () => {
    const age = () => sql("UPDATE cluster_coa_queue SET due_at = now() - interval '61 seconds'");
    await change('service_id = 2');
    await plan();
    expect(await queue.countOverdue()).toBe(0);
    await age();
    expect(await queue.countOverdue()).toBe(1);
    await sent(SILENCE);
    await age();
    expect(await queue.countOverdue()).toBe(0);
  });

  test('the target is the source address, unless the router overrides it or a narrower entry has the switch off', async () => {
    await start('anna', { id: 'narrower', source: '10.0.0.9' });
    await start('anna', { id: 'unknown', source: '10.7.0.1' });
    await change('is_active = false');
    await plan();
    const request = { username: 'anna', sessionId: 'anna-1', rate: null };
    expect(await queue.take([])).toMatchObject([{ target: { address: '10.0.0.1', port: 3799 }, requests: [request] }]);
    expect(await store.targetOf(1)).toMatchObject({ address: '10.0.0.1', port: 3799 });
    expect(await store.targetOf(2)).toMatchObject({ address: '10.0.0.9' });
    await sql("UPDATE nas_devices SET coa_address = '192.0.2.7', coa_port = 1700 WHERE id = 1");
    expect(await queue.take([])).toMatchObject([{ target: { address: '192.0.2.7', port: 1700 } }]);
  });

  test('a silent router is shown, gets a bounded number of tries, and what it has missed when it answers again', async () => {
    await change('service_id = 2');
    const tries: string[] = [];
    for (let round = 0; round < 10; round += 1) {
      tries.push(...(await sent(SILENCE)));
      await makeRetriesDue();
    }
    expect(tries).toHaveLength(8);
    expect((await store.status()).targets).toMatchObject([{ router_id: 1, silent_since: expect.any(String) }]);
    await store.recordTest(await store.targetOf(1), NAK, 'admin');
    expect((await store.status()).targets).toMatchObject([{ silent_since: null, answered_at: expect.any(String) }]);
    expect(await sent()).toEqual(['anna-1 9k/90k']);
  });

  test('what the next router at its old address has refused goes to the new address', async () => {
    await change('is_active = false, service_id = 2');
    const requests = await sent(NAK);
    await sql("UPDATE radacct SET source_address = '10.0.0.2'");
    expect([requests, await sent()]).toEqual(Array(2).fill(['anna-1 end', 'anna-1 9k/90k']));
  });

  test('with all switches off nothing is noted, and turning one on ends no session', async () => {
    await sql('UPDATE nas_devices SET coa_enabled = false');
    await change('is_active = false');
    await start('bert');
    expect(await sql('SELECT FROM cluster_coa_changes')).toEqual([]);
    await plan();
    await sql('UPDATE nas_devices SET coa_enabled = true');
    expect(await sent()).toEqual(['anna-1 5k/20k', 'bert-1 9k/90k']);
  });
});

test('a restored database has an empty queue', async () => {
  await start('bert');
  await change('is_active = false');
  await plan();
  await change('is_active = false', 'bert');
  // As pg_restore does, this makes the table anew.
  await sql(`
    ALTER TABLE cluster_coa_state RENAME TO dumped; CREATE TABLE cluster_coa_state AS TABLE dumped; DROP TABLE dumped;
    GRANT ALL ON cluster_coa_state TO proxpanel_panel`);
  expect((await sent()).filter((line) => line.endsWith('end'))).toEqual([]);
  expect(await held()).toMatchObject({ count: 0 });
});

test('nothing stays of ended sessions and old changes, and none of it is listed as lost rows', async () => {
  await change("is_active = false, service_id = 2, expires_at = now() + interval '1 year'");
  await sent();
  await sql(`
    UPDATE radacct SET acctstoptime = now(); UPDATE cluster_coa_queue SET sent_at = sent_at - interval '25 hours';
    UPDATE cluster_coa_changes SET at = at - interval '25 hours', due_at = due_at - interval '25 hours'`);
  await queue.prune();
  expect(await sql('SELECT FROM cluster_coa_queue UNION ALL SELECT FROM cluster_coa_changes')).toEqual([]);
  expect((await readTables(database.panel)).filter(({ name }) => name.includes('coa'))).toEqual([]);
});
