/** https after a real set-up and join, and a certificate from the real certbot. Pebble plays the authority, on loopback. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackages } from '@proxpanel/testbed/debian-tree';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { bootMachines, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';

const SHOWN_FINGERPRINT =
  'openssl s_client -connect 127.0.0.1:443 </dev/null 2>/dev/null | openssl x509 -noout -fingerprint -sha256 | cut -d= -f2';
const START_PEBBLE = String.raw`echo '127.0.0.1 panel.example.net' >>/etc/hosts
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=pebble -addext subjectAltName=IP:127.0.0.1 -keyout pebble.key -out pebble.crt
  echo '{"pebble": {"listenAddress": "127.0.0.1:14000", "httpPort": 80, "tlsPort": 443,
    "certificate": "/opt/pebble.crt", "privateKey": "/opt/pebble.key"}}' >pebble.json
  systemd-run -E PEBBLE_VA_NOSLEEP=1 -E PEBBLE_WFE_NONCEREJECT=0 pebble -config /opt/pebble.json
  printf '%s\n' 'server = https://127.0.0.1:14000/dir' {agree-tos,register-unsafely-without-email}' = true' >>/etc/letsencrypt/cli.ini`;

let workspace: Workspace;
let main: SystemdMachine;
let secondary: SystemdMachine;
let token: string;

async function bash(machine: SystemdMachine, script: string, input = ''): Promise<string> {
  const prelude = 'export DEBIAN_FRONTEND=noninteractive; set -e; cd /opt';
  return (await machine.check(['bash', '-c', `${prelude}; ${script}`], { input, timeoutMs: 240_000 })).trim();
}

const setUp = (machine: SystemdMachine, options = '', input = ''): Promise<string> =>
  bash(machine, `proxpanel-setup ${machine.host.address} --no-radius ${options} 2>&1`, input);

const joinMain = (options = ''): Promise<string> =>
  setUp(secondary, `--join ${main.host.address} ${options}`, `${token}\n`);

/** Leaves the secondary as a server in use, without a cluster and without https. Its secret is no longer valid. */
async function leave(): Promise<void> {
  await bash(secondary, 'proxpanel-cluster https off; proxpanel-cluster leave --yes');
  const former = token;
  token = await waitFor(() => setUp(main).then(tokenIn), { describe: 'a new token', until: (next) => next !== former });
}

const tokenIn = (said: string): string => said.split('\n').at(-1)?.trim() ?? '';

beforeAll(async () => {
  workspace = await openWorkspace();
  [main, secondary] = await bootMachines(workspace, await openHostNetwork(workspace), ['main', 'secondary']);
  await installPackages(join(workspace.makeDirectory('machines'), 'main'), ['--download-only', 'certbot', 'pebble']);
  const install = async (machine: SystemdMachine): Promise<void> => {
    await machine.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'opt/proxpanel.deb');
    await bash(machine, 'apt-get install --yes --no-install-recommends ./proxpanel.deb');
  };
  await Promise.all([main, secondary].map(install));
});

afterAll(() => workspace.dispose());

test('the first set-up turns on https, and prints its address, fingerprint, port and the way out', async () => {
  const said = await setUp(main);
  token = tokenIn(said);
  expect(token).toMatch(/^\w{64}-\w{64}$/);
  expect(said).toContain(`Sign in at https://${main.host.address}/ as admin with the password `);
  expect(said).toContain(`fingerprint: ${await bash(main, SHOWN_FINGERPRINT)}\n`);
  expect(said).toMatch(/done +https[^]*TCP 80 and 443 [^]*run: proxpanel-cluster https off/);
  await bash(main, 'curl -fsS http://127.0.0.1/health');
});

test('security.md#a-real-certificate: certbot gets one through port 80', async () => {
  await bash(main, `apt-get install --yes --no-install-recommends certbot pebble; ${START_PEBBLE}`);
  await waitFor(() => bash(main, 'curl -fsS --cacert pebble.crt https://127.0.0.1:14000/dir'), { describe: 'pebble' });
  const said = await bash(main, `export REQUESTS_CA_BUNDLE=/opt/pebble.crt\n${blockNamed('certbot')}`);
  expect(said).toMatch(/https is on: https:\/\/panel\.example\.net\/[^]*a renewal there is loaded/);
  const asPanel = 'setpriv --reuid=proxpanel --regid=proxpanel --clear-groups';
  await expect(bash(main, `${asPanel} touch /var/lib/proxpanel-acme/file`)).rejects.toThrow('Permission denied');
});

test("a join turns on https, and the list's line stays open while only main has a real certificate", async () => {
  const said = await joinMain();
  expect(said).toContain(`https is on: https://${secondary.host.address}/`);
  expect(said).toContain(`fingerprint: ${await bash(secondary, SHOWN_FINGERPRINT)}\n`);
  expect(said).toMatch(/open +https +"main" has a real certificate/);
});

test('a repeated set-up or join leaves https off', async () => {
  await bash(secondary, 'proxpanel-cluster https off');
  for (const said of [await setUp(secondary), await joinMain()])
    expect(said).toContain('Open ports: TCP 80 (the page)');
});

test('a join goes on if the port is taken', async () => {
  await leave();
  await bash(secondary, `systemd-run --unit=other /usr/lib/proxpanel/bin/node -e 'net.createServer().listen(443)'`);
  await waitFor(() => bash(secondary, ': </dev/tcp/127.0.0.1/443 && echo open'), { describe: 'the other program' });
  expect(await joinMain()).toMatch(/Another program uses port 443[^]*https stays OFF[^]*TCP 80 \(the page\)/);
  await bash(secondary, 'systemctl stop other');
});

test('a join leaves https off if main has none', async () => {
  await bash(main, 'proxpanel-cluster https off');
  await leave();
  expect(await joinMain()).toContain('Open ports: TCP 80 (the page)');
});
