/** Lets "Add all" run without writing. A transaction that is rolled back would use up invoice numbers. */
import type { AddedRow, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { Adding } from '../../ports/lost-row-ports.ts';

/** Stands for the key of a row that is not on main yet. No value of PostgreSQL has this character. */
const PENDING = '\0';

const withoutPending = (values: RowValues): RowValues =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== PENDING));

/** @param added the rows that the preview has passed so far, by number. */
export function previewOf(adding: Adding, added: Map<number, AddedRow>): Adding {
  let pendingKey: RowValues | null = null;
  const nothing = (): Promise<void> => Promise.resolve();
  return {
    accounts: { ...adding.accounts, revoke: nothing, endSessions: nothing },
    readAhead: (rows) => adding.readAhead(rows),
    lockKeys: (ids) => adding.lockKeys(ids),
    findMovedSession: (row) => adding.findMovedSession(row),
    findOrigins: (ids) => adding.findOrigins(ids),
    renewedExpiry: (serviceId, ...times) =>
      serviceId === PENDING ? Promise.resolve(null) : adding.renewedExpiry(serviceId, ...times),
    noteOrigins: nothing,
    reattachInvoices: nothing,
    storeKey: nothing,
    countSessions: nothing,
    bindSession: nothing,
    giveUp: nothing,
    async table(name) {
      const table = await adding.table(name);
      if (table === null) return null;
      return {
        ...table,
        lock: async (key, hide) => (Object.values(key).includes(PENDING) ? null : table.lock(key, hide)),
        createdSince: async (values, since) =>
          Object.values(values).includes(PENDING) ? [] : table.createdSince(values, since),
        check: (values) => table.check(withoutPending(values)),
        nextNumber: () => Promise.resolve(PENDING),
        async insert(values) {
          await table.check(withoutPending(values));
          pendingKey = Object.fromEntries(
            table.columns.filter((each) => each.is_key).map((each) => [each.name, PENDING]),
          );
        },
        update: (_, values) => table.check(withoutPending(values)),
        remove: (key) => table.checkRemoval(key),
      };
    },
    added: async (number) => added.get(number) ?? (await adding.added(number)),
    record(row) {
      added.set(row.number, { ...row, new_key: pendingKey ?? row.new_key });
      pendingKey = null;
      return Promise.resolve();
    },
  };
}
