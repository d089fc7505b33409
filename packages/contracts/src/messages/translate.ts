/** Translates a sentence of `say`. The page and the notifications share this, so that both use the same words. */
import { roundTimeLeft, say, splitDuration, type DurationPart, type Phrase, type Said, type Sentence } from './say.ts';

/** The catalog's texts that values need. The page's `ui/format.ts` puts them there. */
export const UNIT_TEXTS = {
  s: '{count, plural, other {{text} s}}',
  min: '{count, plural, other {{count} min}}',
  h: '{count, plural, other {{count} h}}',
  d: '{count, plural, other {{count} d}}',
} as const;

export interface Translator {
  readonly locale: string;
  /** Fills in the translation of an English text. null: the catalog lacks it. */
  readonly lookUp: (text: string, values: Record<string, string | number>) => string | null;
  /** Converts the ISO 8601 times in a text. */
  readonly withTimes: (text: string) => string;
  readonly bytesText: (bytes: number) => string;
  /** Renders a sentence that is a value of another. */
  readonly innerText: (sentence: Sentence) => string;
}

type Value = Exclude<Said[number], string>['values'][string];

/** Returns null if the sentence is known in English only, because an error or another version said it. */
export function translate({ said }: Sentence, translator: Translator): string | null {
  const parts = said?.map((part) => partText(part, translator)) ?? [null];
  return parts.includes(null) ? null : parts.join(' ');
}

/** Keeps names, commands and English words in their own direction inside a text that is read from right to left. */
export function isolated(text: string): string {
  return `\u2068${text}\u2069`;
}

function partText(part: Said[number], translator: Translator): string | null {
  if (typeof part === 'string') return phraseText(part, translator);
  const values = Object.entries(part.values).map(
    ([name, value]) => [name, valueText(name, value, translator)] as const,
  );
  return translator.lookUp(part.text, Object.fromEntries(values));
}

function phraseText(phrase: Phrase, translator: Translator): string {
  return typeof phrase === 'string' ? isolated(translator.withTimes(phrase)) : translator.innerText(phrase);
}

function valueText(name: string, value: Value, translator: Translator): string | number {
  if (typeof value === 'number') return numberText(name, value, translator);
  if (typeof value === 'string' || 'sentence' in value) return phraseText(value, translator);
  if (value.length === 0) return translator.innerText(say('no server'));
  return new Intl.ListFormat(translator.locale).format(value.map((each) => phraseText(each, translator)));
}

/** The last part of a value's name is its unit. A value without a unit stays a number, because plural forms need one. */
function numberText(name: string, value: number, translator: Translator): string | number {
  if (!name.endsWith('ms')) return name.endsWith('bytes') ? translator.bytesText(value) : value;
  const parts = durationParts(name, value).map(
    ([unit, count, text = String(count)]) => translator.lookUp(UNIT_TEXTS[unit], { count, text }) ?? `${text} ${unit}`,
  );
  return new Intl.ListFormat(translator.locale, { type: 'unit', style: 'narrow' }).format(parts);
}

type ShownPart = readonly [...part: DurationPart, text?: string];

/** Rounds as the English sentences do. */
function durationParts(name: string, ms: number): ShownPart[] {
  if (name.endsWith('pause_ms') && ms < 1_000) {
    const measured = Math.floor(Math.max(0, ms) / 10) / 100;
    return [['s', measured, measured.toFixed(2)]];
  }
  return splitDuration(/(left|full_in)_ms$/.test(name) ? roundTimeLeft(ms) : ms);
}
