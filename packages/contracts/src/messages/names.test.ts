import { expect, test } from 'vitest';
import { allowAsyncBodySchema, claimMainBodySchema, demoteBodySchema } from '../cluster/role-change.ts';
import { isSameName } from './names.ts';
import { promoteBodySchema } from '../cluster/operations.ts';

test.each([
  ['a right-to-left embedding', '\u202bبيروت 1\u202c', 'بيروت 1'],
  ['a direction mark', 'DC1 \u200f', 'DC1'],
  ['the isolates of a name that is copied from the page', 'DC1', '\u2068DC1\u2069'],
  ['a no-break space', 'DC\u00a01', 'DC 1'],
  ['two spaces', 'DC  1', 'DC 1'],
  ['a mark between two spaces', 'DC \u200e 1', 'DC 1'],
  ['a soft hyphen', 'Bei\u00adrut', 'Beirut'],
  ['a combining accent', 'Zahle\u0301', 'Zahl\u00e9'],
  ["a word processor's dash and apostrophe", 'Ali\u2019s \u2013 DC', "Ali's - DC"],
  ['Persian letters', '\u06a9ر\u06ccم', '\u0643ر\u064aم'],
  ['nothing visible', '\u200f', ''],
])('a name with %s can be typed or pasted', (_, name, typed) => {
  const bodies = [allowAsyncBodySchema, claimMainBodySchema, demoteBodySchema];
  for (const confirm of [typed, name]) {
    const sent = [
      ...bodies.map((body) => body.parse({ confirm })),
      promoteBodySchema.parse({ mode: 'emergency', confirm }),
    ];
    expect(sent.map((body) => isSameName(body.confirm, name))).toEqual([true, true, true, true]);
  }
});

test.each([['DC 2'], ['dc 1'], ['DC1'], [''], [undefined]])('%j does not confirm "DC 1"', (typed) => {
  expect(isSameName(typed, 'DC 1')).toBe(false);
});
