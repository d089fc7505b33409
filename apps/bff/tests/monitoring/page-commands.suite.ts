/**
 * Runs the commands that the page offers to copy, as they are shown, in a shell of root. The last two tests end the cluster.
 */
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { dropSlotCommand, panelCommand, type HostCommands } from '@proxpanel/contracts/messages/host-commands';
import {
  createSlotCommand,
  healthCommand,
  holdForUpdateCommand,
  isReadyCommand,
  listSlotsCommand,
  lookUpCommand,
  previewUndoCommand,
} from '@proxpanel/contracts/messages/page-commands';
import type { MassChangeList } from '@proxpanel/contracts/panel/undo';
import { panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { cli, paste } from '../support/command-line.ts';
import { readStatus, slotsOf, waitForStatus } from '../support/panel-status.ts';
import { sharedPair } from '../support/shared-pair.ts';

let pair: Pair;
let main: TestServer;
let secondary: TestServer;
let admin: PanelClient;
let onMain: HostCommands;
let onSecondary: HostCommands;

beforeAll(async () => {
  pair = await sharedPair();
  ({ main, secondary } = await waitUntilSettled(pair));
  admin = panelOf(pair, main);
  onMain = (await readStatus(admin)).server.commands;
  onSecondary = (await readStatus(panelOf(pair, secondary))).server.commands;
});

/** Expects the command to succeed, and returns what it has printed. */
async function run(server: TestServer, command: unknown): Promise<string> {
  const { exitCode, stdout, stderr } = await paste(server, String(command));
  expect(exitCode, `${String(command)}\n${stdout}\n${stderr}`).toBe(0);
  return stdout;
}

/** Waits for the condition on the server's page, runs its command there, and waits until the condition is gone. */
async function expectCured(server: TestServer, code: string): Promise<void> {
  const panel = panelOf(pair, server);
  const { notices } = await waitForStatus(panel, code, (now) => now.notices.some((each) => each.code === code));
  await run(server, notices.find((each) => each.code === code)?.command);
  await waitForStatus(panel, `${code} to go`, (now) => now.notices.every((each) => each.code !== code));
}

async function setByHand(server: TestServer, setting: string): Promise<void> {
  await server.postgres.query(`ALTER SYSTEM SET ${setting}`);
  await server.postgres.query('SELECT pg_reload_conf()');
}

test('the checks of a lost main and of missing WAL reach main', async () => {
  const { nodes } = await readStatus(panelOf(pair, secondary));
  const shown = nodes.find((node) => node.is_main);
  if (shown === undefined) throw new Error('The page shows no main.');
  expect(await run(secondary, healthCommand(shown.api_url))).toContain('"status":"ok"');
  // The page offers this only for a main that has a name.
  expect(await run(secondary, lookUpCommand(onSecondary, 'localhost'))).toContain('localhost');
  const isReady = isReadyCommand(onSecondary, shown.address, shown.postgres_port);
  expect(await run(secondary, isReady)).toContain('accepting connections');
  // As the secondary's page shows it, from what main has told about its installation.
  expect(await run(main, listSlotsCommand(shown.commands ?? onSecondary))).toMatch(/\| t +\| reserved/);
  expect((await paste(main, panelCommand(onMain, 'status'))).stdout).toContain(shown.display_name);
});

test('the slot of another program can be made and dropped', async () => {
  await run(main, createSlotCommand(onMain, 'pgbackrest'));
  expect(await run(main, listSlotsCommand(onMain))).toContain('pgbackrest');
  await run(main, dropSlotCommand(onMain, 'pgbackrest'));
  expect(await run(main, listSlotsCommand(onMain))).not.toContain('pgbackrest');
});

test('the command before an update pauses failover', async () => {
  await run(main, holdForUpdateCommand(onMain));
  expect((await readStatus(admin)).failover?.hold).toMatchObject({ reason: 'update' });
  await cli(main, 'resume');
});

test('the preview of an undo changes nothing', async () => {
  await main.postgres.query("INSERT INTO subscribers (username) VALUES ('by-mistake-1'), ('by-mistake-2')");
  const { rows } = await admin.expectOk(admin.get<MassChangeList>('/api/subscriber-changes'));
  for (const addsRenewals of [true, false])
    expect(await run(main, previewUndoCommand(onMain, rows[0]?.id ?? '', addsRenewals))).toContain('Dry run');
  expect(await main.postgres.query("SELECT FROM subscribers WHERE username LIKE 'by-mistake-%'")).toHaveLength(2);
});

test('the commands of the set-up list record a backup and turn on write forwarding', async () => {
  const { setup } = await readStatus(admin);
  for (const name of ['backups', 'forwarding']) {
    await run(main, setup?.find((line) => line.name === name)?.commands[0]?.command);
    await waitForStatus(admin, `the line ${name} to be done`, (now) =>
      (now.setup ?? []).some((line) => line.name === name && line.state === 'done'),
    );
  }
});

test('a paused replay goes on', async () => {
  await secondary.postgres.query('SELECT pg_wal_replay_pause()');
  await expectCured(secondary, 'replay_paused');
});

test('a setting that the next restart would lower is put back', async () => {
  await setByHand(main, 'max_locks_per_transaction = 32');
  await expectCured(main, 'setting_lowered');
});

test('a Redis that has lost its data is accepted, and the secondary copies it', async () => {
  await main.redis.kill();
  await rm(join(dirname(main.redis.configPath), 'dump.rdb'), { force: true });
  await main.redis.start();
  await main.redis.command('SET', 'written', 'after the loss');
  const { verdict } = await waitForStatus(admin, 'the alert', (now) => now.verdict.code === 'redis_alert');
  expect(await cli(main, 'accept-redis', 'ID')).toMatchObject({ stderr: expect.stringContaining('no id') as string });
  await run(main, verdict.params['command']);
  await waitFor(() => secondary.redis.command('GET', 'written'), { describe: 'the secondary to copy the Redis' });
});

test('a secondary gets a setting that was raised on main, and shows its log', { tags: 'long' }, async () => {
  await main.postgres.query('ALTER SYSTEM SET max_locks_per_transaction = 80');
  await run(main, onMain.restart_postgres);
  await expectCured(secondary, 'replay_cannot_end');
  expect(await run(secondary, onSecondary.postgres_log)).toContain('ready to accept read-only connections');
});

test('after a disbanding, the slot of a lost secondary is dropped', async () => {
  await secondary.postgres.stop();
  const { slots } = await admin.expectOk(admin.post<ReplyOf<'disband'>>('/api/cluster/disband', {}));
  await run(main, slots[0]?.drop_command);
  expect(await slotsOf(main)).toEqual([]);
});

test('a secondary that has left takes writes after the command of its page', async () => {
  await secondary.postgres.start();
  const panel = panelOf(pair, secondary);
  await waitForStatus(panel, 'its database', ({ database }) => database.state === 'recovery');
  await panel.expectOk(panel.post('/api/cluster/leave', { promote_database: false }));
  // The sessions of a server end when it leaves.
  await panel.signIn();
  const { verdict } = await waitForStatus(panel, 'the command', (now) => now.verdict.act?.code === 'copy_command');
  await run(secondary, verdict.params['command']);
  await waitForStatus(panel, 'writes to be taken', ({ writes }) => writes.allowed);
});
