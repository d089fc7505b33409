/**
 * Writes files safely: after a crash or a power cut, a file has either its complete new content or its complete old content
 * (docs/architecture.md#nodejson). For this, the new content is written to a temporary file. Then this file is synced and
 * gets its final name, and the directory is synced.
 *
 * The usual library for this is not used, because it does not sync the directory and follows symbolic links.
 */
import { randomBytes } from 'node:crypto';
import { constants } from 'node:fs';
import { open, readdir, rename, rm, stat, type FileHandle } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { orNull } from './state-directory.ts';

/** If a temporary file is younger than this, its write may still be running. */
const LIVING_MS = 60_000;
const TEMPORARY = /^\.(.+)\.[0-9a-f]{12}\.new$/;

/**
 * Replaces the file `path` by a new file with this content and mode. With `owner`, the file gets this owner. Only root can
 * do that. If `path` is a symbolic link, the new file replaces the link. If this function fails, it throws the errors of
 * node:fs, and the old file stays unchanged.
 */
export async function writeFileAtomically(
  path: string,
  content: string | Uint8Array,
  mode: number,
  owner: { readonly uid: number; readonly gid: number } | null = null,
): Promise<void> {
  const directory = dirname(path);
  const temporary = join(directory, `.${basename(path)}.${randomBytes(6).toString('hex')}.new`);
  const { O_WRONLY, O_CREAT, O_EXCL, O_NOFOLLOW } = constants;
  try {
    const file = await open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW, mode);
    await usingFile(file, async () => {
      if (owner !== null) await file.chown(owner.uid, owner.gid);
      // The process's umask may have removed some permissions when the file was created. So set them again.
      await file.chmod(mode);
      await file.writeFile(content, 'utf8');
      await file.sync();
    });
    await rename(temporary, path);
  } catch (error) {
    await rm(temporary, { force: true });
    throw error;
  }
  await syncDirectory(directory);
}

/**
 * Renames a complete file from `from` to `to`. Syncs the file before and the directory after that. If `from` is a symbolic
 * link, this fails.
 */
export async function publishFile(from: string, to: string, mode: number): Promise<void> {
  const file = await open(from, constants.O_RDWR | constants.O_NOFOLLOW);
  await usingFile(file, async () => {
    await file.chmod(mode);
    await file.sync();
  });
  await rename(from, to);
  await syncDirectory(dirname(to));
}

/** Removes the temporary files of interrupted writes. With `name`, only those of this file. */
export async function removeLeftovers(directory: string, name?: string): Promise<void> {
  for (const entry of await readdir(directory)) {
    const original = TEMPORARY.exec(entry)?.[1];
    if (original === undefined || (name !== undefined && name !== original)) continue;
    const found = await orNull(stat(join(directory, entry)), 'ENOENT');
    if (found !== null && Date.now() - found.mtimeMs < LIVING_MS) continue;
    await rm(join(directory, entry), { force: true });
  }
}

/** Syncs a directory, so that the names in it survive a power cut. */
export async function syncDirectory(directory: string): Promise<void> {
  const handle = await open(directory, constants.O_RDONLY | constants.O_DIRECTORY);
  await usingFile(handle, () => handle.sync());
}

async function usingFile(file: FileHandle, work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } finally {
    await file.close();
  }
}
