/** A cluster of booted machines with the Debian package, set up by the commands of the manual. */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { runChecked } from '../command.ts';
import { installPackages } from '../debian-tree.ts';
import type { HostNetwork } from '../hosts.ts';
import { PanelClient } from '../panel-client.ts';
import { bootMachine, bootMachines, type MachineKind, type SystemdMachine } from '../systemd-machine.ts';
import type { Workspace } from '../workspace.ts';
import { WRITER_DEFAULTS, WRITER_ROLE, WRITER_TABLE } from './ha-cluster.ts';
import { spawnWriters, type Writers } from './writers.ts';

const LIMIT = { timeoutMs: 240_000 };
const PSQL = '/usr/lib/postgresql/15/bin/psql';
const RADIUS_DOWNLOAD = ['--download-only', 'freeradius', 'freeradius-postgresql', 'freeradius-utils'];

export interface Member {
  machine: SystemdMachine;
  panel: PanelClient;
}

function sql(machine: SystemdMachine, statement: string): Promise<string> {
  return machine.check(['runuser', '-u', 'postgres', '--', 'psql', '-XAtq', '-d', 'proxpanel', '-c', statement]);
}

async function buildPackage(workspace: Workspace): Promise<string> {
  const script = join(import.meta.dirname, '../../../../packaging/debian/build.sh');
  const environment = { ...process.env, COMPRESSION: 'zstd' };
  const { stdout } = await runChecked(['sh', script, workspace.makeDirectory('package')], { ...LIMIT, environment });
  return stdout.trim();
}

export interface PairKind extends MachineKind {
  readonly hasRadius?: boolean;
  /** Default: `PROXPANEL_PACKAGE`, or a new build. */
  readonly packageFile?: string | undefined;
  /** Runs on each machine before the package is installed. */
  readonly prepare?: (machine: SystemdMachine) => Promise<unknown>;
}

/** Installs the package on two machines, and joins them. The first is main. */
export async function installPair(
  workspace: Workspace,
  network: HostNetwork,
  { hasRadius = false, packageFile, prepare, ...kind }: PairKind = {},
): Promise<[Member, Member]> {
  const file = packageFile ?? process.env['PROXPANEL_PACKAGE'] ?? (await buildPackage(workspace));
  const machines = await bootMachines(workspace, network, ['first', 'second'], kind);
  const install = `DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends /opt/proxpanel.deb &&
    sed -i '1i host proxpanel ${WRITER_ROLE} all trust' /etc/postgresql/*/main/pg_hba.conf`;
  await Promise.all(
    machines.map(async (machine) => {
      await prepare?.(machine);
      if (hasRadius)
        await installPackages(join(workspace.makeDirectory('machines'), machine.host.name), RADIUS_DOWNLOAD);
      await machine.put(file, 'opt/proxpanel.deb');
      await machine.check(['sh', '-c', install], LIMIT);
    }),
  );
  const [first, second] = machines;
  const setup = ({ host }: SystemdMachine): string[] => [
    'proxpanel-setup',
    host.address,
    ...(hasRadius ? [] : ['--no-radius']),
  ];
  const said = await first.check(setup(first), LIMIT);
  const input = `${said.trim().split('\n').at(-1)?.trim() ?? ''}\n`;
  await second.check([...setup(second), '--join', first.host.address], { ...LIMIT, input });
  await sql(
    first,
    `CREATE ROLE ${WRITER_ROLE} LOGIN; GRANT CONNECT ON DATABASE proxpanel TO ${WRITER_ROLE};
     CREATE SCHEMA bench AUTHORIZATION ${WRITER_ROLE} CREATE TABLE ${WRITER_TABLE} (id text PRIMARY KEY)`,
  );
  const password = /as admin with the password (\w+)/.exec(said)?.[1] ?? '';
  const signIn = async (machine: SystemdMachine): Promise<Member> => ({
    machine,
    panel: await new PanelClient(`http://${machine.host.managementAddress}`, password).signIn(),
  });
  return Promise.all([signIn(first), signIn(second)]);
}

/** Boots a third machine, makes it the arbiter, and gives each server its token. */
export async function addArbiter(
  workspace: Workspace,
  network: HostNetwork,
  [{ machine: main }, { machine: secondary }]: readonly [Member, Member],
  kind?: MachineKind,
): Promise<SystemdMachine> {
  const arbiter = await bootMachine(workspace, await network.addHost('arbiter'), kind);
  const files = workspace.makeDirectory('machines');
  await installPackages(join(files, 'arbiter'), ['--download-only', 'etcd-server', 'etcd-client', 'openssl']);
  await arbiter.put(join(files, main.host.name, 'usr/sbin/proxpanel-arbiter'), 'opt');
  const setUp = ['bash', '/opt/proxpanel-arbiter', arbiter.host.address, main.host.name, secondary.host.name];
  const tokens = (await arbiter.check(setUp, LIMIT)).split('\n');
  for (const machine of [secondary, main]) {
    const input = tokens.find((line) => line.startsWith(`${machine.host.name}: `)) ?? '';
    await machine.check(['proxpanel-setup', '--arbiter'], { ...LIMIT, input });
  }
  return arbiter;
}

/** Strikes both machines `gapMs` apart, as a UPS does. The gap is part of the fault, and waits for no state. */
export async function stagger(
  [earlier, later]: readonly [Member, Member],
  gapMs: number,
  act: (member: Member) => Promise<void>,
): Promise<void> {
  await Promise.all([act(earlier), delay(gapMs).then(() => act(later))]);
}

/** Starts one client, whose libpq finds main among these machines. Each client needs its own prefix. */
export function startWriter(workspace: Workspace, members: readonly Member[], prefix = 'w'): Writers {
  const targets = members.map(({ machine: { host } }) => ({ name: host.name, host: host.address, port: 5432 }));
  return spawnWriters({ workspace, psql: PSQL, config: { ...WRITER_DEFAULTS, targets, clients: 1, prefix } });
}

export async function readWrittenIds(machine: SystemdMachine): Promise<Set<string>> {
  return new Set((await sql(machine, `SELECT id FROM ${WRITER_TABLE}`)).split('\n'));
}
