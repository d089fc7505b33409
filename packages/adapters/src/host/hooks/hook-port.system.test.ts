/** Needs root, who must own the hooks. */
import { execFileSync, spawn } from 'node:child_process';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { chmodSync, chownSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { recordingLog, temporaryDirectory } from '@proxpanel/cluster/testing/node-file';
import { reservePort } from '@proxpanel/testbed/free-port';
import { createHookPort } from './hook-port.ts';

const PATIENCE = { timeout: 30_000 };
let root: string;
const at = (name: string) => join(root, 'hooks', name);
const write = (name: string, text = '') => writeFileSync(at(name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
const port = (hookTimeoutMs = 30_000) =>
  createHookPort({ hooksDir: at(''), stateDir: root, hookTimeoutMs }, recordingLog());
const run = (variables = {}, limitMs?: number) => port(limitMs).run('a hook', variables, new AbortController().signal);

beforeEach(async () => {
  const directory = await temporaryDirectory();
  root = directory.path;
  mkdirSync(at(''), { mode: 0o755 });
  return () => directory[Symbol.asyncDispose]();
});

function isChildAlive(): boolean {
  try {
    return readFileSync(`/proc/${readFileSync(at('.pid'), 'utf8').trim()}/cmdline`, 'utf8').startsWith('sleep');
  } catch {
    return false;
  }
}

test('hooks are sorted, and leftovers skipped', async () => {
  for (const name of ['b.sh', 'a', 'a~', '.a.swp', '#a#', 'a.dpkg-old', 'a.key']) write(name);
  expect(await port().list()).toMatchObject([
    { name: 'a', refusal: null },
    { name: 'b.sh', refusal: null },
  ]);
});

test.each([
  ['a hook', 0o775, 0],
  ['a hook', 0o755, 1],
  ['', 0o1777, 0],
  ['..', 0o777, 0],
])('a hook is refused if "%s" has mode %i and owner %i', async (name, mode, uid) => {
  write('a hook', 'echo ran');
  chmodSync(at(name), mode);
  chownSync(at(name), uid, 0);
  const { failure, output } = await run();
  expect(failure?.sentence).toContain(`only root may own and write ${at(name)}.`);
  expect(output).toBe('');
});

test('the target of a link is checked', async () => {
  write('../target');
  symlinkSync('../target', at('a hook'));
  expect((await run()).failure).toBeNull();
  chmodSync(at('../target'), 0o777);
  expect((await run()).failure?.sentence).toContain('refused');
  chmodSync(at('../target'), 0o644);
  expect((await run()).failure?.sentence).toContain('not executable');
});

test('a hook inherits no variables, and its output is bounded', async () => {
  write('a hook', 'seq 100000; env >&2; exit 3');
  const { failure, output } = await run({ NAME: '$(echo x)' });
  expect(failure?.sentence).toContain('exit status 3');
  expect(output).toHaveLength(4_096);
  expect(output).toContain('NAME=$(echo x)');
  expect(output.match(/^\w+(?==)/gm)?.sort()).toEqual(['LANG', 'NAME', 'PATH', 'PWD']);
});

test('Windows line ends are named', async () => {
  writeFileSync(at('a hook'), '#!/bin/sh\r\ntrue\r\n', { mode: 0o755 });
  expect((await run()).failure?.sentence).toContain('Windows line ends');
});

test('the time limit ends the children of a hook too', async () => {
  write('a hook', 'trap "" TERM; sleep 100 & echo $! >.pid; wait');
  expect((await run({}, 1_000)).failure?.sentence).toContain('time limit');
  await expect.poll(isChildAlive, PATIENCE).toBe(false);
});

test('a killed panel leaves no hook behind', async () => {
  write('a hook', 'sleep 100 & echo $! >.pid; wait');
  const code =
    'import(process.argv[1]).then((m) => m.spawnHook(process.argv[2], {}, 1e5, new AbortController().signal))';
  const panel = spawn(process.execPath, ['-e', code, join(import.meta.dirname, 'spawn-hook.ts'), at('a hook')]);
  await expect.poll(isChildAlive, PATIENCE).toBe(true);
  panel.kill('SIGKILL');
  await expect.poll(isChildAlive, PATIENCE).toBe(false);
});

const writeKey = () => writeFileSync(at('update-dns.key'), execFileSync('/usr/sbin/tsig-keygen', ['proxpanel']));

/** Starts BIND on loopback, so that it contacts nobody. Returns its port. */
async function startNameServer(): Promise<string> {
  const reservation = await reservePort();
  const number = String(reservation.value);
  writeKey();
  writeFileSync(
    join(root, 'zone'),
    '$TTL 30\n@ SOA ns admin 1 60 60 60 60\n@ NS ns\nns A 127.0.0.1\npanel A 192.0.2.1\n',
  );
  writeFileSync(
    join(root, 'named.conf'),
    `options { directory "${root}"; pid-file none; session-keyfile none; recursion no; notify no; dnssec-validation no;
       listen-on port ${number} { 127.0.0.1; }; listen-on-v6 { none; }; };
     controls { };
     include "${at('update-dns.key')}";
     zone "example.com" { type primary; file "zone"; update-policy { grant proxpanel name panel.example.com. A AAAA; }; };`,
  );
  const named = spawn('/usr/sbin/named', ['-g', '-n', '1', '-c', join(root, 'named.conf')], { stdio: 'ignore' });
  const ended = once(named, 'exit');
  onTestFinished(async () => {
    named.kill('SIGKILL');
    await ended;
    await reservation.release();
  });
  return number;
}

test('the example points a name at the new main', async () => {
  const number = await startNameServer();
  const example = readFileSync(new URL('../../../../../ops/hooks/update-dns.sh', import.meta.url), 'utf8');
  const edited = example.replace(/^server=.*\nport=.*/m, `server=127.0.0.1\nport=${number}`);
  expect(edited).not.toBe(example);
  write('a hook', edited);
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${number}`]);
  const addresses = () => resolver.resolve4('panel.example.com');
  const become = (role: string, address: string) => run({ PROXPANEL_ROLE: role, PROXPANEL_NODE_ADDRESS: address });
  await expect.poll(addresses, PATIENCE).toEqual(['192.0.2.1']);
  expect(await become('main', '192.0.2.2')).toEqual({ failure: null, output: '' });
  await become('secondary', '192.0.2.3');
  expect(await addresses()).toEqual(['192.0.2.2']);
  await become('main', '2001:db8::2');
  expect(await resolver.resolve6('panel.example.com')).toEqual(['2001:db8::2']);
  writeKey();
  expect((await become('main', '192.0.2.4')).failure?.sentence).toContain('exit status 2');
});
