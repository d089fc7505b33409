import { expect, test } from 'vitest';
import { acceptableGaps, summarizeList } from './lost-row-kinds.ts';
import type { LostTable } from './lost-rows.ts';

function table(name: string, created: number, changed = 0, deleted = 0): LostTable {
  return { name, sql_name: name, columns: [], created, changed, deleted, newest_at: null };
}

const radius = [table('radacct', 1, 2, 4), table('radpostauth', 8), table('nasreload', 16), table('fup_counters', 32)];

test('counts the rows of a list by kind', () => {
  const tables = [...radius, table('subscribers', 3, 1), table('invoices', 0), table('users', 0, 0, 1)];
  expect(summarizeList({ tables, gaps: [] })).toEqual({
    counts: { business: 4, radius: 27, sign_in: 0, ignored: 36, other: 1 },
    isHarmless: false,
  });
});

test.each([
  ['an empty list', [], true],
  ["a list of RADIUS' rows", radius, true],
  ['a sign-in to the panel', [table('sign_ins', 1, 0, 1)], true],
  ['a sign-out', [table('revoked_tokens', 1)], false],
  ['a deleted subscriber', [...radius, table('subscribers', 0, 0, 1)], false],
  ['a sale with its audit entry', [table('subscribers', 1), table('audit_log', 1)], false],
  ['an unknown table', [table('billing.radacct', 1)], false],
])('whether %s is harmless', (_, tables, isHarmless) => {
  expect(summarizeList({ tables, gaps: [] }).isHarmless).toBe(isHarmless);
});

test('an incomplete list is never harmless', () => {
  expect(summarizeList({ tables: [], gaps: [{ code: 'structure', sentence: 'A column.' }] }).isHarmless).toBe(false);
});

test.each([
  [true, ['start_removed', 'unknown_rows', 'too_many'], ['start_removed', 'unknown_rows']],
  [true, ['unknown_rows'], []],
  [undefined, ['start_removed'], []],
] as const)('with the journal (%s), an admin may accept of the gaps %j only %j', (usesJournal, codes, accepted) => {
  const gaps = codes.map((code) => ({ code, sentence: 'Rows are missing.' }));
  expect(acceptableGaps({ gaps, uses_journal: usesJournal }).map(({ code }) => code)).toEqual(accepted);
});
