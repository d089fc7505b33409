import { expect, test } from 'vitest';
import { matchingGroups } from './matching-groups.ts';

const groupOf = (name: string, names: string[]) => ({
  name,
  items: names.map((each) => ({ name: each, onChoose: () => undefined })),
});
const GROUPS = [groupOf('Pages', ['Dashboard', 'API tokens', 'الإعدادات']), groupOf('Cluster', ['History'])];

test.each([
  ['sara', []],
  ['+', []],
  ['TOK', ['API tokens']],
  ['cluster hist', ['History']],
  ['اعدادات', ['الإعدادات']],
  ['الاعد', ['الإعدادات']],
])('"%s" finds %j', (typed, names) => {
  expect(matchingGroups(GROUPS, typed).flatMap(({ items }) => items.map(({ name }) => name))).toEqual(names);
});
