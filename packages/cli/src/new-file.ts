/** Creates the file that an admin has named. Its content is secret. */
import { constants } from 'node:fs';
import { open, rm, type FileHandle } from 'node:fs/promises';
import { Fault, messageOf } from '@proxpanel/contracts/fault';

/**
 * Creates a file that only this account can read. Call it before the process gives up its rights as root: `work` can write
 * to the open file afterwards. Never replaces a file, and never follows a link. If `work` fails, the file is removed, or at
 * least emptied.
 *
 * @throws Fault HOST_FAULT; and the faults of `work`.
 */
export async function withNewFile<Result>(path: string, work: (file: FileHandle) => Promise<Result>): Promise<Result> {
  const { O_WRONLY, O_CREAT, O_EXCL, O_NOFOLLOW } = constants;
  let file: FileHandle;
  try {
    file = await open(path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW, 0o600);
  } catch (error) {
    throw new Fault('HOST_FAULT', `${path} cannot be created: ${messageOf(error)}.`, { cause: error });
  }
  try {
    const result = await work(file);
    await file.sync();
    return result;
  } catch (error) {
    await file.truncate();
    // The process may no longer have the right to remove the file.
    await rm(path, { force: true }).catch(() => undefined);
    throw error;
  } finally {
    await file.close();
  }
}
