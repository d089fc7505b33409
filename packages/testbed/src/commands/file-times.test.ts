import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { root } from '../paths.ts';
import { FILE_TIMES_VARIABLE, formatFileTimes, readFileTimes, recordFileTime } from './file-times.ts';

afterEach(() => vi.unstubAllEnvs());

test('sums the times of each file, and lists the slowest first', async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'times-'));
  const log = join(directory.path, 'times');
  vi.stubEnv(FILE_TIMES_VARIABLE, log);
  expect(readFileTimes(log)).toEqual([]);
  for (const [file, ms] of Object.entries({ a: 100, b: 3_000, c: 2_000, d: 200 })) recordFileTime(join(root, file), ms);
  recordFileTime(join(root, 'c'), 2_000);
  expect(formatFileTimes('unit', readFileTimes(log), 2).split('\n')).toEqual([
    'time   files of unit',
    '4.0 s  c',
    '3.0 s  b',
    '0.3 s  2 more',
  ]);
});
