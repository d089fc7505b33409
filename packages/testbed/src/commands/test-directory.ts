import { chmod, mkdtemp, readFile, rm, statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run, runChecked } from '../command.ts';
import { findPrograms } from '../setup/find-programs.ts';

const MEMORY_DISK = '/dev/shm';
/** Several times what two clusters need with their WAL. */
const MIN_FREE_BYTES = 8 * 2 ** 30;

/** The type number of ext2, ext3 and ext4 in statfs(2). */
const EXT_FILE_SYSTEM = 0xef53;

interface TestDirectory {
  path: string;
  remove(): Promise<void>;
}

/**
 * Creates the temporary directory of a test run. It is in memory if there is enough of it and TMPDIR names no other place: the
 * tests copy and sync thousands of small files. Tests of full disks and power cuts mount a file system of their own.
 *
 * @param mayBeBelowDev if false, the directory is a mount of its own, which only root can make.
 */
export async function makeTestDirectory({ mayBeBelowDev }: { mayBeBelowDev: boolean }): Promise<TestDirectory> {
  const isInMemory = process.env['TMPDIR'] === undefined && (await canUseMemoryDisk());
  const path = await mkdtemp(join(isInMemory && mayBeBelowDev ? MEMORY_DISK : tmpdir(), 'pxt-'));
  const isMounted = isInMemory && !mayBeBelowDev && (await mountMemory(path));
  await chmod(path, 0o755);
  await spreadDirectories(path);
  return {
    path,
    async remove() {
      if (isMounted) await runChecked(['umount', '--lazy', path]);
      await rm(path, { recursive: true, force: true });
    },
  };
}

/** Returns whether it worked. The default size, half of the memory, may be less than the tests need. */
async function mountMemory(path: string): Promise<boolean> {
  const size = `size=${String(process.availableMemory())}`;
  return (await run(['mount', '-t', 'tmpfs', '-o', size, 'proxpanel-test', path])).exitCode === 0;
}

async function canUseMemoryDisk(): Promise<boolean> {
  const mount = (await readFile('/proc/mounts', 'utf8'))
    .split('\n')
    .findLast((line) => line.includes(` ${MEMORY_DISK} tmpfs rw`));
  // Tests run programs that they have written.
  if (mount === undefined || mount.includes('noexec')) return false;
  const { bavail, bsize } = await statfs(MEMORY_DISK);
  return Math.min(bavail * bsize, process.availableMemory()) >= MIN_FREE_BYTES;
}

/**
 * Tells ext4 to put each new subdirectory into another part of the disk (attribute `T` of chattr(1)). Other file systems do
 * not need this.
 *
 * A test run creates and deletes about a hundred thousand files, a thousand for each copy of a PostgreSQL. An inode is
 * ext4's entry for a file. Without a journal, ext4 does not use the inode of a deleted file again for some minutes
 * (`recently_deleted` in fs/ext4/ialloc.c). For each new file, ext4 checks all such inodes in the same part of the disk.
 * Measured: 20 copies took 8 to 18 s in one part, and 1.5 to 4 s in several parts.
 */
async function spreadDirectories(directory: string): Promise<void> {
  if ((await statfs(directory)).type !== EXT_FILE_SYSTEM || findPrograms(['chattr']).length === 0) return;
  await run(['chattr', '+T', directory]);
}
