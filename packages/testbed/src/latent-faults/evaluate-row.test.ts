import { expect, test } from 'vitest';
import { evaluateRow, type Observation, type Page } from './evaluate-row.ts';
import type { LatentFault } from './fault.ts';
import { formatRow } from './format-matrix.ts';
import { selectFaults } from './select-faults.ts';

const fault: LatentFault = { id: 'hba', title: 'a rule', namedBy: /pg_hba/, inject: () => Promise.resolve() };
const lag = { code: 'behind', text: 'The secondary is 9 s behind.' };
const green: Page = { level: 'protected', code: 'protected', findings: [] };
const otherAlert: Page = { level: 'at_risk', code: 'behind', findings: [lag] };
const named: Page = { ...otherAlert, findings: [lag, { code: 'no_login', text: 'pg_hba.conf rejects it.' }] };

function failed(main: Page | null, secondary: Page | null): Observation {
  return { pages: { main, secondary }, takeoverError: '503' };
}

function succeeded(main: Page, secondary: Page): Observation {
  return { pages: { main, secondary }, takeoverError: null };
}

test('a fault passes if both pages name it, or if the takeover succeeds', () => {
  expect(evaluateRow(fault, failed(named, named))).toBeNull();
  expect(evaluateRow(fault, succeeded(green, green))).toBeNull();
  expect(evaluateRow(fault, failed(green, green))).toBe('not named on main and secondary');
});

test.each<[string, Page | null]>([
  ['a green page', green],
  ['an alert about something else', otherAlert],
  ['a notice below "Protected"', { ...named, level: 'protected' }],
  ['a notice below "Changing"', { ...named, level: 'changing' }],
  ['a notice below "No news"', { ...named, level: 'no_news' }],
  ['a page that does not load', null],
])('%s does not name the fault', (_, page) => {
  expect(evaluateRow(fault, failed(page, named))).toBe('not named on main');
  expect(evaluateRow(fault, failed(named, page))).toBe('not named on secondary');
});

test("main's page is enough only while the fault really takes the other page away", () => {
  const stopped: LatentFault = { ...fault, stopsPage: true };
  expect(evaluateRow(stopped, failed(named, null))).toBeNull();
  expect(evaluateRow(stopped, failed(green, null))).toBe('not named on main');
  expect(evaluateRow(stopped, failed(named, green))).toBe('not named on secondary');
});

test('a fault can require one of the two outcomes', () => {
  expect(evaluateRow({ ...fault, requires: 'naming' }, succeeded(named, green))).toBe('not named on secondary');
  expect(evaluateRow({ ...fault, requires: 'naming' }, succeeded(named, named))).toBeNull();
  expect(evaluateRow({ ...fault, requires: 'takeover' }, failed(named, named))).toBe('no takeover');
  expect(evaluateRow({ ...fault, requires: 'takeover' }, succeeded(green, green))).toBeNull();
});

test('a control must be protected and take over', () => {
  const control = { namedBy: null };
  expect(evaluateRow(control, succeeded(green, green))).toBeNull();
  expect(evaluateRow(control, succeeded(green, otherAlert))).toBe('false alarm');
  expect(evaluateRow(control, succeeded(otherAlert, green))).toBe('false alarm');
  expect(evaluateRow(control, failed(green, green))).toBe('no takeover');
});

test('the table tells the code that names the fault from any other, and a row that did not run fails', () => {
  expect(formatRow(fault, failed(otherAlert, named))).toBe(
    '| hba | a rule | no | (behind) | `no_login` | no | FAIL: not named on main |',
  );
  expect(formatRow(fault, null)).toContain('FAIL');
});

test('words select faults by their id', () => {
  expect(selectFaults(['quorum', 'redis-acl']).map(({ id }) => id)).toEqual(['redis-acl', 'arbiter-quorum']);
  expect(selectFaults(['no such fault'])).toEqual([]);
});

test('no fault counts as named by a general warning', () => {
  const general: Page = { ...otherAlert, findings: [lag, { code: 'not_armed', text: 'Nobody would take over.' }] };
  expect(selectFaults([]).filter((each) => evaluateRow(each, failed(general, general)) === null)).toEqual([]);
});
