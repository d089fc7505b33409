import { expect, test } from 'vitest';
import {
  FORGET_AFTER_MS,
  noteReachability,
  recordRound,
  selectWitnesses,
  unknownReachability,
  type WitnessRecord,
} from './witnesses.ts';

const round = (askedMs: number, answers: boolean, isMainHeard = true) => ({
  askedMs,
  asked: ['a'],
  answered: answers ? ['a'] : [],
  isMainHeard,
});

function witnessesAfter(known: string[], rounds: ReturnType<typeof round>[], isCandidate = true) {
  let records = new Map<string, WitnessRecord>();
  for (const each of rounds) records = recordRound(records, each, () => isCandidate);
  return selectWitnesses(known, records, rounds.at(-1)?.askedMs ?? 0, 8);
}

test('an address becomes a witness by three answers in a row while main is heard', () => {
  expect(witnessesAfter([], [round(1, true), round(2, true)])).toEqual([]);
  expect(witnessesAfter([], [round(1, true), round(2, true), round(3, true)])).toEqual(['a']);
  expect(witnessesAfter([], [round(1, true), round(2, false), round(3, true), round(4, true)])).toEqual([]);
  expect(witnessesAfter([], [round(1, true), round(2, true, false), round(3, true)])).toEqual([]);
});

test('a witness is forgotten only by silence while main is heard', () => {
  const endMs = 1 + FORGET_AFTER_MS;
  expect(witnessesAfter(['a'], [round(1, false), round(endMs - 1, false)])).toEqual(['a']);
  expect(witnessesAfter(['a'], [round(1, false), round(endMs, false)])).toEqual([]);
  expect(witnessesAfter(['a'], [round(1, false), round(2, true), round(endMs, false)])).toEqual(['a']);
  expect(witnessesAfter(['a'], [round(1, false), round(2, false, false), round(endMs, false)])).toEqual(['a']);
});

test('a deleted router is forgotten although it answers', () => {
  expect(witnessesAfter(['a'], [round(1, true), round(1 + FORGET_AFTER_MS, true)], false)).toEqual([]);
});

test.each([
  [14_999, null],
  [15_000, 16_000],
])('an outage of %d ms since the last answer ends a long one at %s', (forMs, longOutageEndedMs) => {
  const endMs = 1_000 + forMs;
  const well = noteReachability(unknownReachability, round(1_000, true), 1_000);
  const isolated = noteReachability(noteReachability(well, round(3_000, false), 5_000), round(7_000, false), 9_000);
  expect(isolated.isolatedSinceMs).toBe(3_000);
  expect(noteReachability(isolated, round(endMs, true), endMs)).toEqual({
    answeredMs: endMs,
    isolatedSinceMs: null,
    outageEndedMs: endMs,
    longOutageEndedMs,
  });
});

test('a new witness is not taken if there are enough', () => {
  const known = ['1', '2', '3', '4', '5', '6', '7', '8'];
  expect(witnessesAfter(known, [round(1, true), round(2, true), round(3, true)])).toEqual(known);
});

test('an answer ends no outage if there was none', () => {
  expect(noteReachability(unknownReachability, round(60_000, true), 60_100)).toEqual({
    ...unknownReachability,
    answeredMs: 60_000,
  });
});
