import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import { loadRenderer } from './render-sentence.ts';

const backup = (since_ms: number, name = 'DC2') =>
  say('"{name}" at {address} has been taking a backup of PostgreSQL for {since_ms}.', {
    name,
    address: '10.0.0.2',
    since_ms,
  });

test('a time for programs has its date and zone', async () => {
  const render = await loadRenderer('en');
  expect(render({ sentence: '2026-03-01T22:30:00.000Z' })).toMatch(/^2026-03-0[12] \d\d:\d\d:00 [A-Z]/);
});

test.each([
  ['en', '2026-03-01T20:03:52Z', '23:03'],
  ['en', '2026-03-01T21:03:52Z', '2 Mar 00:03'],
  ['ar', '2026-03-01T21:03:52Z', '\u20682 مارس 00:03\u2069'],
] as const)('a time for people is short, in their zone: %s %s', async (language, sentence, expected) => {
  const readerClock = { nowMs: Date.parse('2026-03-01T20:00:00Z'), timeZone: 'Asia/Baghdad' };
  expect((await loadRenderer(language, { readerClock }))({ sentence })).toBe(expected);
});

test.each([
  [5_000, /منذ 5 ثوانٍ/],
  [150_000, /منذ دقيقتين و30 ثانية/],
  [7_200_000, /منذ ساعتين/],
  [259_200_000, /منذ 3 أيام/],
])('the built catalog gives %i ms its Arabic plural', async (ms, expected) => {
  expect((await loadRenderer('ar'))(backup(ms))).toMatch(expected);
});

test('a name stays text, in its own direction', async () => {
  expect((await loadRenderer('ar'))(backup(0, '{address} $& 20+'))).toContain('\u2068{address} $& 20+\u2069');
});

test('a text of another version stays English, and an empty one empty', async () => {
  const render = await loadRenderer('ar');
  expect(render(say('An unknown text.'))).toBe('\u2068An unknown text.\u2069');
  expect(render(inTurn())).toBe('');
});

test('without the catalog the message is English', async () => {
  expect((await loadRenderer('ar', { directory: '/nonexistent' }))(backup(0))).toBe(backup(0).sentence);
});
