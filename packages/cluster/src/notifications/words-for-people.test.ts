import type { Condition } from '@proxpanel/contracts/health/conditions';
import { expect, test } from 'vitest';
import { evaluateConditions } from '@proxpanel/failover/health/conditions';
import type { VerdictFacts } from '@proxpanel/failover/health/facts';
import { AT, lossFacts, secondaryFacts } from '@proxpanel/failover/testing/test-verdict-facts';
import { reportCondition } from '@proxpanel/failover/notifications/report-conditions';
import { wordsForPeople } from './words-for-people.ts';

const NAMES = { main: 'Beirut', self: 'Tripoli' };
const RAISED_MS = Date.parse(AT) - 125_000;

function titleOf(condition: Condition, ageMs: number): string {
  const notification = { ...reportCondition(condition), id: '', type: '', at_ms: RAISED_MS, data: {} };
  return wordsForPeople(notification, { nowMs: RAISED_MS + ageMs, isReporterHeard: true }).title.sentence;
}

function headlineOf(facts: VerdictFacts): Condition {
  const [headline] = evaluateConditions(facts, () => null);
  if (headline === undefined) throw new Error('There is no headline.');
  return headline;
}

test.each([
  [0, /silent\. Tripoli takes over in 2 min \(.+\)\. If Beirut still serves customers, press “Pause failover”/],
  [90_000, /\(As of .+\) Tripoli takes over in 30 s /],
  [125_000, /\(As of .+\) Tripoli may have taken over at .+\. Check the present state\.$/],
])('a countdown is current when delivered %i ms late', (ageMs, expected) => {
  expect(titleOf(headlineOf(secondaryFacts({ ...NAMES, loss: lossFacts({ takesOverAt: AT }) })), ageMs)).toMatch(
    expected,
  );
});

test("an older panel's notification keeps its words", () => {
  const words = { title: { sentence: 'Critical: Down.' }, text: { sentence: 'Start it.' } };
  const notification = { ...words, id: '', type: '', at_ms: 0, data: {} };
  expect(wordsForPeople(notification, { nowMs: 0, isReporterHeard: true })).toEqual(words);
});

test.each([
  ['Make sure that the old main is off.', 'Make sure that the old main is off.'],
  ['Press “Repair”.', 'Check the present state.'],
])('without its reporter, the action "%s" reads "%s"', (action, expected) => {
  const none = { sentence: '' };
  const brief = { effect: none, action: { sentence: action }, text: none };
  const notification = { title: none, text: none, brief, id: '', type: '', at_ms: 0, data: {} };
  expect(wordsForPeople(notification, { nowMs: 0, isReporterHeard: false }).title.sentence).toBe(expected);
});
