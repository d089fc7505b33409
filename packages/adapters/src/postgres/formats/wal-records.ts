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
      readonly at: Date | null;
      /** The files of tables and indexes that the transaction has removed: it dropped, emptied or rewrote them. */
      readonly removedFiles: readonly number[];
    }
  | { readonly kind: 'running'; readonly lsn: string; readonly nextXid: number; readonly oldestXid: number };

const LINE = /^rmgr: (\w+) .*?, tx: +(\d+), lsn: ([0-9A-F]+\/[0-9A-F]+), prev \S+, desc: ([A-Z_]+)(\+INIT)? ?(.*)$/;
const PAGE = /blkref #(\d): rel \d+\/(\d+)\/(\d+) blk (\d+)/g;

/** Returns null for all other lines. */
export function parseWalRecord(line: string): WalRecord | null {
  const [, manager, tx, lsn, act, init, rest] = LINE.exec(line) ?? [];
  if (tx === undefined || lsn === undefined || act === undefined || rest === undefined) return null;
  if (manager === 'Transaction') return endOf(act, Number(tx), lsn, rest);
  if (manager === 'Standby') {
    const [, next, oldest] = /^nextXid (\d+) .*?oldestRunningXid (\d+)/.exec(rest) ?? [];
    if (act !== 'RUNNING_XACTS' || next === undefined) return null;
    return { kind: 'running', lsn, nextXid: Number(next), oldestXid: Number(oldest) };
  }
  return rowOf(act, rest, init !== undefined, { kind: 'row', xid: Number(tx), lsn });
}

function rowOf(
  act: string,
  rest: string,
  isFirstOnPage: boolean,
  record: { readonly kind: 'row'; readonly xid: number; readonly lsn: string },
): WalRecord | null {
  const pages = [...rest.matchAll(PAGE)].map(([, , database, file, page]) => ({
    database: Number(database),
    file: Number(file),
    page: Number(page),
  }));
  const [first, second = first] = pages;
  if (first === undefined || second === undefined) return null;
  const { page, ...table } = first;
  const numbered = (pattern: RegExp): number | null => {
    const found = pattern.exec(rest)?.[1];
    return found === undefined ? null : Number(found);
  };
  switch (act) {
    case 'INSERT':
      return { ...record, ...table, from: null, to: [{ page, item: numbered(/^off:? (\d+)/) }] };
    case 'MULTI_INSERT':
      return { ...record, ...table, from: null, to: placesOf(rest, isFirstOnPage, page) };
    case 'DELETE':
      return { ...record, ...table, from: { page, item: numbered(/\boff:? (\d+)/) }, to: [] };
    case 'UPDATE':
    case 'HOT_UPDATE': {
      // The first page has the new version. The second one is named only if the old version is on another page.
      const from = { page: second.page, item: numbered(/(?:^off|\bold_off:) (\d+)/) };
      return { ...record, ...table, from, to: [{ page, item: numbered(/\bnew[ _]off:? (\d+)/) }] };
    }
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

function endOf(act: string, tx: number, lsn: string, rest: string): WalRecord | null {
  const [, kind, prepared] = /^(COMMIT|ABORT)(_PREPARED)?$/.exec(act) ?? [];
  if (kind === undefined) return null;
  // A prepared transaction is ended by another one, so its own number stands in the text.
  const xid = prepared === undefined ? tx : Number(/^\d+/.exec(rest)?.[0] ?? tx);
  const inner = /; subxacts:([\d ]+)/.exec(rest)?.[1]?.trim().split(' ').map(Number) ?? [];
  const time = /(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d\.\d{3})\d* UTC/.exec(rest);
  return {
    kind: 'end',
    lsn,
    committed: kind === 'COMMIT',
    xids: [xid, ...inner],
    at: time === null ? null : new Date(`${time[1] ?? ''}T${time[2] ?? ''}Z`),
    // Files of temporary tables have other names, such as base/5/t3_16400.
    removedFiles: [...(/; rels:([^;]*)/.exec(rest)?.[1] ?? '').matchAll(/\/(\d+)(?= |$)/g)].map(([, file]) =>
      Number(file),
    ),
  };
}
