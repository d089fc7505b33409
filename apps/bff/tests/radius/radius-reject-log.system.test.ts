/** What a real FreeRADIUS logs about the sign-ins that it refuses (docs/radius.md#the-reject-log). */
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, stat, symlink, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { startRadius, type RadiusServer } from '@proxpanel/testbed/radius-server';
import { RadiusClient, type Attributes } from '@proxpanel/testbed/router/radius-client';
import { entryOf } from '@proxpanel/testbed/router/strict-router';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { loggedRejects } from '../support/radius.ts';

const secret = 'a-long-secret';
const password = 'the-stored-password';
const MAX_BYTES = 20 * 2 ** 20;

let testbed: Testbed;
let radius: RadiusServer;
let router: RadiusClient;
let logPath: string;

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  const server = await testbed.addServer('main');
  const panel = await server.panel().signIn();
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
  radius = await startRadius(server);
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

test.each([
  ['anna', 'ANNA '],
  ['سلمى', 'سلمى'],
])("the guide's command finds %s", async (name, sent) => {
  const [line] = await linesOf({ 'User-Name': sent, 'User-Password': 'wrong' });
  const command = blockNamed('find-rejects')
    .replace('/var/spool/proxpanel-radius', radius.spoolDirectory)
    .replace('anna', name);
  const { stdout } = await radius.server.run(['sh', '-c', command]);
  expect(stdout.trimEnd().split('\n').at(-1)).toContain(line);
});

test('only FreeRADIUS may read the log', async () => {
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
