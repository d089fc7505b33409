/** A file system that can lose its unsynced data, as in a power cut, or hang. It needs root, loop devices and ext4. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readlinkSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { plainEnvironment, run, runChecked } from '../command.ts';
import { isSystemError, TestbedError } from '../errors.ts';
import { listProcesses } from '../processes.ts';
import { waitFor } from '../wait-for.ts';
import type { Workspace } from '../workspace.ts';

/**
 * Perl program that stops the file system at once, without writing its journal (EXT4_IOC_SHUTDOWN). Data that is only in
 * memory never reaches the disk.
 */
const SHUT_DOWN =
  'open my $disk, "<", $ARGV[0] or die $!; my $how = pack("L", 2); ioctl $disk, 0x8004587d, $how or die $!';

/**
 * Freezes $DISK until standard input closes, so also a killed test thaws it. Without the check for a mount point, it could freeze
 * the machine's own disk. The path is no argument, because the reaper kills by arguments.
 */
const FREEZE =
  'mountpoint -q "$DISK" && fsfreeze --freeze "$DISK" && { echo; read -r _; fsfreeze --unfreeze "$DISK"; }';

/** The disk of one directory in a workspace. It is removed together with the workspace. */
export class PowerLossDisk {
  readonly directory: string;
  readonly #imagePath: string;

  constructor(directory: string, imagePath: string) {
    this.directory = directory;
    this.#imagePath = imagePath;
  }

  /** Simulates a power cut: unsynced data is lost, and all further writes fail. */
  async losePower(): Promise<void> {
    await runChecked(['perl', '-e', SHUT_DOWN, this.directory]);
  }

  /** Makes the file system read-only, as ext4 does after an error. */
  async turnReadOnly(): Promise<void> {
    await runChecked(['mount', '-o', 'remount,abort', this.directory]);
  }

  /** Makes every write hang while `work` runs. */
  async whileFrozen(work: () => Promise<void>): Promise<void> {
    const env = { ...plainEnvironment, DISK: this.directory };
    const holder = spawn('sh', ['-c', `trap '' PIPE; ${FREEZE}`], { cwd: '/', env, detached: true });
    const ended = once(holder, 'exit');
    try {
      await Promise.race([once(holder.stdout, 'data'), ended]);
      if (holder.exitCode !== null) throw new TestbedError('COMMAND_FAILED', `${this.directory} cannot be frozen.`);
      await work();
    } finally {
      holder.stdin.destroy();
      await ended;
    }
  }

  /** Syncs all data to the disk. */
  async syncAll(): Promise<void> {
    await runChecked(['sync', '--file-system', this.directory]);
  }

  /**
   * Fills the disk completely, including the space that is reserved for root. Returns the file to delete to get space again.
   */
  async fillUp(): Promise<string> {
    const path = join(this.directory, 'filler');
    // Sync first, so that data in memory gets its place on the disk. Then fill the rest with smaller and smaller blocks.
    const script = `sync -f .; for size in 1M 4k 1k; do dd if=/dev/zero bs=$size 2>/dev/null >>filler; sync -f .; done; ! head -c 4096 /dev/zero 2>/dev/null >>filler`;
    await waitFor(async () => (await run(['sh', '-c', script], { cwd: this.directory })).exitCode === 0, {
      describe: `${this.directory} to be full`,
    });
    return path;
  }

  /** Mounts the disk again after `losePower`. All processes that used it must have ended. */
  async restore(): Promise<void> {
    await waitFor(
      async () => {
        const holders = holdersOf(this.directory);
        for (const pid of holders) await run(['nsenter', `--target=${pid}`, '--mount', 'umount', this.directory]);
        return holders.length === 0;
      },
      { describe: `${this.directory} to be unmounted everywhere` },
    );
    await this.mount();
  }

  async mount(): Promise<void> {
    await runChecked(['mount', '-o', 'loop,noatime', this.#imagePath, this.directory]);
  }
}

/** Creates an empty disk for a server. Call it before the server with this name is added. The image file is sparse. */
export async function makePerishableDisk(
  workspace: Workspace,
  name: string,
  megabytes = 4_096,
): Promise<PowerLossDisk> {
  const imagePath = join(workspace.makeDirectory('disks'), `${name}.ext4`);
  const directory = join(workspace.directory, name);
  await mkdir(directory);
  await runChecked(['truncate', `--size=${megabytes}M`, imagePath]);
  await runChecked(['mkfs.ext4', '-q', '-E', 'lazy_itable_init=1', imagePath]);
  const disk = new PowerLossDisk(directory, imagePath);
  await disk.mount();
  return disk;
}

/**
 * Returns one process for each mount namespace in which the directory is mounted. `ip netns exec` gives each service its own
 * copy of all mounts. To mount the disk again, it must first be unmounted in all these namespaces.
 */
function holdersOf(directory: string): number[] {
  const holders = new Map<string, number>();
  for (const { pid } of listProcesses()) {
    try {
      const isMounted = readFileSync(`/proc/${pid}/mountinfo`, 'utf8').includes(` ${directory} `);
      if (isMounted) holders.set(readlinkSync(`/proc/${pid}/ns/mnt`), pid);
    } catch (error) {
      // The process has ended, or belongs to another user. So it is not a service of the virtual hosts.
      if (!isSystemError(error, 'ENOENT', 'ESRCH', 'EINVAL', 'EACCES', 'EPERM')) throw error;
    }
  }
  return [...holders.values()];
}
