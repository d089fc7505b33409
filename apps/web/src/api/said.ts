/** Translates the sentences of the servers. The English sentence always comes with them (docs/api.md#sentences). */
import { withLocalTimes } from '@proxpanel/contracts/messages/local-times';
import { inEnglish, isCount } from '@proxpanel/contracts/messages/say';
import { isolated, translate } from '@proxpanel/contracts/messages/translate';
import type { Said, Sentence } from '@proxpanel/contracts/primitives';
import { i18n } from '@lingui/core';
import { generateMessageId } from '@lingui/message-utils/generateMessageId';
import { leftToRight, locale, ownOrder } from '../stores/language.ts';
import { pageZone } from '../stores/time-zone.ts';
import { bytesText, countText, dateTimeText, dayText } from '../ui/format.ts';

/**
 * Returns the sentence in the language of the page, with local times. Without a translation it stays English, and its words
 * keep their order on an Arabic page.
 */
export function saidText(of: Sentence): string {
  return withoutMarks(translationOf(of) ?? leftToRight(englishText(of)), of.said);
}

/**
 * Removes the quotation marks around names. Logs and the command line need them, the page does not. Marks around other words,
 * and in commands, stay.
 */
export function withoutMarks(text: string, said: Said | undefined): string {
  const names = (said ?? []).flatMap((part) => (typeof part === 'string' ? [] : Object.values(part.values).flat()));
  const isName = (value: string | number | Sentence): value is string => typeof value === 'string';
  return names
    .filter(isName)
    .flatMap((name) => [name, isolated(withPageTimes(name))])
    // With a text in place of the function, a name such as "A$$B" would lose a character.
    .reduce((shown, name) => shown.replaceAll(`"${name}"`, () => name), text);
}

/**
 * Like `saidText`, but returns null if the sentence is known in English only, because an error or an older server said it. Use
 * it where the page can mark English words.
 */
export function translationOf(of: Sentence): string | null {
  if (i18n.locale === 'en') return englishText(of);
  return translate(of, { locale: locale(), lookUp, withTimes: withPageTimes, bytesText, innerText: saidText });
}

function lookUp(text: string, values: Record<string, string | number>): string | null {
  const id = String(generateMessageId(text));
  if (i18n.messages[id] === undefined) return null;
  const { day } = values;
  return i18n._(id, typeof day === 'string' ? { ...values, day: withPageDay(day) } : values);
}

/** Converts the ISO 8601 times in a text to the page's zone. A time that is not on the day of `now` gets its date. */
export function withPageTimes(text: string, now?: Date): string {
  return withLocalTimes(text, now, (at) => ownOrder(dateTimeText(at)), pageZone());
}

const withPageDay = (text: string): string => text.replace(/\d{4}-\d\d-\d\d/, (day) => dayText(day));

/** Returns the English sentence, with counts, dates and times as the page writes them. */
export function englishText(of: Sentence): string {
  return withPageTimes(withPageValues(of));
}

/** Changes the sentence and does not make it anew, because it may have text that `said` lacks. */
function withPageValues({ sentence, said = [] }: Sentence): string {
  return said.reduce<string>((text, part) => {
    if (typeof part === 'string') return text;
    const values = Object.entries(part.values).map(([name, value]) => [name, pageValue(name, value)] as const);
    return text.replace(inEnglish(part), () => inEnglish({ ...part, values: Object.fromEntries(values) }));
  }, sentence);
}

type Value = Exclude<Said[number], string>['values'][string];

function pageValue(name: string, value: Value): Value {
  if (typeof value === 'number') return isCount(name) ? countText(value) : value;
  if (typeof value === 'string') return name === 'day' ? withPageDay(value) : value;
  if ('sentence' in value) return withPageValues(value);
  return value.map((each) => (typeof each === 'string' ? each : withPageValues(each)));
}
