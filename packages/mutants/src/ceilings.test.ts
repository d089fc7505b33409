import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ceilingOf, countByFile, describeChanges, readCeilings, withMeasured } from './ceilings.ts';
import { patternsOf } from './modules.ts';

const recorded = { 'peer/a.ts': 1, 'peer/tls/b.ts': 2, 'peers/c.ts': 4 };

test.each([
  ['peer/**/*.ts', 3],
  ['./peers/c.ts', 4],
  ['peers/new.ts', 0],
  ['peers/c.ts:1-9', 0],
])('the ceiling of %s is %i', (pattern, ceiling) => {
  expect(ceilingOf(recorded, [pattern])).toBe(ceiling);
});

test('a run replaces only the counts of the whole files that it measured', () => {
  const counts = countByFile(['peer/a.ts', 'peer/a.ts', 'peers/c.ts'].map((file) => ({ file })));
  const measured = withMeasured(recorded, counts, ['peer/**/*.ts', 'peers/c.ts:1-9']);
  expect(measured).toEqual({ 'peer/a.ts': 2, 'peers/c.ts': 4 });
  expect(describeChanges(recorded, measured)).toBe(
    'peer/a.ts: 2 survived, 1 recorded\npeer/tls/b.ts: 0 survived, 2 recorded\n',
  );
});

test.each(['lease', 'promotion', 'heartbeat', 'tick', 'shutting', 'operations'])(
  'the ceiling of %s stays 0',
  (module) => {
    expect(patternsOf(module)).not.toEqual([]);
    expect(ceilingOf(readCeilings(), patternsOf(module))).toBe(0);
  },
);

test('ceilings.json names only files that exist', () => {
  const files = Object.keys(readCeilings());
  expect(files.filter((file) => !existsSync(join(import.meta.dirname, '../../..', file)))).toEqual([]);
});
