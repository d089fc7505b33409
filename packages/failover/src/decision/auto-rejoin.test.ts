import { expect, test } from 'vitest';
import {
  decideAutoRejoin,
  MAX_BYTES_PAST_FORK,
  MAX_REPAIRS,
  MAX_ROWS,
  MAX_SPAN_MS,
  type AutoRejoinFacts,
} from './auto-rejoin.ts';

type List = NonNullable<AutoRejoinFacts['list']>;

const listOf = (rows: number, spanMs: number, more: Partial<List> = {}): List => ({
  rows,
  spanMs,
  isComplete: true,
  isHarmless: false,
  merge: 'due',
  ...more,
});
const empty = listOf(0, 0, { isHarmless: true, merge: 'done' });
const radius = (merge: List['merge'], rows = 2, spanMs = 0) => listOf(rows, spanMs, { isHarmless: true, merge });
const alone = { hasArbiter: false, mainHasLease: false, waitedForNewMain: false };

/** Main was killed under writes, with `sync`: nobody believes that its last rows are saved. */
const usual: AutoRejoinFacts = {
  setting: 'on',
  hasArbiter: true,
  hasControl: true,
  code: 'past_fork',
  bytesPastFork: 5_600,
  waitedForNewMain: true,
  list: listOf(2, 0),
  failedRepairs: 0,
  mainHasLease: true,
  mainTakesWrites: true,
  isBegunByAdmin: false,
  isHeld: false,
};

const cases: readonly [title: string, facts: Partial<AutoRejoinFacts>, expected: string][] = [
  ['a main that was killed under writes rejoins', {}, 'repairs repairs'],
  ['async, and no row differs: rejoins', { waitedForNewMain: false, list: empty }, 'repairs repairs'],
  ['async, and its clients believe that rows are saved: waits', { waitedForNewMain: false }, 'waits acknowledged'],
  ['as many rows for as long as allowed: rejoins', { list: listOf(MAX_ROWS, MAX_SPAN_MS) }, 'repairs repairs'],
  ['too many rows: waits', { list: listOf(MAX_ROWS + 1, 0) }, 'waits too_much'],
  ['it wrote for too long: waits', { list: listOf(2, MAX_SPAN_MS + 1) }, 'waits too_much'],
  ['both, with "always": rejoins', { list: listOf(1e5, 1e6), setting: 'always' }, 'repairs repairs'],
  ['acknowledged rows, with "always": rejoins', { waitedForNewMain: false, setting: 'always' }, 'repairs repairs'],
  ['exactly 16 MiB: rejoins', { bytesPastFork: MAX_BYTES_PAST_FORK }, 'repairs repairs'],
  ['more than 16 MiB: waits', { bytesPastFork: MAX_BYTES_PAST_FORK + 1 }, 'waits too_much'],
  ['much WAL, and no list yet: the list decides', { bytesPastFork: 10 ** 9, list: null }, 'lists no_list'],
  ['much WAL of a vacuum or an index: rejoins', { ...alone, bytesPastFork: 10 ** 9, list: empty }, 'repairs repairs'],
  ['much WAL with "always": rejoins', { bytesPastFork: 10 ** 9, setting: 'always' }, 'repairs repairs'],
  ['nobody knows how much: waits, also with "always"', { bytesPastFork: null, setting: 'always' }, 'waits too_much'],
  ['its rows are in no list yet: the list comes first', { list: null, setting: 'always' }, 'lists no_list'],
  [
    'rows are missing in the list: never touched',
    { list: listOf(2, 0, { isComplete: false }), setting: 'always' },
    'waits list_incomplete',
  ],
  ['switched off', { setting: 'off' }, 'waits switched_off'],
  [
    'no arbiter, and a business row: waits, also with "always" and sync',
    { hasArbiter: false, setting: 'always' },
    'waits no_arbiter',
  ],
  ['no arbiter, and no row differs: rejoins', { ...alone, list: empty }, 'repairs repairs'],
  ['the same, switched off', { ...alone, list: empty, setting: 'off' }, 'waits switched_off'],
  ['the same, paused', { ...alone, list: empty, isHeld: true }, 'waits held'],
  ['the same, but main takes no writes', { ...alone, list: empty, mainTakesWrites: false }, 'waits main_unsure'],
  ['with an arbiter, the reply of main is not enough', { list: empty, mainHasLease: false }, 'waits main_unsure'],
  ['with an arbiter, the lease is enough', { list: empty, mainTakesWrites: false }, 'repairs repairs'],
  ['RADIUS rows are merged first', { ...alone, list: radius('due') }, 'lists not_merged'],
  ['also with an arbiter and "always"', { list: radius('due'), setting: 'always' }, 'lists not_merged'],
  ['but only onto a sure main', { list: radius('due'), mainHasLease: false }, 'waits main_unsure'],
  ['they are merged: rejoins', { ...alone, list: radius('done') }, 'repairs repairs'],
  ['they are merged, with an arbiter and async', { waitedForNewMain: false, list: radius('done') }, 'repairs repairs'],
  ['one is refused: waits', { list: radius('refused'), setting: 'always' }, 'waits row_refused'],
  [
    'no arbiter: "always" lifts no limit',
    { ...alone, list: radius('done', 2, MAX_SPAN_MS + 1), setting: 'always' },
    'waits too_much',
  ],
  ['the panel may not stop PostgreSQL', { hasControl: false, setting: 'always' }, 'waits no_control'],
  ['an admin repairs it already', { isBegunByAdmin: true, setting: 'always' }, 'waits begun_by_admin'],
  ['an admin has set a hold, perhaps to look at this server first', { isHeld: true, setting: 'always' }, 'waits held'],
  ['promoted by hand', { code: 'own_promotion_unknown_to_main', setting: 'always' }, 'waits other_history'],
  ['its repair has failed twice: tried once more', { failedRepairs: MAX_REPAIRS - 1 }, 'repairs repairs'],
  ['its repair has failed three times: waits', { failedRepairs: MAX_REPAIRS, setting: 'always' }, 'waits failed'],
  ['the arbiter does not name this main: not yet', { mainHasLease: false, setting: 'always' }, 'waits main_unsure'],
];

test.each(cases)('%s', (_, facts, expected) => {
  const { state, code } = decideAutoRejoin({ ...usual, ...facts });
  expect(`${state} ${code}`).toBe(expected);
});
