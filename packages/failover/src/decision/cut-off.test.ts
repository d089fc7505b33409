import { expect, test } from 'vitest';
import { hasShownNetwork, nextStop } from './cut-off.ts';

const silent = { isReached: false, staysBack: false, heardMs: 0, probedMs: 900, deniesRole: false };
const cutOff = { mayBeReplaced: true, lostTouchMs: 500, witnessedMs: 499, isIsolated: true, members: [silent, silent] };
const withOne = (changes: object) => ({ members: [silent, { ...silent, ...changes }] });

test.each([
  ['nobody could take over', { mayBeReplaced: false }],
  ['a witness answers', { isIsolated: false }],
  ['one member is reached', withOne({ isReached: true })],
  ['one member stays back', withOne({ staysBack: true })],
])('safety.md#cut-off: main does not stop if %s', (_, changes) => {
  expect(nextStop(null, { ...cutOff, ...changes }, 1_000)).toBeNull();
});

test('a stop keeps its start, and forgets a network that was back only for a moment', () => {
  expect(nextStop(null, cutOff, 1_000)).toEqual({ sinceMs: 1_000, backMs: null });
  expect(nextStop({ sinceMs: 700, backMs: 800 }, cutOff, 1_000)).toEqual({ sinceMs: 700, backMs: null });
});

test('main resumes when every member was probed since the return of its network, and none denies its role', () => {
  const back = { ...cutOff, isIsolated: false };
  const stop = { sinceMs: 700, backMs: 900 };
  expect(nextStop({ ...stop, backMs: null }, back, 1_000)).toEqual({ sinceMs: 700, backMs: 1_000 });
  expect(nextStop(stop, { ...back, ...withOne({ probedMs: 899 }) }, 1_000)).toEqual(stop);
  expect(nextStop(stop, { ...back, ...withOne({ deniesRole: true }) }, 1_000)).toEqual(stop);
  expect(nextStop(stop, back, 1_000)).toBeNull();
});

test.each([
  ['no answer since the WAL stopped', withOne({ heardMs: 499 }), false],
  ['nobody who could take over', { mayBeReplaced: false }, true],
  ['WAL that gets through', { lostTouchMs: null, witnessedMs: -Infinity, members: [] }, true],
  ["a witness's answer", { witnessedMs: 500 }, true],
  ["a member's answer", withOne({ heardMs: 500 }), true],
  ['a member that stays back', withOne({ staysBack: true }), true],
])('safety.md#alone: whether main may go on alone with %s', (_, changes, mayGoOn) => {
  expect(hasShownNetwork({ ...cutOff, ...changes })).toBe(mayGoOn);
});
