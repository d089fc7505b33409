import { expect, test } from 'vitest';
import { evaluateBeats } from './heartbeats.ts';

/** Heartbeats are due each 10 ms. */
const evaluate = (times: number[], nowMs: number): string => evaluateBeats(times, nowMs, 10).join(' ');

test('heartbeats that come in time are good, also a little later', () => {
  expect(evaluate([0, 10, 22, 32], 40)).toBe('ok ok ok ok');
});

test('one that comes late, and one that does not come, are told apart', () => {
  expect(evaluate([0, 14, 24], 30)).toBe('ok late ok');
  expect(evaluate([0, 20], 25)).toBe('ok missed ok');
});

test('a silence that goes on grows by one for each interval', () => {
  expect(evaluate([0], 12)).toBe('ok');
  expect(evaluate([0], 13)).toBe('ok missed');
  expect(evaluate([0], 33)).toBe('ok missed missed missed');
});

test('heartbeats that come more often than they must count once', () => {
  expect(evaluate([0, 1, 2, 3, 10, 11], 12)).toBe('ok ok');
});

test('a server that was never heard has missed nothing, and a long silence has an end', () => {
  expect(evaluate([], 1_000)).toBe('');
  const monthMs = 30 * 86_400_000;
  expect(evaluateBeats([0], monthMs, 1_000)).toHaveLength(48);
  expect(evaluateBeats([0, monthMs], monthMs, 1_000)).toHaveLength(48);
});

test('a heartbeat may come a quarter of the interval too early or too late', () => {
  expect(evaluate([0, 7.5], 8)).toBe('ok ok');
  expect(evaluate([0, 7.4], 8)).toBe('ok');
  expect(evaluate([0, 12.5], 13)).toBe('ok ok');
  expect(evaluate([0, 12.6], 13)).toBe('ok late');
});

test('an extra heartbeat does not make the next one late or missed', () => {
  expect(evaluate([0, 6], 15)).toBe('ok');
  expect(evaluate([0, 6, 16], 17)).toBe('ok ok');
  expect(evaluate([0, 3, 13], 14)).toBe('ok ok');
});
