import { expect, test } from 'vitest';
import { dateTimeText } from '../../../ui/format.ts';
import { splitOrigin } from './deed-text.ts';

test('an added row names who changed it on the old main', () => {
  const at = '2027-01-04T14:02:00.000Z';
  const changes = { status: ['open', 'paid'], done_by: 'sara', done_at: at, done_on: 'Beirut' };
  expect(splitOrigin({ entity: 'lost_row', changes })).toEqual({
    origin: `Originally by sara, ${dateTimeText(at)}, on Beirut`,
    changes: { status: ['open', 'paid'] },
  });
  expect(splitOrigin({ entity: 'lost_row', changes: { done_on: 'Beirut' } }).origin).toBe('Originally on Beirut');
});
