/**
 * Tests one join with all that can go wrong: odd names, a killed script, a second run and a wrong secret (docs/joining.md).
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { configuredRole } from '@proxpanel/cluster/state/membership';
import {
  connectionCheckNames,
  type ConnectionCheck,
  type TestConnectionReply,
} from '@proxpanel/contracts/cluster/membership';
import { configureMain, waitForRole, waitForStreaming } from '@proxpanel/testbed/join-servers';
import type { PanelClient, PanelReply } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { paste } from '../support/command-line.ts';
import {
  addSubscriber,
  expectRefusal,
  readNodeFile,
  readStatus,
  slotsOf,
  subscribersOf,
  waitForNewHeartbeat,
  waitForStatus,
} from '../support/panel-status.ts';
import { runScript, startSlowClone } from '../support/scripts.ts';
import { isSigned, peerStatusCall, sendSigned, sendToken, signCall, signWithTimes } from '../support/signed-calls.ts';

interface Joined {
  node_id: number;
  slot_name: string;
  script_path: string;
  script_command: string;
}

let testbed: Testbed;
let main: TestServer;
let other: TestServer;
let third: TestServer;
let mainPanel: PanelClient;
let otherPanel: PanelClient;
let secret: string;
let script: string;

const mainName = `O'Brien "DC1" $(touch pwned) \`id\` 🏠`;
const otherName = `Größe '"; touch pwned; echo $(touch pwned) \${HOME} %s \\n 🛰️`;

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  [main, other, third] = await Promise.all([
    testbed.addServer('main'),
    testbed.addServer('other'),
    testbed.addServer('third'),
  ]);
  ({ clusterSecret: secret } = await configureMain(main, mainName));
  [mainPanel, otherPanel] = await Promise.all([main.panel().signIn(), other.panel().signIn()]);
  await addSubscriber(mainPanel, 'on-main');
  await addSubscriber(otherPanel, 'on-other');
});

afterAll(async () => {
  await testbed.dispose();
});

function askToJoin(panel: PanelClient, body: object = {}): Promise<PanelReply<Joined>> {
  const given = { main_address: main.url, cluster_secret: secret, display_name: otherName };
  return panel.post<Joined>('/api/cluster/setup-secondary', { ...given, ...body });
}

test('white space around a pasted secret does no harm', async () => {
  const pasted = `\n  ${secret.toUpperCase()} \t\r\n`;
  const body = { main_address: main.url, cluster_secret: pasted };
  const reply = await otherPanel.expectOk(
    otherPanel.post<{ ok: boolean; checks: ConnectionCheck[] }>('/api/cluster/test-connection', body),
  );
  expect(reply.checks.filter(({ ok }) => !ok)).toEqual([]);
  expect(reply.ok).toBe(true);
});

test('the results of the connection test arrive line by line; wrong input is refused before the first', async () => {
  const path = '/api/cluster/test-connection/checks';
  const body = { main_address: main.url, cluster_secret: secret };
  const text = await otherPanel.expectOk(otherPanel.post<string>(path, body));
  const lines = text
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as TestConnectionReply);
  expect(lines[0]).toMatchObject({ ok: false, checks: [{ name: 'api' }] });
  expect(lines.at(-1)).toMatchObject({ ok: true, main: { display_name: mainName } });
  expect(lines.at(-1)?.checks.map(({ name }) => name)).toEqual(connectionCheckNames);
  expectRefusal(
    await otherPanel.post(path, { ...body, main_address: 'http://10.0.0.1/panel' }),
    'INVALID_REQUEST',
    'path',
  );
  expectRefusal(await otherPanel.post(path, { ...body, cluster_secret: 'abc' }), 'INVALID_SECRET_FORMAT', 'has 3');
  expectRefusal(await otherPanel.post(path, { ...body, only: 'weather' }), 'INVALID_REQUEST', 'only');
});

test('two joins at once from one server end with one node and one slot', async () => {
  const pasted = `  ${secret}\n`;
  const replies = await Promise.all([1, 2].map(() => askToJoin(otherPanel, { cluster_secret: pasted })));
  const good = replies.filter(({ status }) => status === 200);
  expect(good.length).toBeGreaterThan(0);
  for (const reply of replies.filter(({ status }) => status !== 200)) expectRefusal(reply, 'BUSY', 'a join');
  expect(new Set(good.map(({ body }) => body.node_id)).size).toBe(1);
  script = good.at(-1)?.body.script_path ?? '';
  // Ask again before the clone: the panel returns the same node and slot, and a new script.
  const again = await otherPanel.expectOk(askToJoin(otherPanel));
  expect(again).toMatchObject({ node_id: good[0]?.body.node_id, slot_name: good[0]?.body.slot_name });
  script = again.script_path;
  expect(await slotsOf(main)).toEqual([again.slot_name]);
  expect((await readStatus(mainPanel)).nodes.map(({ display_name }) => display_name)).toEqual([mainName, otherName]);
  expect(await subscribersOf(other)).toEqual(['on-other']);
});

test('the commands of the page download the script and try it', async () => {
  const { join: shown } = await readStatus(otherPanel);
  if (shown === null) throw new Error('The page shows no join.');
  const download = `cd ${other.directory} && ${shown.download_command}`;
  expect(await paste(other, download, { TOKEN: otherPanel.token ?? '' })).toMatchObject({ exitCode: 0 });
  expect(readFileSync(join(other.directory, 'setup_replica.sh'), 'utf8')).toBe(readFileSync(script, 'utf8'));
  const { exitCode, stdout, stderr } = await paste(other, `${shown.script_command} --dry-run`);
  expect(exitCode, stdout + stderr).toBe(0);
  expect(await subscribersOf(other)).toEqual(['on-other']);
});

test('a script killed half-way brings the old data back, the page says so, and its token is spent', async () => {
  const running = await startSlowClone(main, other, script);
  await waitForStatus(
    otherPanel,
    'the page to show the clone',
    ({ join: seen }) =>
      seen?.phases.some(({ phase, state }) => phase === 'base_backup' && state === 'running') === true,
  );
  // Do not use `end`, which waits for the end of the script. The test watches how the script first puts the old data back.
  running.signal('SIGTERM');
  await waitFor(() => !running.isRunning(), { describe: 'the script to put the old data back and end' });
  const { join: seen } = await waitForStatus(
    otherPanel,
    'the page to say that the old data is back',
    ({ join: now }) => now?.phases.at(-1)?.phase === 'rolled_back',
  );
  expect(seen?.finished).toBe(false);
  expect(seen?.credential_expires_at).toBeNull();
  expect(await subscribersOf(other)).toEqual(['on-other']);

  const again = await runScript(other, script);
  expect(again.output).toMatch(/Settings → Cluster/);
  expect(again.exitCode).toBe(3);
  expect(await subscribersOf(other)).toEqual(['on-other']);
});

test('a script made anew works, with names of every kind, and signed-in people stay signed in', async () => {
  const renewed = await otherPanel.expectOk(otherPanel.post<Joined>('/api/cluster/script/renew', {}));
  script = renewed.script_path;
  const { exitCode, output } = await runScript(other, script);
  expect(exitCode, output).toBe(0);
  await waitForStreaming(main, renewed.slot_name);
  await waitForRole(other, 'secondary');
  expect(output).toContain(mainName);
  for (const server of [main, other]) {
    expect(existsSync(join(server.directory, 'pwned'))).toBe(false);
    expect(existsSync(join(server.scriptDirectory, 'pwned'))).toBe(false);
    expect(existsSync(join(server.postgres.dataDirectory, 'pwned'))).toBe(false);
  }
  // This client signed in before the join, which replaced the key of its session. The session must still work
  // (docs/joining.md#after-the-join).
  const seen = await waitForStatus(otherPanel, 'main to call it online', ({ nodes }) =>
    nodes.some((node) => node.is_self && node.status === 'online'),
  );
  expect(seen.join?.finished).toBe(true);
  expect(seen.nodes.map(({ display_name }) => display_name)).toEqual([mainName, otherName]);
  await addSubscriber(mainPanel, 'after-the-join');
  await waitFor(() => subscribersOf(other), {
    describe: 'the row to arrive',
    until: (rows) => rows.join() === 'after-the-join,on-main',
  });
});

test('running the script again finds nothing to do', async () => {
  const { exitCode, output } = await runScript(other, script);
  expect(output).toMatch(/nothing to do/i);
  expect(exitCode).toBe(0);
  expect(await other.postgres.isInRecovery()).toBe(true);
});

test('a server that has joined cannot join again, nor be made main, and says what it is', async () => {
  expectRefusal(await askToJoin(otherPanel), 'ALREADY_JOINED', mainName.slice(0, 12));
  const setup = await otherPanel.post('/api/cluster/setup-main', {});
  expect([409, 503]).toContain(setup.status);
  expect(configuredRole(readNodeFile(other).membership)).toBe('secondary');
});

test('a secondary is not taken for a main: a third server is told where its main is', async () => {
  const panel = await third.panel().signIn();
  const reply = await askToJoin(panel, { main_address: other.url });
  expectRefusal(reply, 'MAIN_IS_SECONDARY', 'itself a secondary', main.address);
  expect(readNodeFile(third).membership).toBeNull();
});

test('a token is good once, until it ends, for its own route and body', async () => {
  const nodeId = readNodeFile(other).membership?.node_id ?? 0;
  const call = peerStatusCall(main, { nodeId, secret });
  const { token, text } = await signCall(call);
  const first = await sendToken(mainPanel, call, token, text);
  expect(first.status).toBe(200);
  expect(isSigned(first)).toBe(true);
  expectRefusal(await sendToken(mainPanel, call, token, text), 'TOKEN_REPLAYED', 'used before');

  const now = Math.floor(Date.now() / 1000);
  const stale = await signWithTimes(call, { iat: now - 2, exp: now - 1 });
  expectRefusal(await sendToken(mainPanel, call, stale, ''), 'TOKEN_EXPIRED', 'expired');
  const eternal = await signWithTimes(call, { iat: now, exp: now + 3_600 });
  expectRefusal(await sendToken(mainPanel, call, eternal, ''), 'BAD_TOKEN', '60 s at most');

  const elsewhere = await signCall({ ...call, path: '/api/cluster/uploads' });
  expectRefusal(await sendToken(mainPanel, call, elsewhere.token, ''), 'BAD_TOKEN', 'another server or another route');
  const farewell = { ...call, method: 'POST' as const, path: '/api/cluster/farewell', body: { node_id: nodeId } };
  const signed = await signCall(farewell);
  const changed = await sendToken(mainPanel, farewell, signed.token, JSON.stringify({ node_id: nodeId + 1 }));
  expectRefusal(changed, 'BAD_TOKEN', 'not the one that the cluster token was made for');
  expect((await readStatus(mainPanel)).nodes).toHaveLength(2);
});

test('a clock an hour off is said, and the nonce in the refusal lets the call through all the same', async () => {
  const nodeId = readNodeFile(other).membership?.node_id ?? 0;
  const call = peerStatusCall(main, { nodeId, secret });
  const nowMs = Date.now() - 3_600_000;
  const refused = await sendSigned(mainPanel, { ...call, nowMs });
  expectRefusal(refused, 'CLOCK_SKEW', /(59|60) min/, 'behind');
  // Main signs this refusal, because the caller has proved that it knows the secret (docs/safety.md#signatures).
  expect(isSigned(refused)).toBe(true);
  const { nonce } = refused.body as { nonce: string };
  expect((await sendSigned(mainPanel, { ...call, nowMs, nonce })).status).toBe(200);
  expectRefusal(await sendSigned(mainPanel, { ...call, nowMs, nonce }), 'CLOCK_SKEW');
});

// Keep this test at the end: for a minute afterwards, main slows down callers with a wrong secret from this machine's
// address.
test('a wrong secret is refused, five in a minute are slowed, and who is right still passes', async () => {
  const panel = await third.panel().signIn();
  for (let tries = 0; tries < 5; tries += 1) {
    const sentence = expectRefusal(await askToJoin(panel, { cluster_secret: 'f'.repeat(64) }), 'SECRET_MISMATCH');
    expect(sentence).toBe('cluster secret mismatch');
  }
  const slowed = await askToJoin(panel, { cluster_secret: 'f'.repeat(64) });
  expectRefusal(slowed, 'TOO_MANY_REQUESTS', 'wrong secrets too often');
  expect(Number(slowed.headers['retry-after'])).toBeGreaterThan(0);
  await waitForNewHeartbeat(main, other);
  // A right secret from the same address still works: several servers may share one address.
  await panel.expectOk(askToJoin(panel, { display_name: 'Third' }));
});
