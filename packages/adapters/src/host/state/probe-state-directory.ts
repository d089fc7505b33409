/** Finds out whether a promotion could write node.json and its own record (docs/verdict.md#readiness). */
import { access, constants, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/** Linux's flag for a file without a name, so that nothing is left behind. Node.js has no constant for it. */
const O_TMPFILE = 0o20_000_000 | constants.O_DIRECTORY;

/** Throws the errors of node:fs. */
export async function probeStateDirectory(stateDir: string): Promise<'writable'> {
  for (const directory of [stateDir, join(stateDir, 'operations')]) {
    try {
      await writeFile(directory, 'probe', { flag: O_TMPFILE | constants.O_WRONLY, mode: 0o600 });
    } catch (error) {
      // Some file systems have no such files.
      if (!['ENOTSUP', 'EISDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
      await access(directory, constants.W_OK);
    }
  }
  return 'writable';
}
