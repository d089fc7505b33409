import { expect, test } from 'vitest';
import { sayAlert, severityInTitle } from './alerts.ts';

test.each(['critical', 'warning'] as const)('finds the severity %s at the start of an alert', (severity) => {
  expect(severityInTitle(sayAlert({ title: { sentence: 'Beirut is silent.' }, severity }))).toBe(severity);
});

test('finds no severity in other titles', () => {
  expect(severityInTitle({ sentence: 'Update: Critical: Beirut is silent.' })).toBeUndefined();
});
