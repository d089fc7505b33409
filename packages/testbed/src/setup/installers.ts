/** apt and micromamba. Both write to standard error, because standard output belongs to the command. */
import { execa } from 'execa';
import { outside } from '../debian-tree.ts';
import { findPrograms } from './find-programs.ts';
import type { Requirement } from './requirements.ts';

/** Installs those of the requirements that it can get. A failure is printed and not thrown: another installer may succeed. */
export type Installer = (missing: readonly Requirement[]) => Promise<void>;

const INSTALL_LIMIT_MS = 15 * 60_000;

/**
 * Debian starts a newly installed service at once, but the testbed starts its own. policy-rc.d forbids that during the
 * installation. Services that already run are not stopped.
 */
const APT_INSTALL = `set -e
policy=/usr/sbin/policy-rc.d
if [ ! -e $policy ]; then
  trap 'rm -f $policy' EXIT
  trap 'exit 130' INT TERM HUP
  printf '#!/bin/sh\\nexit 101\\n' >$policy
  chmod 0755 $policy
fi
echo "Installing $*"
DEBIAN_FRONTEND=noninteractive apt-get install --quiet=2 --yes --no-install-recommends "$@"`;

/** If two processes want the same prefix, the second one waits. An interrupted first installation begins again. */
const CONDA_INSTALL = `set -e
umask 022
mkdir -p "\${2%/*}"
exec 9>"$2.lock"
flock 9
action=install
[ -e "$2/complete" ] || { rm -rf "$2" && action=create; }
echo "Installing $3 into $2"
"$1" $action --yes --quiet --prefix "$2" --override-channels --channel conda-forge "$3"
: >"$2/complete"`;

export const hasApt = (): boolean => findPrograms(['apt-get']).length > 0;

export const installWithApt: Installer = async (missing) => {
  if (process.getuid?.() !== 0 || !hasApt()) return;
  await runShell('apt-get update --quiet=2');
  const packages = (await Promise.all(missing.map(findAptPackage))).filter((name) => name !== undefined);
  if (packages.length > 0) await runShell(APT_INSTALL, ...new Set(packages));
};

export const installWithMicromamba: Installer = async (missing) => {
  // micromamba's own set-up defines a shell function and this variable, and may leave the PATH alone.
  const [micromamba = process.env['MAMBA_EXE']] = findPrograms(['micromamba']);
  if (micromamba === undefined) return;
  for (const { conda } of missing) {
    if (conda) await runShell(CONDA_INSTALL, micromamba, conda.prefix, conda.spec);
  }
};

/** Returns the first of the requirement's packages that this system's lists offer. */
export async function findAptPackage({ apt }: Requirement): Promise<string | undefined> {
  const { stdout } = await execa('apt-cache', ['madison', ...apt], { reject: false, timeout: 60_000 });
  const offered = stdout.split('\n').map((line) => line.split('|')[0]?.trim());
  return apt.find((name) => offered.includes(name));
}

async function runShell(script: string, ...args: string[]): Promise<void> {
  // The install tests run in a network namespace without access to the internet.
  const [file = '', ...rest] = [...outside, 'sh', '-c', script, 'sh', ...args];
  await execa(file, rest, { stdio: ['ignore', 2, 2], reject: false, timeout: INSTALL_LIMIT_MS });
}
