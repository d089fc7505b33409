/** Tests `proxpanel-cluster` while the panel is down, and beside a running panel (docs/command-line.md). */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { issueCertificate } from '@proxpanel/adapters/testing/issued-certificate';
import { clusterStatusSchema } from '@proxpanel/contracts/health/status';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { reservePort } from '@proxpanel/testbed/free-port';
import { waitForRole } from '@proxpanel/testbed/join-servers';
import type { TestServer } from '@proxpanel/testbed/server';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { cli, startCli } from '../support/command-line.ts';
import { addSubscriber, readNodeFile, readStatus, subscribersOf, waitForStatus } from '../support/panel-status.ts';

let pair: Pair;
let main: TestServer;
let secondary: TestServer;

beforeAll(async () => {
  pair = await makePair({
    // These tests stop a panel for longer than a secondary would wait before it takes over.
    environment: { SELF_PROMOTE_AFTER_MS: 'none' },
  });
  ({ one: main, other: secondary } = pair);

  await addSubscriber(pair.onePanel, 'first');
}, 300_000);

afterAll(() => pair.testbed.dispose());

/** Runs a command of `proxpanel-cluster`. Returns its exit code and all that it printed. */
async function said(server: TestServer, ...words: string[]): Promise<[number, string]> {
  const { exitCode, stdout, stderr } = await cli(server, ...words);
  return [exitCode, `${stdout}\n${stderr}`];
}

async function expectHealthy(): Promise<void> {
  await waitUntilSettled(pair);
  for (const panel of pair.panels.values())
    await waitForStatus(panel, 'a good verdict', ({ verdict }) => verdict.level === 'by_hand');
}

async function startPanel(server: TestServer): Promise<void> {
  await server.bff.start();
  await server.bff.waitUntilReady();
}

/** Crashes PostgreSQL while the panel is stopped. PostgreSQL then comes back read-only (docs/safety.md#fail-safe). */
async function crashWithoutPanel(server: TestServer): Promise<void> {
  await server.bff.stop();
  await server.postgres.kill();
  await server.postgres.start();
  expect(await server.postgres.isInRecovery()).toBe(true);
}

test('beside running panels the status of either server is well, and --json is the API’s', async () => {
  await expectHealthy();
  for (const server of [main, secondary])
    await expect.poll(() => said(server, 'status')).toEqual([0, expect.any(String)]);
  const { stdout } = await cli(secondary, 'status');
  expect(stdout).toMatch(/DC2 Standby.*secondary/);
  expect(stdout).toContain('DC1 Primary takes writes');
  const json = await cli(main, 'status', '--json');
  expect(clusterStatusSchema.parse(JSON.parse(json.stdout)).server.display_name).toBe('DC1 Primary');
});

test('a second panel on the same STATE_DIR says so in one line and ends', async () => {
  const run = await main.run([process.execPath, builtBffPath], { environment: { ...main.bff.environment } });
  expect(run.exitCode).toBe(1);
  expect(run.stderr.trim().split('\n')).toEqual([expect.stringMatching(/in use by the panel \(process \d+/)]);
});

test('a hold by the running panel carries the name of who typed it, and ends', async () => {
  expect((await said(secondary, 'hold', '--for', '2h', '--reason', 'new disks'))[0]).toBe(0);
  const { hold } = readNodeFile(secondary).membership ?? {};
  expect(hold).toMatchObject({ reason: 'new disks', actor: expect.stringContaining('(command line)') as string });
  await expect.poll(() => readNodeFile(main).membership?.hold?.reason, { timeout: 30_000 }).toBe('new disks');
  expect((await said(main, 'hold', '--end'))[1]).toContain('has ended');
  expect((await said(main, 'hold', '--for', '2h'))[0]).toBe(0);
  expect(await said(main, 'resume')).toEqual([0, expect.stringContaining('has ended')]);
});

test('wrong usage ends with 3, a refusal with 1, each with one sentence', async () => {
  expect((await said(main, 'nothing'))[0]).toBe(3);
  expect(await said(main, 'hold', '--for', 'long', '--reason', 'x')).toEqual([
    1,
    expect.stringContaining('no length of time'),
  ]);
  expect(await said(secondary, 'demote', '--yes')).toEqual([1, expect.stringContaining('not main')]);
  expect(await said(secondary, 'promote', '--emergency')).toEqual([1, expect.stringContaining('--yes')]);
  expect(await said(main, 'rejoin')).toEqual([1, expect.stringContaining('This server is main')]);
});

test('https is switched on and off beside the running panel; a refusal changes nothing', async () => {
  const port = await reservePort();
  onTestFinished(port.release);
  const url = `https://${main.address}:${String(port.value)}/`;
  const redirect = async () =>
    (await fetch(main.url, { headers: { accept: 'text/html' }, redirect: 'manual' })).headers.get('location');
  const file = join(main.directory, 'https.pem');
  const { cert, key } = await issueCertificate('panel.example.net');
  writeFileSync(file, key + cert);
  expect(await said(main, 'https', 'on', '--cert', file, '--port', String(port.value))).toEqual([
    0,
    expect.stringMatching(/is for panel.example.net.*a renewal there is loaded/s),
  ]);
  expect(await said(main, 'https', 'on', '--self-signed', '--port', String(main.ports.redis))).toEqual([
    1,
    expect.stringContaining('Another program uses port'),
  ]);
  expect(await redirect()).toBe(url);
  expect((await main.run(['curl', '-fsk', `${url}primary`])).exitCode).toBe(0);
  expect(await said(main, 'https', 'off')).toEqual([0, expect.stringContaining('https is off')]);
  expect(await redirect()).toBeNull();
});

test('with the panel stopped the status is still told, and that nothing acts by itself', async () => {
  await main.bff.stop();
  const [code, text] = await said(main, 'status');
  expect(code, text).toBe(1);
  expect(text).toMatch(/STOPPED/);
  expect(text).toMatch(/next +Start the panel/);
  await main.postgres.stop('fast');
  const [down, textDown] = await said(main, 'status');
  expect(down, textDown).toBe(2);
  await main.postgres.start();
});

test('a main that came up read-only is resumed by promote without a panel, by the secondary’s word', async () => {
  await crashWithoutPanel(main);
  const [code, text] = await said(main, 'promote');
  expect(code, text).toBe(0);
  expect(text).toContain('is already main, but read-only');
  expect(await main.postgres.isInRecovery()).toBe(false);
  await main.postgres.query("INSERT INTO subscribers (username) VALUES ('resumed')");
  await startPanel(main);
  await expectHealthy();
  expect(readNodeFile(main).membership?.main_node_id).toBe(readNodeFile(main).membership?.node_id);
});

for (const runs of [true, false]) {
  const tags = runs ? [] : 'long';
  test(
    `demote with the panel ${runs ? 'running' : 'stopped'} shuts main until promote, through a restart`,
    { tags },
    async () => {
      if (!runs) await main.bff.stop();
      expect(await said(main, 'demote')).toEqual([1, expect.stringContaining('--confirm')]);
      const [code, text] = await said(main, 'demote', '--confirm', 'DC1 Primary', '--reason', 'a trial');
      expect(code, text).toBe(0);
      expect(await main.postgres.isInRecovery()).toBe(true);
      if (runs) await main.bff.restart();
      else await startPanel(main);
      const panel = pair.onePanel;
      await expect.poll(async () => (await readStatus(panel)).failover?.sentence, { timeout: 30_000 }).toBeTruthy();
      const [demoted, shown] = await said(main, 'status');
      expect(demoted).toBe(2);
      expect(shown).toContain('shut the writes of this main (a trial)');
      expect(await main.postgres.isInRecovery()).toBe(true);
      const [promoted, how] = await said(main, 'promote');
      expect(promoted, how).toBe(0);
      expect(await main.postgres.isInRecovery()).toBe(false);
      await expectHealthy();
    },
  );
}

test(
  'two commands at once: the second is refused; killed, the first leaves nothing in the way',
  { tags: 'long' },
  async () => {
    await secondary.bff.stop();
    await crashWithoutPanel(main);
    // No other server answers, so the command waits until another server or an admin says that this is still main.
    const waiting = await startCli(main, 'promote');
    const lockText = (): string => readFileSync(join(main.stateDirectory, 'lock'), 'utf8');
    await expect.poll(lockText, { timeout: 30_000 }).toContain('proxpanel-cluster promote');
    expect(await said(main, 'status')).toEqual([
      3,
      expect.stringContaining('in use by proxpanel-cluster promote (process'),
    ]);
    await waiting.end('SIGKILL');
    const [code, text] = await said(main, 'status');
    expect(code, text).toBe(2);
    expect(text).toContain('proxpanel-cluster promote');
  },
);

test('where nobody answers, main goes on by the admin’s word alone', { tags: 'long' }, async () => {
  expect(await said(main, 'claim-main')).toEqual([1, expect.stringContaining('--confirm NAME')]);
  expect(await said(main, 'claim-main', '--confirm', 'DC2')).toEqual([1, expect.stringContaining('"DC1 Primary"')]);
  const [code, text] = await said(main, 'claim-main', '--confirm', 'DC1 Primary');
  expect(code, text).toBe(0);
  expect(text).toMatch(/done +promote_database/);
  expect(await main.postgres.isInRecovery()).toBe(false);
  await Promise.all([startPanel(main), startPanel(secondary)]);
  await expectHealthy();
});

test('a planned switchover by promote, and back again by a main whose panel is stopped', { tags: 'long' }, async () => {
  const [code, text] = await said(main, 'promote', '--yes', '--confirm', 'DC2 Standby');
  expect(code, text).toBe(0);
  await expectHealthy();
  expect(await secondary.postgres.isInRecovery()).toBe(false);
  await secondary.bff.stop();
  const [back, how] = await said(secondary, 'promote', '--switchover', '--yes', '--confirm', 'DC1 Primary');
  expect(back, how).toBe(0);
  expect(await main.postgres.isInRecovery()).toBe(false);
  await startPanel(secondary);
  await expectHealthy();
  expect(await secondary.postgres.isInRecovery()).toBe(true);
});

test('the host of main is lost and the secondary’s panel is stopped: promote --emergency', async () => {
  const panel = pair.onePanel;
  await addSubscriber(panel, 'last');
  await expect.poll(() => subscribersOf(secondary), { timeout: 30_000 }).toContain('last');
  await secondary.bff.stop();
  await main.kill();
  const [lost, status] = await said(secondary, 'status');
  expect(lost, status).toBe(2);
  expect(status).toContain('proxpanel-cluster promote --emergency');
  const words = ['promote', '--emergency', '--yes', '--confirm', 'DC2 Standby', '--reason', 'fire'];
  const [code, text] = await said(secondary, ...words);
  expect(code, text).toBe(0);
  expect(text).toMatch(/done +promote_database/);
  expect(await secondary.postgres.isInRecovery()).toBe(false);
  expect(await subscribersOf(secondary)).toEqual(expect.arrayContaining(['first', 'last']));
  await startPanel(secondary);
  await waitForRole(secondary, 'main');
});
