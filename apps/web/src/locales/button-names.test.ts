/** Messages and remedies name buttons. They must use the page's own labels, in both languages. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatter } from '@lingui/format-po';
import { expect, test } from 'vitest';

const filename = join(import.meta.dirname, 'ar.po');
const catalog = await formatter().parse(readFileSync(filename, 'utf8'), { locale: 'ar', sourceLocale: 'en', filename });
const TEXTS = Object.values(catalog)
  .map(({ message = '', translation = '', origin = [] }) => ({
    message,
    translation,
    files: origin.map(([file]) => file),
  }))
  .filter(({ files }) => files.some((file) => !file.endsWith('retired-texts.json')));

const labelOf = (text: string): string => text.replace(/…$/, '');
/** A name in quotes, or capitalised words. */
const BUTTON = /\b[Pp]ress (?:[“"](.+?)[”"]|(?!Ctrl)([A-Z]\w*(?: [A-Z]\w*)*))/g;
const MENTIONS = TEXTS.flatMap((text) =>
  [...text.message.matchAll(BUTTON)].map(([, quoted, bare]) => ({ ...text, button: quoted ?? bare })),
);

test('finds quoted and bare button names', () => {
  expect(MENTIONS.map(({ button }) => button)).toEqual(expect.arrayContaining(['Promote to Main', 'Leave Cluster']));
});

test.each(MENTIONS)('$button is a label of the page: $message', ({ button, translation }) => {
  const labels = TEXTS.filter(
    ({ message, files }) => labelOf(message) === button && files.some((file) => file.startsWith('src/')),
  ).map((label) => `«${labelOf(label.translation)}»`);
  expect(
    labels.filter((label) => translation.includes(label)),
    translation,
  ).not.toEqual([]);
});

test('no text asks to acknowledge a failover, because the button is Resume', () => {
  const pattern = /failover[^.]* acknowledged?\b(?! write)|acknowledged? (?:the|a) (?:\w+ )?failover/i;
  expect(TEXTS.map(({ message }) => message).filter((message) => pattern.test(message))).toEqual([]);
});
