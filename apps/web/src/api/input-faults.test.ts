import { readFileSync } from 'node:fs';
import path from 'node:path';
import { clusterSecretSchema } from '@proxpanel/contracts/primitives';
import { beforeAll, expect, test } from 'vitest';
import { chooseLanguage } from '../stores/language.ts';
import { translatedInputFault } from './input-faults.ts';

const contracts = path.resolve(import.meta.dirname, '../../../../packages/contracts/src');
/** The forms use the schemas of these files. */
const files = [
  'accounts/auth',
  'cluster/checklist',
  'cluster/notifications',
  'panel/fixed-ip',
  'panel/nas',
  'panel/primitives',
  'primitives',
  'panel/records',
  'panel/resellers',
  'panel/services',
  'panel/subscribers',
  'values/name',
];

/** Finds the sentences in single quotes, except the descriptions for OpenAPI. */
function messagesOf(file: string): string[] {
  const text = readFileSync(path.join(contracts, `${file}.ts`), 'utf8');
  return [...text.matchAll(/(?<!describe\(\s*)'((?:An?|The) [^'\n]+[.@-])'/g)].map(([, message = '']) => message);
}

beforeAll(() => {
  chooseLanguage('ar');
});

test('each message of a form’s schema can be translated', () => {
  // No form has a field for an LSN.
  const messages = files.flatMap(messagesOf).filter((message) => !message.startsWith('An LSN'));
  expect(messages.length).toBeGreaterThan(20);
  expect(messages.filter((message) => translatedInputFault(message) !== message)).toEqual([]);
});

test('a cluster secret that is too short is told its length', () => {
  const message = clusterSecretSchema.safeParse('abc').error?.issues[0]?.message ?? '';
  expect(translatedInputFault(message)).toBe(message);
});

test('an unknown message is shown in English, with a sentence before it', () => {
  expect(translatedInputFault('Too big')).toBe('This cannot be accepted. (\u2066Too big\u2069)');
});
