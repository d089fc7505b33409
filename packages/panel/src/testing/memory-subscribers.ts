/** For tests of code above the database: subscribers in memory. */
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { Fault } from '@proxpanel/contracts/fault';
import type { Owner, RowTarget, SubscriberStore, SubscriberValues } from '../ports.ts';

const START = '2026-11-01T00:00:00.000Z';

/** `fault`: while it returns a fault, all calls that read or change rows fail with it. */
export function memorySubscribers(fault: () => Fault | null): SubscriberStore {
  const rows: Subscriber[] = [];
  const check = (): void => {
    const current = fault();
    if (current !== null) throw current;
  };
  const of = (owner: Owner) => rows.filter((row) => owner === null || row.reseller_name === owner);
  const find = (id: number, owner: Owner): Subscriber => {
    const row = of(owner).find((known) => known.id === id);
    if (row === undefined) throw new Fault('NOT_FOUND', 'There is no such subscriber.');
    return row;
  };
  const locked = ({ id, rowVersion, owner }: RowTarget): Subscriber => {
    const row = find(id, owner);
    if (row.row_version !== rowVersion) throw new Fault('ROW_CHANGED', 'It was changed meanwhile.');
    return row;
  };
  return {
    async list({ search, limit }, owner) {
      check();
      const found = of(owner).filter(({ username }) => username.includes(search));
      return { subscribers: found.slice(0, limit), next: null, matches: { count: found.length, more: false } };
    },
    async *stream({ search }, owner) {
      check();
      yield of(owner).filter(({ username }) => username.includes(search));
    },
    exportTime: async () => new Date().toISOString(),
    async find(id, owner) {
      check();
      return find(id, owner);
    },
    async signInFacts(id, owner) {
      check();
      const { is_active } = find(id, owner);
      return { is_active, is_expired: false, password_sealed: null, speed: null, is_at_session_limit: false };
    },
    async heldName(id, owner) {
      check();
      const { username, created_at: since } = find(id, owner);
      return { username, since };
    },
    async insert(values, actor) {
      check();
      if (rows.some((known) => known.username === values.username)) {
        throw new Fault('DUPLICATE', `There is a subscriber named ${values.username}.`, { field: 'username' });
      }
      const row = rowOf(values, { id: rows.length + 1, actor });
      rows.unshift(row);
      return row;
    },
    async update(target, values) {
      check();
      const row = locked(target);
      Object.assign(row, { note: values.note ?? row.note, row_version: row.row_version + 1 });
      return row;
    },
    async remove(target) {
      check();
      rows.splice(rows.indexOf(locked(target)), 1);
    },
    usage: async () => ({ days: [] }),
    count: async () => rows.length,
  };
}

function rowOf(
  values: SubscriberValues & { username: string },
  { id, actor }: { id: number; actor: string },
): Subscriber {
  return {
    id,
    username: values.username,
    has_password: values.password_sealed !== undefined,
    service_id: values.service_id ?? null,
    service_name: null,
    reseller_id: values.reseller_id ?? null,
    reseller_name: values.reseller_id === undefined ? null : actor,
    expires_at: values.expires_at ?? null,
    is_active: values.is_active ?? true,
    is_online: false,
    note: values.note ?? '',
    created_at: START,
    updated_at: START,
    row_version: 0,
  };
}
