/** Reads files in directories where another program may have put something else under the same name. */
import { constants } from 'node:fs';
import { open } from 'node:fs/promises';
import { orNull } from './state-directory.ts';

/**
 * Returns the content of a file. Returns null if the file is missing, is larger than `limitBytes`, or is no normal file: a link
 * could lead to node.json. A reader of a pipe would wait for ever, and each waiting reader takes one of Node's few threads.
 */
export async function readPlainFile(path: string, limitBytes: number): Promise<Buffer | null> {
  const flags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
  // ENXIO: a socket.
  const file = await orNull(open(path, flags), 'ENOENT', 'ELOOP', 'ENXIO');
  if (file === null) return null;
  try {
    const found = await file.stat();
    return found.isFile() && found.size <= limitBytes ? await file.readFile() : null;
  } finally {
    await file.close();
  }
}
