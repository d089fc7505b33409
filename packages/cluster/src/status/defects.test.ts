import { expect, test } from 'vitest';
import { recordingLog } from '../testing/node-file.ts';
import { hasRepeatedDefect, reportDefects, type DefectCounts } from './defects.ts';

const err = new ReferenceError('planted is not defined');

test('logs a defect as a marked error, and leaves other lines as they are', () => {
  const log = reportDefects(recordingLog(), { steadyMs: () => 0 }, new Map());
  log.info({ err }, 'failed');
  log.warn({ err: new Error('Connection is closed.') }, 'failed');
  expect(log.lines.map(({ level, fields }) => [level, 'defect' in fields])).toEqual([
    ['error', true],
    ['warn', false],
  ]);
});

test('warns from the third defect in one place until 10 minutes after the last', () => {
  let nowMs = 5_000;
  const clock = { steadyMs: () => nowMs };
  const counts: DefectCounts = new Map();
  const log = reportDefects(recordingLog(), clock, counts);
  for (const loop of ['probe', 'decide', 'probe']) log.error({ loop, err }, 'a tick failed');
  expect(hasRepeatedDefect(counts, clock)).toBe(false);
  nowMs += 5_000;
  log.error({ loop: 'probe', err }, 'a tick failed');
  nowMs += 599_999;
  expect(hasRepeatedDefect(counts, clock)).toBe(true);
  nowMs += 1;
  expect(hasRepeatedDefect(counts, clock)).toBe(false);
});
