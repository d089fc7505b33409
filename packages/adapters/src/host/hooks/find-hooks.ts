/** Finds the hooks, and refuses those that anyone but root could have changed. */
import { access, constants, lstat, readdir, readlink, realpath, stat } from 'node:fs/promises';
import { dirname, isAbsolute, join } from 'node:path';
import type { Hook } from '@proxpanel/cluster/ports/hook-ports';
import { messageOf } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { orNull } from '../state/state-directory.ts';

const IGNORED =
  /^[.#]|^README|~$|\.(dpkg-\w+|ucf-\w+|bak|old|orig|rej|save(\.\d+)?|swp|tmp|disabled|conf|env|key|pem)$/;
const WRITABLE_BY_OTHERS = 0o022;
const STICKY = 0o1000;

export async function findHooks(directory: string): Promise<Hook[]> {
  try {
    const entries = (await orNull(readdir(directory, { withFileTypes: true }), 'ENOENT')) ?? [];
    const names = entries.filter((entry) => !entry.isDirectory() && !IGNORED.test(entry.name)).map(({ name }) => name);
    return await Promise.all(names.sort().map((name) => inspectHook(directory, name)));
  } catch (error) {
    return [refused(directory, cannotStart(directory, error))];
  }
}

export async function inspectHook(directory: string, name: string): Promise<Hook> {
  const file = isAbsolute(name) ? name : join(directory, name);
  try {
    // First, because it fails on a loop of links.
    const { ctimeMs } = await stat(file);
    const path = await findUnsafePath(file);
    if (path !== null) {
      return refused(name, say('The hook "{name}" is refused: only root may own and write {path}.', { name, path }));
    }
    if ((await orNull(access(file, constants.X_OK), 'EACCES')) === null) {
      return refused(name, say('The hook "{name}" is not executable for the user of the panel.', { name }));
    }
    return { name, version: String(ctimeMs), refusal: null };
  } catch (error) {
    return refused(name, cannotStart(name, error));
  }
}

export function cannotStart(name: string, error: unknown): Sentence {
  return say('The hook "{name}" cannot be started: {reason}', { name, reason: messageOf(error) });
}

function refused(name: string, refusal: Sentence): Hook {
  return { name, version: refusal.sentence, refusal };
}

/** Checks every step to the file, also behind links. `depth` counts the steps up from it. */
async function findUnsafePath(path: string, depth = 0): Promise<string | null> {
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
