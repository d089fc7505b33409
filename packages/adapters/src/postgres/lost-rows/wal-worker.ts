/** Entry point of the thread that reads pg_waldump's output. An hour of accounting has a million lines (docs/safety.md#event-loop). */
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { openChannelToMain } from '@proxpanel/panel/threads/channel';
import { withoutHousekeeping, type Housekeeping } from '../formats/housekeeping-changes.ts';
import {
  createWalChangeReader,
  type RowChange,
  type WalChangeOptions,
  type WalChangeReader,
  type WalChanges,
} from '../formats/wal-changes.ts';

export interface DumpSource {
  /** Returns the next piece of the compressed output. Empty: its end. */
  nextPiece(): Promise<Uint8Array>;
}

export interface Selection {
  readonly housekeeping: Housekeeping;
  readonly catalogs: ReadonlySet<number>;
  /** The tables whose rows are listed. */
  readonly tables: ReadonlySet<number>;
  /** The tables in which a transaction describes itself, such as the audit log. */
  readonly companions: ReadonlySet<number>;
}

export interface WalSummary extends Omit<WalChanges, 'changes' | 'removedFiles' | 'markedXids'> {
  readonly rows: number;
  readonly structure: number;
  readonly removedTables: number;
}

export interface ChangePage {
  readonly changes: readonly RowChange[];
  /** What their `writers` have put into the `companions`. */
  readonly companions: readonly RowChange[];
}

export interface WalWorker {
  /** Forgets what was read before. */
  begin(options: WalChangeOptions): void;
  /** Reads one output to its end. Returns its last lines that are no records. */
  read(): Promise<string[]>;
  finish(selection: Selection): WalSummary;
  /** Newest first. */
  page(start: number, count: number): ChangePage;
}

const MAX_OTHER_LINES = 10;

let reader: WalChangeReader | null = null;
let rows: readonly RowChange[] = [];
let byWriter = new Map<number | undefined, RowChange[]>();

const worker: WalWorker = {
  begin(options) {
    reader = createWalChangeReader(options);
    rows = [];
    byWriter = new Map();
  },
  async read() {
    let others: string[] = [];
    await pipeline(pieces, createGunzip({ chunkSize: 64 * 1024 }), async (text: AsyncIterable<Buffer>) => {
      let rest = '';
      for await (const piece of text) {
        const lines = (rest + piece.toString('latin1')).split('\n');
        rest = lines.pop() ?? '';
        for (const line of lines) {
          if (line.startsWith('rmgr: ')) reader?.take(line);
          else others = [...others, line].slice(-MAX_OTHER_LINES);
        }
      }
    });
    return others;
  },
  finish({ housekeeping, catalogs, tables, companions }) {
    if (reader === null) throw new Error('No WAL was read.');
    const found = withoutHousekeeping(reader.result(), housekeeping, catalogs);
    const { changes, removedFiles, markedXids: _markedXids, ...rest } = found;
    reader = null;
    rows = changes.filter(({ file }) => tables.has(file));
    const described = changes.filter(({ file, place }) => companions.has(file) && place !== null);
    byWriter = Map.groupBy(described, ({ writers }) => writers[0]);
    const structure = changes.filter(({ file }) => catalogs.has(file)).length;
    return { ...rest, rows: rows.length, structure, removedTables: removedFiles.length };
  },
  page(start, count) {
    const changes = rows.slice(start, start + count);
    const writers = new Set(changes.flatMap((change) => change.writers));
    // One transaction may write thousands of audit rows, all by one person.
    const oneOfEachFile = (xid: number) => new Map(byWriter.get(xid)?.map((each) => [each.file, each])).values();
    return { changes, companions: [...writers].flatMap((xid) => [...oneOfEachFile(xid)]) };
  },
};

const source = openChannelToMain<DumpSource>(worker);

async function* pieces(): AsyncGenerator<Uint8Array> {
  for (let piece = await source.nextPiece(); piece.length > 0; piece = await source.nextPiece()) yield piece;
}
