/**
 * Tests a new cluster secret and new passwords. The servers take them over by themselves, and no password is anywhere but in
 * its own place (docs/safety.md#leavers).
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { configureMain, waitForRole, waitForStreaming, waitForWrites } from '@proxpanel/testbed/join-servers';
import { commandLineOf, listProcesses } from '@proxpanel/testbed/processes';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import type { Membership, NodeFile } from '@proxpanel/cluster/ports/node-file';
import {
  addSubscriber,
  expectRefusal,
  openLoginsOf,
  readNodeFile,
  readStatus,
  subscribersOf,
} from '../support/panel-status.ts';
import { isSigned, peerStatusCall, sendSigned } from '../support/signed-calls.ts';
import { afterSlowDown } from '../support/slow-down.ts';

let testbed: Testbed;
let main: TestServer;
let other: TestServer;
let mainPanel: PanelClient;
let otherPanel: PanelClient;
let slotName: string;
let nodeId: number;
let firstSecret: string;
let newSecret: string;
/** Command lines of all processes, collected from the start of the join to its end. */
const commandLines = new Set<string>();
let scriptText: string;
let scriptOutput: string;

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  [main, other] = await Promise.all([testbed.addServer('main'), testbed.addServer('other')]);
  ({ clusterSecret: firstSecret } = await configureMain(main, 'DC1 Primary'));
  [mainPanel, otherPanel] = await Promise.all([main.panel().signIn(), other.panel().signIn()]);
  await addSubscriber(mainPanel, 'first');
  const body = { main_address: main.url, cluster_secret: firstSecret, display_name: 'DC2 Standby' };
  const joined = await otherPanel.expectOk(
    otherPanel.post<{ node_id: number; slot_name: string; script_path: string }>('/api/cluster/setup-secondary', body),
  );
  ({ node_id: nodeId, slot_name: slotName } = joined);
  scriptText = readFileSync(joined.script_path, 'utf8');
  const sampler = setInterval(() => {
    for (const { pid } of listProcesses()) commandLines.add(commandLineOf(pid) ?? '');
  }, 20);
  const script = await other.run(['bash', joined.script_path], { timeoutMs: 300_000 });
  clearInterval(sampler);
  scriptOutput = `${script.stdout}\n${script.stderr}`;
  expect(script.exitCode, scriptOutput).toBe(0);
  await waitForStreaming(main, slotName);
  await waitForRole(other, 'secondary');
});

afterAll(async () => {
  await testbed.dispose();
});

function membershipOf(server: TestServer): Membership {
  const { membership } = readNodeFile(server);
  if (membership === null) throw new Error(`${server.name} belongs to no cluster`);
  return membership;
}

/** Returns all values of a node.json that must be nowhere else. Each key is the name that a failed test shows. */
function secretsOf(file: NodeFile): Record<string, string> {
  const found: Record<string, string> = { private_key: file.member_keys.private_key };
  const { membership } = file;
  if (membership !== null) {
    found['cluster_secret'] = membership.secret;
    found['replication'] = membership.replication.password;
    found['redis_replication'] = membership.redis_replication.password;
  }
  if (file.cluster_database !== null) found['cluster_database'] = file.cluster_database.password;
  if (file.panel_database !== null) found['panel_database'] = file.panel_database.password;
  return found;
}

/** Returns the secrets of both servers. Each server has logins of its own. */
function secretsOfBoth(): Record<string, string> {
  const others = Object.entries(secretsOf(readNodeFile(other))).map(([name, value]) => [`${name} of the other`, value]);
  return { ...secretsOf(readNodeFile(main)), ...(Object.fromEntries(others) as Record<string, string>) };
}

/** Returns the names of the secrets that `text` contains. */
function secretsIn(text: string, secrets: Record<string, string>): string[] {
  return Object.keys(secrets).filter((name) => text.includes(secrets[name] ?? ''));
}

/** Returns the regular files below a directory, without the paths in `except`. */
function filesBelow(directory: string, except: readonly string[]): string[] {
  return readdirSync(directory).flatMap((name) => {
    const path = join(directory, name);
    if (except.includes(path)) return [];
    const info = statSync(path);
    return info.isDirectory() ? filesBelow(path, except) : info.isFile() ? [path] : [];
  });
}

async function expectNoSecretElsewhere(server: TestServer, secrets: Record<string, string>): Promise<void> {
  // Secrets belong in node.json. redis.conf holds what Redis itself needs after a restart (masterauth). The rows of
  // PostgreSQL are checked by `databaseTextOf`.
  const except = [join(server.stateDirectory, 'node.json'), server.redis.configPath, server.postgres.dataDirectory];
  for (const path of filesBelow(server.directory, except)) {
    // Skip the old data that the join put aside, and the temporary file that is about to replace node.json.
    if (path.includes('.before-join-') || basename(path).startsWith('.node.json.')) continue;
    expect({ path, holds: secretsIn(readFileSync(path, 'latin1'), secrets) }).toEqual({ path, holds: [] });
  }
}

/** Returns all text that PostgreSQL replicates, and what its catalog says about roles and settings. */
async function databaseTextOf(server: TestServer): Promise<string> {
  const tables = await server.postgres.query<{ name: string }>(
    `SELECT format('%I.%I', schemaname, tablename) AS name FROM pg_tables WHERE schemaname = 'public'`,
  );
  const queries = [
    ...tables.map(({ name }) => `SELECT t::text AS line FROM ${name} AS t`),
    'SELECT a::text AS line FROM pg_authid AS a',
    'SELECT s::text AS line FROM pg_settings AS s',
    'SELECT a::text AS line FROM pg_stat_activity AS a',
  ];
  const lines: string[] = [];
  for (const sql of queries) {
    lines.push(...(await server.postgres.query<{ line: string }>(sql)).map(({ line }) => line));
  }
  expect(lines.length).toBeGreaterThan(100);
  return lines.join('\n');
}

async function expectNoSecretShown(secrets: Record<string, string>): Promise<void> {
  for (const panel of [mainPanel, otherPanel]) {
    expect(secretsIn(JSON.stringify(await readStatus(panel)), secrets)).toEqual([]);
    const events = await panel.expectOk(panel.get('/api/cluster/events?limit=200'));
    expect(secretsIn(JSON.stringify(events), secrets)).toEqual([]);
  }
  for (const server of [main, other]) {
    expect(secretsIn(await databaseTextOf(server), secrets), server.name).toEqual([]);
    await expectNoSecretElsewhere(server, secrets);
  }
}

test('no secret and no password is in a script, its output, a command line, a log, a row or the status', async () => {
  const secrets = secretsOfBoth();
  const logins = ['cluster_secret', 'replication', 'redis_replication', 'cluster_database', 'panel_database'];
  expect(Object.keys(secrets)).toEqual(expect.arrayContaining(logins));
  for (const value of Object.values(secrets)) expect(value.length).toBeGreaterThan(20);
  expect(secretsIn(scriptText, secrets)).toEqual([]);
  expect(secretsIn(scriptOutput, secrets)).toEqual([]);
  const seen = [...commandLines].join('\n');
  // Proves that the collected command lines include those of the script.
  expect(seen).toContain('pg_basebackup');
  expect(secretsIn(seen, { ...secrets, superuser: main.postgres.superuser.password })).toEqual([]);
  const unredacted = ['Authorization: Bearer'].filter((word) => seen.includes(word));
  expect(unredacted).toEqual([]);
  await expectNoSecretShown(secrets);
});

test('node.json and the password file of the replica are closed to other users', async () => {
  for (const server of [main, other]) {
    expect(statSync(join(server.stateDirectory, 'node.json')).mode & 0o777).toBe(0o600);
    expect(statSync(server.stateDirectory).mode & 0o077).toBe(0);
  }
  const [passfile] = await other.postgres.query<{ conninfo: string }>(
    `SELECT current_setting('primary_conninfo') AS conninfo`,
  );
  expect(passfile?.conninfo).toMatch(/passfile=/);
  expect(passfile?.conninfo).not.toMatch(/password=/);
  expect(statSync(join(other.postgres.dataDirectory, 'proxpanel.pgpass')).mode & 0o777).toBe(0o600);
});

test('a rotation is shown once, and every server renews its own logins after it', async () => {
  const before: Record<string, Membership> = { main: membershipOf(main), other: membershipOf(other) };
  const reply = await mainPanel.expectOk(
    mainPanel.post<{ cluster_secret: string; secret_fingerprint: string }>('/api/cluster/secret/rotate', {}),
  );
  newSecret = reply.cluster_secret;
  expect(newSecret).toMatch(/^[0-9a-f]{64}$/);
  expect(newSecret).not.toBe(firstSecret);
  await waitFor(() => membershipOf(other).secret, {
    describe: 'the secondary to take it over',
    until: (secret) => secret === newSecret,
  });
  await waitFor(() => membershipOf(main).previous_secret, {
    describe: 'main to forget the old secret',
    until: (previous) => previous === null,
  });
  // Each member has two logins for each purpose, `_a` and `_b`. It uses one, renews the other one, and then changes over to
  // that one.
  for (const server of [main, other]) {
    const { user } = before[server.name]?.replication ?? {};
    const id = String(membershipOf(server).node_id);
    expect(user).toBe(`replicator_${id}_a`);
    await waitFor(() => openLoginsOf(main, membershipOf(server).node_id), {
      describe: `${server.name} to use its new logins alone`,
      until: (names) => names.length === 3 && names.every((name) => name.endsWith(`_${id}_b`)),
    });
    const { replication, redis_replication: redis } = membershipOf(server);
    expect([replication.user, redis.user]).toEqual([`replicator_${id}_b`, `proxpanel_replica_${id}_b`]);
  }
  expect(membershipOf(other).replication.password).not.toBe(membershipOf(main).replication.password);
  const [row] = await main.postgres.query<{ secret_fingerprint: string }>(
    'SELECT secret_fingerprint FROM cluster_config',
  );
  expect(row?.secret_fingerprint).toBe(reply.secret_fingerprint);
  expect((await readStatus(mainPanel)).events.map(({ type }) => type)).toContain('secret_rotated');
});

test('the old secret is refused, for joins and for the member itself', async () => {
  const call = peerStatusCall(main, { nodeId, secret: firstSecret });
  const refused = await afterSlowDown(() => sendSigned(mainPanel, call));
  expect(expectRefusal(refused, 'SECRET_MISMATCH')).toBe('cluster secret mismatch');
  expect(isSigned(refused)).toBe(false);
  expect((await sendSigned(mainPanel, { ...call, secret: newSecret })).status).toBe(200);
  const third = await testbed.addServer('third');
  const panel = await third.panel().signIn();
  const testWith = (secret: string) =>
    panel.post<{ ok: boolean; checks: { name: string; ok: boolean; detail: string }[] }>(
      '/api/cluster/test-connection',
      { main_address: main.url, cluster_secret: secret },
    );
  const wrong = await panel.expectOk(afterSlowDown(() => testWith(firstSecret)));
  expect(wrong.checks.find(({ name }) => name === 'secret')).toMatchObject({
    ok: false,
    detail: 'cluster secret mismatch',
  });
  expect((await panel.expectOk(testWith(newSecret))).ok).toBe(true);
});

test('replication and Redis go on with the new passwords after all of them have restarted', async () => {
  for (const server of [main, other]) {
    await server.postgres.stop();
    await server.postgres.start();
  }
  await waitForStreaming(main, slotName);
  await main.bff.restart();
  await other.bff.restart();
  [mainPanel, otherPanel] = await Promise.all([main.panel().signIn(), other.panel().signIn()]);
  await waitForWrites(main);
  await addSubscriber(mainPanel, 'after-the-restart');
  await waitFor(() => subscribersOf(other), {
    describe: 'the row to arrive',
    until: (rows) => rows.includes('after-the-restart'),
  });
  await other.redis.stop();
  await other.redis.start();
  await main.redis.command('SET', 'after', 'restart');
  await waitFor(() => other.redis.command('GET', 'after'), {
    describe: "the restarted Redis to follow main's",
    until: (value) => value === 'restart',
  });
});

test('the new secrets, too, are nowhere else', async () => {
  const secrets = { ...secretsOfBoth(), first: firstSecret };
  await expectNoSecretShown(secrets);
});

test('rotations while a member is away are not refused, and it fetches the newest secret when it is back', async () => {
  await other.bff.stop();
  const rotate = () =>
    mainPanel.expectOk(mainPanel.post<{ cluster_secret: string; sentence: string }>('/api/cluster/secret/rotate', {}));
  expect((await rotate()).sentence).toContain('DC2 Standby');
  const reply = await rotate();
  expect((await readStatus(mainPanel)).notices.map(({ code }) => code)).toContain('rotation_waiting');
  // WAL still flows on the connection that is already open.
  await addSubscriber(mainPanel, 'meanwhile');
  await other.bff.start();
  await other.bff.waitUntilReady();
  await waitFor(() => membershipOf(other).secret, {
    describe: 'the returned member to fetch it',
    until: (secret) => secret === reply.cluster_secret,
  });
  await waitFor(() => subscribersOf(other), { describe: 'the row', until: (rows) => rows.includes('meanwhile') });
});
