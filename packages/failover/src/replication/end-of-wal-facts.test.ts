/** Tests what each new fact changes in the knowledge about main's WAL. All times are in ms. */
import { describe, expect, test } from 'vitest';
import {
  beginReign,
  endToSave,
  knownAtMs,
  markUndated,
  noteAbsence,
  noteAtLeast,
  noteCouldWrite,
  noteIsolation,
  noteLostWal,
  notePosition,
  noteReceiverMessage,
  noteReignBegan,
  SILENCE_MS,
  unheardMs,
  unknownEnd,
  type Absence,
  type MainsEnd,
} from './end-of-wal.ts';

type Samples = readonly (readonly [lsn: number, atMs: number])[];

/** Main has been asked three times, once a second, and has written 100 bytes each time. */
const known: MainsEnd = [1, 2, 3].reduce(
  (end, second) => notePosition(end, BigInt(second * 100), second * 1_000),
  unknownEnd('main'),
);

const samplesOf = ({ history }: MainsEnd): Samples => history.map(({ lsn, atMs }) => [Number(lsn), atMs]);

describe('a new promotion', () => {
  test.each<[string, number, number, Samples]>([
    [
      'between two known positions: reached with the later one',
      250,
      60_000,
      [
        [100, 1_000],
        [200, 2_000],
        [250, 3_000],
      ],
    ],
    [
      'exactly at a known position',
      200,
      60_000,
      [
        [100, 1_000],
        [200, 2_000],
      ],
    ],
    [
      'after the last one, a moment later',
      400,
      3_500,
      [
        [100, 1_000],
        [200, 2_000],
        [300, 3_000],
        [400, 3_500],
      ],
    ],
    [
      'after the last one, after a silence',
      400,
      60_000,
      [
        [100, 1_000],
        [200, 2_000],
        [300, 3_000],
        [400, 3_000],
      ],
    ],
  ])('%s', (_, forkLsn, atMs, samples) => {
    const end = beginReign(known, 'next', BigInt(forkLsn), atMs);
    expect(samplesOf(end)).toEqual(samples);
    expect(end).toMatchObject({ reign: 'next', askedMs: atMs, wroteMs: atMs, couldWriteMs: null, absence: null });
  });

  test('a server that was away does not know when main reached it: perhaps when it went', () => {
    const absence = { forMs: 2_000, wasOrderly: true, endedMs: 4_000 };
    const end = beginReign(noteAbsence(known, absence), 'next', 400n, 4_500);
    expect(samplesOf(end)).toEqual([
      [100, 1_000],
      [200, 2_000],
      [400, 2_000],
    ]);
    expect(end.absence).toEqual(absence);
  });

  test('without any knowledge, it is the first known position', () => {
    expect(samplesOf(beginReign(null, 'main', 400n, 60_000))).toEqual([[400, 60_000]]);
  });
});

describe('a position', () => {
  test('the first one counts from the question', () => {
    expect(samplesOf(notePosition(unknownEnd('main'), 100n, 60_000))).toEqual([[100, 60_000]]);
  });

  test('after a gap, main may have written at any moment since the last question', () => {
    expect(samplesOf(notePosition(known, 400n, 3_000 + SILENCE_MS)).at(-1)).toEqual([400, 3_000 + SILENCE_MS]);
    expect(samplesOf(notePosition(known, 400n, 3_001 + SILENCE_MS)).at(-1)).toEqual([400, 3_000]);
  });

  test('an answer that was long under way takes no time back', () => {
    expect(notePosition(known, 300n, 1_500)).toEqual(known);
    expect(noteReceiverMessage(noteReceiverMessage(known, 3_000), 2_000).receivedMs).toBe(3_000);
  });
});

describe('what another server has of main', () => {
  const absence = { forMs: 1_000, wasOrderly: true, endedMs: 3_500 };

  test('says that main had written that, but not that this is all', () => {
    const end = noteAtLeast(noteAbsence(known, absence), 400n, 4_000);
    expect(samplesOf(end).at(-1)?.[0]).toBe(400);
    expect(end).toMatchObject({ askedMs: 3_000, absence });
  });

  test('changes nothing if it is no news, or if nothing is known of main itself', () => {
    for (const lsn of [200n, 300n]) expect(noteAtLeast(known, lsn, 4_000)).toBe(known);
    const nothing = unknownEnd('main');
    expect(noteAtLeast(nothing, 400n, 4_000)).toBe(nothing);
  });
});

describe('safety.md#returned-main: main has lost the end of its WAL', () => {
  test.each<[string, number, Samples]>([
    [
      'between two known positions',
      250,
      [
        [100, 1_000],
        [200, 2_000],
        [250, 3_000],
      ],
    ],
    [
      'exactly at one',
      200,
      [
        [100, 1_000],
        [200, 2_000],
      ],
    ],
  ])('%s: only what is before that counts', (_, lsn, samples) => {
    const end = noteLostWal(known, BigInt(lsn), 60_000);
    expect(samplesOf(end)).toEqual(samples);
    // It takes no writes yet. So what is missing here does not grow older.
    expect(end).toMatchObject({ askedMs: 60_000, wroteMs: 3_000 });
  });

  test('it has more than was known: nothing is lost', () => {
    expect(samplesOf(noteLostWal(known, 400n, 3_500))).toEqual([...samplesOf(known), [400, 3_500]]);
    expect(samplesOf(noteLostWal(unknownEnd('main'), 400n, 3_500))).toEqual([[400, 3_500]]);
  });

  test('an answer that is as new as the last known one counts', () => {
    expect(samplesOf(noteLostWal(known, 200n, 3_000))).toEqual(samplesOf(known).slice(0, 2));
  });

  test('an answer from before the last known one says nothing of that', () => {
    const inRecovery = notePosition(known, 300n, 20_000, false);
    expect(noteLostWal(inRecovery, 200n, 15_000)).toEqual(inRecovery);
  });
});

describe('two absences before main was heard again', () => {
  const first: Absence = { forMs: 1_000, wasOrderly: true, endedMs: 5_000 };
  const second: Absence = { forMs: 2_000, wasOrderly: true, endedMs: 9_000 };

  test.each<[string, Partial<Absence>, Partial<Absence>, Partial<Absence>]>([
    ['their times are added', {}, {}, { forMs: 3_000, wasOrderly: true }],
    ['the first one is of unknown length', { forMs: null }, {}, { forMs: null }],
    ['the second one is', {}, { forMs: null }, { forMs: null }],
    ['the first one began with a power cut', { wasOrderly: false }, {}, { wasOrderly: false }],
    ['the second one did', {}, { wasOrderly: false }, { wasOrderly: false }],
  ])('%s', (_, one, other, expected) => {
    const end = noteAbsence(noteAbsence(known, { ...first, ...one }), { ...second, ...other });
    expect(end.absence).toEqual({ forMs: 3_000, wasOrderly: true, endedMs: 9_000, ...expected });
  });
});

test('while nothing is known of main, nothing is kept, and main did not live on unheard', () => {
  expect(endToSave(unknownEnd('main'), 300n)).toBeNull();
  expect(unheardMs(unknownEnd('main'))).toBe(0);
  expect(unheardMs(noteCouldWrite(known, 5_000))).toBe(2_000);
  expect(unheardMs(noteReceiverMessage(noteCouldWrite(unknownEnd('main'), 5_000), 1_000))).toBe(4_000);
  expect(endToSave(noteAbsence(known, { forMs: 1_000, wasOrderly: true, endedMs: 5_000 }), 300n)).toBeNull();
  expect(endToSave(known, 100n)).toEqual({ reign: 'main', lsn: 300n, behindMs: 1_000, unheardMs: 0 });
});

describe('safety.md#fresh: the time of main’s promotion', () => {
  test('is the time of its first write past the fork, and later writes keep their times', () => {
    expect(samplesOf(noteReignBegan(known, 200n, 2_500)).slice(1)).toEqual([
      [200, 2_000],
      [201, 2_500],
      [300, 3_000],
    ]);
  });

  test('takes no more space if each probe tells it again, a little earlier', () => {
    expect(noteReignBegan(noteReignBegan(known, 200n, 2_500), 200n, 2_499)).toEqual(noteReignBegan(known, 200n, 2_499));
  });

  test.each([
    ['main has written nothing since', 300n, 500],
    ['the first write is known from that time', 200n, 3_000],
    ['the first write is known from an earlier time', 200n, 3_001],
  ])('changes nothing if %s', (_, forkLsn, beganMs) => {
    expect(noteReignBegan(known, forkLsn, beganMs)).toEqual(known);
  });
});

test('WAL that arrives after an isolation counts as written when the isolation began', () => {
  const end = notePosition(noteIsolation(known, 4_000, 64_000), 400n, 65_000);
  expect(samplesOf(end).at(-1)).toEqual([400, 4_000]);
});

test.each([3_000, 2_000])('an isolation adds nothing if it ends at %i, and main was asked at 3000', (nowMs) => {
  expect(noteIsolation(known, 1_000, nowMs)).toEqual(known);
});

test('a position from a record of unknown age keeps the earlier time only if it adds no WAL', () => {
  const afterRecord = (lsn: bigint, before: MainsEnd | null) => markUndated(notePosition(known, lsn, 9_000), before);
  expect([afterRecord(300n, known), afterRecord(400n, known), afterRecord(300n, null)].map(knownAtMs)).toEqual([
    3_000,
    null,
    null,
  ]);
  expect(knownAtMs(notePosition(afterRecord(400n, known), 400n, 10_000))).toBe(10_000);
});
