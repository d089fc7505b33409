/**
 * Runs each command of docs/install-debian.md on two new machines. `pnpm test:install` builds the package first. The secondary
 * gets a package with a higher version, so this also tests two builds that work together.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { bootMachines, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { withHigherVersion } from '../support/packages.ts';
import { lookingCommands, restartCommands } from '../support/printed-commands.ts';
import { readStatusOn } from '../support/panel-status.ts';

const SETUP_LIMIT_MS = 240_000;
/** The document's name for the package, in root's directory. */
const PACKAGE = 'root/proxpanel_1_amd64.deb';
const older = process.env['PROXPANEL_PACKAGE'] ?? '';

let workspace: Workspace;
let main: SystemdMachine;
let secondary: SystemdMachine;
let newer: string;
let password: string;
const commands = {
  installMain: blockNamed('install-main'),
  installSecondary: blockNamed('install-secondary'),
  update: blockNamed('update-panel'),
  remove: blockNamed('remove'),
};

beforeAll(async () => {
  workspace = await openWorkspace();
  newer = await withHigherVersion(older, join(workspace.makeDirectory('package'), 'newer'));
  const network = await openHostNetwork(workspace);
  [main, secondary] = await bootMachines(workspace, network, ['main', 'secondary']);
  await main.put(older, PACKAGE);
  await secondary.put(newer, PACKAGE);
});

afterAll(() => workspace.dispose());

/** Runs commands of the document, with the addresses of the machines. apt must not ask: a test cannot answer. */
const follow = (machine: SystemdMachine, block: string, input = '') => {
  const script = block.replaceAll('203.0.113.10', main.host.address).replaceAll('203.0.113.11', secondary.host.address);
  const quiet = 'export DEBIAN_FRONTEND=noninteractive; apt-get() { command apt-get --yes "$@"; }; set -e; cd /root';
  return machine.check(['bash', '-c', `${quiet}\n${script}`], { input, timeoutMs: SETUP_LIMIT_MS });
};

const lastLineOf = (text: string) => text.trim().split('\n').at(-1)?.trim() ?? '';

/** Runs SQL in the panel's database, as PostgreSQL's own user. */
const sql = async (machine: SystemdMachine, statement: string) => {
  const psql = ['psql', '-XAtq', '-v', 'ON_ERROR_STOP=1', '-d', 'proxpanel', '-c', statement];
  return (await machine.check(['setpriv', '--reuid=postgres', '--regid=postgres', '--init-groups', ...psql])).trim();
};

/** How the cluster calls a server that got no other name. */
const hostNameOf = async (machine: SystemdMachine) => (await machine.check(['uname', '-n'])).trim();

const askAgent = (machine: SystemdMachine, user: string, ...words: readonly string[]) => {
  const asUser = ['setpriv', `--reuid=${user}`, `--regid=${user}`, '--clear-groups'];
  return machine.run([...asUser, '/usr/lib/proxpanel/ask-agent', ...words]);
};

const waitUntilItFollows = (machine: SystemdMachine) =>
  waitFor(() => sql(machine, 'SELECT status FROM pg_stat_wal_receiver'), {
    describe: `${machine.host.name} to follow`,
    until: (status: string) => status === 'streaming',
  });

test('two commands on each server end with "streaming"; the line for the other server can be seen again', async () => {
  const said = await follow(main, commands.installMain);
  password = /as admin with the password (\w+)/.exec(said)?.[1] ?? '';
  const again = await main.check(['proxpanel-setup', main.host.address]);
  expect(again).toContain('This server is main already');
  expect(lastLineOf(again)).toBe(lastLineOf(said));

  const joined = await follow(secondary, commands.installSecondary, `${lastLineOf(said)}\n`);
  expect(joined).toContain('This server follows main: streaming.');
  // These machines cannot fetch FreeRADIUS.
  const ports = 'Open ports: TCP 80 and 443 (the page), 5432 (PostgreSQL) and 6379 (Redis).';
  for (const output of [said, joined]) expect(output).toContain(ports);
  expect(await main.check(['proxpanel-cluster', 'tls'])).toContain('is on.');
  await sql(main, 'CREATE TABLE written AS SELECT 7 AS row');
  await waitFor(() => sql(secondary, 'SELECT row FROM written'), { describe: 'the row', until: (row) => row === '7' });
});

test('safety.md#root: nobody but root can change what root runs, or ask root for more than the list', async () => {
  const programs = ['/usr/bin/proxpanel-cluster', '/usr/bin/proxpanel-script', '/usr/sbin/proxpanel-setup'];
  const foreign = ['(', '!', '-user', 'root', '-o', '-perm', '/022', ')', '!', '-type', 'l'];
  expect(await main.check(['find', '/usr/lib/proxpanel', ...programs, '/etc/proxpanel', ...foreign])).toBe('');

  expect(await askAgent(main, 'proxpanel', 'processes', '17', 'main')).toMatchObject({ exitCode: 0 });
  for (const words of [
    ['sh'],
    ['stop', '../..', 'main'],
    ['stop', '17', '-H'],
    ['script', '../setup'],
    ['start', '17', 'main', 'x'],
    ['update', '--in-place'],
    ['update', './proxpanel.deb'],
  ]) {
    expect(await askAgent(main, 'proxpanel', ...words)).toMatchObject({ exitCode: 2 });
  }
  expect((await askAgent(main, 'daemon', 'processes', '17', 'main')).stderr).toContain('Permission denied');
  // Debian's program reads files of this user.
  expect(await main.check(['systemctl', 'show', '--property=User', 'postgresql@17-main'])).toBe('User=postgres');
});

/** Returns the process id of a unit on main. 0: it does not run. */
const mainPidOf = async (unit: string) =>
  (await main.check(['systemctl', 'show', '--property=MainPID', '--value', unit])).trim();

/** Waits for a process that is not `before`, and returns its id. */
const waitForNewPid = (unit: string, before: string) =>
  waitFor(() => mainPidOf(unit), {
    describe: `a new process of ${unit}`,
    until: (pid: string) => pid !== '0' && pid !== before,
    deadlineMs: SETUP_LIMIT_MS,
  });

const waitUntilMainWrites = () =>
  waitFor(() => sql(main, 'INSERT INTO written VALUES (8) RETURNING row'), { describe: 'main to take writes' });

test('a panel that hangs is started again; meanwhile main takes writes', async () => {
  const before = await mainPidOf('proxpanel');
  await main.check(['kill', '-STOP', before]);
  await sql(main, 'INSERT INTO written VALUES (8)');
  await waitForNewPid('proxpanel', before);
  expect(await main.check(['journalctl', '-u', 'proxpanel'])).toContain('Watchdog timeout');
  await waitUntilMainWrites();
  expect((await readStatusOn(main)).server.role).toBe('main');
});

test('safety.md#guard: its unit outlives PostgreSQL; without a panel it is started again, and stops the writes', async () => {
  const unit = 'proxpanel-guard@17-main';
  const directory = '/var/lib/postgresql/17/main';
  // As the panel writes it at each renewal of the lease. These servers have no arbiter, so their panels write none.
  const setDeadline = (seconds: number) =>
    main.check([
      ...['setpriv', '--reuid=postgres', '--regid=postgres', '--clear-groups', 'bash', '-c'],
      `read -r now rest </proc/uptime; at=$(((\${now%.*} + $1) * 1000)); printf '%s\\n' $at $at >${directory}/proxpanel.deadline`,
      ...['bash', String(seconds)],
    ]);
  const waitUntilItGuards = (pid: string) =>
    waitFor(() => main.check(['cat', `${directory}/proxpanel.guard`]), {
      describe: 'the guard to work',
      until: (text: string) => text.startsWith(`${pid} `),
    });
  await setDeadline(600);
  expect(await askAgent(main, 'proxpanel', 'guard', '17', 'main')).toMatchObject({ exitCode: 0 });
  const first = await waitForNewPid(unit, '0');
  await waitUntilItGuards(first);
  await main.check(['systemctl', 'restart', 'postgresql@17-main']);
  await waitUntilMainWrites();
  expect(await mainPidOf(unit)).toBe(first);

  await main.check(['proxpanel-cluster', 'hold', '--for', '10m', '--reason', 'a test of the guard']);
  await main.check(['systemctl', 'stop', 'proxpanel']);
  let last = first;
  for (const signal of ['-KILL', '-TERM']) {
    await main.check(['kill', signal, last]);
    last = await waitForNewPid(unit, last);
    await waitUntilItGuards(last);
  }
  const isInRecovery = () => sql(main, 'SELECT pg_is_in_recovery()');
  expect(await isInRecovery()).toBe('f');
  await setDeadline(1);
  await waitFor(isInRecovery, { describe: 'the writes to be stopped', until: (answer) => answer === 't' });
  await waitFor(() => mainPidOf(unit), { describe: 'the guard to end', until: (pid) => pid === '0' });
  await main.check(['systemctl', 'start', 'proxpanel']);
  // The other server confirms that this one is still main.
  await waitUntilMainWrites();
  await main.check(['proxpanel-cluster', 'hold', '--end']);
});

test('bash completes what the command line knows, and the manual has it, too', async () => {
  const complete = async (...words: readonly string[]) => {
    const script = `source /usr/share/bash-completion/completions/$1; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1))
      "_\${1//-/_}" "$1" "\${!#}"; echo "\${COMPREPLY[*]}"`;
    return (await main.check(['bash', '-c', script, 'bash', ...words])).trim();
  };
  expect(await complete('proxpanel-cluster', 'pro')).toBe('promote');
  expect(await complete('proxpanel-cluster', 'promote', '--yes', '--sw')).toBe('--switchover');
  expect(await complete('proxpanel-cluster', 'user', 'add', '--r')).toBe('--role');
  expect(await complete('proxpanel-cluster', 'update', '--in')).toBe('--in-place');
  expect(await complete('proxpanel-setup', '192.0.2.1', '--j')).toBe('--join');
  const manual = await main.check(['zcat', '/usr/share/man/man8/proxpanel-cluster.8.gz']);
  expect(manual).toContain(String.raw`Usage: proxpanel\-cluster promote`);
});

test('a planned change between two versions works after a warning; the old main follows', async () => {
  await secondary.check(['sh', '-c', 'cat >"$0"; chmod 0755 "$0"', '/etc/proxpanel/hooks.d/who'], {
    input: '#!/bin/sh\necho "$(id -un) $PROXPANEL_ROLE" >/var/lib/proxpanel/hook-ran\n',
  });
  const promote = ['proxpanel-cluster', 'promote', '--switchover', '--yes'];
  const refused = await secondary.run(promote, { timeoutMs: SETUP_LIMIT_MS });
  expect(refused.stdout + refused.stderr).toContain('They can work together.');
  await secondary.check([...promote, '--confirm', await hostNameOf(secondary)], { timeoutMs: SETUP_LIMIT_MS });
  await waitUntilItFollows(main);
  expect((await main.check(['systemctl', 'is-active', 'postgresql@17-main'])).trim()).toBe('active');
  const readPassword = String.raw`sed -n 's|^REDIS_URL=redis://default:\(.*\)@.*|\1|p' /etc/proxpanel/panel.env`;
  const info = ['bash', '-c', `REDISCLI_AUTH=$(${readPassword}) redis-cli info replication`];
  await waitFor(() => main.check(info), {
    describe: "main's old Redis to follow",
    until: (text: string) => text.includes('master_link_status:up'),
  });
});

test('the new main has run its hook, serves metrics for a token, and sends a webhook in Arabic', async () => {
  const ran = await waitFor(() => secondary.check(['cat', '/var/lib/proxpanel/hook-ran']), { describe: 'the hook' });
  expect(ran).toBe('proxpanel main');

  const created = await secondary.check(['proxpanel-cluster', 'token', 'create', 'monitor', '--scope', 'metrics']);
  const url = `http://${secondary.host.managementAddress}`;
  const headers = { authorization: `Bearer ${/ppt_\S+/.exec(created)?.[0] ?? ''}` };
  expect(await (await fetch(`${url}/metrics`, { headers })).text()).toContain('proxpanel_term');

  const receiver = 'http.createServer((q, r) => q.pipe(fs.createWriteStream("/run/sent")).on("close", () => r.end()))';
  await secondary.check(['systemd-run', '/usr/lib/proxpanel/bin/node', '-e', `${receiver}.listen(8099, "127.0.0.1")`]);
  const channel = { kind: 'webhook', name: 'chat', language: 'ar', url: 'http://127.0.0.1:8099/' };
  await waitFor(() => secondary.check(['curl', '-sw', '%{http_code}', channel.url]), { describe: 'the receiver' });
  const panel = await new PanelClient(url, password).signIn();
  const channels = '/api/cluster/notifications/channels';
  const { id } = await panel.expectOk(panel.post<{ id: string }>(channels, channel));
  expect((await panel.post(`${channels}/${id}/test`, {})).body).toMatchObject({ delivered: true });
  await panel.expectOk(panel.delete(`${channels}/${id}`));
  expect(await secondary.check(['cat', '/run/sent'])).toMatch(/\p{Script=Arabic}/u);
});

test('safety.md#replay: a standby with lower settings than main is started with higher ones', async () => {
  await main.check(['pg_conftool', '17', 'main', 'set', 'max_connections', '20']);
  expect(await askAgent(main, 'proxpanel', 'stop', '17', 'main')).toMatchObject({ exitCode: 0 });
  expect(await askAgent(main, 'proxpanel', 'start', '17', 'main')).toMatchObject({ exitCode: 0 });
  expect(await sql(main, 'SHOW max_connections')).toBe('100');
  await waitUntilItFollows(main);
});

test('a member can be updated, but not removed', async () => {
  await main.put(newer, PACKAGE);
  await follow(main, commands.update);
  const versionOf = async (machine: SystemdMachine) => (await readStatusOn(machine)).server.version;
  expect(await versionOf(main)).toBe(await versionOf(secondary));
  // The present main (node 2) restarts its panel under a hold of its own, although there was one before.
  await secondary.check(['dpkg-reconfigure', '--frontend=noninteractive', 'proxpanel'], { timeoutMs: SETUP_LIMIT_MS });
  const holds = "SELECT count(*) FROM cluster_events WHERE type = 'hold_ended' AND node_id = 2";
  expect(await sql(secondary, holds)).toBe('1');
  const removed = await main.run(['apt-get', 'remove', '--yes', 'proxpanel'], { timeoutMs: SETUP_LIMIT_MS });
  expect(removed.exitCode).not.toBe(0);
  expect(removed.stderr + removed.stdout).toContain('The role of this one: secondary.');
});

test('each command that the page and the command line show works as it is', async () => {
  const { commands } = (await readStatusOn(main)).server;
  expect(commands.installed_by).toBe('debian');
  // Before the update, `status` told that the versions differ.
  await waitFor(() => main.check(['proxpanel-cluster', 'status']), { describe: 'everything to be well' });
  for (const command of lookingCommands(commands)) {
    const { exitCode, stdout, stderr } = await main.run(['bash', '-c', `cd /root; ${command}`]);
    expect({ command, exitCode, stderr }, stdout).toEqual({ command, exitCode: 0, stderr: '' });
  }
  for (const command of restartCommands(commands))
    await main.check(['bash', '-c', command], { timeoutMs: SETUP_LIMIT_MS });
  await waitUntilItFollows(main);
});

test('after the end of the cluster, a join is cut off, and the next one fails: the server has its own key again', async () => {
  const panel = await new PanelClient(`http://${secondary.host.managementAddress}`, password).signIn();
  await panel.expectOk(panel.post('/api/cluster/disband', {}));
  const readKey = () => secondary.check(['grep', '^PANEL_ENCRYPTION_KEY=', '/etc/proxpanel/panel.env']);
  const before = await readKey();
  const join = (digit: string) =>
    `proxpanel-setup ${secondary.host.address} --join ${main.host.address} <<<${'0'.repeat(64)}-${digit.repeat(64)}`;
  const hasKey = `grep -q ${'1'.repeat(64)} /etc/proxpanel/panel.env`;
  const cutOff = `setsid ${join('1')} & until ${hasKey}; do sleep 0.1; done; kill -KILL -- -$!`;
  await secondary.check(['bash', '-c', cutOff], { timeoutMs: SETUP_LIMIT_MS });
  expect(await readKey()).not.toBe(before);
  const failed = await secondary.run(['bash', '-c', join('2')], { timeoutMs: SETUP_LIMIT_MS });
  expect(failed).toMatchObject({ exitCode: 1 });
  expect(await readKey()).toBe(before);
});

test('safety.md#slots: both servers get their old settings back, take writes, and keep no WAL for each other', async () => {
  // Main still follows the other server, which was main when the cluster ended.
  expect(await sql(main, 'SELECT pg_is_in_recovery()')).toBe('t');
  for (const machine of [secondary, main]) {
    await follow(machine, commands.remove);
    expect(await sql(machine, 'CREATE TABLE after_all (); SELECT count(*) FROM pg_replication_slots')).toBe('0');
  }
  expect((await secondary.check(['redis-cli', 'ping'])).trim()).toBe('PONG');
  expect(await sql(secondary, 'SHOW listen_addresses')).toBe('localhost');
  expect(await secondary.check(['cat', '/etc/proxpanel/panel.env'])).toMatch(/^PANEL_ENCRYPTION_KEY=[0-9a-f]{64}$/m);
  expect((await secondary.run(['systemctl', 'cat', 'proxpanel'])).exitCode).not.toBe(0);
});
