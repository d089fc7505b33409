/** Tests which changes are found in the lines that pg_waldump of each supported version has printed. */
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { expect, test } from 'vitest';
import { createWalChangeReader, type WalChangeOptions, type WalChanges } from './wal-changes.ts';

const FORK = '0/1000';
const SESSIONS = 16400;

interface Act {
  readonly tx: number;
  readonly lsn: string;
  /** The rest of the line. */
  readonly desc: string;
}

const lineOf = (manager: string, { tx, lsn, desc }: Act): string =>
  `rmgr: ${manager.padEnd(11)} len (rec/tot):     61/    61, tx: ${String(tx).padStart(10)}, lsn: ${lsn}, prev 0/00000FFF, desc: ${desc}`;
const onTable = (desc: string, page = 0): string => `${desc}, blkref #0: rel 1663/5/16385 blk ${String(page)}`;
const heap = (tx: number, lsn: string, desc: string): string => lineOf('Heap', { tx, lsn, desc: onTable(desc) });
const commit = (tx: number, lsn: string, rest = ''): string =>
  lineOf('Transaction', { tx, lsn, desc: `COMMIT 2026-12-24 01:26:08.876842 UTC${rest}` });
const running = (lsn: string, next: number): string =>
  lineOf('Standby', {
    tx: 0,
    lsn,
    desc: `RUNNING_XACTS nextXid ${String(next)} latestCompletedXid 1 oldestRunningXid 1`,
  });

function read(lines: readonly string[], limit = 100, more: Partial<WalChangeOptions> = {}): WalChanges {
  const reader = createWalChangeReader({
    fork: parseLsn(FORK),
    database: 5,
    files: new Map([
      [16385, 'other'],
      [SESSIONS, 'accounting'],
    ]),
    limits: { accounting: limit, subscribers: limit, other: limit },
    ...more,
  });
  for (const line of lines) reader.take(line);
  return reader.result();
}

const found = ({ changes }: WalChanges) => changes.map(({ before, place }) => [before?.item, place?.item]);

test.each([
  {
    version: 15,
    insert: 'INSERT off 4 flags 0x00',
    update: 'HOT_UPDATE off 1 xmax 9 flags 0x20 ; new off 10 xmax 0',
    remove: 'DELETE off 3 flags 0x00 KEYS_UPDATED ',
  },
  {
    version: 17,
    insert: 'INSERT off: 4, flags: 0x00',
    update: 'UPDATE old_xmax: 9, old_off: 1, old_infobits: [], flags: 0x20, new_xmax: 0, new_off: 10',
    remove: 'DELETE xmax: 9, off: 3, infobits: [KEYS_UPDATED], flags: 0x00',
  },
])('PostgreSQL $version: a new row, a changed one and a deleted one, newest first', ({ insert, update, remove }) => {
  const changes = read([
    heap(9, '0/1010', insert),
    heap(9, '0/1020', update),
    heap(9, '0/1030', remove),
    commit(9, '0/1040'),
  ]);
  expect(found(changes)).toEqual([
    [3, undefined],
    [1, 10],
    [undefined, 4],
  ]);
  expect(changes.changes[0]?.commit).toEqual({ xid: 9, atMs: Date.parse('2026-12-24T01:26:08.876Z') });
});

test('an old version on another page is found there', () => {
  const desc = `${onTable('UPDATE off 1 xmax 9 flags 0x20 ; new off 2 xmax 0', 7)}, blkref #1: rel 1663/5/16385 blk 3`;
  expect(read([lineOf('Heap', { tx: 9, lsn: '0/1010', desc }), commit(9, '0/1020')]).changes).toMatchObject([
    { before: { page: 3, item: 1 }, place: { page: 7, item: 2 } },
  ]);
});

test('a row that was changed twice is one change, and a row that came and went is none', () => {
  const lines = [
    heap(9, '0/1010', 'HOT_UPDATE off 1 xmax 9 flags 0x20 ; new off 5 xmax 0'),
    heap(9, '0/1020', 'HOT_UPDATE off 5 xmax 9 flags 0x20 ; new off 6 xmax 0'),
    heap(9, '0/1030', 'INSERT off 7 flags 0x00'),
    heap(9, '0/1040', 'DELETE off 7 flags 0x00 KEYS_UPDATED '),
    commit(9, '0/1050'),
  ];
  expect(found(read(lines))).toEqual([[1, 6]]);
});

test('only what committed after the fork counts, also if it was written before', () => {
  const lines = [
    running('0/F00', 5),
    heap(5, '0/F10', 'INSERT off 1 flags 0x00'),
    heap(6, '0/F20', 'INSERT off 2 flags 0x00'),
    commit(5, '0/F30'),
    heap(7, '0/1010', 'INSERT off 3 flags 0x00'),
    commit(6, '0/1020'),
    lineOf('Transaction', { tx: 7, lsn: '0/1030', desc: 'ABORT 2026-12-24 01:26:08.912015 UTC' }),
    heap(8, '0/1040', 'INSERT off 4 flags 0x00'),
  ];
  expect(read(lines)).toMatchObject({ nextXidAtFork: 7, mayBeginEarlier: false });
  expect(found(read(lines))).toEqual([[undefined, 2]]);
  // Transaction 6 was running already when the first list of transactions was written.
  expect(read([running('0/F00', 7), ...lines.slice(1)]).mayBeginEarlier).toBe(true);
});

test('inner and prepared transactions belong to the one that commits them', () => {
  const lines = [
    heap(5, '0/1010', 'INSERT off 1 flags 0x00'),
    heap(6, '0/1020', 'INSERT off 2 flags 0x00'),
    commit(4, '0/1030', '; subxacts: 5 6'),
    heap(7, '0/1040', 'INSERT off 3 flags 0x00'),
    lineOf('Transaction', { tx: 0, lsn: '0/1050', desc: 'COMMIT_PREPARED 7: 2026-12-24 01:26:08.916013 UTC' }),
  ];
  const { changes } = read(lines);
  expect(changes.map(({ commit: { xid }, place }) => [xid, place?.item])).toEqual([
    [7, 3],
    [4, 2],
    [4, 1],
  ]);
});

test('the rows of a COPY are found at their places, or at least their page', () => {
  const copy = (desc: string) => lineOf('Heap2', { tx: 9, lsn: '0/1010', desc: onTable(desc, 2) });
  const placesIn = (desc: string) => read([copy(desc), commit(9, '0/1020')]).changes.map(({ place }) => place);
  expect(placesIn('MULTI_INSERT ntuples: 2, flags: 0x02, offsets: [7, 8]')).toEqual([
    { page: 2, item: 7 },
    { page: 2, item: 8 },
  ]);
  expect(placesIn('MULTI_INSERT+INIT 2 tuples flags 0x02')).toEqual([
    { page: 2, item: 1 },
    { page: 2, item: 2 },
  ]);
  expect(placesIn('MULTI_INSERT 2 tuples flags 0x02')).toEqual([{ page: 2, item: null }]);
});

test('after a COPY without places, no row counts twice, and a changed one may be new', () => {
  const lines = [
    heap(9, '0/1010', 'INSERT off 3 flags 0x00'),
    lineOf('Heap2', { tx: 9, lsn: '0/1020', desc: onTable('MULTI_INSERT 2 tuples flags 0x02') }),
    heap(9, '0/1030', 'HOT_UPDATE off 4 xmax 9 flags 0x20 ; new off 6 xmax 0'),
    commit(9, '0/1040'),
    heap(10, '0/1050', 'INSERT off 7 flags 0x00'),
    commit(10, '0/1060'),
  ];
  expect(read(lines).changes).toMatchObject([
    { place: { item: 7 } },
    { place: { item: 6 }, mayBeNew: true },
    { place: { item: null }, except: [3, 6] },
    { place: { item: 3 }, mayBeNew: false },
  ]);
});

test('it says what is not in the list', () => {
  const other = `INSERT off 1 flags 0x00, blkref #0: rel 1663/6/16385 blk 0`;
  const lines = [
    lineOf('Heap', { tx: 9, lsn: '0/1010', desc: other }),
    heap(9, '0/1020', 'INSERT off 1 flags 0x00'),
    heap(9, '0/1030', 'INSERT off 2 flags 0x00'),
    commit(9, '0/1040', '; rels: base/5/16389 base/5/t3_16390 base/5/16391; inval msgs: catcache 55'),
  ];
  expect(read(lines, 1)).toMatchObject({
    elsewhere: 1,
    leftOut: { other: 1 },
    removedFiles: [{ file: 16389 }, { file: 16391 }],
  });
});

test('a transaction is settled only if it and all older ones have ended before the fork', () => {
  const ends = [commit(1, '0/F10'), commit(3, '0/F20'), commit(2, '0/1100')];
  expect(read([running('0/F00', 4), ...ends]).settledXid).toBe(2);
  expect(read([running('0/F00', 4), commit(2, '0/F08'), ...ends.slice(0, 2)]).settledXid).toBe(4);
  expect(read([...ends, running('0/1200', 4)]).settledXid).toBeNull();
});

const update = (from: number, to: number): string =>
  `HOT_UPDATE off ${String(from)} xmax 9 flags 0x20 ; new off ${String(to)} xmax 0`;
const inFile = (file: number, line: string): string => line.replace('16385', String(file));

test.each([
  ['its own transaction', (round: number) => 100 + round],
  ['one transaction', () => 100],
])('a thousand interims of a session, each in %s, are one row and displace no other', (_, xidOf) => {
  const interims = Array.from({ length: 1_000 }, (__, round) => [
    inFile(SESSIONS, heap(xidOf(round), '0/1010', update(round + 1, round + 2))),
    ...(xidOf(round) === xidOf(round + 1) && round < 999 ? [] : [commit(xidOf(round), '0/1010')]),
  ]);
  const changes = read(
    [...interims.flat(), heap(5000, '0/1020', 'INSERT off 7 flags 0x00'), commit(5000, '0/1030')],
    1,
  );
  expect(found(changes)).toEqual([
    [undefined, 7],
    [1, 1001],
  ]);
  expect(changes.leftOut).toMatchObject({ accounting: 0, other: 0 });
});

test('too many sessions displace no other row, and a row that was left out never comes back with a wrong past', () => {
  const session = (xid: number, desc: string) => [inFile(SESSIONS, heap(xid, '0/1010', desc)), commit(xid, '0/1010')];
  const lines = [
    ...session(5, 'INSERT off 1 flags 0x00'),
    ...session(6, 'INSERT off 2 flags 0x00'),
    ...session(7, 'DELETE off 1 flags 0x00'),
    ...session(8, update(2, 3)),
    ...[heap(9, '0/1020', 'INSERT off 7 flags 0x00'), commit(9, '0/1030')],
  ];
  expect(read(lines, 1)).toMatchObject({ changes: [{ file: 16385 }], leftOut: { accounting: 2, other: 0 } });
});

test('a row is followed between an outer and an inner transaction', () => {
  const lines = [heap(4, '0/1010', update(1, 2)), heap(5, '0/1020', update(2, 3)), heap(4, '0/1030', update(3, 4))];
  expect(read([...lines, commit(4, '0/1040', '; subxacts: 5')]).changes).toMatchObject([
    { before: { item: 1 }, place: { item: 4 }, writers: [4] },
  ]);
});

test('a row knows the transactions that edited it: the first one and the newest, but no session count', () => {
  const edit = (xid: number) => [
    heap(xid, '0/1010', update(xid, xid + 1)),
    ...(xid % 2 === 0 ? [] : [inFile(16500, heap(xid, '0/1010', 'INSERT off 1 flags 0x00'))]),
    commit(xid, '0/1010'),
  ];
  const writersOf = (count: number) => {
    const lines = Array.from({ length: count }, (_, index) => edit(index + 3)).flat();
    return read(lines, 100, { files: new Map([[16385, 'subscribers']]), editsFile: 16500 }).changes[0]?.writers;
  };
  expect(writersOf(4)).toEqual([3, 5]);
  expect(writersOf(24)).toEqual([3, 0, 11, 13, 15, 17, 19, 21, 23, 25]);
});

test('transaction ids begin again at 3', () => {
  const last = 2 ** 32 - 1;
  const start = lineOf('Standby', {
    tx: 0,
    lsn: '0/F00',
    desc: `RUNNING_XACTS nextXid ${String(last)} latestCompletedXid 1 oldestRunningXid ${String(last)}`,
  });
  expect(read([start, heap(last, '0/F10', 'INSERT off 1 flags 0x00'), commit(last, '0/F20')])).toMatchObject({
    nextXidAtFork: 3,
    settledXid: 3,
    forkedAtMs: Date.parse('2026-12-24T01:26:08.876Z'),
  });
});
