import { expect, test } from 'vitest';
import type { LostTable } from './lost-rows.ts';
import { countMissingRows, totalOf } from './missing-rows.ts';

const table = (name: string) => ({ name, created: 4, changed: 2, deleted: 1 }) as LostTable;

test('logs, counters and deleted sessions are not missing, and neither is a row that was added', () => {
  const tables = ['subscribers', 'invoices', 'radacct', 'users', 'audit_log', 'sign_ins', 'fup_counters'].map(table);
  expect(countMissingRows({ tables }, { subscribers: 3, invoices: 7 })).toEqual({
    subscribers: 4,
    radacct: 6,
    users: 7,
  });
});

test('adds up the missing rows of all tables', () => {
  expect(totalOf({ subscribers: 4, invoices: 2 })).toBe(6);
});
