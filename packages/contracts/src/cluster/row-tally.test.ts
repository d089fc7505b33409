import { expect, test } from 'vitest';
import type { AddedRows, LostRow, LostTable } from './lost-rows.ts';
import { isRenewal, sayRows, tallyOfList } from './row-tally.ts';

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

test.each<[string, AddedRows | undefined, string[]]>([
  ['a whole list', undefined, ['2 new subscribers', '3 renewals', '1 change', '2 sessions']],
  ['the open rows', { ...partly, open_renewals: 1 }, ['1 renewal', '1 change']],
  ['renewals as changes, as an older main’s headline does', partly, ['2 changes']],
])('counts %s', (_title, outcomes, words) => {
  expect(sayRows(tallyOfList({ tables }, outcomes)).map(({ sentence }) => sentence)).toEqual(words);
});
