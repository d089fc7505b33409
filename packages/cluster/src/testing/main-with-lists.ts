/** A main in memory that has invoices, payments and idempotency keys, and lists of node 1's rows. */
import type { AddedRow, LostRowList, RequestKey, RowValues, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import type { AddedRowsPort, Adding, LostRowFilesPort, MainsTable } from '../ports/lost-row-ports.ts';
import type { Membership } from '../ports/node-file.ts';
import { requireMembership } from '../state/membership.ts';
import { aServerInMemory } from './server-in-memory.ts';

export const FORK_LSN = '0/3000000';

const COLUMNS: Readonly<Record<string, readonly string[]>> = {
  subscribers: ['id', 'username', 'created_at', 'row_version'],
  invoices: ['id', 'subscriber_id', 'subscriber_name', 'amount_minor'],
  reseller_transactions: ['id', 'reseller_id', 'amount_minor'],
  users: ['id', 'username'],
  radacct: ['radacctid', 'acctuniqueid', 'username', 'nasipaddress', 'acctupdatetime'],
};

const KEYS: readonly string[] = ['id', 'radacctid'];

const REFERENCES: Readonly<Record<string, MainsTable['references']>> = {
  invoices: [{ table: 'subscribers', columns: [['subscriber_id', 'id']] }],
  reseller_transactions: [{ table: 'users', columns: [['reseller_id', 'id']] }],
};

const UNIQUES: Readonly<Record<string, MainsTable['uniques']>> = {
  subscribers: [['username'], ['fixed_ip']],
  users: [['username']],
};

const columnsOf = (world: World, table: string) =>
  [...new Set([...(COLUMNS[table] ?? []), ...(world.moreColumns[table] ?? [])])].map((name) => ({
    name,
    is_key: KEYS.includes(name),
    is_counted: KEYS.includes(name),
    is_generated: false,
    may_be_secret: /password|second_factor/.test(name),
    is_required: false,
  }));

export function created(table: string, old: RowValues, more: Partial<StoredRow> = {}): StoredRow {
  return { table, act: 'created', at: null, by: null, old, main: null, is_changed_on_main: false, ...more };
}

function createWorld() {
  return {
    /** Main's rows, by table. All were created since the fork. */
    tables: {} as Record<string, RowValues[]>,
    keys: new Map<string, RequestKey>(),
    lists: [] as LostRowList[],
    listed: new Map<string, readonly StoredRow[]>(),
    added: [] as (AddedRow & { readonly listId: string })[],
    givenUp: new Map<string, Set<number>>(),
    audit: [] as object[],
    replacedCurrency: null as string | null,
    countedSessions: [] as string[],
    boundSessions: [] as unknown[],
    /** The `radacctid` under which main has each unknown session. */
    movedSession: null as string | null,
    /** Main's row for each settled journal entry. */
    origins: new Map<string, string>(),
    deletedSubscribers: [] as string[],
    reattached: [] as string[],
    /** The ids of the admins who can sign in. */
    admins: [] as string[],
    revokedValues: [] as string[],
    endedSessions: [] as string[],
    /** The values with which main has created a row, by table and id. Missing: its present ones. */
    firstValues: new Map<string, RowValues>(),
    /** The `sealed` values of main's rows, by table and id. */
    secrets: new Map<string, RowValues>(),
    /** Columns that a table has besides the usual ones. */
    moreColumns: {} as Record<string, readonly string[]>,
    /** What differs from the usual table, such as its references. */
    tableParts: {} as Record<string, Partial<MainsTable>>,
  };
}
type World = ReturnType<typeof createWorld>;

/** Creates node 2, which is main unless `changes` say otherwise. */
export async function aMainWithLists(changes: Partial<Membership> = {}) {
  const server = await aServerInMemory({ node_id: 2, main_node_id: 2, term: 2, ...changes });
  const { context } = server;
  const world = createWorld();
  const gate = { writesAllowed: changes.main_node_id === undefined };
  Object.assign(context, { lostRowFiles: filesOf(world), addedRows: addedRowsOf(world), roles: { view: () => gate } });
  server.outside.seeDatabase(gate.writesAllowed ? 'writable' : 'recovery');
  const forkedAt = new Date(context.clock.nowMs()).toISOString();
  /** Gives this server a list, and returns its id. @param rows oldest first. */
  const receive = (rows: readonly StoredRow[], head: Partial<LostRowList> = {}): string => {
    const id = `list ${String(world.lists.length)}`;
    const count = (name: string, act: string): number =>
      rows.filter((row) => row.table === name && row.act === act).length;
    const tables = [...new Set(rows.map(({ table }) => table))].map((name) => ({
      ...{ name, sql_name: name, columns: columnsOf(world, name), newest_at: null },
      ...{ created: count(name, 'created'), changed: count(name, 'changed'), deleted: count(name, 'deleted') },
    }));
    const { cluster_id: clusterId } = requireMembership(context.nodeFile.get());
    world.listed.set(id, rows.toReversed());
    world.lists.unshift({
      ...{ id, node_id: 1, node_name: 'Node 1', fork_lsn: FORK_LSN, last_lsn: '0/3001000', tables, gaps: [] },
      ...{ made_at: forkedAt, forked_at: forkedAt, cluster_id: clusterId, ...head },
    });
    return id;
  };
  return { server, context, world, gate, receive, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}

function filesOf(world: World): Pick<LostRowFilesPort, 'list' | 'rows' | 'finish'> {
  return {
    list: () => world.lists,
    async *rows(id) {
      yield world.listed.get(id) ?? [];
    },
    finish: async (list) => void (world.lists = world.lists.map((each) => (each.id === list.id ? list : each))),
  };
}

function addedRowsOf(world: World): AddedRowsPort {
  const findKeys = async (ids: readonly string[]) => ids.flatMap((id) => world.keys.get(id) ?? []);
  const findOrigins = async (ids: readonly string[]) => new Map([...world.origins].filter(([id]) => ids.includes(id)));
  const addedFrom = (id: string) => world.added.filter(({ listId }) => listId === id);
  const addingOf = (listId: string): Adding => ({
    accounts: {
      lockAdmins: async () => world.admins,
      nameInAnyCase: async (name) =>
        world.tables['users']?.find((user) => user['username']?.toLowerCase() === name.toLowerCase())?.['username'] ??
        null,
      isOutdated: async ({ sessions_valid_from: value }) => world.revokedValues.includes(value ?? ''),
      revoke: async (rows) => void (world.tables['revoked_tokens'] ??= []).push(...rows),
      endSessions: async (id, _, password) => void world.endedSessions.push(`${id} ${password}`),
    },
    table: async (name) => tableOf(world, name),
    readAhead: async () => undefined,
    added: async (number) => addedFrom(listId).find((row) => row.number === number) ?? null,
    record: async (row, deed) => void [world.added.push({ ...row, listId }), world.audit.push({ by: row.by, ...deed })],
    async giveUp(numbers, by, deed) {
      world.givenUp.set(listId, new Set([...(world.givenUp.get(listId) ?? []), ...numbers]));
      world.audit.push({ by, act: 'give_up', ...deed });
    },
    lockKeys: findKeys,
    findOrigins,
    async noteOrigins(_, rowId, origins) {
      for (const { id } of origins) world.origins.set(id, rowId);
    },
    reattachInvoices: async (id) => void world.reattached.push(id),
    // A service is valid for as many days as its id says.
    renewedExpiry: async (serviceId, atMs) => new Date(atMs + Number(serviceId) * 86_400_000).toISOString(),
    storeKey: async (key) => void world.keys.set(key.id, key),
    countSessions: async (name, since) => void world.countedSessions.push(`${name} ${since}`),
    bindSession: async (...call) => void world.boundSessions.push(call),
    findMovedSession: async () => world.movedSession,
  });
  return {
    async *list(id) {
      yield* addedFrom(id);
    },
    givenUp: async (id) => world.givenUp.get(id) ?? new Set(),
    currencyReplacedSince: async () => world.replacedCurrency,
    countSettled: async (ids) =>
      ids.reduce((sum, id) => sum + addedFrom(id).length + (world.givenUp.get(id)?.size ?? 0), 0),
    findKeys,
    findOrigins,
    change: (id, work) => work(addingOf(id)),
  };
}

function tableOf(world: World, name: string): MainsTable {
  const rows = (world.tables[name] ??= []);
  const fitting = (values: RowValues) =>
    rows.filter((row) => Object.keys(values).every((each) => row[each] === values[each]));
  const firstOf = (row: RowValues): RowValues => ({ ...row, ...world.firstValues.get(`${name} ${String(row['id'])}`) });
  return {
    columns: columnsOf(world, name),
    references: REFERENCES[name] ?? [],
    lock: async (key) => fitting(key)[0] ?? null,
    uniques: UNIQUES[name] ?? [],
    checkRemoval: async () => undefined,
    asCreated: async (id) => firstOf(fitting({ id })[0] ?? {}),
    renamedSince: async (column) =>
      new Map(
        rows
          .filter((row) => firstOf(row)[column] !== row[column])
          .map((row) => [firstOf(row)[column] ?? '', row['id'] ?? '']),
      ),
    sameSecrets: async ({ id }, sealed) =>
      Object.keys(sealed).filter((column) => world.secrets.get(`${name} ${String(id)}`)?.[column] === sealed[column]),
    createdSince: async (values) => fitting(values).map(({ id }) => id ?? ''),
    async check({ subscriber_id: id }) {
      if (id != null && world.deletedSubscribers.includes(id))
        throw new Fault('IN_USE', 'There is no such subscriber.');
    },
    nextNumber: async () => String(900 + rows.length),
    insert: async (values) => void rows.push(values),
    update: async (key, values) =>
      void rows.splice(rows.indexOf(fitting(key)[0] ?? {}), 1, { ...fitting(key)[0], ...values }),
    remove: async (key) => void rows.splice(rows.indexOf(fitting(key)[0] ?? {}), 1),
    ...world.tableParts[name],
  };
}
