import { lstat, readlink, realpath } from 'node:fs/promises';
import { dirname, isAbsolute } from 'node:path';

const WRITABLE_BY_OTHERS = 0o022;
const STICKY = 0o1000;

/**
 * Returns the first step on the way to the file, also behind links, that anyone but root could change; null if there is none.
 * `depth` counts the steps up from the file.
 */
export async function findUnsafePath(path: string, depth = 0): Promise<string | null> {
  const parent = dirname(path);
  const above = parent === path ? null : await findUnsafePath(parent, depth + 1);
  if (above !== null) return above;
  const found = await lstat(path);
  if (found.uid !== 0) return path;
  if (found.isSymbolicLink()) {
    const target = await readlink(path);
    return findUnsafePath(isAbsolute(target) ? target : `${await realpath(parent)}/${target}`, depth);
  }
  // Nobody can replace root's subdirectory in a sticky directory.
  const isProtected = depth > 1 && (found.mode & STICKY) !== 0;
  return (found.mode & WRITABLE_BY_OTHERS) === 0 || isProtected ? null : path;
}
