/**
 * Kills proxpanel-setup before each command that changes something, and repeats it each time. This is what an admin does whose
 * connection has broken. At the end, the servers must be as after one quiet run.
 */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackages } from '@proxpanel/testbed/debian-tree';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { bootMachines, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';

const LIMIT_MS = 240_000;
/** The exit code of a program that SIGKILL has ended. */
const KILLED = 137;

/**
 * Bash reads this file before the script, and runs the trap before each command. Each place dies only once, so the next run gets
 * one step further. Functions that only read, or only call others, are left out.
 */
const KILLER = String.raw`
die_once() { # function, command
  case $1 in sql | say | as_* | has_* | can_* | needs_* | count_* | role) return 0 ;; esac
  case $2 in
    as_* | sql* | mv* | rm* | 'say "Sign in'* | 'systemctl '[der]* | 'proxpanel-cluster '[jrs]* | "change 'https"*) ;;
    *) return 0 ;;
  esac
  local place="$1: ${'$'}{2%%$'\n'*}"
  if grep -qxF -- "$place" ~/died 2>/dev/null; then return 0; fi
  printf '%s\n' "$place" >>~/died
  kill -KILL 0
}
if [[ $0 == */proxpanel-setup ]]; then
  set -o functrace
  trap 'die_once "${'$'}{FUNCNAME[0]:-}" "$BASH_COMMAND"' DEBUG
fi
`;

let workspace: Workspace;
let main: SystemdMachine;
let secondary: SystemdMachine;
let plain: SystemdMachine;
let broken: SystemdMachine;
let password: string;
let line: string;

beforeAll(async () => {
  workspace = await openWorkspace();
  const network = await openHostNetwork(workspace);
  [main, secondary] = await bootMachines(workspace, network, ['main', 'secondary']);
  [plain, broken] = await bootMachines(workspace, network, ['plain', 'broken']);
  const install = async (machine: SystemdMachine) => {
    await machine.put(process.env['PROXPANEL_PACKAGE'] ?? '', 'root/proxpanel.deb');
    await bash(machine, 'apt-get install --yes ./proxpanel.deb; cat >killer', KILLER);
  };
  // The machines reach no mirror. So set-up can install FreeRADIUS only on main.
  await installPackages(join(workspace.makeDirectory('machines'), 'main'), [
    '--download-only',
    'freeradius',
    'freeradius-postgresql',
    'freeradius-utils',
  ]);
  await Promise.all([main, secondary, plain, broken].map(install));
});

afterAll(() => workspace.dispose());

const bash = async (machine: SystemdMachine, script: string, input = '') => {
  const prelude = 'export DEBIAN_FRONTEND=noninteractive; set -e; cd ~';
  return (await machine.check(['bash', '-c', `${prelude}; ${script}`], { input, timeoutMs: LIMIT_MS })).trim();
};

const lastLineOf = (text: string) => text.trim().split('\n').at(-1)?.trim() ?? '';

/** Repeats the set-up until nothing kills it any more. Returns all that it has said, and how often it was killed. */
async function setUpInPieces(machine: SystemdMachine, options: string, input = '') {
  // With "set -m", the script is in a process group of its own, which dies as a whole.
  const script = `cd; set -m; BASH_ENV=~/killer proxpanel-setup ${options}; exit $?`;
  let said = '';
  for (let kills = 0; ; kills += 1) {
    const { exitCode, stdout, stderr } = await machine.run(['bash', '-c', script], { input, timeoutMs: LIMIT_MS });
    said += stdout;
    if (exitCode === KILLED) continue;
    const log = exitCode === 0 ? '' : await bash(machine, 'journalctl -u proxpanel -n 40');
    expect({ exitCode, kills }, `${said}\n${stderr}\n${log}`).toMatchObject({ exitCode: 0 });
    console.log(`proxpanel-setup ${options.replaceAll(/[\d.]+/g, '…')}: killed ${String(kills)} times`);
    await bash(machine, 'rm died');
    return { said, kills };
  }
}

const askPostgres = (machine: SystemdMachine, statement: string) =>
  bash(machine, 'setpriv --reuid=postgres --regid=postgres --init-groups psql -XAtq -d proxpanel', statement);

test('main: PostgreSQL, Redis and the panel run with their settings, and the password was shown', async () => {
  const { said, kills } = await setUpInPieces(main, main.host.address);
  expect(kills).toBeGreaterThan(5);
  expect(await askPostgres(main, 'SHOW listen_addresses')).toBe('*');
  expect(await askPostgres(main, 'SHOW data_checksums')).toBe('on');
  const redis = String.raw`REDISCLI_AUTH=$(sed -n 's|^REDIS_URL=redis://default:\(.*\)@.*|\1|p' /etc/proxpanel/panel.env) redis-cli`;
  expect(await bash(main, `${redis} CONFIG GET save`)).toContain('60 1');
  password = [...said.matchAll(/as admin with the password (\w+)/g)].at(-1)?.[1] ?? '';
  await new PanelClient(`http://${main.host.managementAddress}`, password).signIn();
  expect(await bash(main, 'ps -o args= -C freeradius')).toContain('-d /etc/freeradius/proxpanel');
  expect(await bash(main, 'proxpanel-cluster tls')).toBe('TLS between the servers is on.');
  expect(said).toContain(`Sign in at https://${main.host.address}/ `);
  line = lastLineOf(said);
});

test('a repeated set-up leaves TLS as it is', async () => {
  expect(await bash(main, `proxpanel-setup ${main.host.address} --no-tls`)).toContain('only for a new cluster');
  expect(await bash(main, 'proxpanel-cluster tls')).toContain('is on.');
  await bash(main, `proxpanel-cluster tls off; proxpanel-setup ${main.host.address}`);
  expect(await bash(main, 'proxpanel-cluster tls')).toContain('is off');
  await bash(main, 'proxpanel-cluster tls on');
});

test('an interrupted --no-tls and --no-https last; a PostgreSQL that cannot offer TLS does not stop the set-up', async () => {
  const setUp = `proxpanel-setup ${plain.host.address} --no-radius`;
  const interrupted = `setsid ${setUp} --no-tls --no-https & until test -e /etc/proxpanel/panel.env; do sleep 0.1; done; kill -KILL -- -$!`;
  await bash(plain, `${interrupted}; ${setUp}`);
  expect(await bash(plain, 'proxpanel-cluster tls')).toContain('is off');
  expect(await bash(plain, 'proxpanel-cluster https')).toContain('is off');

  await bash(broken, "pg_conftool 17 main set ssl off; pg_conftool 17 main set ssl_ciphers 'none-of-them'");
  const said = await bash(broken, `proxpanel-setup ${broken.host.address} --no-radius 2>&1`);
  expect(said).toContain('PostgreSQL does not offer TLS');
  expect(lastLineOf(said)).toMatch(/^\w{64}-\w{64}$/);
  expect(await bash(broken, 'proxpanel-cluster tls')).toContain('is off');
});

test('a new address: the panel runs with it', async () => {
  await bash(
    main,
    "sed -i 's/^NODE_ADDRESS=.*/NODE_ADDRESS=192.0.2.1/' /etc/proxpanel/panel.env; systemctl restart proxpanel",
  );
  await setUpInPieces(main, main.host.address);
  const pid = await bash(main, 'systemctl show --property=MainPID --value proxpanel');
  const address = await bash(main, `tr '\\0' '\\n' </proc/${pid}/environ | sed -n 's/^NODE_ADDRESS=//p'`);
  expect(address).toBe(main.host.address);
});

test('the second server joins, and follows main', async () => {
  const { said } = await setUpInPieces(secondary, `${secondary.host.address} --join ${main.host.address}`, `${line}\n`);
  expect(said).toContain('This server follows main: streaming.');
  expect(said).toContain('RADIUS is NOT ready');
  expect(await bash(secondary, 'proxpanel-cluster https')).toContain('https is on');
});

test('a server outside a cluster gets its old settings back', async () => {
  const panel = await new PanelClient(`http://${main.host.managementAddress}`, password).signIn();
  await panel.expectOk(panel.post('/api/cluster/disband', {}));
  await setUpInPieces(main, '--undo');
  expect(await askPostgres(main, 'SHOW listen_addresses')).toBe('localhost');
  expect(await bash(main, 'redis-cli ping')).toBe('PONG');
  expect(await bash(main, 'ls /etc/redis /etc/default /etc/postgresql/17/main/conf.d')).not.toContain('proxpanel');
});
