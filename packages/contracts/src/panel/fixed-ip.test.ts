import { expect, test } from 'vitest';
import { fixedIpSchema } from './fixed-ip.ts';

test.each([' 10.20.0.15 ', '010.020.000.015', '10.20.0.15/32', '\u200f١٠.٢٠.٠.١٥'])('%s is 10.20.0.15', (text) => {
  expect(fixedIpSchema.parse(text)).toBe('10.20.0.15');
});

test.each([
  ['10.20.0.0/24', /looks like/],
  ['300.20.0.15', /looks like/],
  ['2001:db8::1', /looks like/],
  ['0.0.0.0', /reserved/],
  ['127.0.0.1', /reserved/],
  ['224.0.0.0', /reserved/],
])('%s is refused with its cause', (text, cause) => {
  expect(fixedIpSchema.safeParse(text).error?.issues).toMatchObject([{ message: expect.stringMatching(cause) }]);
});
