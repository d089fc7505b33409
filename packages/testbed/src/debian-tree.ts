/** Files of a new Debian system, for containers of tests. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { runChecked } from './command.ts';

const cache = '/var/cache/proxpanel-testbed';
const limitMs = 600_000;
const outsideNetwork = process.env['PROXPANEL_OUTSIDE'];
/** The install tests run in a network of their own. This enters the machine's, for Debian's packages (packages/testbed/bootstrap.sh). */
export const outside: readonly [string, ...string[]] =
  outsideNetwork === undefined ? ['env'] : ['nsenter', `--net=${outsideNetwork}`, '--'];
/**
 * Makes the files in another directory first, so they are complete or missing. If two tests want the same ones, the second test
 * waits for the first one. Debian's small image for docker has neither documents nor lists of packages, and apt keeps nothing.
 */
const MAKE = `set -e
exec 9>"$1.lock"
flock 9
[ ! -e "$1" ] || exit 0
rm -rf "$1.new"
debootstrap --variant=minbase \${2:+"--include=$2"} "$4" "$1.new" >&2
rm -f "$1.new"/var/cache/apt/archives/*.deb
if [ "$3" = slim ]; then
  (cd "$1.new" && rm -rf usr/share/doc usr/share/info usr/share/locale usr/share/man var/cache/apt var/lib/apt/lists)
  cat >"$1.new/etc/apt/apt.conf.d/docker-clean" <<'SETTINGS'
DPkg::Post-Invoke { "rm -f /var/cache/apt/archives/*.deb || true"; };
Dir::Cache::pkgcache "";
Dir::Cache::srcpkgcache "";
SETTINGS
fi
mv "$1.new" "$1"`;

/**
 * Returns the directory with the files, which nobody may change. Makes it at the first call, and keeps it for the next run. So
 * another list of packages needs another name.
 */
export async function makeDebianTree(
  name: string,
  packages = '',
  { slim = false, suite = 'bookworm' } = {},
): Promise<string> {
  const directory = join(cache, name);
  await mkdir(cache, { recursive: true });
  const make = ['sh', '-c', MAKE, 'sh', directory, packages, slim ? 'slim' : '', suite];
  await runChecked([...outside, ...make], { timeoutMs: limitMs });
  return directory;
}

/**
 * Runs a command in the files of a machine, with access to Debian's servers, which the machine's own network lacks.
 *
 * @param directory the files of the machine, which may run meanwhile.
 */
export async function runOutside(directory: string, command: readonly string[]): Promise<void> {
  const enter = [...outside, 'env', 'DEBIAN_FRONTEND=noninteractive', 'chroot', directory];
  await runChecked([...enter, ...command], { timeoutMs: 300_000 });
}

/** Installs Debian's packages in the files of a machine. */
export function installPackages(directory: string, packages: readonly string[]): Promise<void> {
  return runOutside(directory, ['apt-get', 'install', '--yes', '--quiet=2', '--no-install-recommends', ...packages]);
}
