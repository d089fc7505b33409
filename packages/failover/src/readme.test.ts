import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ALL_TRANSITIONS } from './decision/decide.ts';
import { MAIN_TRANSITIONS } from './decision/main-transitions.ts';
import { SECONDARY_TRANSITIONS } from './decision/secondary-transitions.ts';
import { SERVER_UPKEEP } from './decision/reconcile-tasks.ts';
import { UPKEEP_TRANSITIONS } from './decision/reconcile-transitions.ts';
import { BLOCK_ROWS } from './blockers/find-blockers.ts';

const readme = readFileSync(path.resolve(import.meta.dirname, '../README.md'), 'utf8');

const blockersPage = readFileSync(path.resolve(import.meta.dirname, '../../../docs/failover-blockers.md'), 'utf8');
const [ofSecondary = '', ofMain = ''] = blockersPage.split('## What main reports');

const ALL_RULES = [...ALL_TRANSITIONS, ...SERVER_UPKEEP].map(({ rule }) => rule);

test('the README lists every transition, in its order and under its table', () => {
  const listed = [...readme.matchAll(/^\| (\d+) \| ([^|]+) \|/gm)].map(([, rule, of]) => [Number(rule), of]);
  const ofTable = (rule: number): string => {
    const isIn = (table: readonly { rule: number }[]) => table.some((row) => row.rule === rule);
    if (isIn(MAIN_TRANSITIONS)) return 'main';
    if (isIn(UPKEEP_TRANSITIONS)) return 'main, upkeep';
    if (isIn(SERVER_UPKEEP)) return 'server, upkeep';
    return isIn(SECONDARY_TRANSITIONS) ? 'secondary' : 'candidate, upkeep';
  };
  expect(listed).toEqual(ALL_RULES.map((rule) => [rule, ofTable(rule)]));
});

test('failover-blockers.md lists every blocker in order, with the promotions that it blocks', () => {
  const listed = [...ofSecondary.matchAll(/^\| `(\w+)` \| ([^|]+) \|/gm)].map(([, code, blocks]) => [code, blocks]);
  const words = { automatic: 'failover', hand_over: 'hand-over', planned: 'switchover', emergency: 'emergency' };
  const rows = new Map<string, string[]>();
  for (const { code, blocks } of BLOCK_ROWS) {
    rows.set(code, [...(rows.get(code) ?? []), ...blocks.map((asker) => words[asker])]);
  }
  expect(listed).toEqual([...rows].map(([code, blocks]) => [code, blocks.join(', ')]));
});

// Main's codes are plain strings, because it also passes on the codes of a secondary with a newer panel. So read the source.
test('failover-blockers.md lists every code that main adds to the blockers', () => {
  const outlook = readFileSync(
    path.resolve(import.meta.dirname, '../../cluster/src/status/take-over-outlook.ts'),
    'utf8',
  );
  const known = new Set<string>(BLOCK_ROWS.map(({ code }) => code));
  const added = [...outlook.matchAll(/\bcode: '(\w+)'/g)]
    .map(([, code = '']) => code)
    .filter((code) => !known.has(code));
  const listed = [...ofMain.matchAll(/^\| `(\w+)` \|/gm)].map(([, code]) => code);
  expect(new Set(listed)).toEqual(new Set(added));
});

test('no number is given twice', () => {
  expect(new Set(ALL_RULES).size).toBe(ALL_RULES.length);
});

test('the example of the README is in its transcript', () => {
  const transcript = readFileSync(path.resolve(import.meta.dirname, '../../simulator/scenarios/partition.txt'), 'utf8');
  for (const moment of [
    '27.10  Beirut    [23]',
    '28.20  Tripoli   [61]',
    '28.21  Tripoli   took the lease',
    '28.47  Tripoli   takes writes',
    '60.03  Beirut    ! "Beirut" must rejoin',
    '60.24  Beirut    saved the list of rows that only this server has',
  ]) {
    expect(transcript).toContain(moment);
  }
});
