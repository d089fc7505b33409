import { expect, test } from 'vitest';
import { dateTimeText } from '../../../ui/format.ts';
import { deedOf, splitOrigin } from './deed-text.ts';

test('an added row names who changed it on the old main', () => {
  const at = '2027-01-04T14:02:00.000Z';
  const changes = { status: ['open', 'paid'], done_by: 'sara', done_at: at, done_on: 'Beirut' };
  expect(splitOrigin({ entity: 'lost_row', changes })).toEqual({
    origin: `Originally by sara, ${dateTimeText(at)}, on Beirut`,
    changes: { status: ['open', 'paid'] },
  });
  expect(splitOrigin({ entity: 'lost_row', changes: { done_on: 'Beirut' } }).origin).toBe('Originally on Beirut');
});

const [EARLIER, LATER] = ['2027-01-04T12:00:00.000Z', '2027-02-04T12:00:00.000Z'];

test.each([
  ['change', 'subscriber', '9', { expires_at: [EARLIER, LATER] }, 'Renewed c1043 until 4 Feb 2027'],
  ['change', 'subscriber', '9', { expires_at: [LATER, EARLIER] }, 'Changed subscriber c1043'],
  ['change', 'subscriber', '9', { expires_at: [EARLIER, LATER], password: 'changed' }, 'Changed subscriber c1043'],
  ['change', 'subscriber', '9', { is_active: [true, false] }, 'Disabled subscriber c1043'],
  ['change', 'invoice', '23', { status: ['open', 'paid'] }, 'Marked invoice INV-000023 of c1043 as paid'],
  [
    'change',
    'lost_row',
    'invoices 23',
    { status: ['paid', 'open'], done_on: 'A' },
    'Reopened invoice INV-000023 of c1043',
  ],
  ['match', 'lost_row', 'invoices 23', {}, 'Found invoice INV-000023 of c1043 on both servers'],
  ['create', 'transaction', '4', {}, 'Created a transaction of c1043'],
  ['change', 'settings', 'panel', {}, 'Changed the company’s settings'],
  ['new_act', 'new_thing', '1', {}, 'New act new thing c1043'],
])('%s of %s %s with %j reads "%s"', (action, entity, id, changes, text) => {
  expect(deedOf({ action, entity, entity_id: id, entity_name: 'c1043', changes }).text).toBe(text);
});
