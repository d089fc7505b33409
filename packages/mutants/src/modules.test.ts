import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ceilingOf } from './ceilings.ts';
import { MODULES, moduleOf, patternsOf } from './modules.ts';

const filesOf = (pattern: string): string[] => globSync(pattern, { cwd: join(import.meta.dirname, '../../..') });
const patterns = [...MODULES.keys()].flatMap(patternsOf).filter((pattern) => !pattern.startsWith('!'));

test('each directory and file of a module exists', () => {
  expect(patterns.filter((pattern) => filesOf(pattern).length === 0)).toEqual([]);
});

test('each file counts in exactly one module', () => {
  for (const file of patterns.flatMap(filesOf)) {
    const counting = [...MODULES.keys()].filter((module) => ceilingOf({ [file]: 1 }, patternsOf(module)) > 0);
    expect(counting, file).toEqual([moduleOf(file)]);
  }
});

test.each([
  ['packages/cluster/src/replication/lost-rows/plan-merge.ts', 'merge'],
  ['packages/cluster/src/replication/rejoin-node.ts', 'replication'],
  ['packages/failover/src/health/disk-space.ts', 'blockers'],
  ['packages/failover/src/health/disk-rules.ts', undefined],
  ['packages/failover/src/notifications/alerts.ts', undefined],
])('the module of %s is %s', (file, module) => {
  expect(moduleOf(file)).toBe(module);
});
