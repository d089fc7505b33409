/**
 * Real Debian machines with systemd, for tests of the package. Each one is a container of systemd-nspawn on a virtual host. No
 * image is needed: debootstrap makes the files once, and each machine stores only what it changes.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { plainEnvironment, run, runChecked, type CommandResult, type RunOptions } from './command.ts';
import { startDaemon, type Daemon } from './daemon.ts';
import { makeDebianTree } from './debian-tree.ts';
import { makePerishableDisk } from './ha/perishable-disk.ts';
import type { Host, HostNetwork } from './hosts.ts';
import { startLxcfs, type Lxcfs } from './lxcfs.ts';
import { installUutils } from './uutils.ts';
import { waitFor } from './wait-for.ts';
import type { Workspace } from './workspace.ts';

/** What a server of a customer has before the package is installed. */
const PACKAGES = 'age,systemd,systemd-sysv,dbus,ca-certificates,curl,procps,iproute2,redis-server';
const RELEASES = {
  12: { suite: 'bookworm', packages: 'postgresql-15' },
  13: { suite: 'trixie', packages: 'postgresql-17,tzdata-legacy' },
} as const;

export interface MachineKind {
  /** Default: 13. */
  readonly debian?: keyof typeof RELEASES;
  readonly hasLxcfs?: boolean;
  /** Default: whether PROXPANEL_UUTILS is 1. */
  readonly hasUutils?: boolean;
  /** Gives /var, with all data and logs, a disk of this size. */
  readonly varMegabytes?: number;
}

/**
 * Starts a machine in a control group of its own. systemd ends a service by its control group, and all machines have services
 * with the same names. Also removes the empty groups of old runs.
 */
const IN_OWN_GROUP = `
for tree in /sys/fs/cgroup /sys/fs/cgroup/systemd /sys/fs/cgroup/unified; do
  [ -e "$tree/cgroup.procs" ] || continue
  find "$tree"/testbed-* -depth -type d -mmin +120 -exec rmdir {} + 2>/dev/null
  mkdir "$tree/testbed-$0" && echo $$ >"$tree/testbed-$0/cgroup.procs"
done
exec "$@"`;

/**
 * Copies the files if this file system cannot have layers. The workspace removes the mount at its end. Each machine has its own
 * name, as real ones do: a server without a display name is called like its host.
 */
const MAKE_FILES = `set -e
mkdir -p "$2" "$2.changes" "$2.work"
mount -t overlay -o "lowerdir=$1,upperdir=$2.changes,workdir=$2.work" overlay "$2" 2>/dev/null || cp -a "$1/." "$2"
printf '%s\\n' "$3" >"$2/etc/hostname"`;

export class SystemdMachine {
  readonly host: Host;
  readonly #directory: string;
  readonly #workspace: Workspace;
  #daemon: Daemon | undefined;
  readonly #hasLxcfs: boolean;
  #lxcfs: Lxcfs | undefined;
  #boots = 0;

  constructor(workspace: Workspace, host: Host, directory: string, hasLxcfs = false) {
    this.#hasLxcfs = hasLxcfs;
    this.host = host;
    this.#directory = directory;
    this.#workspace = workspace;
  }

  /** Boots the machine, which must be off. Its network stays up while it is off, so its ports refuse connections. */
  async powerOn(): Promise<void> {
    const { name, namespace } = this.host;
    const command = ['systemd-nspawn', '--quiet', `--directory=${this.#directory}`, `--machine=${namespace}`];
    const network = `--network-namespace-path=/run/netns/${namespace}`;
    const options = ['--register=no', '--keep-unit', '--console=read-only', network];
    this.#boots += 1;
    const group = `${namespace}-${String(this.#boots)}`;
    if (this.#hasLxcfs)
      this.#lxcfs ??= await startLxcfs(this.#workspace, `${this.#directory}.lxcfs-${String(this.#boots)}`);
    options.push(...(this.#lxcfs?.bootArguments ?? ['--boot']));
    this.#daemon = await startDaemon(['sh', '-c', IN_OWN_GROUP, group, ...command, ...options], {
      name: `machine ${name}`,
      workspace: this.#workspace,
      cwd: this.#workspace.directory,
      environment: plainEnvironment,
      logPath: `${this.#directory}.log`,
    });
    await this.waitUntilBooted();
  }

  /** Runs `poweroff` on the machine, and waits until it is off. */
  powerOff(): Promise<void> {
    return this.shutDown(['poweroff']);
  }

  /** Runs `reboot` on the machine, and waits until it has booted. */
  async reboot(): Promise<void> {
    // With --keep-unit, systemd-nspawn exits and leaves the next boot to its caller.
    await this.shutDown(['reboot']);
    await this.powerOn();
  }

  /** Runs a program as root on this machine. */
  async run(command: readonly string[], options: RunOptions = {}): Promise<CommandResult> {
    const leader = await this.#leader();
    const enter = ['nsenter', '--target', leader, '--mount', '--net', '--uts', '--pid', '--ipc', '--root', '--wd'];
    return run([...enter, '--', ...command], { environment: { ...plainEnvironment, HOME: '/root' }, ...options });
  }

  /** Like `run`, but returns the output, and an exit code other than 0 is an error with all output. */
  async check(command: readonly string[], options: RunOptions = {}): Promise<string> {
    const { exitCode, stdout, stderr } = await this.run(command, options);
    if (exitCode === 0) return stdout;
    throw new Error(`${command.join(' ')} ended with ${String(exitCode)} on ${this.host.name}:\n${stdout}\n${stderr}`);
  }

  /** Copies a file or a directory of this machine to `path` on the machine. */
  async put(file: string, path: string): Promise<void> {
    await runChecked(['cp', '--recursive', '--preserve=mode,links', file, join(this.#directory, path)]);
  }

  async waitUntilBooted(): Promise<void> {
    const state = async () => (await this.run(['systemctl', 'is-system-running'])).stdout.trim();
    await waitFor(state, {
      describe: `${this.host.name} to boot`,
      until: (word) => word === 'running' || word === 'degraded',
      intervalMs: 250,
    });
  }

  /** Kills all processes of the machine at once. Unlike a real power cut, this loses no writes to files. */
  async cutPower(): Promise<void> {
    process.kill(Number(await this.#leader()), 'SIGKILL');
    await waitFor(() => !this.isOn(), { describe: `${this.host.name} to be off` });
  }

  /** Its files in /proc cannot be read until the next boot. */
  async killLxcfs(): Promise<void> {
    await this.#lxcfs?.daemon.end('SIGKILL');
    this.#lxcfs = undefined;
  }

  isOn(): boolean {
    return this.#daemon?.isRunning() === true;
  }

  /** Runs a command that shuts the machine down, and waits until it is off. It stays off, also after `reboot`. */
  async shutDown(command: readonly string[]): Promise<void> {
    // The shutdown may kill the command, so its exit code says nothing.
    const { stderr } = await this.run(command);
    const describe = `${this.host.name} to shut down after ${command.join(' ')} ${stderr}`.trim();
    await waitFor(() => !this.isOn(), { describe, deadlineMs: 180_000 });
  }

  /** Returns the process id of the machine's init, which is the only child of systemd-nspawn. */
  async #leader(): Promise<string> {
    if (this.#daemon?.isRunning() !== true) throw new Error(`${this.host.name} is off`);
    const { pid } = this.#daemon.identity;
    const children = await readFile(`/proc/${String(pid)}/task/${String(pid)}/children`, 'utf8');
    const [leader] = children.trim().split(' ');
    if (leader === undefined || leader === '') throw new Error(`${this.host.name} does not run`);
    return leader;
  }
}

/** Boots a machine on this virtual host. Needs root, and access to Debian's packages at the first call. */
export async function bootMachine(
  workspace: Workspace,
  host: Host,
  {
    debian = 13,
    hasLxcfs = false,
    hasUutils = process.env['PROXPANEL_UUTILS'] === '1',
    varMegabytes,
  }: MachineKind = {},
): Promise<SystemdMachine> {
  const { suite, packages } = RELEASES[debian];
  const files = await makeDebianTree(`${suite}-2`, `${PACKAGES},${packages}`, { suite });
  const directory = join(workspace.makeDirectory('machines'), host.name);
  await runChecked(['sh', '-c', MAKE_FILES, 'sh', files, directory, host.name]);
  if (varMegabytes !== undefined) {
    const disk = await makePerishableDisk(workspace, `${host.name}-var`, varMegabytes);
    await runChecked([
      'sh',
      '-c',
      'cp -a "$1/." "$2" && mount --bind "$2" "$1"',
      'sh',
      join(directory, 'var'),
      disk.directory,
    ]);
  }
  if (hasUutils) await installUutils(directory);
  const machine = new SystemdMachine(workspace, host, directory, hasLxcfs);
  await machine.powerOn();
  return machine;
}

/** Boots two machines at the same time. */
export async function bootMachines(
  workspace: Workspace,
  network: HostNetwork,
  [first, second]: readonly [string, string],
  kind?: MachineKind,
): Promise<[SystemdMachine, SystemdMachine]> {
  const boot = async (name: string) => bootMachine(workspace, await network.addHost(name), kind);
  return Promise.all([boot(first), boot(second)]);
}
