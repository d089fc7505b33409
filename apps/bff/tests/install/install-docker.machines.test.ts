/**
 * Runs each command of docs/install-docker.md on two virtual hosts, each with a docker engine of its own. `pnpm test:install`
 * makes the directory of the document first.
 */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { runChecked } from '@proxpanel/testbed/command';
import { buildImages, DockerHost } from '@proxpanel/testbed/docker-host';
import { installPackages } from '@proxpanel/testbed/debian-tree';
import { openHostNetwork, type HostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { bootMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { lookingCommands, restartCommands } from '../support/printed-commands.ts';
import { promoteWhenLost } from '../support/promotions.ts';
import { waitUntilProtected } from '../support/protection.ts';
import { readRejects, type Subscriber } from '../support/radius.ts';

const SETUP_LIMIT_MS = 240_000;
const ROUTER_SECRET = 'a-secret-of-the-router';

let workspace: Workspace;
let network: HostNetwork;
let main: DockerHost;
let secondary: DockerHost;
let directory: string;
let password: string;
const commands = {
  installMain: blockNamed('docker-install-main'),
  installSecondary: blockNamed('docker-install-secondary'),
  https: blockNamed('docker-https'),
  update: blockNamed('docker-update'),
  remove: blockNamed('docker-remove'),
};

beforeAll(async () => {
  workspace = await openWorkspace();
  const files = workspace.makeDirectory('package');
  await runChecked(['tar', '--extract', '--file', process.env['PROXPANEL_DOCKER'] ?? '', '--directory', files]);
  directory = join(files, 'proxpanel');
  await buildImages(workspace, directory);
  network = await openHostNetwork(workspace);
  main = new DockerHost(workspace, await network.addHost('main'));
  secondary = new DockerHost(workspace, await network.addHost('secondary'));
  await Promise.all([main, secondary].map((server) => server.start()));
}, 1_800_000);

afterAll(() => workspace.dispose());

/**
 * Runs commands of the document, with the addresses of the hosts. Debian's compose is a program of its own, and a test has no
 * terminal.
 */
const follow = (server: DockerHost, block: string, input = '') => {
  const script = block
    .replaceAll('203.0.113.10', main.host.address)
    .replaceAll('203.0.113.11', secondary.host.address)
    .replaceAll('203.0.113.12', server.host.address)
    .replaceAll('docker compose', 'docker-compose')
    .replaceAll('exec -it', 'exec -i');
  return server.check(['bash', '-ec', script], { cwd: directory, input, timeoutMs: SETUP_LIMIT_MS });
};

const lastLineOf = (text: string) => text.trim().split('\n').at(-1)?.trim() ?? '';

/** Runs SQL in the panel's database, as PostgreSQL's own user. */
const sql = async (server: DockerHost, statement: string) => {
  const psql = ['psql', '-XAtq', '-v', 'ON_ERROR_STOP=1', '-d', 'proxpanel', '-c', statement];
  return (await server.check(['docker', 'exec', 'proxpanel-db', ...psql])).trim();
};

const waitUntilItFollows = (server: DockerHost) =>
  waitFor(() => sql(server, 'SELECT status FROM pg_stat_wal_receiver'), {
    describe: `${server.host.name} to follow`,
    until: (status: string) => status === 'streaming',
  });

/** Runs a program in the panel's container. Returns its output, even if it fails. */
const inPanel = async (server: DockerHost, ...command: readonly string[]) => {
  const { stdout, stderr } = await server.run(['docker', 'exec', 'proxpanel-api', ...command], {
    timeoutMs: SETUP_LIMIT_MS,
  });
  return stdout + stderr;
};

const panelOf = ({ host }: DockerHost) => new PanelClient(`http://${host.managementAddress}`, password);

const readStatus = async (server: DockerHost) =>
  JSON.parse(await inPanel(server, 'proxpanel-cluster', 'status', '--json')) as ClusterStatus;

const waitUntilItTakesWrites = (server: DockerHost) =>
  waitFor(async () => (await panelOf(server).get('/read-write')).status, {
    describe: `${server.host.name} to take writes`,
    until: (status: number) => status === 200,
  });

/** With `async`, an old main follows by itself only if the new main has all its WAL (docs/safety.md#standings). */
async function pausePanelUntilWalIsCopied(): Promise<void> {
  // Not `docker pause`: with cgroup v1, even SIGKILL does not end a paused container.
  const [, ...pids] = (await main.check(['docker', 'top', 'proxpanel-api', '-o', 'pid'])).trim().split(/\s+/);
  await runChecked(['kill', '-STOP', ...pids]);
  await waitFor(
    () => Promise.all([sql(main, 'SELECT pg_current_wal_lsn()'), sql(secondary, 'SELECT pg_last_wal_receive_lsn()')]),
    { describe: 'the secondary to hold all that main wrote', until: ([written, received]) => written === received },
  );
}

test('two commands on each server end with "streaming"; no secret is in a log or in what docker shows', async () => {
  const said = await follow(main, commands.installMain);
  password = /as admin with the password (\w+)/.exec(said)?.[1] ?? '';
  const line = lastLineOf(said);
  const joined = await follow(secondary, commands.installSecondary, `${line}\n`);
  expect(joined).toContain('This server follows main: streaming.');
  for (const output of [said, joined]) expect(output).toMatch(/TCP 80 and 443 [^]*https is on: /);
  expect(await sql(main, 'SELECT ssl FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)')).toBe('t');
  expect(await inPanel(main, 'proxpanel-cluster', 'tls')).toContain('is on.');
  await sql(main, 'CREATE TABLE written AS SELECT 7 AS row');
  await waitFor(() => sql(secondary, 'SELECT row FROM written'), { describe: 'the row', until: (row) => row === '7' });
  await panelOf(main).signIn();

  const names = ['proxpanel-api', 'proxpanel-db', 'proxpanel-redis'];
  const passwords = await inPanel(main, 'sh', '-c', 'cat /var/lib/proxpanel-*/password');
  const secrets = [password, ...line.split('-'), ...passwords.trim().split('\n')];
  expect(secrets.filter((secret) => secret.length >= 16)).toHaveLength(5);
  const shown = await Promise.all([
    main.check(['docker', 'inspect', ...names]),
    ...names.map(async (name) => {
      const { stdout, stderr } = await main.run(['docker', 'logs', name]);
      return stdout + stderr;
    }),
  ]);
  for (const secret of secrets) expect(shown.filter((text) => text.includes(secret))).toEqual([]);
});

test("Redis' container moves an earlier volume to snapshots, with its data", async () => {
  const inRedis = (script: string) =>
    main.check([
      'docker',
      'exec',
      'proxpanel-redis',
      'bash',
      '-ec',
      `export REDISCLI_AUTH=$(</var/lib/proxpanel-redis/password); ${script}`,
    ]);
  await inRedis(`redis-cli CONFIG SET appendonly yes save ''; redis-cli SET earlier kept
    until redis-cli INFO | grep -q aof_rewrite_in_progress:0; do sleep 0.1; done
    sed -i '/^# ProxPanel/d; /^save /d; s/^appendonly no/appendonly yes/' /var/lib/redis/redis.conf`);
  await main.check(['docker', 'restart', 'proxpanel-redis']);
  await waitFor(() => inRedis('redis-cli GET earlier; redis-cli CONFIG GET appendonly'), {
    describe: 'Redis with its data, and without the file',
    until: (said) => said.trim() === 'kept\nappendonly\nno',
  });
});

test('safety.md#root: no process of the panel or of PostgreSQL is root; the agent accepts only words of its list', async () => {
  for (const name of ['proxpanel-api', 'proxpanel-db', 'proxpanel-redis']) {
    expect((await main.check(['docker', 'exec', name, 'id', '--user'])).trim()).not.toBe('0');
  }
  const askAgent = (...words: readonly string[]) => inPanel(main, '/usr/lib/proxpanel/ask-agent', ...words);
  expect(await askAgent('processes', '15', 'main')).toMatch(/^[1-9]/);
  expect(await askAgent('sh')).toContain('This is not on the list.');
  expect(await askAgent('count', 'users;')).toContain('This table is not on the list.');
});

test('safety.md#isolation: from its container, a panel pings the gateway and connects to a router', async () => {
  const [gateway, router] = [await network.addHost('gateway'), await network.addHost('router')];
  for (const port of [80, 443]) await gateway.setPortCut(port, true);
  await Promise.all([secondary.host.setGateway(gateway), secondary.host.allowPing()]);
  await runChecked(router.wrap(['sh', '-c', 'echo 1 >/proc/sys/net/ipv4/icmp_echo_ignore_all']));
  const panel = await panelOf(main).signIn();
  await panel.expectOk(panel.post('/api/nas', { name: 'witness', address: router.address, secret: ROUTER_SECRET }));
  const { isolation } = await waitFor(() => panel.expectOk(panel.get<ClusterStatus>('/api/cluster/status')), {
    describe: "the secondary's witnesses",
    until: (status) => status.isolation?.[1]?.checks?.witnesses.length === 2,
    intervalMs: 2_000,
    deadlineMs: 150_000,
  });
  const witnesses = isolation?.[1]?.checks?.witnesses.map(({ address }) => address);
  expect(witnesses?.toSorted()).toEqual([gateway.address, router.address]);
});

test('main loses its power: the other server is promoted, and the old main follows it by itself', async () => {
  const panel = await panelOf(secondary).signIn();
  await pausePanelUntilWalIsCopied();
  await main.crash();
  await promoteWhenLost(panel);
  await waitUntilItTakesWrites(secondary);
  await sql(secondary, 'INSERT INTO written VALUES (8)');
  await main.start();
  await waitUntilItFollows(main);
  await waitFor(() => sql(main, 'SELECT count(*) FROM written'), {
    describe: 'both rows',
    until: (rows) => rows === '2',
  });
});

test('each command that the page and the command line show works on the host as it is', async () => {
  const { server } = await readStatus(main);
  expect(server.commands.installed_by).toBe('docker');
  // After the failover, PostgreSQL streams before Redis follows and before the panels have noticed either.
  await waitFor(() => main.check(['docker', 'exec', 'proxpanel-api', 'proxpanel-cluster', 'status']), {
    describe: 'everything to be well',
  });
  for (const command of lookingCommands(server.commands)) expect(await follow(main, `${command} 2>&1`)).not.toBe('');
  for (const command of restartCommands(server.commands)) await follow(main, command);
  await waitUntilItFollows(main);
});

test('the agent writes standby.signal for a stopped PostgreSQL, also twice', async () => {
  const askAgent = (verb: string) =>
    main.check(['docker', 'exec', 'proxpanel-api', '/usr/lib/proxpanel/ask-agent', verb, '15', 'main'], {
      timeoutMs: SETUP_LIMIT_MS,
    });
  const inDatabase = (...command: readonly string[]) => main.check(['docker', 'exec', 'proxpanel-db', ...command]);
  const file = `${await sql(main, 'SHOW data_directory')}/standby.signal`;
  // The container has just been restarted, and its agent listens later than its PostgreSQL.
  await waitFor(() => askAgent('processes'), { describe: 'the agent to listen' });
  await askAgent('stop');
  await inDatabase('rm', file);
  await askAgent('standby-signal');
  await askAgent('standby-signal');
  expect((await inDatabase('stat', '--format=%U', file)).trim()).toBe('postgres');
  await askAgent('start');
  await waitUntilItFollows(main);
});

test('both servers have data checksums, and troubleshooting.md turns them on where they are off', async () => {
  for (const server of [main, secondary]) expect(await sql(server, 'SHOW data_checksums')).toBe('on');
  const steps = blockNamed('checksums-docker');
  for (const [script, state] of [
    [steps.replace('--enable', '--disable'), 'off'],
    [steps, 'on'],
  ] as const) {
    await follow(main, script);
    await waitUntilItFollows(main);
    expect(await sql(main, 'SHOW data_checksums')).toBe(state);
  }
});

test('an update replaces only the container of the panel', async () => {
  const idOf = (name: string) => secondary.check(['docker', 'inspect', '--format', '{{.Id}}', name]);
  const before = { panel: await idOf('proxpanel-api'), database: await idOf('proxpanel-db') };
  const file = join(directory, 'compose.yaml');
  const [, image = ''] = /image: (proxpanel-api:\S+)/.exec(await readFile(file, 'utf8')) ?? [];
  for (const server of [main, secondary]) await server.check(['docker', 'tag', image, `${image}.newer`]);
  await writeFile(file, (await readFile(file, 'utf8')).replace(image, `${image}.newer`));
  await follow(secondary, commands.update);
  expect(await idOf('proxpanel-api')).not.toBe(before.panel);
  expect(await idOf('proxpanel-db')).toBe(before.database);
  await waitUntilItTakesWrites(secondary);
});

test('main continues with its data after "down" and "up"', async () => {
  await follow(secondary, 'docker compose down');
  await follow(secondary, 'docker compose up --detach');
  await waitUntilItTakesWrites(secondary);
  expect(await sql(secondary, 'SELECT count(*) FROM written')).toBe('2');
  await waitUntilItFollows(main);
});

/** Returns the servers on which FreeRADIUS looks for main, and its process id. */
const radiusOf = async (server: DockerHost) => {
  const read = 'pidof freeradius && sed -n "/proxpanel-main/,/^host=/s/^host=//p" "$1"';
  const file = '/var/lib/proxpanel-radius/configuration/pg_service.conf';
  const [pid = '', hosts = ''] = (
    await server.check(['docker', 'exec', 'proxpanel-radius', 'sh', '-c', read, 'sh', file])
  ).split('\n');
  return { pid, hosts: hosts.split(',') };
};

const waitForRadius = (server: DockerHost, count: number) =>
  waitFor(() => radiusOf(server), {
    describe: `${String(count)} databases`,
    until: ({ hosts }) => hosts.length === count,
  });

test('a server leaves, and joins again by one call of the API; FreeRADIUS learns it without a restart', async () => {
  const { pid } = await waitForRadius(secondary, 2);
  const member = await panelOf(main).signIn();
  await member.expectOk(member.post('/api/cluster/leave', { promote_database: true }));
  await waitForRadius(secondary, 1);
  await waitFor(
    () => main.check(['docker', 'exec', 'proxpanel-radius', 'sh', '-c', '! pidof freeradius && echo off']),
    { describe: 'the departed server to stop FreeRADIUS' },
  );
  const other = await panelOf(secondary).signIn();
  const { cluster_secret: secret } = await other.expectOk(
    other.post<{ cluster_secret: string }>('/api/cluster/secret/rotate', {}),
  );
  await waitUntilItTakesWrites(main);
  const panel = await panelOf(main).signIn();
  const join = { main_address: secondary.host.address, cluster_secret: secret };
  await panel.expectOk(panel.post('/api/cluster/setup-secondary', join));
  await waitUntilItFollows(main);
  expect((await waitForRadius(secondary, 2)).pid).toBe(pid);
  await waitForRadius(main, 2);
});

test('a refresh restarts FreeRADIUS in its container, unless it refuses the files', async () => {
  // A missing file is a change, as after an update.
  const refreshAfter = (edit: string) => {
    const script = `cd /var/lib/proxpanel-radius/configuration; rm -f dictionary; ${edit}; proxpanel-cluster radius --refresh`;
    return secondary.run(['docker', 'exec', 'proxpanel-api', 'sh', '-c', script]);
  };
  const { pid } = await radiusOf(secondary);
  expect((await refreshAfter("echo '$INCLUDE missing' >>radiusd.conf")).stderr).toContain('refused the new one');
  expect((await radiusOf(secondary)).pid).toBe(pid);
  expect(await refreshAfter("sed -i '$d' radiusd.conf")).toMatchObject({ exitCode: 0 });
  expect((await radiusOf(secondary)).pid).not.toBe(pid);
});

test('each server takes its token of the arbiter, and no PostgreSQL restarts', async () => {
  const setUp = blockNamed('arbiter-set-up');
  const connect = blockNamed('docker-arbiter-connect');
  const arbiter = await bootMachine(workspace, await network.addHost('arbiter'));
  const files = join(workspace.makeDirectory('machines'), 'arbiter');
  await installPackages(files, ['--download-only', 'etcd-server', 'etcd-client', 'openssl']);
  await arbiter.put(join(directory, 'api/usr/sbin/proxpanel-arbiter'), 'root/proxpanel-arbiter');
  const script = `cd ~; ${setUp.replace('203.0.113.9', arbiter.host.address)}`;
  const tokens = (await arbiter.check(['bash', '-ec', script], { timeoutMs: SETUP_LIMIT_MS })).match(/ppa_\S+/g);
  // Since the failover, `main` follows `secondary`.
  const servers = [main, secondary];
  const checkpointer = "SELECT backend_start FROM pg_stat_activity WHERE backend_type = 'checkpointer'";
  const readStarts = () => Promise.all(servers.map((server) => sql(server, checkpointer)));
  const before = await readStarts();
  for (const [index, server] of servers.entries())
    expect(await follow(server, connect, tokens?.[index])).toContain('This server uses the arbiter');
  await waitUntilProtected([main, secondary], { read: readStatus, code: 'protected_arbiter', deadlineMs: 120_000 });
  expect(await readStarts()).toEqual(before);
});

const signInByRadius = (server: DockerHost) =>
  waitFor(
    () =>
      follow(
        server,
        `docker exec proxpanel-radius radtest anna anna-password 127.0.0.1 1 ${ROUTER_SECRET} 0 127.0.0.1`,
      ),
    { describe: 'RADIUS to accept the subscriber' },
  );

test('a new subscriber signs in through RADIUS', async () => {
  const panel = await panelOf(secondary).signIn();
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: '127.0.0.0/24', secret: ROUTER_SECRET }));
  const { id } = await panel.expectOk(
    panel.post<{ id: number }>('/api/services', { name: 'Home', download_kbps: 2_000, upload_kbps: 500 }),
  );
  await panel.expectOk(panel.post('/api/subscribers', { username: 'anna', password: 'anna-password', service_id: id }));
  expect(await signInByRadius(secondary)).toContain('Received Access-Accept');
});

test('the panel finds a refused sign-in, also after the log was rotated', async () => {
  const inContainer = 'docker exec proxpanel-radius';
  const spool = '/var/lib/proxpanel-radius/spool';
  await follow(secondary, `${inContainer} truncate -s 20M ${spool}/rejects.log`);
  await follow(secondary, `${inContainer} radtest Anna wrong 127.0.0.1 1 ${ROUTER_SECRET} 0 127.0.0.1 || true`);
  await waitFor(() => follow(secondary, `${inContainer} ls ${spool}/rejects.1.log`), { describe: 'the rotation' });
  const panel = await panelOf(main).signIn();
  const { subscribers } = await panel.expectOk(
    panel.get<{ subscribers: Subscriber[] }>('/api/subscribers?search=anna'),
  );
  const { rejects, servers } = await readRejects(panel, subscribers[0]?.id ?? 0);
  expect(rejects[0]).toMatchObject({ reason: 'unknown_name', username: 'Anna' });
  expect(servers).toMatchObject([{ state: 'read' }, { state: 'read' }]);
  expect(await follow(secondary, `${inContainer} stat -c %a ${spool}/rejects.1.log`)).toContain('600');
});

/** Returns the command that asks for this path and checks the certificate. */
const curlAt = ({ host }: DockerHost, path: string) =>
  `curl -fsS --cacert https.crt https://${host.managementAddress}${path}`;

/** Both hosts share the directory, so this replaces the other one's files. */
function makeCertificate(server: DockerHost): Promise<string> {
  const names = `-subj /CN=panel -addext subjectAltName=IP:${server.host.managementAddress}`;
  return follow(server, `openssl req -x509 -newkey rsa:2048 -nodes -days 90 ${names} -keyout https.key -out https.crt`);
}

test('both panels add https with a key that only root can read, and nothing restarts', async () => {
  await expect(follow(main, commands.https)).rejects.toThrow('neither a certificate');
  expect(await inPanel(main, 'proxpanel-cluster', 'https', 'on', '--cert', 'https.crt')).toContain('--cert -');
  for (const server of [main, secondary]) {
    const pid = await inPanel(server, 'cat', '/tmp/panel.pid');
    await makeCertificate(server);
    expect(await follow(server, commands.https)).toContain('https is on');
    await follow(server, curlAt(server, '/health'));
    expect(await inPanel(server, 'cat', '/tmp/panel.pid')).toBe(pid);
  }
});

test('security.md#only-https: both panels move to port 443, and find each other again', async () => {
  const move = String.raw`tar -ch https.crt https.key | docker exec -i proxpanel-api sh -ec 'cd /etc/proxpanel; umask 077; tar -x
    printf "%s\n" PORT=443 TLS_CERT_PATH=$PWD/https.crt TLS_KEY_PATH=$PWD/https.key |
      /usr/lib/proxpanel/env-file set panel.env >panel.env.new
    mv panel.env.new panel.env'
    docker restart --time 150 proxpanel-api`;
  await inPanel(secondary, 'proxpanel-cluster', 'hold', '--for', '15m', '--reason', 'https');
  for (const server of [main, secondary]) {
    await makeCertificate(server);
    await follow(server, move);
    await waitFor(() => follow(server, curlAt(server, '/health')), { describe: 'https' });
  }
  await waitUntilItFollows(main);
  await waitFor(() => inPanel(main, 'cat', '/var/lib/proxpanel/node.json'), {
    describe: "main's new URL",
    until: (file: string) => !/"api_url": *"http:/.test(file) && file.includes('"api_url"'),
  });
  await inPanel(secondary, 'proxpanel-cluster', 'hold', '--end');
  await waitUntilProtected([main, secondary], { read: readStatus, code: 'protected_arbiter', deadlineMs: 120_000 });
  expect(await inPanel(main, 'proxpanel-cluster', 'https', 'off')).toContain('TLS_CERT_PATH is set');
});

test('a backup passes its test restore', async () => {
  const turnOn = blockNamed('docker-backup-on');
  // These hosts have no systemd.
  const said = await follow(secondary, `${turnOn.trim()} backups --no-timer`);
  expect(said).toContain('passed its test restore');
});

test('an encrypted backup is verified with its key', async () => {
  const script = `age-keygen -o key
    ./proxpanel-backup on encrypted --no-timer --encrypt-to "$(age-keygen -y key)"
    ./proxpanel-backup verify encrypted/*.encrypted.tar --key key
    docker exec proxpanel-api cat /var/lib/proxpanel/backup-schedule`;
  expect(await follow(secondary, script)).toMatch(/The key works.*\nown$/);
});

test('a deleted subscriber comes back from the backup, and signs in', async () => {
  await sql(secondary, 'DELETE FROM subscribers');
  const said = await follow(secondary, './proxpanel-backup undelete backups/*.tar anna --yes');
  expect(said).toContain('Brought back: 1 subscriber,');
  expect(await signInByRadius(secondary)).toContain('Received Access-Accept');
});

test('after the last command, nothing of the server is left', async () => {
  await follow(main, commands.remove);
  expect(await main.check(['docker', 'volume', 'ls', '--quiet'])).toBe('');
});

test('after the loss of both servers, the backup brings back the accounts and RADIUS', async () => {
  const restore = blockNamed('docker-restore');
  await secondary.crash();
  expect(await follow(main, `cp backups/*.tar .; ${restore}`)).toMatch(
    /TLS between the servers is on.*next invoice is INV-1\d{6}.*docker exec .* next-invoice.*as old as the backup/s,
  );
  await waitUntilItTakesWrites(main);
  expect(await sql(main, 'SHOW data_checksums')).toBe('on');
  await panelOf(main).signIn();
  expect(await signInByRadius(main)).toContain('Received Access-Accept');
});
