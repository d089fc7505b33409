import { expect, test } from 'vitest';
import { parsePastTime } from './parse-past-time.ts';

/** In Beirut, it is 01:30 on 5 March. */
const parse = (text: string) => parsePastTime(text, 'Asia/Beirut', Date.parse('2027-03-04T23:30Z'));

test.each([
  ['2027-03-04 14:30', '2027-03-04T12:30'],
  ['2027-03-04', '2027-03-03T22:00'],
  ['2027-03-04T14:30:00Z', '2027-03-04T14:30'],
  ['2027-03-04 14:30:00.000123+00', '2027-03-04T14:30'],
  ['4.3.2027 14:30 UTC+3', '2027-03-04T11:30'],
  ['Mar 4, 2027, 02:30:00 PM', '2027-03-04T12:30'],
  ['Thu Mar  4 14:30:00 UTC 2027', '2027-03-04T14:30'],
  ['1:15', '2027-03-04T23:15'],
  ['Today', '2027-03-04T22:00'],
  [' yesterday at 14:30', '2027-03-04T12:30'],
  ['2 hours ago', '2027-03-04T21:30'],
  ['90m', '2027-03-04T22:00'],
])('"%s" is %s in UTC', (text, time) => {
  expect(parse(text)).toBe(`${time}:00.000Z`);
});

test.each([
  ['03/04/2026', 'does not say which number is the day'],
  ['2027-02-30', 'is no time. Write for example "2027-03-05 14:30"'],
  ['2 months ago', 'is no time'],
  ['', 'is no time'],
  ['14:30', 'is in the future: it is now 2027-03-05 01:30:00'],
])('"%s" %s', (text, sentence) => {
  expect(() => parse(text)).toThrow(sentence);
});
