import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../paths.ts';
import { runTool } from './steps.ts';
import { steps } from './test-steps.ts';
import { planOnly, tiers } from './test-tiers.ts';

test('every step is in one tier', () => {
  expect(Object.values(tiers).flat(2).sort()).toEqual(Object.keys(steps).sort());
});

test('every test file is in one project of Vitest', async () => {
  const { output } = await runTool(['vitest', 'list', '--filesOnly'], { output: 'keep' });
  const listed = [...output.matchAll(/^\[\w+\] (.+)$/gm)].map(([, file = '']) => file);
  const files = globSync('{apps,packages,e2e}/**/*.test.{ts,tsx}', { cwd: root, exclude: ['**/node_modules'] });
  expect(files.map((file) => join(root, file))).toContain(import.meta.filename);
  expect(listed.sort()).toEqual(files.sort());
});

test('npm test and test:integration need no root', () => {
  expect([...tiers.quick, ...tiers.integration].flat().filter((name) => 'needsRoot' in steps[name])).toEqual([]);
});

test('--only finds steps in every tier, and its five oldest names cover all that CI runs', () => {
  expect(planOnly(['real', 'unit'])).toEqual([['unit'], ['servers'], ['system']]);
  const inCi = [...tiers.quick, ...tiers.integration, ...tiers.system];
  expect(planOnly(['check', 'unit', 'real', 'hosts', 'e2e'])).toEqual(inCi);
});
