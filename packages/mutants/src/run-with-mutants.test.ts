/** Tests the runner on small tests of code that has its mutants, in a Vitest of its own. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { tryAll } from './try-all.ts';

/** Stryker writes such a question into the code for each mutant. */
const CODE = `
const isActive = (mutant: string) => Reflect.get(globalThis, '__stryker__').activeMutant === mutant;
export const later = () => (isActive('late') ? new Promise(() => undefined) : Promise.resolve(1));
export const sum = (a: number, b: number) => {
  while (isActive('loop'));
  return isActive('minus') ? a - b : a + b;
};
export const double = (a: number) => (isActive('same') ? a : 2 * a);`;

const TESTS = `
import { expect, test } from 'vitest';
import { double, later, sum } from './code.ts';
let runs = 0;
test('adds nothing', () => expect(sum(1, 0)).toBe(1));
test('adds', () => expect(sum(1, 1)).toBe(2));
test('waits', () => expect(later()).resolves.toBe(1));
test.each([0, 1])('doubles', (a) => expect(double(a)).toBe(2 * a));
test('works only once', () => expect(runs++).toBe(0));`;

test('a mutant is noticed by a test that fails, does not end, or hangs the worker; each of two tests with one name is tried; a test that works only once counts for nothing', async () => {
  const directory = mkdtempSync(join(import.meta.dirname, '.try-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'code.ts'), CODE);
  writeFileSync(join(directory, 'code.test.ts'), TESTS);
  const reach = {
    'code.test.ts#adds nothing': { minus: 1 },
    'code.test.ts#adds': { minus: 1, loop: 1 },
    'code.test.ts#waits': { late: 1 },
    'code.test.ts#doubles': { same: 2 },
    'code.test.ts#works only once': { unnoticed: 1 },
  };
  const rounds = [Object.keys(reach).slice(1), ['code.test.ts#adds nothing']];
  expect(await tryAll(directory, reach, { config: false, rounds })).toEqual(
    new Map([
      ['minus', 'code.test.ts#adds'],
      ['loop', null],
      ['late', 'code.test.ts#waits'],
      ['same', 'code.test.ts#doubles'],
    ]),
  );
}, 300_000);
