/** What apt installs with the package and with os-update, on Debian 13 with PostgreSQL 15 and 17 on offer. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackages, runOutside } from '@proxpanel/testbed/debian-tree';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { bootMachines, type SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { withHigherVersion } from '../support/packages.ts';

const PACKAGE = 'root/proxpanel_1_amd64.deb';
const PRELUDE =
  'set -e; cd ~; export DEBIAN_FRONTEND=noninteractive; apt-get() { command apt-get --yes --no-install-recommends "$@"; }';
/** Debian 12's packages stand in for those of apt.postgresql.org. */
const OFFER_15 = 'sed s/trixie/bookworm/ /etc/apt/sources.list >/etc/apt/sources.list.d/15.list && apt-get update';
/** `offer NAME VERSION [FIELD]` adds a package to a local repository. One that is named like a kernel has its file in /boot. */
const OFFER = String.raw`offer() {
  local tree=$(mktemp -d) file=$1_$2.deb
  mkdir -p $tree/{DEBIAN,boot,opt} /srv/offered; touch $tree/opt/$1; chmod 0755 $tree
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: test\nDescription: test\n%s\n' "$1" "$2" "$3" | grep . >$tree/DEBIAN/control
  if [[ $1 == linux-image-[0-9]* ]]; then touch -d 2020-01-01 $tree/boot/vmlinuz-$(cut -d- -f3- <<<$1); fi
  (cd /srv/offered; dpkg-deb --build $tree $file
   { dpkg-deb --field $file; printf 'Filename: ./%s\nSize: %s\nSHA256: %.64s\n\n' $file $(stat -c %s $file) "$(sha256sum $file)"; } >>Packages)
}`;

let workspace: Workspace;
let main: SystemdMachine;
let replacement: SystemdMachine;
const built = process.env['PROXPANEL_PACKAGE'] ?? '';

async function bash(machine: SystemdMachine, block: string, input = ''): Promise<string> {
  const script = block
    .replaceAll('203.0.113.10', main.host.address)
    .replaceAll('203.0.113.11', replacement.host.address);
  return (await machine.check(['bash', '-c', `${PRELUDE}\n${script}`], { input, timeoutMs: 240_000 })).trim();
}

const majorsOn = (machine: SystemdMachine): Promise<string> =>
  bash(machine, 'ls /usr/lib/postgresql/*/bin/postgres | cut -d/ -f5');

beforeAll(async () => {
  workspace = await openWorkspace();
  [main, replacement] = await bootMachines(workspace, await openHostNetwork(workspace), ['main', 'replacement']);
  const prepare = async (machine: SystemdMachine): Promise<void> => {
    const files = join(workspace.makeDirectory('machines'), machine.host.name);
    await runOutside(files, ['sh', '-c', OFFER_15]);
    await installPackages(files, ['--download-only', '--reinstall', 'postgresql-15', 'postgresql-17']);
    await bash(machine, 'pg_dropcluster --stop 17 main; apt-get purge postgresql-17');
    await machine.put(built, PACKAGE);
  };
  await Promise.all([main, replacement].map(prepare));
}, 900_000);

afterAll(() => workspace.dispose());

test('a new server gets PostgreSQL 17, or only the version that the admin names', async () => {
  await bash(replacement, 'apt-get install ./proxpanel_*_amd64.deb');
  expect(await majorsOn(replacement)).toBe('17');
  await bash(main, blockNamed('install-with-postgresql'));
  expect(await majorsOn(main)).toBe('15');
});

test('an update of the panel adds no second version of PostgreSQL', async () => {
  const newer = await withHigherVersion(built, join(workspace.makeDirectory('package'), 'newer'));
  for (const machine of [main, replacement]) await machine.put(newer, 'root/newer.deb');
  await bash(main, 'proxpanel-setup 203.0.113.10 --no-radius');
  expect(await bash(main, 'proxpanel-cluster update --in-place newer.deb')).toContain('Setting up proxpanel');
  expect(await majorsOn(main)).toBe('15');
});

test("a join with the wrong PostgreSQL names the cause and the manual's steps, which work", async () => {
  const token = `${await bash(main, 'set -o pipefail; proxpanel-setup 203.0.113.10 | tail -1')}\n`;
  await expect(
    bash(replacement, 'proxpanel-setup 203.0.113.11 --join 203.0.113.10 --no-radius', token),
  ).rejects.toThrow(/Main runs PostgreSQL 15, this server 17\..*docs\/updating\.md#a-replacement-server/s);
  await bash(replacement, blockNamed('install-with-postgresql'));
  const exchanged = blockNamed('postgresql-join-again').replaceAll(/\b1[57]\b/g, (major) =>
    major === '15' ? '17' : '15',
  );
  expect(await bash(replacement, exchanged, token)).toContain('This server follows main: streaming.');
  await bash(replacement, 'proxpanel-cluster update --in-place newer.deb');
  await waitFor(() => bash(replacement, 'proxpanel-cluster status'), {
    describe: 'a good verdict',
    intervalMs: 1_000,
    deadlineMs: 120_000,
  });
});

test('os-update installs a new kernel, removes no package, and adds no version of PostgreSQL', async () => {
  await bash(
    main,
    `${OFFER}
     offer linux-image-amd64 1; offer grows 1; offer in-the-way 1; offer postgresql 1 'Depends: postgresql-15'
     rm /etc/apt/sources.list /etc/apt/sources.list.d/15.list
     echo 'deb [trusted=yes] file:/srv/offered ./' >/etc/apt/sources.list
     apt-get update; apt-get install linux-image-amd64 grows in-the-way postgresql`,
  );
  expect(await bash(main, 'proxpanel-cluster os-update --in-place')).not.toContain('restart of this machine');
  await bash(
    main,
    `${OFFER}
     offer linux-image-amd64 2 'Depends: linux-image-2-amd64'; offer linux-image-2-amd64 2 'Recommends: extra'; offer extra 1
     offer grows 2 'Conflicts: in-the-way'; offer postgresql 2 'Depends: postgresql-18'; offer postgresql-18 1`,
  );
  const installed = async (): Promise<string[]> =>
    (await bash(main, "dpkg --list | awk '{ print $1, $2, $3 }'")).split('\n');
  const before = await installed();
  expect(await bash(main, 'proxpanel-cluster os-update --in-place')).toContain('restart of this machine');
  const after = await installed();
  expect(after.filter((line) => !before.includes(line))).toEqual([
    'ii linux-image-2-amd64 2',
    'ii linux-image-amd64 2',
  ]);
  expect(before.filter((line) => !after.includes(line))).toEqual(['ii linux-image-amd64 1']);
});
