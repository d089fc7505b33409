import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { expect, test } from 'vitest';
import { verdict } from '../../../testing/status-fixtures.ts';
import { notificationOf } from './notification-of.ts';

const calm = verdict();
const silent = verdict({
  code: 'main_lost_counting',
  level: 'act_now',
  sentence: 'Main is silent.',
  consequence: 'Wait.',
});
const blocked = verdict({ code: 'main_lost_blocked', level: 'act_now' });
const tookOver = verdict({ code: 'took_over', level: 'at_risk', sentence: 'DC2 took over.', consequence: '' });
const behind = verdict({ code: 'behind', level: 'at_risk' });

test('a notification says that somebody has to act, or that a server has taken over', () => {
  expect(notificationOf(calm, silent)).toEqual({ title: 'Main is silent.', body: 'Wait.' });
  expect(notificationOf(silent, tookOver)).toEqual({ title: 'DC2 took over.', body: '' });
  expect(notificationOf(tookOver, silent)).not.toBeNull();
});

test('a person who heard that nobody has to act hears it if that changes', () => {
  expect(notificationOf(silent, blocked)).not.toBeNull();
});

const quiet: readonly [why: string, before: Verdict | null, now: Verdict][] = [
  ['the page was opened during the emergency', null, silent],
  ['nothing has changed', silent, silent],
  ['the person knows already that somebody has to act', blocked, { ...blocked, code: 'main_lost_by_hand' }],
  ['it can wait until the next working day', calm, behind],
  ['all is well again', silent, calm],
  ['the checklist of the failover has become shorter', tookOver, { ...tookOver, sentence: '3 things are left.' }],
];

test.each(quiet)('there is no notification if %s', (_why, before, now) => {
  expect(notificationOf(before, now)).toBeNull();
});
