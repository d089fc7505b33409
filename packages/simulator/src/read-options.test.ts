import { expect, test } from 'vitest';
import { readOptions, replayCommand } from './read-options.ts';

test.each([
  ['--replay 47l1', '--replay needs a whole number above 0, not "47l1".'],
  ['--seeds 0', '--seeds needs a whole number above 0, not "0".'],
  ['--replay 1 --faults 0;2', '--faults needs numbers such as 0,2, or none, not "0;2".'],
  ['--faults 0,2', '--faults and --inspect need --replay.'],
  ['--inspect', '--faults and --inspect need --replay.'],
  ['--slip constructor', 'There is no mutant "constructor".'],
  ['--plot toString', 'There is no scenario "toString".'],
])('%s is refused', (line, sentence) => {
  expect(() => readOptions(line.split(' '))).toThrow(sentence);
});

test('a mutant brings its own scenario', () => {
  expect(readOptions(['--slip', 'other_version']).scenario).toBe('otherVersion');
});

test.each([
  { faults: [0, 2], mutant: null, scenario: null },
  { faults: [], mutant: null, scenario: 'panelHangs' },
  { faults: [1], mutant: 'other_version', scenario: 'panelHangs' },
] as const)('the printed command names the same run: faults $faults, mutant $mutant, scenario $scenario', (run) => {
  const args = replayCommand(4711, run.faults, run).split(' ').slice(2);
  expect(readOptions(args)).toMatchObject({ replay: 4711, ...run });
});
