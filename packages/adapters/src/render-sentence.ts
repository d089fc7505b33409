/** Renders sentences as plain text in a reader's language, for messages that no browser translates. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Messages } from '@lingui/core';
import { LOCALES } from '@proxpanel/contracts/messages/languages';
import { withShortTimes, withZonedTimes, type ReaderClock } from '@proxpanel/contracts/messages/local-times';
import { bytesInWords, type Sentence } from '@proxpanel/contracts/messages/say';
import { isolated, translate, type Translator } from '@proxpanel/contracts/messages/translate';
import { builtPageDirectory } from './built-page.ts';

interface RendererOptions {
  /** Makes times short. Without it, they have their date and this host's zone. */
  readonly readerClock?: ReaderClock;
  /** Where the page's build has put the catalog (apps/web/server-catalog.ts). */
  readonly directory?: string;
}

export async function loadRenderer(
  language: keyof typeof LOCALES,
  { readerClock, directory = builtPageDirectory() }: RendererOptions = {},
): Promise<(sentence: Sentence) => string> {
  const withTimes = (text: string): string =>
    readerClock === undefined ? withZonedTimes(text) : withShortTimes(text, LOCALES[language], readerClock);
  // Without a readable catalog the text stays English, because an alert must still leave.
  const lookUp = language === 'en' ? null : await loadCatalog(language, directory).catch(() => null);
  if (lookUp === null) return ({ sentence }) => withTimes(sentence);
  const translator: Translator = {
    locale: LOCALES[language],
    lookUp,
    withTimes,
    bytesText: (bytes) => isolated(bytesInWords(bytes)),
    innerText: (of) => (of.sentence === '' ? '' : (translate(of, translator) ?? isolated(withTimes(of.sentence)))),
  };
  return translator.innerText;
}

async function loadCatalog(language: keyof typeof LOCALES, directory: string): Promise<Translator['lookUp']> {
  const messages = JSON.parse(await readFile(join(directory, `server-texts.${language}.json`), 'utf8')) as Messages;
  const { setupI18n } = await import('@lingui/core');
  const i18n = setupI18n({ locale: language, locales: LOCALES[language], messages: { [language]: messages } });
  return (text, values) => (Object.hasOwn(messages, text) ? i18n._(text, values) : null);
}
