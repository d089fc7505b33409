/** What a real FreeRADIUS logs about the sign-ins that it refuses, and what the panel reads there (docs/radius.md#the-reject-log). */
import { existsSync } from 'node:fs';
import {
  chown,
  link,
  mkdir,
  readdir,
  readFile,
  rm,
  stat,
  symlink,
  truncate,
  utimes,
  writeFile,
} from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { runChecked } from '@proxpanel/testbed/command';
import { startRadius, RadiusServer } from '@proxpanel/testbed/radius-server';
import { RadiusClient, type Attributes } from '@proxpanel/testbed/router/radius-client';
import { entryOf } from '@proxpanel/testbed/router/strict-router';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { loggedRejects, readRejects } from '../support/radius.ts';

const secret = 'a-long-secret';
const password = 'the-stored-password';
const MAX_BYTES = 20 * 2 ** 20;

class RadiusInNepal extends RadiusServer {
  protected override command(): readonly string[] {
    return ['env', 'TZ=NPT-5:45', ...super.command()];
  }
}

let testbed: Testbed;
let panel: PanelClient;
let radius: RadiusServer;
let router: RadiusClient;
let logPath: string;

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  const server = await testbed.addServer('main');
  panel = await server.panel().signIn();
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: '127.0.0.0/24', secret }));
  for (const username of ['anna', 'inactive', 'inactive-until-2110', 'expired', 'no-password']) {
    await panel.expectOk(panel.post('/api/subscribers', { username, password }));
  }
  await server.postgres.query(
    `UPDATE subscribers SET is_active = false WHERE username LIKE 'inactive%';
     UPDATE subscribers SET expires_at = '2110-01-01' WHERE username = 'inactive-until-2110';
     UPDATE subscribers SET expires_at = now() - interval '1 minute' WHERE username = 'expired';
     UPDATE subscribers SET password_sealed = NULL, expires_at = NULL WHERE username = 'no-password'`,
  );
  radius = await startRadius(server, RadiusInNepal);
  logPath = join(radius.spoolDirectory, 'rejects.log');
  router = new RadiusClient({ entries: [entryOf(radius)], secret });
  return () => {
    router.close();
  };
}, 240_000);

afterAll(() => testbed.dispose());

const account = (name: string | Buffer): Attributes => ({ 'User-Name': name, 'User-Password': password });
const answerTo = async (request: Attributes): Promise<string | undefined> =>
  (await router.request('Access-Request', request))?.code;

/** Returns the lines that a refused request adds. They are written before the answer is sent. */
async function linesOf(request: Attributes): Promise<string[]> {
  const { length } = await loggedRejects(radius);
  expect(await answerTo(request)).toBe('Access-Reject');
  return (await loggedRejects(radius)).slice(length);
}

/** By SQL, which accepts any name. The subscriber has no password. */
async function addSubscriber(name: string, resellerId: number | null = null): Promise<number> {
  const sql = 'INSERT INTO subscribers (username, reseller_id) VALUES ($1, $2) RETURNING id';
  const [row] = await radius.server.postgres.query<{ id: number }>(sql, [name, resellerId]);
  return row?.id ?? 0;
}

async function refuseMany(count: number): Promise<void> {
  for (let sent = 0; sent < count; sent += 100) {
    const answers = await Promise.all(Array.from({ length: 100 }, () => answerTo(account('storm'))));
    expect(new Set(answers)).toEqual(new Set(['Access-Reject']));
  }
}

test('logs no Accept', async () => {
  expect(await answerTo(account('anna'))).toBe('Access-Accept');
  expect(await loggedRejects(radius)).toEqual([]);
});

test.each<[string, string, Attributes]>([
  ['unknown name', 'Anna', account('Anna')],
  ['inactive', 'inactive', account('inactive')],
  ['inactive', 'inactive-until-2110', account('inactive-until-2110')],
  ['expired', 'expired', account('expired')],
  ['no password stored', 'no-password', account('no-password')],
  ['no password stored', 'no-password', { 'User-Name': 'no-password', 'CHAP-Password': Buffer.alloc(17) }],
  ['no password sent', 'anna', { 'User-Name': 'anna' }],
  ['no password sent', 'anna', { 'User-Name': 'anna', 'User-Password': '\0' }],
  ['EAP not supported', 'anna', { 'User-Name': 'anna', 'EAP-Message': Buffer.from('0201000901616e6e61', 'hex') }],
  ['router login not allowed', 'anna', { ...account('anna'), 'Service-Type': 'Administrative-User' }],
])('logs "%s" for %s', async (reason, name, request) => {
  expect(await linesOf(request)).toEqual([`${reason}: User-Name = "${name}" from 127.0.0.1`]);
});

test.each([
  ['pap', 'PAP'],
  ['chap', 'CHAP'],
  ['mschap', 'MS-CHAP'],
] as const)('logs a wrong password by %s, and neither password', async (method, word) => {
  await radius.radtest({ username: 'anna', password: 'the-typed-password', method }, secret);
  expect((await loggedRejects(radius)).at(-1)).toBe(`wrong password (${word}): User-Name = "anna" from 127.0.0.1`);
  expect((await readFile(logPath, 'utf8')) + radius.readLog()).not.toMatch(/the-(typed|stored)-password/);
});

test('logs a request without a name', async () => {
  expect(await linesOf({ 'User-Password': password })).toEqual(['unusable name:  from 127.0.0.1']);
});

test.each<[string, string | Buffer, string]>([
  ['unknown name', 'a" from \\', String.raw`a\" from \\`],
  ['unknown name', '%{User-Password} %t `id`', '%{User-Password} %t `id`'],
  ['unknown name', 'ليلى', 'ليلى'],
  ['unknown name', 'a\u009B2J', '0x61c29b324a'],
  ['unknown name', 'a\u202Eb', '0x61e280ae62'],
  ['unusable name', 'a\r\nb', String.raw`a\r\nb`],
  ['unusable name', 'a\u001B[2J\u007F\0b', String.raw`a\033[2J\177\000b`],
  ['unusable name', Buffer.alloc(253, 0xff), String.raw`\377`.repeat(253)],
])('logs "%s" in one line, with the texts escaped (%#)', async (reason, text, logged) => {
  expect(await linesOf({ ...account(text), 'NAS-Identifier': text, 'Calling-Station-Id': text })).toEqual([
    `${reason}: User-Name = "${logged}" from 127.0.0.1 NAS-Identifier = "${logged}" Calling-Station-Id = "${logged}"`,
  ]);
});

test.each<[string, string | Buffer, string?]>([
  ['sami', 'SAMI '],
  ['rami', Buffer.from('rami\0'), 'rami'],
  ['سلمى😀', 'سلمى😀'],
  ['émile', 'ÉMILE'],
  ['a" from 10.0.0.1 \\', 'a" from 10.0.0.1 \\'],
  ['tab\tand\u001B', 'tab\tand\u001B'],
  ['b\u202Ec', 'b\u202Ec'],
])('the panel finds %j in the log', async (name, sent, shown) => {
  const id = await addSubscriber(name);
  await linesOf({ ...account(sent), 'NAS-Identifier': 'tower "3"' });
  expect((await readRejects(panel, id)).rejects).toMatchObject([
    { username: shown ?? sent, router_address: '127.0.0.1', nas_identifier: 'tower "3"', calling_station_id: null },
  ]);
});

test('the panel knows each reason, and the time of a FreeRADIUS in another zone', async () => {
  const id = await addSubscriber('refused');
  const refuseAfter = async (change: string, more: Attributes = {}): Promise<void> => {
    await radius.server.postgres.query(`UPDATE subscribers SET ${change} WHERE id = ${String(id)}`);
    await linesOf({ 'User-Name': 'refused', ...more });
  };
  const beforeMs = Date.now();
  await refuseAfter("note = ''", { 'User-Name': 'Refused' });
  await refuseAfter("note = ''", { 'Service-Type': 'Administrative-User' });
  await refuseAfter("note = ''");
  await refuseAfter("password_sealed = (SELECT password_sealed FROM subscribers WHERE username = 'anna')");
  await refuseAfter("note = ''", { 'EAP-Message': Buffer.from('0201000901616e6e61', 'hex') });
  await refuseAfter("note = ''", { 'User-Password': 'wrong' });
  await refuseAfter('is_active = false');
  await refuseAfter("expires_at = '2020-01-01'");
  const { rejects } = await readRejects(panel, id);
  expect(rejects.map(({ reason }) => reason).reverse()).toEqual([
    'unknown_name',
    'router_login',
    'no_password_stored',
    'no_password_sent',
    'eap',
    'wrong_password',
    'inactive',
    'expired',
  ]);
  expect(rejects.filter(({ at }) => Date.parse(at) < beforeMs || Date.parse(at) > Date.now())).toEqual([]);

  // Release 2.2.0 wrote only the local time.
  await writeFile(logPath, (await readFile(logPath, 'utf8')).replaceAll(/ at [\d.]+$/gm, ''));
  const lastWrite = new Date(rejects[0]?.at ?? '');
  await utimes(logPath, lastWrite, lastWrite);
  const inSeconds = rejects.map((reject) => ({ ...reject, at: reject.at.replace(/\d+Z/, '000Z') }));
  expect((await readRejects(panel, id)).rejects).toEqual(inSeconds);
});

test("a reseller sees only the exact name, and only since it is their subscriber's", async () => {
  const login = { username: 'north', password: 'the-password-of-north' };
  const north = await panel.expectOk(panel.post<{ id: number }>('/api/resellers', { ...login, display_name: 'North' }));
  const reseller = await radius.server.panel().signIn(login.username, login.password);
  const refuse = (name: string, caller: string) => linesOf({ ...account(name), 'Calling-Station-Id': caller });
  const change = (sql: string) => radius.server.postgres.query(sql);
  await refuse('omar', 'before the creation');
  await refuse('wanted', 'before the rename');
  const id = await addSubscriber('omar', north.id);
  const callersFor = async (reader: PanelClient) =>
    (await readRejects(reader, id)).rejects.map((reject) => reject.calling_station_id);
  await refuse('omar', 'exact');
  await refuse('Omar', 'another case');
  expect(await callersFor(reseller)).toEqual(['exact']);
  expect(await callersFor(panel)).toEqual(['another case', 'exact', 'before the creation']);

  await refuse('wanted', 'still before the rename');
  await change("UPDATE subscribers SET username = 'wanted' WHERE username = 'omar'");
  await refuse('wanted', 'after the rename');
  expect(await callersFor(reseller)).toEqual(['after the rename']);

  await change("UPDATE subscribers SET reseller_id = NULL WHERE username = 'wanted'");
  expect(await reseller.get(`/api/subscribers/${String(id)}/rejects`)).toMatchObject({ status: 404 });
});

test('only FreeRADIUS may read the log if the panel runs as root', async () => {
  expect((await stat(logPath)).mode & 0o777).toBe(0o600);
});

test('logs nothing for a request that gets no answer because a query fails', async () => {
  const before = await loggedRejects(radius);
  await radius.server.postgres.query('REVOKE SELECT ON radcheck FROM proxpanel_radius');
  const answer = await answerTo(account('nobody'));
  await radius.server.postgres.query('GRANT SELECT ON radcheck TO proxpanel_radius');
  expect(answer).toBeUndefined();
  expect(await loggedRejects(radius)).toEqual(before);
});

test('rotates a full log within 1 000 Rejects or after a restart, and keeps one old file', async () => {
  const oldPath = join(radius.spoolDirectory, 'rejects.1.log');
  const rotateBy = async (refuse: () => Promise<unknown>): Promise<void> => {
    await truncate(logPath, MAX_BYTES);
    const { ino } = await stat(logPath);
    await refuse();
    await waitFor(async () => existsSync(oldPath) && (await stat(oldPath)).ino === ino, { describe: 'the rotation' });
    expect(await linesOf(account('later'))).toHaveLength(1);
    expect((await stat(logPath)).size).toBeLessThan(100_000);
  };
  await rotateBy(() => refuseMany(1_000));
  await radius.restart();
  await rotateBy(() => answerTo(account('nobody')));
  const { ino } = await stat(logPath);
  await refuseMany(1_100);
  expect((await stat(logPath)).ino).toBe(ino);
  expect((await readdir(radius.spoolDirectory)).filter((name) => name.startsWith('rejects'))).toHaveLength(2);
  expect(radius.readLog()).not.toContain('storm');
});

test.each<[string, () => Promise<void>]>([
  ['the disk is full', () => symlink('/dev/full', logPath)],
  ['it cannot be opened', () => mkdir(logPath)],
])('answers as before and reports it once if the log fails because %s', async (_cause, breakLog) => {
  await rm(logPath, { recursive: true });
  await breakLog();
  await radius.restart();
  const { length } = radius.readLog();
  const reply = await router.request('Access-Request', account('expired'));
  expect(reply?.code).toBe('Access-Reject');
  expect(Object.keys(reply?.attributes ?? {})).toEqual(['Message-Authenticator']);
  await refuseMany(100);
  expect(await answerTo(account('anna'))).toBe('Access-Accept');
  expect(
    radius
      .readLog()
      .slice(length)
      .match(/linelog/g),
  ).toHaveLength(1);
});

test('logs again by itself once the log can be written', async () => {
  await rm(logPath, { recursive: true });
  await waitFor(() => linesOf(account('nobody')), { describe: 'a new line', until: (lines) => lines.length === 1 });
});

/** Returns the names of the spool's files that this user can read. */
async function readableBy(user: string): Promise<string[]> {
  const asUser = ['setpriv', `--reuid=${user}`, `--regid=${(await runChecked(['id', '-g', user])).stdout.trim()}`];
  const find = ['find', '.', '-type', 'f', '-readable', '-printf', '%P\n'];
  const { stdout } = await runChecked([...asUser, '--clear-groups', ...find], { cwd: radius.spoolDirectory });
  return (stdout.match(/.+/g) ?? []).toSorted();
}

async function refresh(): Promise<void> {
  const result = await radius.runBare(['--refresh', '--directory', radius.directory]);
  expect(result).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('has the addresses'), stderr: '' });
}

/** The command takes the owner of STATE_DIR for the panel's user. */
async function updateWithPanelAs(user: string): Promise<void> {
  await radius.server.bff.stop();
  await runChecked(['chown', '-R', `${user}:`, radius.server.bff.environment['STATE_DIR'] ?? '']);
  await refresh();
  await radius.restart();
}

test("an update opens no log to a panel whose group is other users' too", async () => {
  await updateWithPanelAs('nobody');
  await linesOf(account('nobody'));
  expect(await readableBy('nobody')).toEqual([]);
});

test('an update opens the old and new logs to the panel, and nothing else to anybody', async () => {
  await updateWithPanelAs('postgres');
  expect(await readableBy('postgres')).toEqual(['rejects.1.log', 'rejects.log']);

  await truncate(logPath, MAX_BYTES);
  await linesOf(account('rotates'));
  await waitFor(() => !existsSync(logPath), { describe: 'the rotation' });
  await linesOf(account('later'));
  await radius.server.postgres.query('ALTER TABLE radacct ADD CONSTRAINT refuse CHECK (false) NOT VALID');
  const record = { 'Acct-Status-Type': 'Start', 'User-Name': 'anna', 'Acct-Session-Id': 'set aside' };
  expect(await router.request('Accounting-Request', record)).not.toBeNull();
  const setAside = join(radius.spoolDirectory, 'set-aside');
  await waitFor(async () => (await readdir(setAside)).length === 1, { describe: 'a record that stays' });
  expect(await readableBy('postgres')).toEqual(['rejects.1.log', 'rejects.log']);
  expect(await readableBy('nobody')).toEqual([]);
});

test.each([
  ['a link', symlink],
  ['a hard link', link],
])("an update leaves a file alone to which FreeRADIUS' user has planted %s", async (kind, plant) => {
  const { uid, gid } = await stat(join(radius.spoolDirectory, '0'));
  for (const owner of [0, uid]) {
    const target = join(radius.spoolDirectory, 'heard', `${kind} of ${String(owner)}`);
    await writeFile(target, '', { mode: 0o600 });
    await chown(target, owner, gid);
    await rm(logPath);
    await plant(target, logPath);
    await refresh();
    expect(await stat(target)).toMatchObject({ mode: 0o100600, uid: owner, gid });
  }
});
