/** The transaction in which main takes a row of an old main, and the checks of its result (docs/failover.md#add-a-row-to-main). */
import type { AddedRowsPort, MainsTable } from '@proxpanel/cluster/ports/lost-row-ports';
import { Fault } from '@proxpanel/contracts/fault';
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import type { Addition, RowChange } from '../postgres/cluster-tables.ts';
import { changesAfter, COLUMNS, placeOf, rowsAfter } from '../postgres/panel-rows.ts';
import type { WalRecord } from '../postgres/wal.ts';
import type { Server, World } from '../world/world.ts';
import { requireWritable } from './rows-port.ts';

type Ask = <Answer>(answer: () => Answer) => Promise<Answer>;

/** No client gets such a high id. */
const FIRST_NEW_ID = 1_000_000;
/** How often a rule of the database refuses a session. */
const REFUSAL_RATE = 0.01;

const notSimulated = (): Promise<never> =>
  Promise.reject(new Error('The simulator has no subscribers, payments or keys.'));

/** @param ask asks this server's PostgreSQL. */
export function createAddedRowsPort(world: World, server: Server, ask: Ask): AddedRowsPort {
  const { postgres } = server;
  const addedFrom = ({ tables }: WalRecord, id: string) =>
    tables.additions.filter(({ listId }) => listId === id).map(({ added }) => added);
  return {
    async *list(listId) {
      yield* await ask(() => addedFrom(postgres.replayed, listId));
    },
    // The simulated admin gives nothing up, and the simulated clients send no idempotency keys.
    givenUp: () => Promise.resolve(new Set()),
    findKeys: () => Promise.resolve([]),
    findOrigins: notSimulated,
    currencyReplacedSince: () => ask(() => null),
    countSettled: (ids) => ask(() => ids.flatMap((id) => addedFrom(postgres.replayed, id)).length),
    async change(listId, work) {
      const { begun, incarnation } = await ask(() => ({ begun: postgres.end, incarnation: postgres.incarnation }));
      const changes: RowChange[] = [];
      const additions: Addition[] = [];
      const result = await work({
        accounts: {
          lockAdmins: notSimulated,
          nameInAnyCase: notSimulated,
          isOutdated: notSimulated,
          revoke: notSimulated,
          endSessions: notSimulated,
        },
        giveUp: notSimulated,
        lockKeys: notSimulated,
        storeKey: notSimulated,
        countSessions: notSimulated,
        bindSession: notSimulated,
        // The simulated routers keep their addresses.
        findMovedSession: () => Promise.resolve(null),
        findOrigins: notSimulated,
        noteOrigins: notSimulated,
        reattachInvoices: notSimulated,
        renewedExpiry: notSimulated,
        table: (name) => ask(() => tableOf(world, name, begun, ask, changes)),
        readAhead: () => Promise.resolve(),
        added: (number) => ask(() => addedFrom(begun, listId).find((row) => row.number === number) ?? null),
        record: (added) => ask(() => void additions.push({ listId, added, change: changes.pop() ?? null })),
      });
      await ask(() => {
        const { tables } = postgres.end;
        // A real PostgreSQL lets the second of two such transactions wait. Here it fails.
        if (postgres.incarnation !== incarnation || tables.additions !== begun.tables.additions)
          throw new Fault('DATABASE_DOWN', 'The transaction was ended.');
        if (additions.length > 0) requireWritable(postgres);
        for (const addition of additions) {
          const number = String(addition.added.number);
          const wrong = whatIsWrong(world, server, begun, addition);
          if (wrong !== null) world.violation ??= `${server.name} adds row ${number} of a list: ${wrong}`;
          postgres.write({ ...tables, additions: [...postgres.end.tables.additions, addition] });
          world.addedRows.add(`${listId} ${number}`);
        }
      });
      return result;
    },
  };
}

/** Shows the rows as they were when the transaction began. Puts what it shall write into `changes`. */
function tableOf(
  { config, random }: World,
  table: string,
  begun: WalRecord,
  ask: Ask,
  changes: RowChange[],
): MainsTable | null {
  const columns = COLUMNS[table];
  if (columns === undefined) return null;
  const rows = rowsAfter(begun, 0, config.traffic);
  let numbered = 0;
  const sessionOf = (number: string): string =>
    [...rows.values()].find(({ values }) => values?.['radacctid'] === number)?.id ?? '';
  const idOf = (key: RowValues): string => key['id'] ?? key['acctuniqueid'] ?? sessionOf(key['radacctid'] ?? '');
  const find = (key: RowValues): RowValues | null => rows.get(placeOf({ table, id: idOf(key) }))?.values ?? null;
  const put = (key: RowValues, values: RowValues | null): Promise<void> =>
    ask(() => {
      const isRefused = table === 'radacct' && !config.isCalm && random.chance(REFUSAL_RATE);
      if (isRefused) throw new Fault('NOT_AVAILABLE', 'A trigger refuses this row.');
      changes.push({ table, id: idOf(key), values });
    });
  return {
    columns,
    references: table === 'writes' ? [{ table, columns: [['parent_id', 'id']] }] : [],
    lock: (key) => ask(() => find(key)),
    check: () => Promise.reject(new Error('The simulator adds rows without a preview.')),
    uniques: [],
    checkRemoval: notSimulated,
    asCreated: notSimulated,
    renamedSince: notSimulated,
    sameSecrets: notSimulated,
    createdSince: notSimulated,
    nextNumber: () => ask(() => String(FIRST_NEW_ID + begun.number + numbered++)),
    insert: (values) =>
      table === 'radacct' && find(values) !== null
        ? Promise.reject(new Fault('DUPLICATE', 'Main has this session.'))
        : put(values, values),
    update: (key, values) => put(key, { ...find(key), ...values }),
    remove: (key) => put(key, null),
  };
}

function whatIsLost(versions: readonly RowValues[], merged: RowValues): string | null {
  const bytesOf = (row: RowValues): number => Number(row['acctoutputoctets']);
  if (versions.some((each) => bytesOf(each) > bytesOf(merged))) return 'a counter is lower than before.';
  const isReopened = merged['acctstoptime'] === null && versions.some((each) => each['acctstoptime'] !== null);
  return isReopened ? 'an ended session is open.' : null;
}

/** Returns the promise that this addition breaks. null: none. */
function whatIsWrong(
  { config }: World,
  { disk }: Server,
  begun: WalRecord,
  { listId, added, change }: Addition,
): string | null {
  const earlier = begun.tables.additions.filter((addition) => addition.listId === listId);
  if (earlier.some((addition) => addition.added.number === added.number)) return 'it was added before.';
  const list = disk.lostRowLists.find(({ id }) => id === listId);
  const listed = disk.lostRows.get(listId) ?? [];
  const session = listed[added.number]?.table === 'radacct' ? listed[added.number]?.old : null;
  if (session != null) {
    const place = placeOf({ table: 'radacct', id: session['acctuniqueid'] ?? '' });
    const before = rowsAfter(begun, 0, config.traffic).get(place)?.values ?? session;
    return whatIsLost([session, before], change?.values ?? before);
  }
  if (change === null || list === undefined) return null;
  const replaced = rowsAfter(begun, Number(parseLsn(list.fork_lsn)), config.traffic).get(placeOf(change));
  // A client on main may have tried to delete a row that did not exist. That changed nothing.
  const isNoChange = replaced?.values === null && listed[added.number]?.act === 'created';
  if (replaced !== undefined && !isNoChange) return `main's own change of "${placeOf(change)}" is lost.`;
  const rows = listed.map(({ table, old }) => (table === change.table ? old : null));
  const parent = rows.find((row) => row !== null && row['id'] === rows[added.number]?.['parent_id']);
  if (parent == null) return null;
  const isParent = ({ id, values }: RowChange): boolean =>
    id === change.values?.['parent_id'] && values?.['origin'] === parent['origin'];
  return [...changesAfter(begun, 0, config.traffic)].some(isParent) ? null : 'it refers to a row of another person.';
}
