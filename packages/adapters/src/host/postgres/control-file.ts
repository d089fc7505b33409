/**
 * Reads PostgreSQL's control file directly. During a role change, the panel reads this file while no client can write.
 * The program pg_controldata would need more time than everything else that the panel reads then.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isWhole, latestCheckpointOf } from '../../postgres/formats/control-file.ts';

/**
 * Returns the LSN at which the record of the latest checkpoint begins, if PostgreSQL was shut down cleanly. Returns null if
 * it was not, or if the file cannot be read or has another layout.
 */
export async function readLatestCheckpoint(dataDirectory: string): Promise<bigint | null> {
  const control = await readControlFile(dataDirectory);
  return control === null ? null : latestCheckpointOf(control);
}

/** Returns the whole file; null when it cannot be read, or is not as expected. */
export async function readControlFile(dataDirectory: string): Promise<Buffer | null> {
  // The reason does not matter here. For the checkpoint, the panel runs pg_controldata next, and this program reports the
  // reason.
  const control = await readFile(join(dataDirectory, 'global/pg_control')).catch(() => null);
  return control !== null && isWhole(control) ? control : null;
}
