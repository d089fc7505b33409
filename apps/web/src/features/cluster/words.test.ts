import { titleOfLine } from '@proxpanel/contracts/cluster/checklist';
import { goodIndicatorWords, type Indicator } from '@proxpanel/contracts/health/status';
import { verdictLevels, verdictLevelWords } from '@proxpanel/contracts/health/verdict-levels';
import { expect, test } from 'vitest';
import { actorText, goodCheckText, levelText, lineText } from './words.ts';

test('in English, the page and the command line use the same words', () => {
  expect(verdictLevels.map(levelText)).toEqual(verdictLevels.map((level) => verdictLevelWords[level]));
  const checks = Object.keys(goodIndicatorWords) as Indicator['name'][];
  expect(checks.map(goodCheckText)).toEqual(checks.map((name) => goodIndicatorWords[name]));
  const kinds = [
    'writes',
    'redis',
    'dns',
    'certificate',
    'router',
    'uploads',
    'old_main',
    'kept_rows',
    'backup',
    'tell',
    'new',
  ];
  const lines = kinds.flatMap((kind) => [null, 'tower-3'].map((name) => ({ kind, name })));
  expect(lines.map(lineText)).toEqual(lines.map(titleOfLine));
});

test('shows a member that has acted without its stored quotes', () => {
  expect(actorText('"Beirut"')).toBe('Beirut');
});
