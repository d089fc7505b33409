/** Tests Disconnect and CoA against the strict router and FreeRADIUS' own listener (docs/radius-setup.md#disconnect-and-coa). */
import { afterAll, assert, beforeAll, expect, test } from 'vitest';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import type { Service } from '@proxpanel/contracts/panel/services';
import type { CoaStatus, SubscriberSessions } from '@proxpanel/contracts/radius/coa';
import { makePair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { startRadius } from '@proxpanel/testbed/radius-server';
import type { RadiusEntry } from '@proxpanel/testbed/router/radius-client';
import { entryOf, StrictRouter, type Session } from '@proxpanel/testbed/router/strict-router';
import type { TestServer } from '@proxpanel/testbed/server';
import { KNOWN_USER, LISTENER_SECRET, StockCoaListener } from '@proxpanel/testbed/stock-coa-listener';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { waitUntilWalIsCopied } from '@proxpanel/testbed/wal-copies';
import { importByApi } from '../support/imports.ts';
import { linesOf } from '../support/lost-writes.ts';
import { promoteWhenLost } from '../support/promotions.ts';
import { isOnline, type Subscriber } from '../support/radius.ts';

const secret = 'secret-of-the-router';
const PATIENT = { timeout: 30_000 };

let testbed: Testbed;
let main: TestServer;
let secondary: TestServer;
let panel: PanelClient;
let router: StrictRouter;
let entries: RadiusEntry[];
let nas: Nas;
let home: Service;
let office: Service;

beforeAll(async () => {
  ({ testbed, one: main, other: secondary, onePanel: panel } = await makePair());
  const addService = (name: string, kbps: number) =>
    panel.expectOk(panel.post<Service>('/api/services', { name, download_kbps: kbps, upload_kbps: 5, pool: '' }));
  [home, office] = [await addService('Home', 20), await addService('Office', 90)];
  entries = (await Promise.all([startRadius(main), startRadius(secondary)])).map(entryOf);
  router = new StrictRouter({ entries, secret, address: '127.0.0.1' });
  const body = { name: 'tower', address: '127.0.0.1', secret, coa_enabled: true, coa_port: await router.acceptCoa() };
  nas = await panel.expectOk(panel.post<Nas>('/api/nas', body));
}, 240_000);

afterAll(async () => {
  router[Symbol.dispose]();
  await testbed.dispose();
});

const pathOf = ({ id }: Subscriber) => `/api/subscribers/${String(id)}`;
const testPath = ({ id }: Nas) => `/api/nas/${String(id)}/test`;
const edit = (subscriber: Subscriber, body: object) =>
  panel.expectOk(panel.patch(pathOf(subscriber), { row_version: subscriber.row_version, ...body }));
const untilOffline = (session: Session) =>
  waitFor(() => !router.online.has(session.id), { describe: 'the router to end the session' });

function addSubscriber(username: string): Promise<Subscriber> {
  return panel.expectOk(panel.post<Subscriber>('/api/subscribers', { username, password: 'pw', service_id: home.id }));
}

async function connect(username: string): Promise<[Subscriber, Session]> {
  const subscriber = await addSubscriber(username);
  // The NAS-IP-Address is not the source, as behind NAT.
  const { session } = await router.signIn(username, 'pw', { 'NAS-IP-Address': '127.0.9.9' });
  if (session === null) throw new Error(`${username} was not accepted`);
  expect(await router.start(session)).toBe(true);
  await waitFor(() => isOnline(panel, username), { describe: `${username} to be online` });
  return [subscriber, session];
}

function untilAnswered(subscriber: Subscriber, task: 'disconnect' | 'speed_change') {
  const read = async () =>
    (await panel.expectOk(panel.get<SubscriberSessions>(`${pathOf(subscriber)}/sessions`))).sessions[0]?.[task];
  return waitFor(read, { describe: "the router's answer", until: (request) => request?.state === 'ended' });
}

test('the test button works on main alone', async () => {
  expect(await panel.expectOk(panel.post(testPath(nas)))).toMatchObject({ outcome: 'nak', error_cause: 503 });
  const other = await secondary.panel().signIn();
  await other.post(testPath(nas));
  expect(new Set(router.incoming.map(({ from }) => from))).toEqual(new Set([main.address]));
});

test("the recipe opens a router's own port, and none where the switch is off", async () => {
  const recipe = (id?: number) => panel.get(`/api/nas/recipe.rsc${id === undefined ? '' : `?router_id=${String(id)}`}`);
  const line = `/radius incoming set accept=yes port=${String(nas.coa_port)}\n`;
  expect((await recipe()).body).toContain(line);
  const off = await panel.expectOk(panel.post<Nas>('/api/nas', { name: 'off', address: '127.0.7.1', secret }));
  expect((await recipe(nas.id)).body).toContain(line);
  for (const id of [off.id, undefined]) expect(await panel.expectOk(recipe(id))).not.toContain('/radius incoming');
  expect((await recipe(999)).status).toBe(404);
});

test('a new service changes the speed and keeps the session, and the button ends it', async () => {
  const [anna, session] = await connect('anna');
  expect(session.rateLimit).toBe('5k/20k');
  await edit(anna, { service_id: office.id });
  await waitFor(() => session.rateLimit === '5k/90k', { describe: 'the new speed' });
  expect(router.online.has(session.id)).toBe(true);
  expect((await panel.post(`${pathOf(anna)}/disconnect`)).status).toBe(202);
  expect(await untilAnswered(anna, 'disconnect')).toMatchObject({ answer: { outcome: 'ack' } });
  await waitFor(async () => (await isOnline(panel, 'anna')) === false, { describe: 'the Stop' });
});

test('a session that a stale copy has accepted gets the right speed, and an ordinary one no request', async () => {
  const body = { name: 'Edited', download_kbps: 30, upload_kbps: 5, pool: '' };
  const { id } = await panel.expectOk(panel.post<Service>('/api/services', body));
  for (const name of ['stale', 'ordinary']) await edit(await addSubscriber(name), { service_id: id });
  await expect
    .poll(() => secondary.postgres.query('SELECT FROM subscribers WHERE service_id = $1', [id]), PATIENT)
    .toHaveLength(2);
  await secondary.postgres.query('SELECT pg_wal_replay_pause()');
  await expect.poll(() => linesOf(secondary, 'SELECT pg_get_wal_replay_pause_state()'), PATIENT).toEqual(['paused']);
  const readFingerprint = () => linesOf(main, 'SELECT fingerprint FROM cluster_coa_state');
  await expect
    .poll(() => main.postgres.query('SELECT FROM cluster_coa_changes WHERE NOT is_planned'), PATIENT)
    .toEqual([]);
  const before = await readFingerprint();
  await main.postgres.query('UPDATE services SET download_kbps = 40 WHERE id = $1', [id]);
  await expect.poll(readFingerprint, PATIENT).not.toEqual(before);
  // An hour passes.
  await main.postgres.query(`
    LOCK cluster_coa_state; UPDATE cluster_coa_state SET changed_at = changed_at - interval '1 hour';
    UPDATE cluster_coa_changes SET due_at = due_at - interval '1 hour'`);

  using atSecondary = new StrictRouter({ entries: entries.slice(1), secret, address: '127.0.0.1' });
  const [ordinary, stale] = [
    (await router.signIn('ordinary', 'pw')).session,
    (await atSecondary.signIn('stale', 'pw')).session,
  ];
  await secondary.postgres.query('SELECT pg_wal_replay_resume()');
  assert(ordinary !== null && stale !== null);
  expect([ordinary.rateLimit, stale.rateLimit]).toEqual(['5k/40k', '5k/30k']);
  for (const session of [ordinary, stale]) await router.start(session);
  await expect
    .poll(() => main.postgres.query("SELECT FROM cluster_coa_queue WHERE rate = '5k/40k'"), PATIENT)
    .toHaveLength(2);
  expect(stale.rateLimit).toBe('5k/40k');
  expect(router.incoming.filter(({ username }) => username === 'ordinary')).toEqual([]);
});

test('a router without the switch gets no Class', async () => {
  await panel.expectOk(panel.post('/api/nas', { name: 'plain', address: '127.0.7.3', secret }));
  using plain = new StrictRouter({ entries, secret, address: '127.0.7.3' });
  const { reply } = await plain.signIn('ordinary', 'pw');
  expect([reply?.rateLimit, reply?.attributes['Class']]).toEqual(['5k/40k', undefined]);
});

test('a router at a new address keeps its session, and gets the requests there', async () => {
  const [mona, session] = await connect('mona');
  const usage = `SELECT open_sessions, sum(download_bytes) FROM subscribers JOIN fup_counters ON subscriber_id = id
                  WHERE username = 'mona' GROUP BY 1`;
  await router.update(Object.assign(session, { downloadBytes: 3_000 }));
  using moved = new StrictRouter({ entries, secret, address: '127.0.7.2' });
  const body = { name: 'moved', address: '127.0.7.2', secret, coa_enabled: true, coa_port: await moved.acceptCoa() };
  await expect.poll(() => linesOf(main, usage), PATIENT).toEqual(['1 3000']);
  await panel.expectOk(panel.post('/api/nas', body));
  router.handOver(session, moved);
  await moved.update(Object.assign(session, { downloadBytes: 3_100 }));
  await expect.poll(() => linesOf(main, usage), PATIENT).toEqual(['1 3100']);
  await edit(mona, { is_active: false });
  await expect.poll(() => linesOf(main, usage), PATIENT).toEqual(['0 3100']);
});

test('an import that disables a subscriber ends the session', async () => {
  const [, session] = await connect('bert');
  const report = await importByApi(panel, 'username,disabled\nbert,yes\n', 'update=true');
  expect(report).toMatchObject({ outcome: 'imported' });
  await untilOffline(session);
  expect(router.incoming).toContainEqual(expect.objectContaining({ code: 'Disconnect-Request', username: 'bert' }));
});

test("FreeRADIUS' own listener understands both requests", async () => {
  const listener = await startRadius(main, StockCoaListener);
  const override = { coa_enabled: true, coa_address: main.address, coa_port: listener.port };
  const body = { name: 'natted', address: '127.0.8.0/24', secret: LISTENER_SECRET, ...override };
  const natted = await panel.expectOk(panel.post<Nas>('/api/nas', body));
  expect(await panel.expectOk(panel.post(testPath(natted)))).toMatchObject({ outcome: 'nak', error_cause: 503 });
  const known = await addSubscriber(KNOWN_USER);
  await main.postgres.query(
    `INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, framedipaddress, acctstarttime)
     VALUES ('81a0', '81a0', $1, '127.0.8.1', '10.9.0.7', now() - interval '1 hour')`,
    [KNOWN_USER],
  );
  expect(await untilAnswered(known, 'speed_change')).toMatchObject({ answer: { outcome: 'ack' } });
  await edit(known, { is_active: false });
  expect(await untilAnswered(known, 'disconnect')).toMatchObject({ answer: { outcome: 'ack' } });
  const session = 'User-Name = "known" Acct-Session-Id = "81a0" Framed-IP-Address = 10.9.0.7';
  const log = listener.readLog().replaceAll(/\n\(\d+\) +/g, ' ');
  expect(log).toMatch(new RegExp(`CoA-Request .*? length \\d+ ${session} Mikrotik-Rate-Limit = "5k/20k"`));
  expect(log).toMatch(new RegExp(`Disconnect-Request .*? length \\d+ ${session}`));
  await listener.stop();
});

test('a silent router is shown, and the new main sends what was queued, and nothing else', async () => {
  const [carl, session] = await connect('carl');
  const [, bystander] = await connect('dora');
  const other = await secondary.panel().signIn();
  router.ignoreCoa();
  await edit(carl, { is_active: false });
  await waitFor(() => other.expectOk(other.get<CoaStatus>('/api/nas/coa')), {
    describe: 'the router to be shown as silent',
    until: ({ targets }) => targets.some((target) => target.router_id === nas.id && target.silent_since !== null),
  });
  await waitUntilWalIsCopied(main.postgres, secondary.postgres);
  await main.kill();
  router.incoming.length = 0;
  await router.acceptCoa(nas.coa_port);
  await promoteWhenLost(other);
  await untilOffline(session);
  const disconnects = router.incoming.filter(({ code }) => code === 'Disconnect-Request');
  expect(new Set(disconnects.map(({ from, username }) => `${from} ${String(username)}`))).toEqual(
    new Set([`${secondary.address} carl`]),
  );
  expect(router.online.has(bystander.id)).toBe(true);
});
