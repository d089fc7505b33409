/**
 * Keeps space on the disk for files that must be written even when the disk is full (docs/safety.md#room).
 *
 * Simply deleting a reserve file would not help, because PostgreSQL would take the free space first. So the reserve consists
 * of files that are never deleted. To write new content, the panel writes it into one of these files. This file then
 * replaces the old one, and the old one becomes part of the reserve.
 */
import { constants } from 'node:fs';
import { chmod, link, lstat, open, rename, rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { errorFields } from '@proxpanel/contracts/defect';
import { syncDirectory, writeFileAtomically } from './atomic-file.ts';
import { isFileError, orNull } from './state-directory.ts';

/** If less than this is free, the panel creates no reserve, because other programs need the space more. */
const MIN_FREE_BYTES = 4 * 1_024 * 1_024;

export interface ReserveOptions {
  readonly directory: string;
  /** The files are `<name>-1`, `<name>-2` and so on. */
  readonly name: string;
  readonly fileBytes: number;
  readonly files: number;
  readonly log: LogPort;
}

export interface Reserve {
  /**
   * Like `writeFileAtomically`, but also works on a full disk while there are files in the reserve. A file from the reserve
   * has empty lines at its end. Make only one call at a time. Throws the errors of node:fs.
   */
  write(path: string, text: string, mode: number): Promise<void>;
  /** Creates the missing files of the reserve if there is space. Never rejects. */
  refill(): Promise<void>;
}

export function createReserve(options: ReserveOptions): Reserve {
  const { directory, fileBytes, files, log } = options;
  const names = Array.from({ length: files }, (_, index) => join(directory, `${options.name}-${String(index + 1)}`));
  let isWhole = false;

  async function refill(): Promise<void> {
    if (isWhole) return;
    try {
      const { bavail, bsize } = await statfs(directory);
      if (bavail * bsize < MIN_FREE_BYTES) return;
      for (const name of names) {
        // Write every byte. If only the file's length were set, the file would occupy no space on the disk. A reserve file
        // may also contain old secrets, if it was in use before. So such a file is written again, too.
        if (!(await isSpare(name, fileBytes)) || !(await isBlank(name)))
          await writeFileAtomically(name, '\n'.repeat(fileBytes), 0o600);
      }
      isWhole = true;
    } catch (error) {
      log.warn(errorFields(error), 'creating the disk space reserve failed');
    }
  }

  return {
    refill,
    async write(path, text, mode) {
      try {
        await writeFileAtomically(path, text, mode);
      } catch (error) {
        if (!isFileError(error, 'ENOSPC', 'EDQUOT') || Buffer.byteLength(text) > fileBytes) throw error;
        isWhole = false;
        const spare = await findSpare(names, fileBytes);
        if (spare === null) throw error;
        await overwrite(spare, text, fileBytes);
        await chmod(spare, mode);
        await saveOld(path, names, fileBytes);
        await rename(spare, path);
        await syncDirectory(directory);
        return;
      }
      await refill();
    },
  };
}

async function findSpare(names: readonly string[], fileBytes: number): Promise<string | null> {
  for (const name of names) if (await isSpare(name, fileBytes)) return name;
  return null;
}

/**
 * Returns true if this file of the reserve may be overwritten. After an interrupted write, its name may be a second name (a
 * hard link) of the file that is in use. In this case, removes only that name, and does not overwrite the file.
 */
async function isSpare(name: string, fileBytes: number): Promise<boolean> {
  const found = await orNull(lstat(name), 'ENOENT');
  if (found === null) return false;
  if (found.isFile() && found.nlink === 1 && found.size === fileBytes) return true;
  await rm(name, { force: true });
  return false;
}

async function isBlank(name: string): Promise<boolean> {
  const file = await open(name, constants.O_RDONLY | constants.O_NOFOLLOW);
  try {
    const { buffer } = await file.read(Buffer.alloc(1), 0, 1, 0);
    return buffer.toString() === '\n';
  } finally {
    await file.close();
  }
}

/** Writes the text, and fills the rest of the file with empty lines. So the file keeps its full size on the disk. */
async function overwrite(name: string, text: string, fileBytes: number): Promise<void> {
  const content = Buffer.alloc(fileBytes, '\n');
  content.write(text);
  const file = await open(name, constants.O_RDWR | constants.O_NOFOLLOW);
  try {
    await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
}

/** Puts the old file into the reserve, if it came from there, because the next write needs its space. */
async function saveOld(path: string, names: readonly string[], fileBytes: number): Promise<void> {
  const old = await orNull(lstat(path), 'ENOENT');
  if (old?.isFile() !== true || old.size !== fileBytes) return;
  for (const name of names) {
    try {
      return await link(path, name);
    } catch (error) {
      if (!isFileError(error, 'EEXIST')) throw error;
    }
  }
}
