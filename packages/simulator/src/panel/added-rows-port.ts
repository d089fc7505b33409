/** The transaction in which main takes a row of an old main, and the checks of its result (docs/failover.md#add-a-row-to-main). */
import type { AddedRowsPort, MainsTable } from '@proxpanel/cluster/ports/lost-row-ports';
import { Fault } from '@proxpanel/contracts/fault';
import type { AddedRow, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import type { Addition, RowChange } from '../postgres/cluster-tables.ts';
import { changesAfter, COLUMNS, placeOf, rowsAfter } from '../postgres/panel-rows.ts';
import type { WalRecord } from '../postgres/wal.ts';
import type { Server, World } from '../world/world.ts';
import { requireWritable } from './rows-port.ts';

type Ask = <Answer>(answer: () => Answer) => Promise<Answer>;

/** No client gets such a high id. */
const FIRST_NEW_ID = 1_000_000;

/** @param ask asks this server's PostgreSQL. */
export function createAddedRowsPort(world: World, server: Server, ask: Ask): AddedRowsPort {
  const { postgres } = server;
  const addedFrom = ({ tables }: WalRecord, id: string) =>
    tables.additions.filter(({ listId }) => listId === id).map(({ added }) => added);
  return {
    async *list(listId) {
      yield* await ask(() => addedFrom(postgres.replayed, listId));
    },
    async change(listId, work) {
      const { begun, incarnation } = await ask(() => ({ begun: postgres.end, incarnation: postgres.incarnation }));
      const changes: RowChange[] = [];
      let added: AddedRow | null = null;
      const result = await work({
        table: (name) => ask(() => tableOf(name, begun, ask, changes)),
        added: (number) => ask(() => addedFrom(begun, listId).find((row) => row.number === number) ?? null),
        record: (row) => ask(() => void (added = row)),
      });
      await ask(() => {
        const { tables } = postgres.end;
        // A real PostgreSQL lets the second of two such transactions wait. Here it fails.
        if (postgres.incarnation !== incarnation || tables.additions !== begun.tables.additions)
          throw new Fault('DATABASE_DOWN', 'The transaction was ended.');
        if (added === null) return;
        requireWritable(postgres);
        const addition = { listId, added, change: changes[0] ?? null };
        const wrong = whatIsWrong(server, begun, addition);
        if (wrong !== null) world.violation ??= `${server.name} adds row ${String(added.number)} of a list: ${wrong}`;
        postgres.write({ ...tables, additions: [...tables.additions, addition] });
      });
      return result;
    },
  };
}

/** Shows the rows as they were when the transaction began. Puts what it shall write into `changes`. */
function tableOf(table: string, begun: WalRecord, ask: Ask, changes: RowChange[]): MainsTable | null {
  const columns = COLUMNS[table];
  if (columns === undefined) return null;
  const rows = rowsAfter(begun, 0);
  const idOf = (key: RowValues): string => key['id'] ?? '';
  const find = (key: RowValues): RowValues | null => rows.get(placeOf({ table, id: idOf(key) }))?.values ?? null;
  const put = (key: RowValues, values: RowValues | null): Promise<void> =>
    ask(() => void changes.push({ table, id: idOf(key), values }));
  return {
    columns,
    references: table === 'writes' ? [{ table, columns: [['parent_id', 'id']] }] : [],
    lock: (key) => ask(() => find(key)),
    check: () => Promise.reject(new Error('The simulator adds rows one by one, without a preview.')),
    nextNumber: () => ask(() => String(FIRST_NEW_ID + begun.number)),
    insert: (values) => put(values, values),
    update: (key, values) => put(key, { ...find(key), ...values }),
    remove: (key) => put(key, null),
  };
}

/** Returns the promise that this addition breaks. null: none. */
function whatIsWrong({ disk }: Server, begun: WalRecord, { listId, added, change }: Addition): string | null {
  const earlier = begun.tables.additions.filter((addition) => addition.listId === listId);
  if (earlier.some((addition) => addition.added.number === added.number)) return 'it was added before.';
  const list = disk.lostRowLists.find(({ id }) => id === listId);
  if (change === null || list === undefined) return null;
  const replaced = rowsAfter(begun, Number(parseLsn(list.fork_lsn))).get(placeOf(change));
  const listed = disk.lostRows.get(listId) ?? [];
  // A client on main may have tried to delete a row that did not exist. That changed nothing.
  const isNoChange = replaced?.values === null && listed[added.number]?.act === 'created';
  if (replaced !== undefined && !isNoChange) return `main's own change of "${placeOf(change)}" is lost.`;
  const rows = listed.map(({ table, old }) => (table === change.table ? old : null));
  const parent = rows.find((row) => row !== null && row['id'] === rows[added.number]?.['parent_id']);
  if (parent == null) return null;
  const isParent = ({ id, values }: RowChange): boolean =>
    id === change.values?.['parent_id'] && values?.['origin'] === parent['origin'];
  return [...changesAfter(begun, 0)].some(isParent) ? null : 'it refers to a row of a stranger.';
}
