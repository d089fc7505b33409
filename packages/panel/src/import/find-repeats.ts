/** Finds the names and addresses that an earlier row of the file has. */
import { hash, randomBytes } from 'node:crypto';
import type { Conflict, PlannedRow } from '../import-ports.ts';
import { similarKeyOf } from './similar-names.ts';

/** Takes the rows in the file's order. */
export type FindRepeats = (row: Pick<PlannedRow, 'row' | 'action' | 'username' | 'fixed_ip'>) => Conflict[];

export function createRepeatFinder(): FindRepeats {
  const similarNames = new FirstRows(similarKeyOf);
  /** Only the names that are not the first of their similar ones. */
  const laterNames = new FirstRows(String);
  const addresses = new FirstRows(String);
  return ({ row, action, username, fixed_ip: address }) => {
    const similar = similarNames.findOrAdd(username, row);
    const isTwin = similar !== null && similar.value !== username;
    const sameName = isTwin ? laterNames.findOrAdd(username, row) : similar;
    const sameAddress = address === null ? null : addresses.findOrAdd(address, row);
    const conflicts: Conflict[] = [];
    if (sameName !== null) conflicts.push({ row, field: 'username', ...sameName });
    if (isTwin && action === 'added') conflicts.push({ row, field: 'similar', ...similar });
    if (sameAddress !== null) conflicts.push({ row, field: 'fixed_ip', ...sameAddress });
    return conflicts;
  };
}

/** The largest file has four rows for each. */
const BUCKETS = 2 ** 18;
/** More than the largest file's rows with the longest names. */
const MAX_BYTES = 2 ** 27;
/** An entry has the offset of the next one in its bucket, its row, the length of its text, and the text. */
const [NEXT, ROW, LENGTH, TEXT] = [0, 4, 8, 10];

/** A hash table in one buffer. A Map of a million names would take several times the memory, and stall the event loop when it grows. */
class FirstRows {
  readonly #keyOf: (text: string) => string;
  /** So that no file can be made to fill one bucket. */
  readonly #salt = randomBytes(16).toString('hex');
  readonly #buckets = new Uint32Array(BUCKETS);
  /** It grows in place, and takes memory only where it is written. */
  readonly #memory = new ArrayBuffer(0, { maxByteLength: MAX_BYTES });
  #entries = Buffer.alloc(0);
  /** The offset 0 ends a bucket. */
  #end = 1;

  constructor(keyOf: (text: string) => string) {
    this.#keyOf = keyOf;
  }

  /** Returns the first text with the same key, and its row. null: this one is the first. */
  findOrAdd(text: string, row: number): { value: string; earlier: number } | null {
    const key = this.#keyOf(text);
    const bucket = Number.parseInt(hash('sha256', this.#salt + key).slice(0, 8), 16) % BUCKETS;
    const first = this.#buckets[bucket] ?? 0;
    const entries = this.#entries;
    for (let at = first; at !== 0; at = entries.readUInt32LE(at + NEXT)) {
      const value = entries.toString('utf8', at + TEXT, at + TEXT + entries.readUInt16LE(at + LENGTH));
      if (this.#keyOf(value) === key) return { value, earlier: entries.readUInt32LE(at + ROW) };
    }
    this.#buckets[bucket] = this.#append(text, row, first);
    return null;
  }

  /** Returns the new entry's offset. */
  #append(text: string, row: number, next: number): number {
    const at = this.#end;
    const length = Buffer.byteLength(text);
    this.#end += TEXT + length;
    if (this.#end > this.#entries.length) {
      this.#memory.resize(Math.min(2 * this.#end, MAX_BYTES));
      this.#entries = Buffer.from(this.#memory, 0, this.#memory.byteLength);
    }
    this.#entries.writeUInt32LE(next, at + NEXT);
    this.#entries.writeUInt32LE(row, at + ROW);
    this.#entries.writeUInt16LE(length, at + LENGTH);
    this.#entries.write(text, at + TEXT);
    return at;
  }
}
