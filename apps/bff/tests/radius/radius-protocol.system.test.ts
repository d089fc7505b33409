/** What a strict router gets from FreeRADIUS: with odd requests, a failing database, and a copy that is not current. */
import { existsSync } from 'node:fs';
import { readdir, readFile, rename, rm, symlink, writeFile, chown, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { SPOOLS } from '@proxpanel/adapters/radius/radius-settings';
import type { SignInOutlook } from '@proxpanel/contracts/panel/sign-in-outlook';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { makePair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { startRadius, type RadiusServer } from '@proxpanel/testbed/radius-server';
import { RadiusClient, type Attributes, type Reply } from '@proxpanel/testbed/router/radius-client';
import { entryOf } from '@proxpanel/testbed/router/strict-router';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { isSpoolEmpty, loggedRejects, readRejects, sessionsOf } from '../support/radius.ts';

const secret = 'a-long-secret';
const password = 'a-long-password';
const ACCEPT = 'Access-Accept';
const REJECT = 'Access-Reject';
const notUtf8 = Buffer.from('c8edd1e6ca', 'hex');

let testbed: Testbed;
let main: TestServer;
let secondary: TestServer;
let panel: PanelClient;
let radius: RadiusServer;
let secondaryRadius: RadiusServer;
let toMain: RadiusClient;
let toSecondary: RadiusClient;

beforeAll(async () => {
  const pair = await makePair();
  ({ testbed, one: main, other: secondary } = pair);
  panel = pair.onePanel;
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: '127.0.0.0/24', secret }));
  for (const username of ['anna', '0xff', 'renewed', '+15550100', 'AA:BB:CC:DD:EE:01']) {
    await panel.expectOk(panel.post('/api/subscribers', { username, password, is_active: username !== 'renewed' }));
  }
  radius = await startRadius(main);
  toMain = new RadiusClient({ entries: [entryOf(radius)], secret });
  secondaryRadius = await startRadius(secondary);
  toSecondary = new RadiusClient({ entries: [entryOf(secondaryRadius)], secret });
  return () => {
    toMain.close();
    toSecondary.close();
  };
}, 240_000);

afterAll(() => testbed.dispose());

const signIn = (client: RadiusClient, name: string | Buffer, more: Attributes = {}): Promise<Reply | null> =>
  client.request('Access-Request', { 'User-Name': name, 'User-Password': password, ...more });

const answerTo = async (...request: Parameters<typeof signIn>): Promise<string> =>
  (await signIn(...request))?.code ?? 'silence';

/** Sends a Start to main. Returns whether it was acknowledged. */
async function start(name: string, session: string, more: Attributes = {}): Promise<boolean> {
  const record = { 'Acct-Status-Type': 'Start', 'User-Name': name, 'Acct-Session-Id': session, ...more };
  return (await toMain.request('Accounting-Request', record)) !== null;
}

const drained = (): Promise<boolean> => waitFor(() => isSpoolEmpty(radius), { describe: 'the spool to be empty' });

async function setAside(): Promise<string[]> {
  const directory = join(radius.spoolDirectory, 'set-aside');
  return existsSync(directory) ? (await readdir(directory)).map((name) => join(directory, name)) : [];
}

async function portsOf(name: string): Promise<string[]> {
  const sql = 'SELECT nasportid FROM radacct WHERE username = $1 ORDER BY acctsessionid::int';
  return (await main.postgres.query<{ nasportid: string }>(sql, [name])).map(({ nasportid }) => nasportid);
}

test('Accept and Reject are signed and return Proxy-State, and only the Accept asks for interims', async () => {
  const proxy = { 'Proxy-State': Buffer.from('state') };
  const both = { 'Message-Authenticator': expect.any(Buffer) as unknown, ...proxy };
  expect(await signIn(toMain, 'anna', proxy)).toMatchObject({
    code: ACCEPT,
    attributes: { ...both, 'Acct-Interim-Interval': 300 },
  });
  for (const name of ['renewed', 'nobody', notUtf8, Buffer.from('anna\0x'), "a'\\"]) {
    expect(await signIn(toMain, name, proxy), String(name)).toEqual({
      code: REJECT,
      attributes: both,
      rateLimit: null,
      entry: 0,
    });
  }
  expect((await toMain.request('Access-Request', { 'User-Password': password }))?.code).toBe(REJECT);
});

test.each(['+15550100', 'AA:BB:CC:DD:EE:01'])('%s signs in under this name', async (name) => {
  expect(await answerTo(toMain, name)).toBe(ACCEPT);
});

const login = { 'Service-Type': 'Login-User' };
const winbox = { ...login, 'Calling-Station-Id': '192.168.100.200' };

test.each<[Attributes, string]>([
  [winbox, REJECT],
  [login, ACCEPT],
  [{ ...login, 'NAS-Port-Type': 'Async' }, REJECT],
  [{ ...login, 'Calling-Station-Id': '2001:db8::1', 'NAS-Port-Type': 'Virtual' }, REJECT],
  [{ 'Service-Type': 'Administrative-User' }, REJECT],
  [{ 'Service-Type': 'NAS-Prompt-User' }, REJECT],
  [{ ...login, 'Calling-Station-Id': '4C:5E:0C:11:22:33' }, ACCEPT],
  [{ ...login, 'Calling-Station-Id': '4c5e.0c11.2233' }, ACCEPT],
  [{ ...login, 'NAS-Port-Type': 'Ethernet' }, ACCEPT],
  [{ ...winbox, 'Service-Type': 'Framed-User', 'NAS-Port-Type': 'Virtual' }, ACCEPT],
  [{ 'Calling-Station-Id': '192.0.2.7' }, ACCEPT],
])('a subscriber with %j gets %s', async (attributes, code) => {
  expect(await answerTo(toMain, 'anna', attributes)).toBe(code);
});

test('the settings name the interval and who may log in to a router', async () => {
  await main.postgres.query("UPDATE radius_settings SET router_logins = '{0xff}', interim_interval_seconds = 120");
  expect((await signIn(toMain, 'anna'))?.attributes['Acct-Interim-Interval']).toBe(120);
  expect(await answerTo(toMain, '0xff', winbox)).toBe(ACCEPT);
  expect(await answerTo(toMain, '0xff', { ...winbox, 'User-Password': 'wrong' })).toBe(REJECT);
  expect(await answerTo(toMain, 'anna', winbox)).toBe(REJECT);
});

test('a record is stored whatever bytes it has, and so are the later ones', async () => {
  const texts = [
    'ether1',
    '0xff',
    '0xyz',
    'منفذ é € 😀',
    `it's "a" \\n \\ 5% $sql$ $do$ \`id\``,
    'x'.repeat(253),
    `${'x'.repeat(251)}é`,
    'é'.repeat(126),
  ];
  const unusable = [
    notUtf8,
    Buffer.alloc(253, 0xff),
    Buffer.alloc(253, 'x').fill(0xff, 252),
    Buffer.from('eda080', 'hex'),
  ].concat(
    ['a\0b', 'a\n\nb', '%{User-Name}', '"'.repeat(253), `${'é'.repeat(125)}%{`].map((text) => Buffer.from(text)),
  );
  for (const [index, value] of [...unusable, ...texts, 'ended\0'].entries()) {
    const names = ['NAS-Port-Id', 'NAS-Identifier', 'Called-Station-Id', 'Calling-Station-Id', 'Connect-Info', 'Class'];
    const attributes = Object.fromEntries(names.map((name) => [name, Buffer.from(value)]));
    expect(await start('bytes', String(index), attributes)).toBe(true);
  }
  await drained();
  const encoded = unusable.map((bytes) => `0x${bytes.subarray(0, 125).toString('hex')}`);
  expect(await portsOf('bytes')).toEqual([...encoded, ...texts, 'ended']);
});

test("a record's time comes from its delay, else from a plausible clock of the router, else from the server's", async () => {
  const hoursAgo = (hours: number): Attributes => ({ 'Event-Timestamp': new Date(Date.now() - hours * 3_600_000) });
  const records = [
    { ...hoursAgo(5), 'Acct-Delay-Time': 7_200 },
    hoursAgo(5),
    hoursAgo(30),
    hoursAgo(-3),
    { 'Acct-Delay-Time': 1e9 },
  ];
  for (const [index, record] of records.entries()) await start('timed', String(index), record);
  await drained();
  const rows = await main.postgres.query<{ hours: number }>(
    `SELECT (extract(epoch FROM now() - acctstarttime) / 3600)::int AS hours FROM radacct
      WHERE username = 'timed' ORDER BY acctsessionid`,
  );
  expect(rows.map(({ hours }) => hours)).toEqual([2, 5, 0, 0, 0]);
});

test('a spool that a released configuration could not deliver is delivered', async () => {
  const records = ['\\310\\355\\321\\346\\312', 'ether1'].map(
    (port, index) => `Mon Jan  5 10:00:00 2026
\tAcct-Status-Type = Start
\tUser-Name = "released"
\tAcct-Session-Id = "${String(index)}"
\tNAS-Port-Id = "${port}"
\tConnect-Info = "%{x}"
\tNAS-IP-Address = 127.0.0.1
\tEvent-Timestamp = "Jan  5 2026 10:00:00 UTC"
\tAcct-Unique-Session-Id = "released${String(index)}"
\tTimestamp = 1767607200\n\n`,
  );
  const draft = join(main.directory, 'released-spool');
  const { uid, gid } = await stat(radius.spoolDirectory);
  await writeFile(draft, records.join(''));
  await chown(draft, uid, gid);
  await rename(draft, join(radius.spoolDirectory, '0', 'detail.work'));
  await drained();
  expect(await portsOf('released')).toEqual(['0xc8edd1e6ca', 'ether1']);
});

test('a record with a data error is set aside with its time in seconds, and can be replayed', async () => {
  const cli = [process.execPath, join(dirname(builtBffPath), 'cli.js')];
  const replay = (spool = radius.spoolDirectory) => main.run([...cli, 'radius-replay', '--spool', spool]);
  const earliest = Math.floor(Date.now() / 1_000) - 600;
  await main.postgres.query("ALTER TABLE radacct ADD CONSTRAINT refusing CHECK (username <> 'refused')");
  await start('refused', '1', { 'Event-Timestamp': new Date(1_000), 'Acct-Delay-Time': 600, 'NAS-Port-Id': "$sql$'" });
  for (let index = 0; index < 20; index += 1) await start('later', String(index));
  await waitFor(async () => (await sessionsOf(main, 'later')).length === 20, { describe: 'the later records' });
  const [path = ''] = await waitFor(setAside, { describe: 'a record set aside', until: (all) => all.length === 1 });

  await main.postgres.query('ALTER TABLE radacct DROP CONSTRAINT refusing');
  const seconds = Number(/Event-Timestamp = (\d+)\n/.exec(await readFile(path, 'utf8'))?.[1]);
  expect(seconds).toBeGreaterThanOrEqual(earliest);
  expect(seconds).toBeLessThanOrEqual(Date.now() / 1_000 - 600);
  await writeFile(`${path}-cut`, (await readFile(path)).subarray(0, 40));
  expect((await replay()).stdout).toMatch(/-cut is not a complete record[^]*into the spool: 1\./);
  await rm(`${path}-cut`);
  await drained();
  expect(await main.postgres.query("SELECT acctstarttime, nasportid FROM radacct WHERE username = 'refused'")).toEqual([
    { acctstarttime: new Date(seconds * 1_000), nasportid: "$sql$'" },
  ]);
  expect((await replay()).stdout).toContain('no record to replay');
  expect((await replay(join(main.directory, 'missing'))).stderr).toContain('check --spool');
});

test('after any other error the record is tried again', async () => {
  // A sequence counts the attempts, because it is not rolled back.
  await main.postgres.query(
    `CREATE SEQUENCE attempts;
     CREATE FUNCTION fail_at_first() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$ BEGIN
       CASE nextval('attempts')
         WHEN 1 THEN PERFORM pg_terminate_backend(pg_backend_pid());
         WHEN 2 THEN RAISE deadlock_detected;
         WHEN 3 THEN RAISE read_only_sql_transaction;
         ELSE NULL;
       END CASE;
       RETURN NEW;
     END $$;
     CREATE TRIGGER fail_at_first BEFORE INSERT ON radacct FOR EACH ROW EXECUTE FUNCTION fail_at_first()`,
  );
  expect(await start('retried', '1')).toBe(true);
  await drained();
  expect(await sessionsOf(main, 'retried')).toHaveLength(1);
});

test('on a full disk a record is not acknowledged', async () => {
  const files = SPOOLS.map(({ file }) => join(radius.spoolDirectory, file));
  for (const file of files) await symlink('/dev/full', file);
  const isAcknowledged = await start('full', '1');
  for (const file of files) await rm(file);
  expect(isAcknowledged).toBe(false);
});

test('a sign-in is accepted after PostgreSQL has ended the connections', async () => {
  await main.postgres.query(
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'proxpanel_radius'",
  );
  expect(await answerTo(toMain, 'anna')).toBe(ACCEPT);
});

/** Returns the id of a new subscriber with a service of its own. `changes` are SQL, in which ID and SERVICE are their ids. */
async function addSubscriber(username: string, changes = ''): Promise<number> {
  const speeds = { name: username, download_kbps: 20_000, upload_kbps: 5_000 };
  const service = await panel.expectOk(panel.post<{ id: number }>('/api/services', speeds));
  const values = { username, password, service_id: service.id };
  const { id } = await panel.expectOk(panel.post<{ id: number }>('/api/subscribers', values));
  await main.postgres.query(changes.replaceAll('SERVICE', String(service.id)).replaceAll('ID', String(id)));
  return id;
}

const outlookOf = (id: number): Promise<SignInOutlook> =>
  panel.expectOk(panel.get<SignInOutlook>(`/api/subscribers/${String(id)}/sign-in`));
const own = (change: string): string => `UPDATE subscribers SET ${change} WHERE id = ID;`;
const ofService = (change: string): string => `UPDATE services SET ${change} WHERE id = SERVICE;`;
const rule = (from: string, to: string, isActive = true): string => `
  INSERT INTO bandwidth_rules (service_id, name, from_time, to_time, download_kbps, upload_kbps, is_active)
  SELECT SERVICE, 'Until ${to}', time + '${from}', time + '${to}', 40000 + extract(hour FROM interval '${to}'), 8000, ${String(isActive)}
    FROM CAST(now() AT TIME ZONE panel_time_zone() AS time) AS time;`;
// Also on the next day, in case midnight passes.
const USED = `INSERT INTO fup_counters SELECT ID, (now() AT TIME ZONE panel_time_zone())::date + days, 900, 100 FROM generate_series(0, 1) AS days;`;
const SLOW = ofService('slow_download_kbps = 512, slow_upload_kbps = 128') + USED;

test.each<[string, string, string]>([
  ['service', 'service', ''],
  ['paid', 'service', own("expires_at = now() + interval '1 day'")],
  ['no-service', 'no_service', own('service_id = NULL')],
  ['rule', 'rule', rule('-1 hour', '1 hour')],
  ['two-rules', 'rule', rule('-3 hours', '3 hours') + rule('-1 hour', '1 hour')],
  ['later-rule', 'service', rule('2 hours', '3 hours')],
  ['inactive-rule', 'service', rule('-1 hour', '1 hour', false)],
  ['daily-quota', 'daily_quota', SLOW + ofService('daily_quota_bytes = 1000')],
  ['monthly-quota', 'monthly_quota', SLOW + ofService('monthly_quota_bytes = 1000')],
  ['quota-and-rule', 'daily_quota', SLOW + ofService('daily_quota_bytes = 1000') + rule('-1 hour', '1 hour')],
  ['quota-left', 'service', SLOW + ofService('daily_quota_bytes = 9000')],
  ['quota-without-slow-speed', 'service', USED + ofService('daily_quota_bytes = 1000')],
])('the sign-in line of "%s" has the speed that FreeRADIUS gives', async (name, reason, changes) => {
  const { refusals, speed } = await outlookOf(await addSubscriber(name, changes));
  const reply = await signIn(toMain, name);
  expect([refusals, speed?.reason, reply?.code]).toEqual([[], reason, ACCEPT]);
  const rate = reason === 'no_service' ? null : `${String(speed?.upload_kbps)}k/${String(speed?.download_kbps)}k`;
  expect(reply?.rateLimit).toBe(rate);
});

test.each<[string, string, string]>([
  ['inactive', 'inactive', 'is_active = false'],
  ['expired', 'expired', 'expires_at = now()'],
  ['no_password', 'no_password_stored', 'password_sealed = NULL'],
  [
    'unreadable_password',
    'no_password_stored',
    String.raw`password_sealed = overlay(password_sealed PLACING '\x00000000' FROM 2)`,
  ],
])('FreeRADIUS refuses a subscriber whose sign-in line says "%s"', async (refusal, reason, change) => {
  const id = await addSubscriber(refusal, own(change));
  expect((await outlookOf(id)).refusals).toEqual([refusal]);
  expect(await answerTo(toMain, refusal)).toBe(REJECT);
  expect((await readRejects(panel, id)).rejects).toMatchObject([{ reason }]);
});

test('at the limit of sessions, the sign-in line and FreeRADIUS leave the refusal to the router', async () => {
  const id = await addSubscriber('limited', ofService('port_limit = 1'));
  expect(await outlookOf(id)).toMatchObject({ refusals: [], is_at_session_limit: false });
  await start('limited', 'only');
  await drained();
  expect(await outlookOf(id)).toMatchObject({ refusals: [], is_at_session_limit: true });
  expect(await signIn(toMain, 'limited')).toMatchObject({ code: ACCEPT, attributes: { 'Port-Limit': 1 } });
});

test("each panel lists both servers' Rejects, and names a server whose panel is stopped", async () => {
  const id = await addSubscriber('mistyped');
  await waitFor(async () => (await answerTo(toSecondary, 'mistyped')) === ACCEPT, { describe: 'the copy' });
  const refuse = (client: RadiusClient, name: string) =>
    waitFor(async () => (await answerTo(client, name, { 'User-Password': 'wrong' })) === REJECT, { describe: REJECT });
  await refuse(toMain, 'mistyped');
  await refuse(toSecondary, 'Mistyped');
  const both = await readRejects(panel, id);
  expect(both).toMatchObject({
    rejects: [
      { reason: 'unknown_name', username: 'Mistyped', server: { node_id: 2 } },
      { reason: 'wrong_password', method: 'PAP', server: { node_id: 1 } },
    ],
    servers: [{ state: 'read' }, { state: 'read' }],
  });
  expect(await readRejects(await secondary.panel().signIn(), id)).toEqual(both);

  await secondary.bff.stop();
  const servers = [both.servers[0], { ...both.servers[1], state: 'no_answer' }];
  expect(await readRejects(panel, id)).toEqual({ rejects: both.rejects.slice(1), servers });
});

test('without its panel a copy accepts, and rejects only while it streams and has replayed everything', async () => {
  const answers = () => Promise.all(['anna', 'renewed', 'nobody'].map((name) => answerTo(toSecondary, name)));
  const until = (condition: string) =>
    waitFor(async () => (await secondary.postgres.query(`SELECT WHERE ${condition}`)).length === 1, {
      describe: condition,
    });
  await secondary.bff.stop();
  const { length: earlier } = await loggedRejects(secondaryRadius);
  expect(await answers()).toEqual([ACCEPT, REJECT, REJECT]);

  await secondary.postgres.query('SELECT pg_wal_replay_pause()');
  await until("pg_get_wal_replay_pause_state() = 'paused'");
  await main.postgres.query("UPDATE subscribers SET is_active = true WHERE username = 'renewed'");
  await until('pg_last_wal_receive_lsn() > pg_last_wal_replay_lsn()');
  expect(await answers()).toEqual([ACCEPT, 'silence', 'silence']);

  await secondary.postgres.query('SELECT pg_wal_replay_resume()');
  await until("(SELECT is_active FROM subscribers WHERE username = 'renewed')");
  expect(await answers()).toEqual([ACCEPT, ACCEPT, REJECT]);

  await main.kill();
  await until('NOT EXISTS (SELECT FROM pg_stat_wal_receiver)');
  expect(await answers()).toEqual([ACCEPT, ACCEPT, 'silence']);
  // Only the three Rejects are logged.
  expect((await loggedRejects(secondaryRadius)).slice(earlier).toSorted()).toEqual([
    'inactive: User-Name = "renewed" from 127.0.0.1',
    'unknown name: User-Name = "nobody" from 127.0.0.1',
    'unknown name: User-Name = "nobody" from 127.0.0.1',
  ]);
});
