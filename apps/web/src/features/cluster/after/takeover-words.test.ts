import { beforeAll, expect, test } from 'vitest';
import { chooseLanguage, startLanguage } from '../../../stores/language.ts';
import { checklist } from '../../../testing/checklist-fixtures.ts';
import { reasonText } from './takeover-words.ts';

beforeAll(async () => {
  chooseLanguage('ar');
  await startLanguage();
});

test.each([
  'Main has been silent on every path for too long: this server takes over.',
  "Main's lease has ended and its database is not heard: this server takes over.",
])('translates the reason of an automatic failover: %s', (reason) => {
  expect(reasonText({ ...checklist().takeover, reason })).toMatch(/^[^a-z]+$/);
});

test('keeps a reason that has no translation', () => {
  expect(reasonText({ ...checklist().takeover, reason: 'A {newer} reason.' })).toContain('A {newer} reason.');
});
