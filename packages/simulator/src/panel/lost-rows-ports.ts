/**
 * The rows that only an old main has, and the lists of them in STATE_DIR (docs/failover.md#rows-of-the-old-main). In this world, each
 * record of the WAL is a row that was created.
 */
import type { LostRowFilesPort } from '@proxpanel/cluster/ports/lost-row-ports';
import type { Ports } from '@proxpanel/cluster/ports/ports';
import type { FoundRow, LostRowList } from '@proxpanel/contracts/lost-rows';
import { hasRecord, type WalRecord } from '../postgres/wal.ts';
import { membershipOf } from '../world/read-membership.ts';
import { localCallMs, type Server, type World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';
import { requireUp } from './replication-port.ts';

const TABLE = { name: 'writes', sql_name: 'writes', columns: [] };
const NOTHING_MISSING = {
  ...{ vanished: 0, removedTables: 0, structure: 0, elsewhere: 0, leftOut: 0, shortened: 0 },
  ...{ mayBeginEarlier: false, isStartRemoved: false, unreadable: null },
};

function notAsked(): never {
  throw new Error('No admin of this world adds a row to main.');
}

/** @param writeState writes into STATE_DIR. */
export function createLostRowsPorts(
  world: World,
  { postgres, disk }: Server,
  process: PanelProcess,
  writeState: (write: () => void) => Promise<void>,
): Pick<Ports, 'lostRows' | 'lostRowFiles' | 'comparedRowFiles' | 'addedRows'> {
  const ask = <Answer>(answer: () => Answer): Promise<Answer> =>
    process.ask(localCallMs(world), () => {
      requireUp(postgres);
      return answer();
    });
  const filesOf = (lists: LostRowList[]): LostRowFilesPort => ({
    list: () => lists,
    begin: (id) => writeState(() => void disk.lostRows.set(id, [])),
    append: (id, rows) => writeState(() => void disk.lostRows.get(id)?.push(...rows)),
    finish: (list) => writeState(() => void lists.unshift(list)),
    async *rows(id) {
      yield await Promise.resolve(disk.lostRows.get(id) ?? []);
    },
  });
  return {
    lostRows: {
      async read({ fork, end, take }) {
        const rows = await ask(() => rowsBetween(postgres.end, Number(fork), Number(end)));
        await take(rows, 1);
        return { tables: [TABLE], missing: NOTHING_MISSING };
      },
      compare: (rows) =>
        ask(() => rows.map(() => ({ act: 'created' as const, main: null, is_changed_on_main: false }))),
    },
    addedRows: { list: () => Promise.resolve([]), change: notAsked },
    comparedRowFiles: filesOf(disk.comparedLists),
    lostRowFiles: filesOf(disk.lostRowLists),
  };
}

/** Returns the rows after `fork`, newest first. */
function rowsBetween(last: WalRecord, fork: number, end: number): FoundRow[] {
  const rows: FoundRow[] = [];
  for (let at: WalRecord | null = last; at !== null && at.lsn > fork; at = at.before) {
    if (at.lsn > end) continue;
    const old = { id: idOf(at) };
    rows.push({ table: TABLE.name, act: 'created', at: null, by: null, old, place: null, may_be_new: true });
  }
  return rows;
}

function idOf({ lsn, writtenMs }: WalRecord): string {
  return `${String(lsn)} of ${String(writtenMs)}`;
}

/** Checks that each row which only this server has is in a list. Call this when a repair begins. */
export function checkRowsAreKept(world: World, server: Server): void {
  const main = world.servers.find(({ id }) => id === membershipOf(server)?.main_node_id);
  if (main === undefined) return;
  const kept = new Set(server.disk.lostRowLists.flatMap(({ id }) => server.disk.lostRows.get(id) ?? []).map(keyOf));
  for (let at: WalRecord | null = server.postgres.end; at !== null; at = at.before) {
    if (hasRecord(main.postgres.end, at)) return;
    if (kept.has(idOf(at))) continue;
    world.violation ??= `${server.name} is repaired, and its row at ${String(at.lsn)} is in no list.`;
  }
}

function keyOf({ old }: Pick<FoundRow, 'old'>): string | null {
  return old?.['id'] ?? null;
}
