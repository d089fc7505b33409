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
  /** Entries that go into a second list of the file, because a panel that cannot read them would drop the whole first one. */
  readonly apart?: { readonly name: string; readonly has: (entry: Entry) => boolean };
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
    save: (entries) => inOrder(() => write(path, JSON.stringify({ format: FORMAT, ...listsOf(entries, parts) }))),
  };
}

function listsOf<Entry>(entries: readonly Entry[], { name, apart }: ListFileParts<Entry>): object {
  return { [name]: [], ...Object.groupBy(entries, (entry) => (apart?.has(entry) === true ? apart.name : name)) };
}

async function read<Entry>(path: string, { name, entry, apart, log }: ListFileParts<Entry>): Promise<Entry[]> {
  try {
    const content: unknown = JSON.parse(await readFile(path, 'utf8'));
    refuseNewerFormat(path, content, FORMAT);
    const lists = z.looseObject({ format: z.literal(FORMAT) }).parse(content);
    const second = apart === undefined ? [] : (lists[apart.name] ?? []);
    return [lists[name], second].flatMap((list) => z.array(entry).parse(list));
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
