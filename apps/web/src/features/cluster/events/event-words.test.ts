import { eventTypeSchema } from '@proxpanel/contracts/roles';
import { expect, test } from 'vitest';
import { wordText } from '../../../ui/format.ts';
import { typeText } from './event-words.ts';

test('event types are named as in the API, except for Pause and Resume', () => {
  const pauses: Record<string, string> = {
    hold_set: 'Pause started',
    hold_ended: 'Pause ended',
    failover_acknowledged: 'Resumed after a failover',
  };
  expect(eventTypeSchema.options.map(typeText)).toEqual(
    eventTypeSchema.options.map((type) => pauses[type] ?? wordText(type)),
  );
});
