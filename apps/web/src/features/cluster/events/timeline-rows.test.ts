import { expect, test } from 'vitest';
import { event } from '../../../testing/event-fixtures.ts';
import { daysOf, severityOf, rowsOf } from './timeline-rows.ts';

const details = { operation_id: 'one' };

test('the row of a change says how it ended, whichever of its events came last', () => {
  const asked = event(9_000, { type: 'promote_requested', message: 'asked', details });
  const ended = event(5_000, { type: 'switchover_completed', message: 'ended', details });
  const follows = event(3_000, { type: 'main_demoted', message: 'follows', details });
  const alone = event(4_000, { type: 'hold_set', message: 'alone' });
  expect(rowsOf([follows, alone, ended, asked, ended])).toEqual([
    { head: alone, events: [alone] },
    { head: ended, events: [asked, ended, follows] },
  ]);
});

test('the row of a failover is as severe as its worst event', () => {
  const began = event(9_000, { type: 'failover_started', message: '', severity: 'critical', details });
  const ended = event(5_000, { type: 'failover_completed', message: '', severity: 'warning', details });
  expect(rowsOf([began, ended]).map(severityOf)).toEqual(['critical']);
});

test('days are named as a person names them, in the reader’s time zone', () => {
  const at = (day: number) => new Date(2026, 10, day, 0, 1).toISOString();
  const rows = rowsOf([28, 27, 26].map((day) => event(0, { type: 'node_online', message: '', at: at(day) })));
  expect(daysOf(rows, new Date(2026, 10, 28, 23, 59).toISOString()).map(({ name }) => name)).toEqual([
    'Today',
    'Yesterday',
    expect.stringMatching(/^Thursday,? 26 November 2026$/),
  ]);
});
