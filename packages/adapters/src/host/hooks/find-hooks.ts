/** Finds the hooks, and refuses those that anyone but root could have changed. */
import { access, constants, readdir, stat } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import type { Hook } from '@proxpanel/cluster/ports/hook-ports';
import { messageOf } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { orNull } from '../state/state-directory.ts';
import { findUnsafePath } from '../unsafe-path.ts';

const IGNORED =
  /^[.#]|^README|~$|\.(dpkg-\w+|ucf-\w+|bak|old|orig|rej|save(\.\d+)?|swp|tmp|disabled|conf|env|key|pem)$/;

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
