/** The parsers that page, API and command line share: each spelling of a value gives this value. */
import { normalizeAddress, parseIpv4 } from '@proxpanel/contracts/values/address';
import { parseAmount } from '@proxpanel/contracts/values/amount';
import { parseDate, type DateOrder } from '@proxpanel/contracts/values/date';
import { subscriberNameSchema } from '@proxpanel/contracts/values/name';
import { parseSwitch } from '@proxpanel/contracts/values/switch';
import { createZoneConverter } from '@proxpanel/contracts/values/time-zone';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { clusterSecretSchema } from '@proxpanel/contracts/primitives';
import { searchTexts } from '@proxpanel/contracts/values/text';

const sample = <Value>(values: fc.Arbitrary<Value>): Promise<Value[]> =>
  fc.sample(values, { seed: 4_711, numRuns: 200 });
const seconds = await sample(fc.noBias(fc.integer({ min: 100_000_000, max: 2_147_483_647 })));
const times = seconds.map((at) => new Date(at * 1_000));

/** The text itself, and as it is copied from an Arabic and a Persian document. */
function copies(text: string): string[] {
  const from = (zero: number) => text.replaceAll(/\d/g, (digit) => String.fromCodePoint(zero + Number(digit)));
  return [text, ` \u200f${from(0x660)}\u200e`, `\ufeff\u2066${from(0x6f0)}\u2069\u00a0`];
}

test.each<[string, 'short' | 'medium' | 'long', DateOrder | undefined]>([
  ['sv-SE', 'short', undefined],
  ['de-DE', 'medium', undefined],
  ['de-DE', 'short', undefined],
  ['ja-JP', 'short', undefined],
  ['en-GB', 'medium', undefined],
  ['en-US', 'long', undefined],
  ['en-GB', 'short', 'dmy'],
  ['nl-NL', 'short', 'dmy'],
  ['ar-IQ', 'short', 'dmy'],
  ['en-US', 'short', 'mdy'],
])('a time is read as %s writes it (%s)', (locale, dateStyle, order) => {
  const day = new Intl.DateTimeFormat(locale, { dateStyle, timeZone: 'UTC' });
  const clock = new Intl.DateTimeFormat(locale, { timeStyle: 'medium', timeZone: 'UTC' });
  for (const at of times) {
    for (const text of copies(`${day.format(at)} ${clock.format(at)}`)) {
      expect(parseDate(text, order), text).toEqual({ time: at.toISOString().slice(0, 19) });
    }
  }
});

test.each([
  ['20270403', { time: '2027-04-03T00:00:00' }],
  ['3-Apr-27', { time: '2027-04-03T00:00:00' }],
  ['2027-04-03 10:00:00.123456+03', { time: '2027-04-03T10:00:00.123456+03:00' }],
  ['04/04/2027', { time: '2027-04-04T00:00:00' }],
  ['13/04/2027', { time: '2027-04-13T00:00:00', provenOrder: 'dmy' }],
  ['04/13/2027', { time: '2027-04-13T00:00:00', provenOrder: 'mdy' }],
  ['03/04/2027', { problem: 'ambiguous' }],
])('the date %s is %o', (text, parsed) => {
  expect(parseDate(text)).toEqual(parsed);
});

test.each(['', '46480', '2027-02-30', '0000-00-00', '27-04-03', '3 Foo 2027', '2027-04-03 25:00', '13/13/2027'])(
  '"%s" is no date',
  (text) => {
    expect(parseDate(text)).toEqual({ problem: 'invalid' });
  },
);

test.each(['UTC', 'Asia/Beirut', 'America/St_Johns'])('only a time without an offset is placed in %s', (timeZone) => {
  const toUtc = createZoneConverter(timeZone);
  const local = new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'medium' });
  for (const at of times) {
    for (const text of [local.format(at), at.toISOString(), at.toUTCString(), String(at.getTime() / 1_000)]) {
      const parsed = parseDate(text);
      expect('time' in parsed && toUtc(parsed.time), text).toBe(at.toISOString());
    }
  }
});

test('a time that the clocks skip or repeat has its later meaning', () => {
  const toUtc = createZoneConverter('Europe/Berlin');
  expect(toUtc('2021-03-28T02:30:00')).toBe('2021-03-28T01:30:00.000Z');
  expect(toUtc('2021-10-31T02:30:00')).toBe('2021-10-31T01:30:00.000Z');
});

test.each(['en-US', 'de-DE', 'de-CH', 'fr-FR', 'sv-SE', 'ar-IQ', 'fa-IR'])(
  'money is read as %s writes it',
  async (locale) => {
    const format = new Intl.NumberFormat(locale, { minimumFractionDigits: 2 });
    for (const minor of await sample(fc.integer())) expect(parseAmount(format.format(minor / 100), 2)).toBe(minor);
  },
);

test('a comma that could mark thousands or decimals is refused', () => {
  const typed = ['1,000', '0,512', '1.000', '1,00,0'];
  expect(typed.map((text) => parseAmount(text, 3))).toEqual([null, 512, 1_000, null]);
});

test('a padded IPv4 address is decimal', async () => {
  for (const address of await sample(fc.ipV4())) {
    for (const text of copies(address.replaceAll(/\d+/g, (part) => part.padStart(3, '0')))) {
      expect(parseIpv4(text)).toBe(address);
    }
  }
  expect(['10.0.0.256', '10.1', '10.0.0.1/8'].map(parseIpv4)).toEqual([null, null, null]);
  expect(normalizeAddress('01.02.03.04.example.net')).toBe('01.02.03.04.example.net');
});

test('a switch is read in any case', async () => {
  const words = fc.mixedCase(fc.constantFrom('on off', 'yes no', 'true false', '1 0', 'enabled disabled'));
  for (const pair of (await sample(words)).flatMap(copies)) {
    expect(pair.trim().split(' ').map(parseSwitch)).toEqual([true, false]);
  }
  expect(['', '2', 'of'].map(parseSwitch)).toEqual([null, null, null]);
});

test('a name keeps its case, and may be a MAC address or a phone number', async () => {
  for (const name of ['AA:BB:CC:DD:EE:01', '+15550100', ...(await sample(fc.stringMatching(/^[\w.@-]{1,64}$/)))]) {
    for (const text of copies(name)) expect(subscriberNameSchema.parse(text)).toBe(name);
  }
  expect(subscriberNameSchema.safeParse("o'neil").success).toBe(false);
});

test('the cluster secret survives a copy through Arabic text', () => {
  const secret = '0123456789abcdef'.repeat(4);
  for (const text of copies(secret)) expect(clusterSecretSchema.parse(text)).toBe(secret);
});

test('a search in free text tries both kinds of digits', () => {
  expect(searchTexts('dc٢')).toEqual(['dc٢', 'dc2']);
});
