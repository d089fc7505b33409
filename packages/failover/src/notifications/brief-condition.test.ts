import type { Condition } from '@proxpanel/contracts/health/conditions';
import { expect, test } from 'vitest';
import { evaluateConditions } from '../health/conditions.ts';
import type { VerdictFacts } from '../health/facts.ts';
import { lossFacts, mainFacts, secondaryFacts } from '../testing/test-verdict-facts.ts';
import { CASES } from '../testing/verdict-cases.ts';
import { briefCondition } from './brief-condition.ts';

const NAMES = { main: 'Beirut', self: 'Tripoli' };

function titleOf(condition: Condition): string {
  const { effect, action } = briefCondition(condition);
  return `${effect.sentence} ${action.sentence}`;
}

function headlineOf(facts: VerdictFacts): Condition {
  const [headline] = evaluateConditions(facts, () => null);
  if (headline === undefined) throw new Error('There is no headline.');
  return headline;
}

const ALERTS = Object.values(CASES)
  .map(({ facts }) => headlineOf(facts))
  .filter(({ severity }) => severity !== 'info');

const ACTS_OF_BUTTON: Readonly<Record<string, readonly string[]>> = {
  'Promote to Main': ['promote'],
  'Pause failover': ['pause'],
  Resume: ['acknowledge_failover', 'end_hold'],
  Repair: ['compare'],
};

test.each(ALERTS)('$code has all names, and advises only the button of the page', (condition) => {
  const title = titleOf(condition);
  expect(title).not.toMatch(/undefined|null|[{}]/);
  const buttons = [...title.matchAll(/ress “(.+?)”/g)].map(([, button = '']) => button);
  expect(buttons.filter((button) => ACTS_OF_BUTTON[button]?.includes(condition.act?.code ?? '') !== true)).toEqual([]);
});

test.each([
  ['switched_off', 'If Beirut is off, press “Promote to Main” on Tripoli.'],
  ['flapping', 'If Beirut is off, press “Resume” on Tripoli.'],
  ['hold', 'If Beirut is off, press “Resume” on Tripoli.'],
  ['other_is_ahead', 'Check Beirut.'],
  ['no_witness', 'Check Beirut.'],
  ['stale', 'Check Beirut.'],
])('a silent main with the blocker %s: %s', (code, action) => {
  const headline = headlineOf(secondaryFacts({ ...NAMES, loss: lossFacts({ blockers: [{ code, sentence: 'No.' }] }) }));
  expect(headline.sentence).toMatch(/^Perhaps nobody can save/);
  expect(titleOf(headline)).toBe(`Perhaps nobody can save: Beirut is silent. ${action}`);
});

test('a main whose commits wait allows for a takeover behind a cut link', () => {
  const { effect, text } = briefCondition(headlineOf(mainFacts({ main: 'Beirut', durability: 'stalled' })));
  expect(effect.sentence).toBe('Nobody can save on Beirut.');
  expect(text.sentence).toContain('If no other server can have taken over, press “Allow async”');
});
