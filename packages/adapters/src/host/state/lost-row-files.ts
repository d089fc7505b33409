/**
 * Keeps lists of rows in STATE_DIR/lost-rows (docs/failover.md#rows-of-the-old-main). `<id>.rows` has one row in each line, and
 * `<id>.json` the list's head. The head is written last, so a list without it is not complete and does not count.
 */
import { createReadStream } from 'node:fs';
import { appendFile, open, readdir, rm, stat, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { lostRowListSchema, storedRowSchema, type StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import type { LostRowFilesPort } from '@proxpanel/cluster/ports/lost-row-ports';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { writeFileAtomically } from './atomic-file.ts';
import { isFileError, openPrivateDirectory, orNull } from './state-directory.ts';
import { readRecordFiles } from './record-files.ts';

const KEPT = 20;
/** All rows together. The oldest lists leave first. */
const KEPT_BYTES = 1_000_000_000;
/** The rows of one list. */
const LONGEST_BYTES = 500_000_000;
/** node.json is on the same disk, and it must always have space. */
const FREE_BYTES = 200_000_000;
/** A list grows every few seconds while it is made. */
const ABANDONED_AFTER_MS = 600_000;
/** A reader works on a batch without a break, and one row may have 200 kB. */
const ROWS_AT_ONCE = 200;
const MAX_BATCH_LENGTH = 200_000;
const TABLE = /^\{"table":"([^"\\]*)"/;
const HEAD = { schema: lostRowListSchema, format: 1, what: 'a list of rows' };

/** @throws Fault HOST_FAULT when the directory cannot be used. */
export async function openLostRowFiles(parts: {
  readonly stateDir: string;
  readonly log: LogPort;
  /** The directory in STATE_DIR, and how many lists it keeps. */
  readonly name?: string;
  readonly kept?: number;
  /** For tests. */
  readonly longestBytes?: number;
  readonly keptBytes?: number;
}): Promise<LostRowFilesPort> {
  const { name = 'lost-rows', kept = KEPT, longestBytes = LONGEST_BYTES, keptBytes = KEPT_BYTES } = parts;
  const directory = join(parts.stateDir, name);
  await openPrivateDirectory(directory);
  const pathOf = (id: string, ending: 'json' | 'rows'): string => join(directory, `${id}.${ending}`);
  const { records, refuseIfNewer } = await readRecordFiles(directory, HEAD, parts.log);
  let lists = records.toSorted((one, other) => Date.parse(other.made_at) - Date.parse(one.made_at));
  const change = async (id: string, work: () => Promise<void>): Promise<void> => {
    refuseIfNewer(id);
    await written(work);
  };
  const remove = async (id: string): Promise<void> => {
    await rm(pathOf(id, 'json'), { force: true });
    await rm(pathOf(id, 'rows'), { force: true });
  };
  return {
    list: () => lists,
    begin: (id) =>
      change(id, async () => {
        for (const other of await abandoned(directory)) await remove(other);
        await writeFile(pathOf(id, 'rows'), '', { mode: 0o600, flag: 'w' });
      }),
    append: (id, rows) =>
      change(id, async () => {
        const { bavail, bsize } = await statfs(directory);
        if (bavail * bsize < FREE_BYTES) throw new Error('the disk is nearly full');
        const text = rows.map((row) => `${JSON.stringify(row)}\n`).join('');
        const { size } = await stat(pathOf(id, 'rows'));
        if (size + Buffer.byteLength(text) > longestBytes) throw new Error('there are too many rows for one list');
        await appendFile(pathOf(id, 'rows'), text, { mode: 0o600 });
      }),
    finish: (list, openIds) =>
      change(list.id, async () => {
        const file = await open(pathOf(list.id, 'rows'), 'r+');
        await file.sync().finally(() => file.close());
        await writeFileAtomically(
          pathOf(list.id, 'json'),
          `${JSON.stringify({ format: HEAD.format, ...list })}\n`,
          0o600,
        );
        const isKnown = lists.some(({ id }) => id === list.id);
        const all = isKnown ? lists.map((each) => (each.id === list.id ? list : each)) : [list, ...lists];
        // Another list may be finished while this call waits for the disk. It must find this one.
        lists = all;
        const sizes = await Promise.all(all.map(({ id }) => sizeOf(pathOf(id, 'rows'))));
        const leaving = all.slice(howManyFit(sizes, kept, keptBytes)).filter(({ id }) => openIds?.has(id) !== true);
        lists = lists.filter((each) => !leaving.includes(each));
        for (const { id } of leaving) await remove(id);
      }),
    rows: (id, table, first = 0) => readRows(pathOf(id, 'rows'), table, first),
    remove: (id) =>
      change(id, async () => {
        await remove(id);
        lists = lists.filter((list) => list.id !== id);
      }),
  };
}

const sizeOf = async (path: string): Promise<number> => (await orNull(stat(path), 'ENOENT'))?.size ?? 0;

/** The newest list always stays. */
function howManyFit(sizes: readonly number[], kept: number, keptBytes: number): number {
  let sum = 0;
  const tooMany = sizes.findIndex((size, index) => {
    sum += size;
    return index >= kept || (index > 0 && sum > keptBytes);
  });
  return tooMany === -1 ? sizes.length : tooMany;
}

async function written(work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (isFileError(error, 'ENOENT')) {
      throw new Fault('NOT_FOUND', 'This list of rows was not begun here, or was given up.', { cause: error });
    }
    throw new Fault('HOST_FAULT', `The list of rows cannot be written: ${messageOf(error)}.`, { cause: error });
  }
}

/** Returns the ids of lists that were begun and never finished. A list with a head that cannot be read was finished. */
async function abandoned(directory: string): Promise<string[]> {
  const found: string[] = [];
  const names = await readdir(directory);
  for (const name of names) {
    const id = /^(.+)\.rows$/.exec(name)?.[1];
    if (id === undefined || names.includes(`${id}.json`)) continue;
    const file = await orNull(stat(join(directory, name)), 'ENOENT');
    if (file !== null && Date.now() - file.mtimeMs > ABANDONED_AFTER_MS) found.push(id);
  }
  return found;
}

/** node:readline also ends a line at U+2028 and U+2029, which JSON leaves in a text as they are. */
async function* readLines(path: string): AsyncGenerator<string> {
  let rest = '';
  for await (const chunk of createReadStream(path, 'utf8') as AsyncIterable<string>) {
    const [first = '', ...others] = chunk.split('\n');
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? '';
    yield* lines;
  }
  if (rest !== '') yield rest;
}

/** A row begins with its table. Most rows of a long list are of other tables, and parsing them would take most of the time. */
function parseRow(line: string, table: string | undefined): StoredRow | null {
  if (table !== undefined && (TABLE.exec(line)?.[1] ?? table) !== table) return null;
  const row = storedRowSchema.parse(JSON.parse(line));
  return row.table === (table ?? row.table) ? row : null;
}

async function* readRows(
  path: string,
  table: string | undefined,
  first: number,
): AsyncGenerator<readonly (StoredRow | null)[]> {
  let rows: (StoredRow | null)[] = [];
  let length = 0;
  let number = 0;
  try {
    for await (const line of readLines(path)) {
      rows.push(number < first ? null : parseRow(line, table));
      number += 1;
      length += line.length;
      if (rows.length < ROWS_AT_ONCE && length < MAX_BATCH_LENGTH) continue;
      yield rows;
      [rows, length] = [[], 0];
    }
  } catch (error) {
    if (isFileError(error, 'ENOENT')) throw new Fault('NOT_FOUND', 'There is no such list of rows.', { cause: error });
    throw new Fault(
      'HOST_FAULT',
      `The list of rows cannot be read: ${error instanceof SyntaxError ? 'it is damaged' : messageOf(error)}.`,
      { cause: error },
    );
  }
  yield rows;
}
