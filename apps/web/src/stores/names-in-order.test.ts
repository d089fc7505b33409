import { plural, t } from '@lingui/core/macro';
import { beforeAll, expect, test } from 'vitest';
import { chooseLanguage, leftToRight, startLanguage } from './language.ts';

beforeAll(async () => {
  chooseLanguage('ar');
  await startLanguage();
});

test('a name or a date in an Arabic sentence is marked once, and an Arabic name or a number not at all', () => {
  const added = (name: string) => t`Added ${{ name }}.`;
  expect(added('Silver 20+')).toContain('\u2068Silver 20+\u2069');
  expect(added(leftToRight('Silver 20+'))).toContain(' \u2066Silver 20+\u2069');
  expect(added('بيروت')).toContain(' بيروت.');
  expect(added('2026-12-01')).toContain('\u20682026-12-01\u2069');
  expect(t`Page ${{ page: 3 }}`).toBe('الصفحة 3');
});

test('the forms of a plural still count', () => {
  const days = (count: number) => plural(count, { one: `${count} day`, other: `${count} days` });
  expect([2, 3, 11].map(days)).toEqual(['يومان', '3 أيام', '11 يومًا']);
});

test('a count gets separators, also in a plural, but an id does not', () => {
  const count = 4_006;
  expect(plural(count, { one: `${count} day`, other: `${count} days` })).toContain('4,006');
  expect(t`Server ${{ number: count }}`).toContain('4006');
});
