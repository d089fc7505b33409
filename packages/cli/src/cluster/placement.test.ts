import { expect, test } from 'vitest';
import { wellMain } from '../testing/test-status.ts';
import { preferPatch, schedulePatch } from './placement.ts';

const status = wellMain({ as_of: new Date(2030, 0, 10, 12).toISOString() });

test.each([
  ['3:00', new Date(2030, 0, 11, 3)],
  ['13:30', new Date(2030, 0, 10, 13, 30)],
  ['2030-02-01 03:00', new Date(2030, 1, 1, 3)],
  ['2030-02-01T03:00+03:00', new Date('2030-02-01T00:00Z')],
])('schedule reads %s', (time, at) => {
  expect(schedulePatch(status, time, { to: '2' })).toEqual({ scheduled: { at: at.toISOString(), node_id: 2 } });
});

test.each(['', '25:00', '2030-02-30 03:00', '2030-02-01', 'soon'])('schedule refuses "%s"', (time) => {
  expect(() => schedulePatch(status, time, { to: '2' })).toThrow('is no time');
});

test('prefer reads a window however it is typed', () => {
  const read = (window: string) => preferPatch(status, undefined, { window, timeZone: 'UTC' }).window;
  expect(read(' 2:00 – 24:00')).toEqual({ from: '02:00', to: '00:00', time_zone: 'UTC' });
  expect(read('Any')).toBeNull();
  expect(() => read('night')).toThrow('is no window');
});
