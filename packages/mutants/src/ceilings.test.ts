import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  type Counts,
  ceilingOf,
  countByFile,
  describeChanges,
  lowerCeilings,
  readCeilings,
  withMeasured,
} from './ceilings.ts';
import { moduleOf, patternsOf } from './modules.ts';

const DECISION = 'packages/failover/src/decision';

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

describe('--record', () => {
  const [silence, witnesses, added] = [`${DECISION}/silence.ts`, `${DECISION}/witnesses.ts`, `${DECISION}/added.ts`];
  const blocker = 'packages/failover/src/blockers/rule.ts';
  const before = { [silence]: 3, [witnesses]: 2, [blocker]: 4 };
  const record = (survivors: Counts, mutate: string[]) =>
    lowerCeilings(before, withMeasured(before, survivors, mutate));
  const refusal = (text: string) => [expect.stringContaining(text)];

  test('lowers a ceiling, and keeps the counts of the files that were not measured', () => {
    expect(record({ [silence]: 1 }, [silence])).toEqual({ ceilings: { ...before, [silence]: 1 }, refusals: [] });
  });

  test.each([
    ['a known file', { [silence]: 4 }],
    ['a new file', { [added]: 1 }],
  ])('refuses one more survivor in %s', (_, survivors) => {
    expect(record(survivors, Object.keys(survivors))).toEqual({
      ceilings: before,
      refusals: refusal('decision: not recorded, because its ceiling would rise from 5 to 6.'),
    });
  });

  test('refuses the first survivor of a module', () => {
    const lease = 'packages/cluster/src/lease/promises.ts';
    expect(record({ [lease]: 1 }, [lease])).toEqual({ ceilings: before, refusals: refusal('from 0 to 1') });
  });

  test('lowers one module and refuses another in the same run', () => {
    expect(record({ [silence]: 4 }, [silence, blocker])).toEqual({
      ceilings: { [silence]: 3, [witnesses]: 2 },
      refusals: refusal('decision: not recorded'),
    });
  });

  test('follows a moved file if the whole module is measured', () => {
    const survivors = { [added]: 3, [witnesses]: 2 };
    expect(record(survivors, patternsOf('decision'))).toEqual({
      ceilings: { ...survivors, [blocker]: 4 },
      refusals: [],
    });
  });

  test('saves nothing for some lines of a file, or for a file in no module', () => {
    const rule = 'packages/failover/src/health/disk-rules.ts';
    expect(record({ [silence]: 1, [rule]: 9 }, [`${silence}:1-9`, rule])).toEqual({ ceilings: before, refusals: [] });
  });
});

test.each(['lease', 'promotion', 'heartbeat', 'tick', 'shutting', 'operations'])(
  'the ceiling of %s stays 0',
  (module) => {
    expect(patternsOf(module)).not.toEqual([]);
    expect(ceilingOf(readCeilings(), patternsOf(module))).toBe(0);
  },
);

test('ceilings.json names only files that exist and are in a module', () => {
  const files = Object.keys(readCeilings());
  expect(files.filter((file) => moduleOf(file) === undefined)).toEqual([]);
  expect(files.filter((file) => !existsSync(join(import.meta.dirname, '../../..', file)))).toEqual([]);
});
