import { expect, test } from 'vitest';
import { evaluateFreshness, type FreshnessPolicy } from './freshness.ts';
import {
  endToSave,
  noteAbsence,
  noteCouldWrite,
  noteLostWal,
  notePosition,
  restoreEnd,
  unknownEnd,
  type MainsEnd,
} from './end-of-wal.ts';

const MB = 1_000_000n;
const policy: FreshnessPolicy = {
  maxFailoverLagBytes: 64 * 1024 * 1024,
  maxFailoverLagMs: 30_000,
  unheardWritesMs: 35_000,
  maxAbsenceMs: 900_000,
};

/** Main is asked for its position once a second, and has written `bytesEach` more bytes each time. */
function steadyMain(seconds: number, bytesEach: bigint): MainsEnd {
  let end = unknownEnd('main');
  for (let second = 1; second <= seconds; second += 1) {
    end = notePosition(end, BigInt(second) * bytesEach, second * 1_000);
  }
  return end;
}

test('a busy main that dies leaves a fresh secondary: something is always on its way', () => {
  const end = steadyMain(600, 40n * MB);
  expect(evaluateFreshness(end, 600n * 40n * MB - 15n * MB, policy)).toMatchObject({ state: 'fresh', behindMs: 0 });
});

test('few bytes that are missing for long are too much', () => {
  const end = steadyMain(3_600, 1_000n);
  const evaluated = evaluateFreshness(end, 1_000n, policy);
  // A long history keeps fewer samples, so old times are exact only to a few per cent.
  expect(evaluated).toMatchObject({ state: 'stale', lackingBytes: 3_599_000 });
  expect(evaluated.state === 'stale' ? evaluated.behindMs : 0).toBeGreaterThan(3_500_000);
});

test('a position that was long under way does not take a newer one back', () => {
  const end = notePosition(steadyMain(10, MB), 3n * MB, 10_500);
  expect(evaluateFreshness(end, 9n * MB, policy)).toMatchObject({ lackingBytes: 1_000_000 });
});

test('safety.md#returned-main: nobody lacks what main itself has lost', () => {
  const before = steadyMain(60, 10n * MB);
  const held = 500n * MB;
  expect(evaluateFreshness(before, held, policy).state).toBe('stale');
  const after = noteLostWal(before, 499n * MB, 90_000);
  expect(evaluateFreshness(after, held, policy)).toMatchObject({ state: 'fresh', lackingBytes: 0, behindMs: 0 });
  // If a server lacks WAL that main still has, only this missing WAL counts.
  expect(evaluateFreshness(after, 400n * MB, policy)).toMatchObject({ state: 'stale', lackingBytes: 99_000_000 });
  // An answer that was under way for long says nothing about main's present WAL.
  expect(noteLostWal(before, 499n * MB, 30_000).history).toEqual(before.history);
});

test('a main that lives on without a known position makes the secondary unfit, also without limits', () => {
  const end = noteCouldWrite(steadyMain(10, MB), 50_000);
  const unlimited = { ...policy, maxFailoverLagBytes: null, maxFailoverLagMs: null };
  expect(evaluateFreshness(end, 10n * MB, unlimited)).toMatchObject({ state: 'unknown', cause: 'went_on_unheard' });
});

test('what main wrote while this server was away counts from the moment at which it went', () => {
  const kept = endToSave(steadyMain(10, MB), 10n * MB);
  if (kept === null) throw new Error('There was a position to keep.');
  const threeHoursMs = 3 * 3_600_000;
  const back = restoreEnd(kept, { forMs: threeHoursMs, wasOrderly: true, endedMs: 20_000 });
  expect(evaluateFreshness(back, 10n * MB, policy)).toMatchObject({ state: 'unknown', cause: 'own_absence' });
  // The arbiter still has main's last position from before its death.
  const told = notePosition(back, 11n * MB, 20_100);
  expect(evaluateFreshness(told, 10n * MB, policy)).toMatchObject({ state: 'stale', behindMs: threeHoursMs + 100 });
  expect(evaluateFreshness(told, 11n * MB, policy)).toMatchObject({ state: 'fresh' });
});

test('a power cut of both servers may have lasted longer than an orderly end', () => {
  const kept = endToSave(steadyMain(10, MB), 10n * MB);
  if (kept === null) throw new Error('There was a position to keep.');
  const absence = { forMs: 600_000, wasOrderly: false, endedMs: 5_000 };
  expect(evaluateFreshness(restoreEnd(kept, absence), 10n * MB, policy).state).toBe('fresh');
  expect(evaluateFreshness(restoreEnd(kept, { ...absence, wasOrderly: true }), 10n * MB, policy).state).toBe('unknown');
  expect(evaluateFreshness(restoreEnd(kept, { ...absence, forMs: null }), 10n * MB, policy).state).toBe('unknown');
  const twice = noteAbsence(restoreEnd(kept, absence), absence);
  expect(evaluateFreshness(twice, 10n * MB, policy).state).toBe('unknown');
});

test('safety.md#fresh: an answer from before the end of an absence does not say what main wrote until then', () => {
  const away = unknownEnd('main', { forMs: 3_600_000, wasOrderly: true, endedMs: 100_000 });
  const before = notePosition(away, 10n * MB, 99_500);
  expect(evaluateFreshness(before, 10n * MB, policy)).toMatchObject({ state: 'unknown', cause: 'own_absence' });
  expect(evaluateFreshness(notePosition(before, 10n * MB, 100_000), 10n * MB, policy).state).toBe('fresh');
});

test('safety.md#fresh: what main wrote during an absence is old, also if main was asked for it before the absence ended', () => {
  const away = unknownEnd('main', { forMs: 60_000, wasOrderly: false, endedMs: 100_000 });
  const end = notePosition(notePosition(away, 500n * MB, 99_500), 500n * MB, 101_000);
  const evaluated = evaluateFreshness(end, 10n * MB, { ...policy, maxFailoverLagBytes: null });
  expect(evaluated).toMatchObject({ state: 'stale', behindMs: 61_000 });
});
