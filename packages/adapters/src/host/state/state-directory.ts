/**
 * Creates STATE_DIR and its sub-directories. Only the panel's user may read them, because node.json contains all secrets of
 * the cluster.
 */
import { chmod, mkdir, stat } from 'node:fs/promises';
import { Fault, messageOf } from '@proxpanel/contracts/fault';

/**
 * Creates the directory. If it exists, removes all rights of other users (mode 0700).
 *
 * @throws Fault HOST_FAULT with one sentence.
 */
export async function openPrivateDirectory(path: string): Promise<void> {
  try {
    await mkdir(path, { recursive: true, mode: 0o700 });
    const { mode } = await stat(path);
    if ((mode & 0o077) !== 0) await chmod(path, 0o700);
  } catch (error) {
    throw new Fault('HOST_FAULT', `The state directory ${path} cannot be used: ${messageOf(error)}.`, { cause: error });
  }
}

/** True for an error of node:fs with one of these codes. */
export function isFileError(error: unknown, ...codes: readonly string[]): boolean {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' && codes.includes(error.code);
}

/** Settles like `work`, but gives null for an error of node:fs with one of these codes. */
export async function orNull<Result>(work: Promise<Result>, ...codes: readonly string[]): Promise<Result | null> {
  try {
    return await work;
  } catch (error) {
    if (isFileError(error, ...codes)) return null;
    throw error;
  }
}
