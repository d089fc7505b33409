import { eventTypeSchema } from '@proxpanel/contracts/roles';
import { expect, test } from 'vitest';
import { wordText } from '../../../ui/format.ts';
import { typeText } from './event-words.ts';

test('in English, the kind of an event is named as in the API and in exported files, but a hold is a pause', () => {
  const pauses: Record<string, string> = { hold_set: 'Pause started', hold_ended: 'Pause ended' };
  expect(eventTypeSchema.options.map(typeText)).toEqual(
    eventTypeSchema.options.map((type) => pauses[type] ?? wordText(type)),
  );
});
