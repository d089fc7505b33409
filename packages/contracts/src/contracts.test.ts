import { expect, test } from 'vitest';
import { endpoints } from './api/endpoints.ts';
import { errorReplySchema, errorStatusByCode } from './fault.ts';
import { apiUrlSchema, clusterSecretSchema, displayNameSchema, givenTimeSchema, hostSchema } from './primitives.ts';
import { peerStatusReplySchema } from './cluster/peer.ts';

const secret = '0123456789abcdef'.repeat(4);

test('a pasted secret loses the white space around it', () => {
  expect(clusterSecretSchema.parse(`\n  ${secret}\r\n`)).toBe(secret);
});

test('a secret of 63 or 65 characters is refused with its length', () => {
  expect(clusterSecretSchema.safeParse(secret.slice(1)).error?.issues[0]?.message).toContain('this one has 63');
  expect(clusterSecretSchema.safeParse(`${secret}0`).error?.issues[0]?.message).toContain('this one has 65');
});

test('a secret that is not hexadecimal is refused', () => {
  expect(clusterSecretSchema.safeParse(`g${secret.slice(1)}`).error?.issues[0]?.message).toContain('0–9 and a–f');
});

test('a display name may hold quotes and $(…) but no line break, and at most 100 characters', () => {
  expect(displayNameSchema.parse(' O\'Brien "DC1" $(reboot) ')).toBe('O\'Brien "DC1" $(reboot)');
  expect(displayNameSchema.safeParse('two\nlines').success).toBe(false);
  expect(displayNameSchema.safeParse('x'.repeat(1_000_000)).success).toBe(false);
});

test('no two endpoints share a method and a path', () => {
  const keys = Object.values(endpoints).map((endpoint) => `${endpoint.method} ${endpoint.path}`);
  expect(new Set(keys).size).toBe(keys.length);
});

test('every endpoint has a reply schema or says its media type', () => {
  for (const [name, endpoint] of Object.entries(endpoints)) {
    expect('reply' in endpoint || 'replyType' in endpoint, name).toBe(true);
  }
});

test('every route of /api/cluster is for admins, viewers, servers or the script', () => {
  const clusters = Object.values(endpoints).filter(({ path }) => path.startsWith('/api/cluster'));
  for (const { access } of clusters) expect(['admin', 'viewer', 'server', 'script']).toContain(access);
});

test('an error reply carries a code of the closed list, and every code has an error status', () => {
  expect(errorReplySchema.safeParse({ error: 'x', code: 'MADE_UP' }).success).toBe(false);
  for (const status of Object.values(errorStatusByCode)) expect(status).toBeGreaterThanOrEqual(400);
});

test('a probe counts although its sender was installed in a way that this version does not know', () => {
  const { installation } = peerStatusReplySchema.shape;
  const known = { installed_by: 'debian', postgres_control: 'pg_ctlcluster:15/main', postgres_port: 5432 };
  expect(installation.parse({ ...known, installed_by: 'a package of later' })).toBeUndefined();
  expect(installation.parse(known)).toEqual(known);
});

test('a name cannot turn the direction of its text, so it looks like no other name', () => {
  for (const turned of ['DC1\u202egnp', '\u2066DC1']) expect(displayNameSchema.safeParse(turned).success).toBe(false);
  expect(displayNameSchema.parse('الخادم الأول')).toBe('الخادم الأول');
});

test('a time that a caller chooses lies in the years 1 to 9999, also in UTC', () => {
  for (const text of ['9999-12-31T23:59:59-14:00', '0001-01-01T00:00:00+14:00', '0000-01-01T00:00:00Z']) {
    expect([text, givenTimeSchema.safeParse(text).success]).toEqual([text, false]);
  }
  expect(givenTimeSchema.parse('9999-12-31T23:59:59Z')).toBe('9999-12-31T23:59:59Z');
});

test("a member's address is one host, and its URL is no script", () => {
  for (const host of ['10.0.0.2', '::1', 'fd00::2', '::ffff:10.0.0.2', 'db-1.example.net', 'db_1']) {
    expect(hostSchema.parse(host)).toBe(host);
  }
  for (const host of ['all', 'SameNet', 'samehost', '.example.com', '10.0.0.0/8', 'a b', '']) {
    expect([host, hostSchema.safeParse(host).success]).toEqual([host, false]);
  }
  expect(apiUrlSchema.parse('http://10.0.0.2:8080')).toBe('http://10.0.0.2:8080');
  for (const url of ['javascript:alert(1)', 'file:///etc/passwd'])
    expect(apiUrlSchema.safeParse(url).success).toBe(false);
});
