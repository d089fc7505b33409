/**
 * HAProxy and nginx in front of two servers, with the settings of docs/load-balancers.md, and keepalived's check beside each
 * server.
 */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { reservePort } from '@proxpanel/testbed/free-port';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';

const page = new URL('../../../../docs/load-balancers.md', import.meta.url);

/** The addresses in the examples of that page: first the balancer's, then those of the two servers. */
const balancerPlace = '192.0.2.10:80';
const serverPlaces = ['192.0.2.1:80', '192.0.2.2:80'];

/** HAProxy's backends in `startHaproxy`. */
export const BACKENDS = ['main', 'bare', 'master', 'leader', 'read-write'];

/** An example of the page, with the addresses of this test. */
function settingsFor(kind: 'haproxy' | 'nginx', servers: readonly TestServer[], port: number): string {
  const places = serverPlaces.map((place, index) => [place, new URL(servers[index]?.url ?? '').host] as const);
  return [[balancerPlace, `127.0.0.1:${String(port)}`] as const, ...places].reduce(
    (text, [place, real]) => text.replaceAll(place, real),
    kind === 'haproxy' ? blockNamed('haproxy') : blockNamed('nginx'),
  );
}

export interface Balancer {
  readonly url: string;
  readonly logPath: string;
}

function listens(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}

/** Replaces the line of an example with the one that docs/load-balancers.md#https says, with the files of this test. */
function withHttps(settings: string, kind: 'bind' | 'listen', files: Readonly<Record<string, string>>): string {
  const said = new RegExp(`\`(${kind} 192[^\`]*)\``).exec(readFileSync(page, 'utf8'))?.[1] ?? '';
  const [, place = ''] = new RegExp(`${kind} ([0-9.:]+)`).exec(settings) ?? [];
  const line = Object.entries(files).reduce((text, [name, file]) => text.replace(name, file), said);
  return settings.replace(new RegExp(`${kind} [0-9.:]+;?`), line.replace('192.0.2.10:443', place));
}

async function startBalancer(
  testbed: Testbed,
  name: 'haproxy' | 'nginx',
  commandFor: (directory: string, port: number) => Promise<string[]>,
  isHttps = false,
): Promise<Balancer> {
  const [one] = testbed.servers;
  if (one === undefined) throw new Error('a balancer needs servers');
  const reservation = await reservePort();
  one.recordReservation(reservation);
  const directory = testbed.workspace.makeDirectory(name);
  const logPath = join(directory, 'log');
  const port = reservation.value;
  const daemon = await one.startProgram(await commandFor(directory, port), logPath);
  const url = `${isHttps ? 'https' : 'http'}://127.0.0.1:${String(port)}`;
  // With https, nginx and HAProxy answer a plain request too, or close it. Both show that they listen.
  const answer = () => fetch(`http://127.0.0.1:${String(port)}/health`).then(({ status }) => status);
  const serves = isHttps ? () => listens(port) : async () => (await answer()) === 200;
  await waitFor(async () => !daemon.isRunning() || (await serves()), { describe: `${name} to serve` });
  if (!daemon.isRunning()) throw new Error(`${name} ended: ${await readFile(logPath, 'utf8')}`);
  return { url, logPath };
}

/**
 * Starts HAProxy with the page's settings, and with four more backends. Three of these ask for the paths that other systems
 * use; `bare` asks in HAProxy's default way. Returns when HAProxy has found out which server is main.
 */
export async function startHaproxy(testbed: Testbed, servers: readonly TestServer[]): Promise<Balancer> {
  const haproxy = await startBalancer(testbed, 'haproxy', async (directory, port) => {
    const settings = settingsFor('haproxy', servers, port);
    const main = settings.slice(settings.search(/^backend main$/m));
    const others = { bare: '', master: ' GET /Master/', leader: ' HEAD /leader', 'read-write': ' OPTIONS /read_write' };
    const more = Object.entries(others).map(([name, question]) =>
      main.replace('backend main', `backend ${name}`).replace(' GET /primary', question),
    );
    const path = join(directory, 'haproxy.cfg');
    await writeFile(path, [settings, ...more].join('\n'));
    return ['haproxy', '-db', '-f', path];
  });
  for (const backend of BACKENDS) await untilSecondaryIsOut(haproxy.logPath, backend);
  return haproxy;
}

/** After its start, HAProxy uses every server until the first check. Then it breaks the connections to the secondary. */
export async function untilSecondaryIsOut(logPath: string, backend: string): Promise<void> {
  await waitFor(() => readFile(logPath, 'utf8'), {
    describe: `HAProxy to take the secondary out of ${backend}`,
    until: (log) => new RegExp(`Server ${backend}/\\w+ is DOWN, reason: Layer7 wrong status`).test(log),
  });
}

export function startNginx(testbed: Testbed, servers: readonly TestServer[]): Promise<Balancer> {
  return startBalancer(testbed, 'nginx', (directory, port) =>
    nginxCommand(directory, settingsFor('nginx', servers, port)),
  );
}

/** Writes nginx's configuration, with what the example leaves to the system. */
async function nginxCommand(directory: string, settings: string): Promise<string[]> {
  const kinds = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];
  const temporary = kinds.map((kind) => `${kind}_temp_path ${directory}/${kind};`).join(' ');
  // As root, nginx would run its worker as another user, who could not write into the test's directory.
  const user = process.getuid?.() === 0 ? 'user root;' : '';
  const path = join(directory, 'nginx.conf');
  const around = `${user} daemon off; worker_processes 1; pid ${directory}/pid; error_log stderr;\nevents {}\n`;
  await writeFile(path, `${around}http { access_log off; ${temporary}\n${settings}}\n`);
  return ['nginx', '-e', 'stderr', '-c', path, '-p', directory];
}

export interface Certificate {
  readonly certPath: string;
  readonly keyPath: string;
}

/** Starts both balancers with https for the browsers. */
export async function startHttpsBalancers(
  testbed: Testbed,
  servers: readonly TestServer[],
  { certPath, keyPath }: Certificate,
): Promise<readonly Balancer[]> {
  const startOne = startBalancer(
    testbed,
    'haproxy',
    async (directory, port) => {
      const both = join(directory, 'both.pem');
      await writeFile(both, (await Promise.all([certPath, keyPath].map((path) => readFile(path)))).join('\n'));
      const path = join(directory, 'haproxy.cfg');
      await writeFile(
        path,
        withHttps(settingsFor('haproxy', servers, port), 'bind', { '/etc/haproxy/panel.pem': both }),
      );
      return ['haproxy', '-db', '-f', path];
    },
    true,
  );
  const files = { '/etc/nginx/panel.crt': certPath, '/etc/nginx/panel.key': keyPath };
  const startOther = startBalancer(
    testbed,
    'nginx',
    async (directory, port) => nginxCommand(directory, withHttps(settingsFor('nginx', servers, port), 'listen', files)),
    true,
  );
  return Promise.all([startOne, startOther]);
}

/** Returns the servers that HAProxy began to use after character `from` of its log, as `backend/server`. */
export async function takenIn({ logPath }: Balancer, from = 0): Promise<string[]> {
  const log = (await readFile(logPath, 'utf8')).slice(from);
  return [...log.matchAll(/Server ([\w-]+\/\w+) is UP/g)].map(([, name]) => name ?? '');
}

export async function logLength({ logPath }: Balancer): Promise<number> {
  return (await readFile(logPath, 'utf8')).length;
}

export interface Check {
  readonly server: string;
  /** The path that the check asked for. */
  readonly path: string;
  readonly beganMs: number;
  readonly endedMs: number;
  readonly succeeded: boolean;
}

/** First the path in the page's own example, then the paths in the guides of other systems. */
export const checkedPaths = ['/master', '/leader', '/master/', '/Primary'];

/** Runs keepalived's script on each server, as keepalived does, until `stop` is called. Each run uses the next path. */
export function startChecks(servers: readonly TestServer[], logDirectory: string) {
  const checks: Check[] = [];
  let isStopped = false;
  const runOn = async (server: TestServer): Promise<void> => {
    const script = /script "(.*)"/.exec(blockNamed('keepalived'))?.[1] ?? '';
    const command = script.replace('127.0.0.1:80', new URL(server.url).host);
    for (let count = 0; !isStopped; count += 1) {
      const path = checkedPaths[count % checkedPaths.length] ?? '';
      const beganMs = monotonicMs();
      const { exitCode, stderr } = await server.run(command.replace(/\/master$/, path).split(' '));
      if (stderr !== '') await appendFile(join(logDirectory, 'checks.log'), stderr);
      checks.push({ server: server.name, path, beganMs, endedMs: monotonicMs(), succeeded: exitCode === 0 });
      await delay(200);
    }
  };
  const running = Promise.all(servers.map(runOn));
  return {
    checks,
    async stop(): Promise<void> {
      isStopped = true;
      await running;
    },
  };
}
