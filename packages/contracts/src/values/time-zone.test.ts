import { expect, test } from 'vitest';
import { createZoneConverter, createZoneWriter } from './time-zone.ts';

test.each([
  ['Asia/Beirut', '2027-01-31T22:30:00.000Z', '2027-02-01T00:30:00.000+02:00'],
  ['Asia/Beirut', '2027-03-27T21:59:59.999Z', '2027-03-27T23:59:59.999+02:00'],
  ['Asia/Beirut', '2027-03-27T22:00:00.000Z', '2027-03-28T01:00:00.000+03:00'],
  ['Asia/Beirut', '2027-10-30T20:30:00.000Z', '2027-10-30T23:30:00.000+03:00'],
  ['Asia/Beirut', '2027-10-30T21:30:00.000Z', '2027-10-30T23:30:00.000+02:00'],
  ['America/St_Johns', '2027-01-01T01:00:00.000Z', '2026-12-31T21:30:00.000-03:30'],
  ['UTC', '2027-01-01T01:00:00.000Z', '2027-01-01T01:00:00.000+00:00'],
])('writes a time in %s: %s', (zone, time, written) => {
  expect(createZoneWriter(zone)(time)).toBe(written);
});

test.each(['infinity', '+010000-01-01T00:00:00.000Z', '9999-12-31T23:59:59.000Z', '1800-01-01T00:00:00.000Z'])(
  'leaves %s as it is',
  (time) => {
    expect(createZoneWriter('Asia/Baghdad')(time)).toBe(time);
  },
);

test.each(['Asia/Beirut', 'America/Havana', 'Australia/Lord_Howe', 'Asia/Kathmandu', 'Pacific/Kiritimati'])(
  'each hour of a year in %s has the clock of Intl, and is read back as the same time',
  (timeZone) => {
    const [write, read] = [createZoneWriter(timeZone), createZoneConverter(timeZone)];
    const clock = new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' });
    const times = Array.from({ length: 8_760 }, (_, hour) => new Date(Date.UTC(2027, 0, 1, hour, 40, 5, 60)));
    const wrong = times.filter((time) => {
      const written = write(time.toISOString());
      return read(written) !== time.toISOString() || !written.startsWith(clock.format(time).replace(' ', 'T'));
    });
    expect(wrong).toEqual([]);
  },
);
