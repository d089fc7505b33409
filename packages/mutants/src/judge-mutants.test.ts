import { expect, test } from 'vitest';
import { describeScore, describeSurvivors, judgeMutants } from './judge-mutants.ts';

test('a mutant that is listed as equal counts neither as killed nor as survived', () => {
  // It replaces the first word of this file.
  const location = { start: { line: 1, column: 1 }, end: { line: 1, column: 7 } };
  const mutant = { fileName: import.meta.filename, location, replacement: 'export' } as const;
  const results = (['Survived', 'Killed', 'Ignored'] as const).map((status) => ({ ...mutant, status }));
  const judged = judgeMutants(results, []);
  const line = "import { expect, test } from 'vitest';";
  expect(judged).toMatchObject({ killed: 1, equal: 0, survivors: [{ lineNumber: 1, line, original: 'import' }] });
  expect(describeScore('lease', judged, 1)).toContain('50.0 %');
  const equal = { file: 'judge-mutants.test.ts', line, replacement: 'export', why: 'It is an example.' };
  expect(judgeMutants(results, [equal])).toEqual({ killed: 1, equal: 1, survivors: [] });
  // The entry for one part of a line does not excuse another part.
  const equalsOf = (original: string) => judgeMutants(results, [{ ...equal, original }]).equal;
  expect([equalsOf('import'), equalsOf('expect')]).toEqual([1, 0]);
});

test('of code that no test runs, only the lines are named', () => {
  const survivor = { file: 'a.ts', lineNumber: 7, line: '', original: 'x'.repeat(1_000), replacement: '{}' };
  const unreached = [9, 8, 9].map((lineNumber) => ({ ...survivor, lineNumber, isReached: false }));
  const survivors = [...unreached, { ...survivor, isReached: true }];
  const [place, original, ...others] = describeSurvivors({ killed: 0, equal: 0, survivors }).trim().split('\n');
  expect([place, ...others]).toEqual(['a.ts:7', '  + {}', 'a.ts: no test runs line 8, 9']);
  expect(original?.length).toBeLessThan(200);
});
