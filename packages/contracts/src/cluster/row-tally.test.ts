import { expect, test } from 'vitest';
import type { AddedRows, LostRow, LostTable } from './lost-rows.ts';
import { isRenewal, tallyOfList, type RowTally } from './row-tally.ts';

const [JANUARY, MARCH] = [{ expires_at: '2040-01-01 12:00:00+00' }, { expires_at: '2040-03-01 12:00:00+00' }];

test.each<[string, Partial<LostRow>, boolean]>([
  ['a later expiry, also if main has it too', { earlier: JANUARY, main: MARCH }, true],
  ['a first expiry', { earlier: { expires_at: null } }, true],
  ['a later expiry than main’s, without the journal', {}, true],
  ['the same expiry', { main: MARCH }, false],
  ['an earlier expiry', { earlier: MARCH, old: JANUARY }, false],
  ['a change of another field', { earlier: { note: '' } }, false],
  ['a new subscriber', { act: 'created' }, false],
  ['a token', { table: 'api_tokens' }, false],
])('isRenewal: %s', (_title, row, expected) => {
  const base = { table: 'subscribers', at: null, by: null, is_changed_on_main: false, old: MARCH, main: JANUARY };
  expect(isRenewal({ ...base, act: 'changed', ...row })).toBe(expected);
});

const tables = [
  { name: 'subscribers', created: 2, changed: 4, deleted: 0, renewed: 3 },
  { name: 'radacct', created: 1, changed: 1, deleted: 9 },
  { name: 'audit_log', created: 7, changed: 0, deleted: 0 },
] as LostTable[];
const partly = {
  added: [],
  counts: { subscribers: 4 },
  given_up_counts: { radacct: 2 },
  open_changes: { subscribers: 2 },
};

test.each<[string, AddedRows | undefined, Partial<RowTally>]>([
  ['a whole list', undefined, { subscribers: 2, changes: 4, renewals: 3, others: 2, sessions: 2 }],
  ['the open rows', { ...partly, open_renewals: 1 }, { subscribers: 0, changes: 2, renewals: 1, others: 0 }],
  ['renewals as changes, as an older main’s headline does', partly, { changes: 2, renewals: 0 }],
])('counts %s', (_title, outcomes, tally) => {
  expect(tallyOfList({ tables }, outcomes)).toMatchObject(tally);
});
