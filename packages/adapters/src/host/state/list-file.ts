/** Keeps a list in a file of STATE_DIR, so that it survives a restart while the databases are away. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { NewerFormatFault, refuseNewerFormat } from '@proxpanel/contracts/stored-format';
import pLimit from 'p-limit';
import { removeLeftovers, writeFileAtomically } from './atomic-file.ts';
import { isFileError, openPrivateDirectory } from './state-directory.ts';

const FORMAT = 1;

export interface ListFile<Entry> {
  /** The file's content when the process started. */
  readonly found: readonly Entry[];
  /** Replaces the list. Faults: HOST_FAULT. */
  save(entries: readonly Entry[]): Promise<void>;
}

interface ListFileParts<Entry> {
  readonly stateDir: string;
  readonly log: LogPort;
  /** The file is STATE_DIR/<name>.json, and the list in it has the same name. */
  readonly name: string;
  readonly entry: z.ZodType<Entry>;
}

/**
 * Reads the file once. If the file cannot be understood, logs this and begins with an empty list. So use it only for entries
 * that the databases normally have, too.
 *
 * @throws Fault HOST_FAULT when the directory cannot be used, or a newer panel wrote the file.
 */
export async function openListFile<Entry>(parts: ListFileParts<Entry>): Promise<ListFile<Entry>> {
  const { stateDir, name } = parts;
  const path = join(stateDir, `${name}.json`);
  await openPrivateDirectory(stateDir);
  await removeLeftovers(stateDir, `${name}.json`);
  // One after another, so that an earlier state never overwrites a later one.
  const inOrder = pLimit(1);
  return {
    found: await read(path, parts),
    save: (entries) => inOrder(() => write(path, JSON.stringify({ format: FORMAT, [name]: entries }))),
  };
}

async function read<Entry>(path: string, { name, entry, log }: ListFileParts<Entry>): Promise<Entry[]> {
  try {
    const content: unknown = JSON.parse(await readFile(path, 'utf8'));
    refuseNewerFormat(path, content, FORMAT);
    return z.array(entry).parse(z.looseObject({ format: z.literal(FORMAT) }).parse(content)[name]);
  } catch (error) {
    if (error instanceof NewerFormatFault) throw error;
    if (!isFileError(error, 'ENOENT')) {
      log.error({ file: path, ...errorFields(error) }, 'reading a state file failed; treating it as empty');
    }
    return [];
  }
}

async function write(path: string, text: string): Promise<void> {
  try {
    await writeFileAtomically(path, `${text}\n`, 0o600);
  } catch (error) {
    throw new Fault('HOST_FAULT', `${path} cannot be written: ${messageOf(error)}.`, { cause: error });
  }
}
