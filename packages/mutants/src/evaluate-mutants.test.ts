import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { describeScore, describeSurvivors, evaluateMutants, findFailures } from './evaluate-mutants.ts';

const MARK = '// Equivalent mutant (ConditionalExpression 2): It is an example.';

/** Writes the code to a file, and returns one mutant for each word in `statuses`. */
function mutantsOf(code: string, statuses: Record<string, 'Survived' | 'Killed' | 'Ignored'>) {
  const directory = mkdtempSync(join(tmpdir(), 'proxpanel-marks-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const fileName = join(directory, 'code.ts');
  writeFileSync(fileName, code);
  return Object.entries(statuses).map(([word, status], id) => {
    const before = code.slice(0, code.indexOf(word)).split('\n');
    const start = { line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
    const location = { start, end: { ...start, column: start.column + word.length } };
    return { id: String(id), fileName, location, mutatorName: 'ConditionalExpression', replacement: 'true', status };
  });
}

test('a survivor is reported with the name that would mark it', () => {
  const evaluated = evaluateMutants(
    mutantsOf('red || green || blue', { red: 'Killed', green: 'Survived', blue: 'Ignored' }),
  );
  const survivor = { lineNumber: 1, original: 'green', name: 'ConditionalExpression 2' };
  expect(evaluated).toMatchObject({ killed: 1, equivalent: 0, survivors: [survivor] });
  expect(describeScore('lease', evaluated, 1)).toContain('50.0 %');
});

test('a marked mutant counts neither as killed nor as survived, also after a rename that breaks the line', () => {
  const expected = { killed: 1, equivalent: 1, survivors: [], staleMarks: [] };
  expect(evaluateMutants(mutantsOf(`${MARK}\nred || green`, { red: 'Killed', green: 'Survived' }))).toEqual(expected);
  expect(evaluateMutants(mutantsOf(`\n${MARK}\nruby ||\n  jade`, { jade: 'Survived', ruby: 'Killed' }))).toEqual(
    expected,
  );
});

test('a mark exempts no other mutant of its line, and is stale if its own is killed', () => {
  const evaluated = evaluateMutants(mutantsOf(`${MARK}\nred || green`, { red: 'Survived', green: 'Killed' }));
  expect(evaluated).toMatchObject({ equivalent: 0, survivors: [{ original: 'red' }] });
  expect(describeSurvivors(evaluated)).toContain('code.ts:1: the mark "ConditionalExpression 2" names no survivor');
});

test('a mark outside the mutated lines has no effect', () => {
  const mutants = mutantsOf(`${MARK}\nruby || jade;\nred || green`, { red: 'Killed', green: 'Survived' });
  const evaluated = evaluateMutants(mutants, [`${mutants[0]?.fileName}:3-3`]);
  expect(evaluated).toMatchObject({ survivors: [{ original: 'green' }], staleMarks: [] });
});

test('of code that no test runs, only the lines are named', () => {
  const survivor = {
    file: 'a.ts',
    lineNumber: 7,
    name: 'BlockStatement 1',
    original: 'x'.repeat(1_000),
    replacement: '{}',
  };
  const unreached = [9, 8, 9].map((lineNumber) => ({ ...survivor, lineNumber, isReached: false }));
  const survivors = [...unreached, { ...survivor, isReached: true }];
  const [place, original, ...others] = describeSurvivors({ survivors, staleMarks: [] }).trim().split('\n');
  expect([place, ...others]).toEqual(['a.ts:7 (BlockStatement 1)', '  + {}', 'a.ts: no test runs line 8, 9']);
  expect(original?.length).toBeLessThan(200);
});

test('the check passes up to the ceiling, and fails above it', () => {
  const evaluated = evaluateMutants(mutantsOf('red || green', { red: 'Survived', green: 'Survived' }));
  expect(findFailures('peers', evaluated, 3)).toEqual([]);
  expect(findFailures('peers', evaluated, 2)).toEqual([]);
  expect(findFailures('peers', evaluated, 1)).toEqual(['peers: 2 survived, but the ceiling is 1']);
});

test('a stale mark fails the check below the ceiling', () => {
  const evaluated = evaluateMutants(mutantsOf(`${MARK}\nred || green`, { red: 'Killed', green: 'Killed' }));
  expect(findFailures('peers', evaluated, 9)).toEqual([expect.stringMatching(/stale mark in .*code.ts:1$/)]);
});
