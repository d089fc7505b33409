import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { root } from '@proxpanel/testbed/paths';
import { readRecorded, recordedPath, releases } from './releases.ts';
import { translatedServerTexts } from './server-texts.ts';

const translated = new Set(translatedServerTexts(root));
const recorded = readdirSync(recordedPath('texts')).map((file) => file.replace('.json.gz', ''));
// The first release had no translations.
const versions = [...new Set([...releases.slice(1), ...recorded])];

test.each(versions)('every text that %s can store or send still has its Arabic', (version) => {
  const texts = JSON.parse(readRecorded('texts', `${version}.json.gz`)) as string[];
  expect(texts).toContain('{actor} changed {changes}.');
  expect(
    texts.filter((text) => !translated.has(text)),
    'Add these to packages/contracts/src/messages/retired-texts.json, and keep their Arabic in ar.po',
  ).toEqual([]);
});
