/**
 * Collects the texts of the servers' sentences for the catalogs of translations: the first argument of each call of `say`
 * (packages/contracts/src/messages/say.ts). So the build fails if one of them has no translation.
 */
import { relative } from 'node:path';
import type { defineConfig } from '@lingui/cli';
import { generateMessageId } from '@lingui/message-utils/generateMessageId';

type Extractor = NonNullable<Parameters<typeof defineConfig>[0]['extractors']>[number];

const repository = new URL('../..', import.meta.url).pathname;

export const serverTexts: Extractor = {
  match: (file) => /^(packages\/[^/]+|apps\/bff)\/src\/(?!.*(\.test\.|\/testing\/))/.test(relative(repository, file)),
  async extract(file, code, found) {
    if (!/\/say(\.ts)?';/.test(code) && !file.endsWith('/say.ts')) return;
    // The loader of lingui.config.ts cannot load Vite at the start.
    const { parseAst } = await import('vite');
    for (const message of textsIn(parseAst(code, { lang: 'ts' }))) {
      found({ id: String(generateMessageId(message)), message, origin: [file, 1] });
    }
  },
};

/** Keeps the translations of texts that no code says any more, because stored events and older members still use them. */
export const retiredTexts: Extractor = {
  match: (file) => relative(repository, file) === 'packages/contracts/src/messages/retired-texts.json',
  extract(file, json, found) {
    for (const message of JSON.parse(json) as string[]) {
      found({ id: String(generateMessageId(message)), message, origin: [file, 1] });
    }
  },
};

/** A part of a program's syntax tree. The names of its fields are those of ESTree. */
type Syntax = Readonly<Record<string, unknown>>;

const isSyntax = (value: unknown): value is Syntax => typeof value === 'object' && value !== null;

function textsIn(tree: unknown): string[] {
  if (!isSyntax(tree)) return [];
  const inside = Object.values(tree).flatMap(textsIn);
  const { type, callee, arguments: given } = tree;
  const isSay = type === 'CallExpression' && isSyntax(callee) && callee['name'] === 'say' && Array.isArray(given);
  return isSay ? [...literalsOf(given[0]), ...inside] : inside;
}

/** Returns the text, or both texts of `condition ? 'one' : 'other'`. */
function literalsOf(argument: unknown): string[] {
  if (isSyntax(argument)) {
    const { type, value, consequent, alternate } = argument;
    if (type === 'ConditionalExpression') return [...literalsOf(consequent), ...literalsOf(alternate)];
    if (type === 'Literal' && typeof value === 'string') return [value];
  }
  throw new Error('say() needs its text as a literal: otherwise nobody can translate it.');
}
