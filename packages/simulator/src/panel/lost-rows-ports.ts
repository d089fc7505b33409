/** The rows that only an old main has, and the lists of them in STATE_DIR (docs/failover.md#rows-of-the-old-main). */
import type { LostRowFilesPort, MissingRows } from '@proxpanel/cluster/ports/lost-row-ports';
import type { Ports } from '@proxpanel/cluster/ports/ports';
import type { FoundRow, LostRowList, MainsVersion } from '@proxpanel/contracts/cluster/lost-rows';
import { changesAfter, COLUMNS, originOf, placeOf, rowsAfter, type RowVersion } from '../postgres/panel-rows.ts';
import { hasRecord, recordAt, type WalRecord } from '../postgres/wal.ts';
import { membershipOf, nodeIdOf } from '../world/read-membership.ts';
import { localCallMs, type Server, type World } from '../world/world.ts';
import { createAddedRowsPort } from './added-rows-port.ts';
import type { PanelProcess } from './panel-process.ts';
import { requireUp } from './replication-port.ts';

const TABLES = Object.entries(COLUMNS).map(([name, columns]) => ({ name, sql_name: name, columns: [...columns] }));
const NOTHING_MISSING: MissingRows = {
  vanished: 0,
  removedTables: 0,
  structure: 0,
  elsewhere: 0,
  leftOut: 0,
  accountingVanished: 0,
  accountingLeftOut: 0,
  shortened: 0,
  mayBeginEarlier: false,
  isStartRemoved: false,
  unreadable: null,
};
/** Each of these is a reason why a row is not found. */
const GAPS: readonly Partial<MissingRows>[] = [
  ...[{ vanished: 1 }, { removedTables: 1 }, { leftOut: 1 }],
  ...[{ mayBeginEarlier: true }, { isStartRemoved: true }, { unreadable: 'invalid record length' }],
];
const GAP_RATE = 0.1;

/** @param writeState writes into STATE_DIR. */
export function createLostRowsPorts(
  world: World,
  server: Server,
  process: PanelProcess,
  writeState: (write: () => void) => Promise<void>,
): Pick<Ports, 'lostRows' | 'lostRowFiles' | 'comparedRowFiles' | 'addedRows'> {
  const { postgres, disk } = server;
  const { config, random } = world;
  const ask = <Answer>(answer: () => Answer): Promise<Answer> =>
    process.ask(localCallMs(world), () => {
      requireUp(postgres);
      return answer();
    });
  const filesOf = (
    lists: LostRowList[],
    rows: typeof disk.lostRows,
    onList?: (list: LostRowList) => void,
  ): LostRowFilesPort => ({
    list: () => lists,
    begin: (id) => writeState(() => void rows.set(id, [])),
    append: (id, more) => writeState(() => void rows.get(id)?.push(...more)),
    finish: (list) =>
      writeState(() => {
        lists.unshift(list);
        onList?.(list);
      }),
    async *rows(id) {
      yield await Promise.resolve(rows.get(id) ?? []);
    },
    remove: (id) =>
      writeState(() => {
        lists.splice(0, lists.length, ...lists.filter((list) => list.id !== id));
        rows.delete(id);
      }),
  });
  // An admin sees the list on main's page, and works with it a moment later.
  const callAdmin = ({ node_id: oldMainId }: LostRowList): void => {
    if (!config.isAdminCareful || oldMainId === nodeIdOf(server)) return;
    world.time.after(random.between(100, 2_000), () => world.strike({ kind: 'pressed', button: 'add_rows' }));
  };
  return {
    lostRows: {
      async read({ fork, end, take }) {
        const rows = await ask(() => [
          ...rowsAfter(recordAt(postgres.end, Number(end)), Number(fork), config.traffic).values(),
        ]);
        const gap = !config.isCalm && random.chance(GAP_RATE) ? random.pick(GAPS) : null;
        // Here the number of a transaction is its LSN.
        await take((gap === null ? rows : rows.slice(0, -1)).map(asFound), Number(fork));
        return { tables: TABLES, forkedAt: null, missing: { ...NOTHING_MISSING, ...gap } };
      },
      // No simulated table is journalled.
      compareJournals: () => ask(() => ({ range: null, missing_ids: [] })),
      compare: (rows, { nextXid }) =>
        ask(() => {
          const own = rowsAfter(postgres.end, 0, config.traffic);
          return rows.map((row) => versionOf(row, own.get(row.place ?? ''), nextXid));
        }),
    },
    addedRows: createAddedRowsPort(world, server, ask),
    comparedRowFiles: filesOf(disk.comparedLists, disk.comparedRows),
    lostRowFiles: filesOf(disk.lostRowLists, disk.lostRows, callAdmin),
  };
}

function asFound(row: RowVersion): FoundRow {
  const { table, values: old } = row;
  const act = old === null ? 'deleted' : table === 'notes' ? 'changed' : 'created';
  return { table, act, at: null, by: null, old, place: placeOf(row), may_be_new: act === 'created' };
}

function versionOf({ table, act, old }: FoundRow, own: RowVersion | undefined, forkLsn: number): MainsVersion {
  if (table === 'radacct') return { act, main: own?.values ?? null, is_changed_on_main: own !== undefined };
  const isUnauthenticated = act === 'created' && own?.values?.['origin'] !== old?.['origin'];
  if (own === undefined || isUnauthenticated) return { act, main: null, is_changed_on_main: false };
  const isChanged = own.record.lsn > forkLsn;
  // The old main has written a note that did not exist at the fork.
  const isNew = own.values === null && !isChanged;
  return { act: isNew ? 'created' : act, main: own.values, is_changed_on_main: isChanged };
}

/** Checks that each row which only this server has is in a list. Call this when a repair begins. */
export function checkRowsAreKept(world: World, server: Server): void {
  const main = world.servers.find((each) => nodeIdOf(each) === membershipOf(server)?.main_node_id);
  if (main === undefined) return;
  const rows = server.disk.lostRowLists.flatMap(({ id }) => server.disk.lostRows.get(id) ?? []);
  const kept = new Set(rows.filter(({ table }) => table === 'writes').map(({ old }) => old?.['origin']));
  for (let at: WalRecord | null = server.postgres.end; at !== null; at = at.before) {
    if (hasRecord(main.postgres.end, at)) return;
    const [first] = changesAfter(at, at.before?.lsn ?? 0, world.config.traffic);
    // `check-rejoin.ts` looks after the sessions.
    if (first?.values?.['origin'] !== originOf(at) || kept.has(originOf(at))) continue;
    world.violation ??= `${server.name} is repaired, and its row at ${String(at.lsn)} is in no list.`;
  }
}
