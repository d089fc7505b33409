import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { listRecordedRuns, readRecordedRun } from './recorded-runs.ts';
import { EXAMPLES } from './schedule/examples.ts';
import { simulateMany } from './simulate-many.ts';
import { runSchedule, simulate } from './simulate.ts';
import { MUTANTS } from './mutants.ts';
import { writeTranscript } from './write-transcript.ts';

/** The same seeds on every machine. `npm run test:long` runs many more. */
const SEEDS = 200;
const LIMIT_MS = 300_000;

test(`the first ${String(SEEDS)} schedules break nothing`, { timeout: LIMIT_MS }, async () => {
  const { count, broken } = await simulateMany(1, (done) => done.count >= SEEDS);
  expect(broken.map(({ seed, violation }) => `${violation} Repeat it: pnpm sim --replay ${String(seed)}`)).toEqual([]);
  expect(count).toBe(SEEDS);
});

test('a seed is repeated exactly', { timeout: LIMIT_MS }, async () => {
  const replay = async (): Promise<string[]> => {
    const lines: string[] = [];
    await simulate(21, { trace: (atMs, who, what) => lines.push(`${String(atMs)} ${who} ${what}`) });
    return lines;
  };
  const first = await replay();
  expect(first.length).toBeGreaterThan(20);
  expect(await replay()).toEqual(first);
});

test.each(listRecordedRuns())('the recorded run %s breaks nothing any more', { timeout: LIMIT_MS }, async (name) => {
  const run = readRecordedRun(name);
  // A change of the product shifts the delays, so one timing alone may miss the moment.
  for (const more of [0, 1, 2])
    expect((await runSchedule(run.timing + more, run, () => undefined)).violation).toBeNull();
});

const folder = path.resolve(import.meta.dirname, '../scenarios');

test.each(EXAMPLES)('example $name: $title', { timeout: LIMIT_MS }, async (example) => {
  const transcript = await writeTranscript(example);
  expect(transcript).not.toContain('BROKEN');
  // If you changed the behaviour on purpose, run `pnpm sim --scenarios` and read the difference.
  expect(transcript).toBe(readFileSync(path.join(folder, `${example.name}.txt`), 'utf8'));
});

test('there is no transcript without a script', () => {
  expect(readdirSync(folder).sort()).toEqual(EXAMPLES.map(({ name }) => `${name}.txt`).sort());
});

test.each(Object.entries(MUTANTS))('the mutant %s can still be made', (_, { edits }) => {
  for (const { file, text } of edits) {
    const source = readFileSync(path.resolve(import.meta.dirname, '../..', file), 'utf8');
    expect(source.split(text), `${file}: ${text}`).toHaveLength(2);
  }
});
