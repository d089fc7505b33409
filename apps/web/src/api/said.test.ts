import { i18n } from '@lingui/core';
import { generateMessageId } from '@lingui/message-utils/generateMessageId';
import { afterEach, expect, test } from 'vitest';
import type { Sentence } from '@proxpanel/contracts/primitives';
import { say } from '@proxpanel/contracts/messages/say';
import { dateText } from '../ui/format.ts';
import { errorOfReply } from './client.ts';
import { saidText, translationOf } from './said.ts';

const text = '{other} has been silent for {silent_ms}.';
const silent = {
  sentence: 'Tripoli has been silent for 12 s.',
  said: [{ text, values: { other: 'Tripoli', silent_ms: 12_000 } }, 'Disk full.'],
};

function speakArabic(messages: Readonly<Record<string, string>>): void {
  const known = Object.entries(messages).map(([english, arabic]) => [generateMessageId(english), arabic]);
  i18n.loadAndActivate({ locale: 'ar', messages: Object.fromEntries(known) as Record<string, string> });
}

afterEach(() => {
  i18n.loadAndActivate({ locale: 'en', messages: {} });
});

test('an English page shows the English sentence', () => {
  expect(saidText(silent)).toBe(silent.sentence);
});

test('counts get separators, also in a part of a sentence, but ids and ports do not', () => {
  const rows = [say('{count} invoices', { count: 4_006 }), say('{count} payments', { count: 14_006 })];
  const missing = say('{rows} exist only on {other}.', { rows, other: 'Node 1000' });
  expect(missing.sentence).toBe('4006 invoices and 14006 payments exist only on Node 1000.');
  expect(saidText(missing)).toBe('4,006 invoices and 14,006 payments exist only on Node 1000.');
  expect(saidText(say('Port {port}, term {term}.', { port: 5_432, term: 1_200 }))).toBe('Port 5432, term 1200.');
});

test('dates in a sentence are written as everywhere on the page', () => {
  const at = new Date(2020, 0, 5, 3, 14, 6).toISOString();
  expect(saidText(say('Heard at {at}.', { at }))).toBe('Heard at 5 Jan 2020, 03:14:06.');
  const expired = say('Expired on {day}.', { day: '2020-01-05' });
  expect(saidText(expired)).toBe('Expired on 5 Jan 2020.');
  speakArabic({ 'Expired on {day}.': 'انتهت في {day}.' });
  expect(saidText(expired)).toContain(dateText('2020-01-05T00:00'));
});

test('an Arabic page shows the translation, with names and English words in their own direction', () => {
  speakArabic({ [text]: '{other} صامت منذ {silent_ms}.' });
  expect(saidText(silent)).toMatch(/^\u2068Tripoli\u2069 صامت منذ .*12.*\. \u2068Disk full\.\u2069$/);
});

test('a sentence without a translation stays English', () => {
  speakArabic({});
  expect([translationOf(silent), translationOf({ sentence: 'Disk full.' })]).toEqual([null, null]);
  expect(saidText(silent)).toBe(silent.sentence);
});

test('a sentence inside a sentence is translated too, and an old one stays readable', () => {
  const busyWith = 'This server is busy with {operation}.';
  speakArabic({ [busyWith]: 'هذا الخادم مشغول بالعملية {operation}.', 'a join': 'انضمام' });
  const busy = (operation: string | Sentence) =>
    saidText({ sentence: 'This server is busy with a join.', said: [{ text: busyWith, values: { operation } }] });
  expect(busy({ sentence: 'a join', said: [{ text: 'a join', values: {} }] })).toBe(
    'هذا الخادم مشغول بالعملية انضمام.',
  );
  expect(busy('a join')).toBe('هذا الخادم مشغول بالعملية \u2068a join\u2069.');
});

test.each([
  [430, '0.4 s', '0.4 s'],
  [119_999, '119 s', '119 s'],
  [120_000, '2 min', '2 min'],
  [150_000, '2 min 30 s', '2 min 30 s'],
  [3_600_000, '60 min', '60 min'],
  [28_680_000, '7 h 58 min', '7 h 58 min'],
  [259_080_000, '2 days 23 h', '2 d 23 h'],
  [9 * 86_400_000 + 300_000, '9 days', '9 d'],
])('both languages write %d ms alike, without a part that is zero', (ms, english, units) => {
  speakArabic({ 'Silent for {silent_ms}.': '{silent_ms}', 'Full in {full_in_ms}.': '{full_in_ms}' });
  const silent = say('Silent for {silent_ms}.', { silent_ms: ms });
  expect(silent.sentence).toBe(`Silent for ${english}.`);
  expect(translationOf(silent)).toBe(units);
  expect(translationOf(say('Full in {full_in_ms}.', { full_in_ms: ms }))).toBe(ms === 150_000 ? '3 min' : units);
});

test('a refusal that names what is in the way is shown in its own translation', () => {
  const locked = say('Other work, such as an import, is changing this subscriber. Try again in a moment.');
  window.localStorage.setItem('proxpanel.language', 'ar');
  speakArabic({ [locked.sentence]: 'مشغول' });
  const error = errorOfReply({ code: 'BUSY', error: locked.sentence, reasons: [{ code: 'in_use', ...locked }] }, 409);
  expect([error.message, error.original]).toEqual(['مشغول', null]);
});
