/**
 * Reads the lines that pg_waldump prints for changes of rows and for the ends of transactions. PostgreSQL 15 writes them in another
 * form than 16 to 18.
 */

/** The place of a row's version in its table. `item` null: the record names only the page, not the places on it. */
export interface RowPlace {
  readonly page: number;
  readonly item: number | null;
}

export type WalRecord =
  | {
      readonly kind: 'row';
      readonly xid: number;
      readonly lsn: string;
      /** The database's oid, and the number of the table's file. A file gets a new number when the table is rewritten. */
      readonly database: number;
      readonly file: number;
      /** The version that ends here. null: the row is new. */
      readonly from: RowPlace | null;
      /** The versions that begin here. Empty: the row is deleted. */
      readonly to: readonly RowPlace[];
    }
  | {
      readonly kind: 'end';
      readonly lsn: string;
      readonly committed: boolean;
      /** The transaction itself, and then its subtransactions. */
      readonly xids: readonly number[];
      readonly atMs: number | null;
      /** The files of tables and indexes that the transaction has removed: it dropped, emptied or rewrote them. */
      readonly removedFiles: readonly number[];
    }
  | { readonly kind: 'running'; readonly lsn: string; readonly nextXid: number; readonly oldestXid: number };

// An hour of accounting has 400 000 lines that count. So each is matched once, and no record is copied.
const LINE = /^rmgr: (\w+) [^,]*, tx: +(\d+), lsn: ([0-9A-F]+\/[0-9A-F]+), prev \S+ desc: ([A-Z_]+)(\+INIT)? ?(.*)$/;
const PAGES = /blkref #\d: rel \d+\/(\d+)\/(\d+) blk (\d+)(?:.*?blkref #\d: rel \S+ blk (\d+))?/;

/** Returns null for all other lines. */
export function parseWalRecord(line: string): WalRecord | null {
  const found = LINE.exec(line);
  if (found === null) return null;
  const [, manager, tx, lsn = '', act = '', init, rest = ''] = found;
  if (manager === 'Transaction') return endOf(act, Number(tx), lsn, rest);
  if (manager === 'Standby') {
    const [, next, oldest] = /^nextXid (\d+) .*?oldestRunningXid (\d+)/.exec(rest) ?? [];
    if (act !== 'RUNNING_XACTS' || next === undefined) return null;
    return { kind: 'running', lsn, nextXid: Number(next), oldestXid: Number(oldest) };
  }
  const pages = PAGES.exec(rest);
  if (pages === null) return null;
  // The first page has the new version. A second one is named only if the old version is on another page.
  const places = placesIn(act, rest, init !== undefined, Number(pages[3]), Number(pages[4] ?? pages[3]));
  if (places === null) return null;
  const { from, to } = places;
  return { kind: 'row', xid: Number(tx), lsn, database: Number(pages[1]), file: Number(pages[2]), from, to };
}

function placeIn(rest: string, page: number, pattern: RegExp): RowPlace {
  const item = pattern.exec(rest)?.[1];
  return { page, item: item === undefined ? null : Number(item) };
}

function placesIn(
  act: string,
  rest: string,
  isFirstOnPage: boolean,
  page: number,
  oldPage: number,
): { readonly from: RowPlace | null; readonly to: readonly RowPlace[] } | null {
  switch (act) {
    case 'INSERT':
      return { from: null, to: [placeIn(rest, page, /^off:? (\d+)/)] };
    case 'MULTI_INSERT':
      return { from: null, to: placesOf(rest, isFirstOnPage, page) };
    case 'DELETE':
      return { from: placeIn(rest, page, /\boff:? (\d+)/), to: [] };
    case 'UPDATE':
    case 'HOT_UPDATE':
      return {
        from: placeIn(rest, oldPage, /(?:^off|\bold_off:) (\d+)/),
        to: [placeIn(rest, page, /\bnew[ _]off:? (\d+)/)],
      };
    default:
      return null;
  }
}

/** A COPY writes several rows at once. On a new page they have the first places. Elsewhere, 15 does not say where they are. */
function placesOf(rest: string, isFirstOnPage: boolean, page: number): RowPlace[] {
  const named = /offsets: \[([\d, ]+)\]/.exec(rest)?.[1];
  if (named !== undefined) return named.split(', ').map((item) => ({ page, item: Number(item) }));
  const count = Number(/^(?:ntuples: )?(\d+)/.exec(rest)?.[1] ?? 0);
  if (isFirstOnPage) return Array.from({ length: count }, (_, index) => ({ page, item: index + 1 }));
  return [{ page, item: null }];
}

const ENDS: ReadonlySet<string> = new Set(['COMMIT', 'ABORT', 'COMMIT_PREPARED', 'ABORT_PREPARED']);

function endOf(act: string, tx: number, lsn: string, rest: string): WalRecord | null {
  if (!ENDS.has(act)) return null;
  // A prepared transaction is ended by another one, so its own number stands in the text.
  const xid = act.endsWith('_PREPARED') ? Number(/^\d+/.exec(rest)?.[0] ?? tx) : tx;
  const inner = /; subxacts:([\d ]+)/.exec(rest)?.[1];
  const time = /(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d\.\d{3})\d* UTC/.exec(rest);
  const files = /; rels:([^;]*)/.exec(rest)?.[1];
  return {
    kind: 'end',
    lsn,
    committed: act.startsWith('COMMIT'),
    xids: inner === undefined ? [xid] : [xid, ...inner.trim().split(' ').map(Number)],
    atMs: time === null ? null : Date.parse(`${time[1] ?? ''}T${time[2] ?? ''}Z`),
    // Files of temporary tables have other names, such as base/5/t3_16400.
    removedFiles: files === undefined ? [] : [...files.matchAll(/\/(\d+)(?= |$)/g)].map(([, file]) => Number(file)),
  };
}
