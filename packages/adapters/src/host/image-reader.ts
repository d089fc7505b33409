/**
 * Reads images of UPLOADS_DIR. The name of each file contains a hash. A file is used only if its content has this hash.
 */
import { hash } from 'node:crypto';
import { lstat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Upload } from '@proxpanel/contracts/panel/uploads';
import { readPlainFile } from './state/plain-file.ts';
import { orNull } from './state/state-directory.ts';
import { imageName } from './upload-names.ts';

/**
 * A file whose hash was correct. `stamp` contains the file's inode and time. If the stamp changes, the reader checks the
 * hash again.
 */
interface Seen {
  readonly stamp: string;
  readonly bytes: Buffer | null;
}

export interface ImageReader {
  /**
   * Returns null when the file is missing or damaged. The bytes stay in memory, and later callers get the same copy. So many
   * slow downloads do not need more memory.
   */
  read(upload: Upload): Promise<Buffer | null>;
  /** Returns true when the file has the right hash. The hash is calculated only once for each file, and not at each call. */
  isWhole(upload: Upload): Promise<boolean>;
  forget(name: string): void;
}

export function createImageReader(directory: string): ImageReader {
  const seen = new Map<string, Seen>();
  const readAs = async (upload: Upload, keep: boolean): Promise<Buffer | null> => {
    const name = imageName(upload);
    const stamp = await stampOf(join(directory, name), upload.size_bytes);
    const before = seen.get(name);
    if (stamp !== null && before?.stamp === stamp && before.bytes !== null) return before.bytes;
    const bytes = stamp === null ? null : await readPlainFile(join(directory, name), upload.size_bytes);
    if (stamp === null || bytes === null || hash('sha256', bytes) !== upload.sha256) {
      seen.delete(name);
      return null;
    }
    seen.set(name, { stamp, bytes: keep ? bytes : null });
    return bytes;
  };
  return {
    read: (upload) => readAs(upload, true),
    async isWhole(upload) {
      const name = imageName(upload);
      const stamp = await stampOf(join(directory, name), upload.size_bytes);
      if (stamp !== null && seen.get(name)?.stamp === stamp) return true;
      return (await readAs(upload, false)) !== null;
    },
    forget: (name) => void seen.delete(name),
  };
}

/** Returns null for a file that does not exist. */
export async function sizeOfFile(path: string): Promise<number | null> {
  return (await orNull(lstat(path), 'ENOENT'))?.size ?? null;
}

/** Returns a text that changes when somebody replaces the file. null when the file is missing or has another size. */
async function stampOf(path: string, sizeBytes: number): Promise<string | null> {
  const found = await orNull(lstat(path), 'ENOENT');
  return found?.size === sizeBytes ? `${String(found.ino)} ${String(found.mtimeMs)}` : null;
}
