/** Translates the sentences of the servers. The English sentence always comes with them (docs/api.md#sentences). */
import { withLocalTimes } from '@proxpanel/contracts/messages/local-times';
import { isolated, translate } from '@proxpanel/contracts/messages/translate';
import type { Said, Sentence } from '@proxpanel/contracts/primitives';
import { i18n } from '@lingui/core';
import { generateMessageId } from '@lingui/message-utils/generateMessageId';
import { leftToRight, locale } from '../stores/language.ts';
import { bytesText } from '../ui/format.ts';

/**
 * Returns the sentence in the language of the page, with local times. Without a translation it stays English, and its words
 * keep their order on an Arabic page.
 */
export function saidText(of: Sentence): string {
  return withoutMarks(translationOf(of) ?? leftToRight(withLocalTimes(of.sentence)), of.said);
}

/**
 * Removes the quotation marks around names. Logs and the command line need them, the page does not. Marks around other words,
 * and in commands, stay.
 */
export function withoutMarks(text: string, said: Said | undefined): string {
  const names = (said ?? []).flatMap((part) => (typeof part === 'string' ? [] : Object.values(part.values).flat()));
  const isName = (value: string | number | Sentence): value is string => typeof value === 'string';
  return (
    names
      .filter(isName)
      .flatMap((name) => [name, isolated(withLocalTimes(name))])
      // With a text in place of the function, a name such as "A$$B" would lose a character.
      .reduce((shown, name) => shown.replaceAll(`"${name}"`, () => name), text)
  );
}

/**
 * Like `saidText`, but returns null if the sentence is known in English only, because an error or an older server said it. Use
 * it where the page can mark English words.
 */
export function translationOf(of: Sentence): string | null {
  if (i18n.locale === 'en') return withLocalTimes(of.sentence);
  return translate(of, { locale: locale(), lookUp, withTimes: withLocalTimes, bytesText, innerText: saidText });
}

function lookUp(text: string, values: Record<string, string | number>): string | null {
  const id = String(generateMessageId(text));
  return i18n.messages[id] === undefined ? null : i18n._(id, values);
}
