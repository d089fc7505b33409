/**
 * Makes the sentences that people read. The English text stands at the rule that needs it. The values are kept beside the
 * finished sentence, so that the page can show the same sentence in another language. Also writes sizes, durations and lists
 * of names in words.
 */

/** A value that is a sentence itself is translated like any other sentence. */
type Value = string | number | Sentence | readonly Phrase[];

/** One text with its values. The text has placeholders: `{other} has been silent for {silent_ms}.` */
interface SaidText {
  readonly text: string;
  readonly values: Readonly<Record<string, Value>>;
}

/**
 * What a sentence was made from: one or several texts, with a space between them. A plain string is English that has no
 * translation, for example the message of an error.
 */
export type Said = readonly (string | SaidText)[];

export interface Sentence {
  readonly sentence: string;
  /** Missing: only the English sentence is known, because an older server or an error said it. */
  readonly said?: Said | undefined;
}

/** A sentence, or its English text alone. */
export type Phrase = string | Sentence;

type NameIn<Text extends string> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | NameIn<Rest> : never;

/** The unit is the last part of a name, and it decides how the value is written. */
type ValueOf<Name extends string> = Name extends `${string}ms` | `${string}bytes` ? number : Value;

type ValuesOf<Text extends string> = Readonly<{ [Name in NameIn<Text>]: ValueOf<Name> }>;

/**
 * Makes a sentence: `say('{other} has been silent for {silent_ms}.', { other, silent_ms: 12_000 })`. `values` may have more
 * entries than the text needs.
 *
 * Write the text directly into the call. The page's build finds all these calls, and fails if a text has no translation
 * (apps/web/server-texts.ts). If a sentence differs from case to case, write a whole text for each case.
 *
 * Stored events keep the text as the key of its translation. If you reword or remove one, list it in `retired-texts.json`.
 */
export function say<const Text extends string>(
  text: Text,
  ...[values]: [NameIn<Text>] extends [never] ? [] : [values: ValuesOf<Text>]
): Sentence {
  // The panel makes such sentences many times a second.
  // Equivalent mutant (ConditionalExpression 2): A text without values has no placeholder, so the code below returns
  // the same.
  if (values === undefined) return { sentence: text, said: [{ text, values: {} }] };
  const all: Readonly<Record<string, Value>> = values;
  const used: Record<string, Value> = {};
  const sentence = fillIn(text, (name) => {
    const value = all[name];
    if (value !== undefined) used[name] = value;
    return value;
  });
  return { sentence, said: [{ text, values: used }] };
}

/** Replaces each placeholder by its value in words. A placeholder without a value stays. */
function fillIn(text: string, valueOf: (name: string) => Value | undefined): string {
  let sentence = '';
  let done = 0;
  for (let open = text.indexOf('{'); open >= 0; open = text.indexOf('{', open + 1)) {
    const close = text.indexOf('}', open);
    const name = text.slice(open + 1, close);
    // Equivalent mutant (EqualityOperator 1): The closing brace comes after the opening one, so it is never at place 0.
    const value = close < 0 ? undefined : valueOf(name);
    if (value === undefined) continue;
    sentence += text.slice(done, open) + inWords(name, value);
    done = close + 1;
  }
  return sentence + text.slice(done);
}

export function inEnglish({ text, values }: SaidText): string {
  return fillIn(text, (name) => values[name]);
}

function inWords(name: string, value: Value): string {
  if (typeof value === 'string') return value;
  if (typeof value !== 'number') {
    return 'sentence' in value ? value.sentence : namesInWords(value.map((each) => inTurn(each).sentence));
  }
  if (name.endsWith('pause_ms')) return measuredInWords(value);
  if (/(left|full_in)_ms$/.test(name)) return timeLeftInWords(value);
  if (name.endsWith('ms')) return durationInWords(value);
  return name.endsWith('bytes') ? bytesInWords(value) : String(value);
}

/**
 * Returns whether a number with this name is a count, which the page writes as `4,006`. The English sentence keeps `4006`,
 * because the API and the subjects of mails have it.
 */
export function isCount(name: string): boolean {
  return /^(count|rows|more|waiting|prepared|days|days_left)$/.test(name);
}

/** Puts whole sentences after each other. Leaves out null and empty ones. */
export function inTurn(...phrases: readonly (Phrase | null)[]): Sentence {
  const spoken = phrases
    .map((phrase): Sentence => (typeof phrase === 'string' ? { sentence: phrase } : (phrase ?? { sentence: '' })))
    .filter(({ sentence }) => sentence !== '');
  const sentence = spoken.map((each) => each.sentence).join(' ');
  const said = spoken.flatMap((each) => each.said ?? [each.sentence]);
  return said.some((part) => typeof part !== 'string') ? { sentence, said } : { sentence };
}

/** Makes one phrase from parts of others. */
function ofParts(said: Said): Sentence {
  return inTurn(...said.map((part) => (typeof part === 'string' ? part : { sentence: inEnglish(part), said: [part] })));
}

/**
 * Takes the command out of a phrase, because a command needs its own line and a button that copies it. Only a text with the
 * placeholder `{command}` names a command. That whole text is left out.
 */
export function withoutCommand(phrase: Phrase): { readonly rest: Sentence; readonly command: string | null } {
  const whole = inTurn(phrase);
  const commandIn = (part: Said[number]) => (typeof part === 'string' ? undefined : part.values['command']);
  const command = whole.said?.map(commandIn).find((value) => typeof value === 'string');
  // Equivalent mutant (ConditionalExpression 3): Without parts, there is no command either.
  if (whole.said === undefined || command === undefined) return { rest: whole, command: null };
  return { rest: ofParts(whole.said.filter((part) => commandIn(part) === undefined)), command };
}

/** Repeats what another server says. A command in it must run there, so the server's name stands beside the command. */
export function quoteServer(name: string, phrase: Phrase): Sentence {
  const { rest, command } = withoutCommand(phrase);
  const run = command === null ? null : say('Run this on "{name}": {command}', { name, command });
  return inTurn(say('"{name}" says:', { name }), rest, run);
}

/** Splits a phrase after its first text: the first one is the headline, and the others say what it means. */
export function headlineAndRest(phrase: Phrase): readonly [headline: Sentence, rest: Sentence] {
  const whole = inTurn(phrase);
  const [first, ...others] = whole.said ?? [];
  return first === undefined ? [whole, inTurn()] : [ofParts([first]), ofParts(others)];
}

/** Returns a phrase as the fields of a record: `{ detail: 'PostgreSQL has stopped.', detail_said: … }`. */
export function inFields<Name extends string>(name: Name, phrase: Phrase): FieldsOf<Name> {
  const { sentence, said } = inTurn(phrase);
  const fields = said === undefined ? { [name]: sentence } : { [name]: sentence, [`${name}_said`]: said };
  return fields as FieldsOf<Name>;
}

type FieldsOf<Name extends string> = Readonly<Record<Name, string>> & {
  readonly [Key in `${Name}_said`]?: Said | undefined;
};

const BYTE_UNITS = ['bytes', 'kB', 'MB', 'GB', 'TB', 'PB'] as const;

/** Formats a size in decimal units: `0 bytes`, `812 bytes`, `1.2 kB`, `50 MB`. */
export function bytesInWords(bytes: number): string {
  let value = bytes;
  let unit = 0;
  while (value >= 1000 && unit < BYTE_UNITS.length - 1) {
    value /= 1000;
    unit += 1;
  }
  const digits = unit > 0 && value < 10 ? value.toFixed(1) : String(Math.floor(value));
  return bytes === 1 ? '1 byte' : `${digits} ${BYTE_UNITS[unit] ?? ''}`;
}

export type DurationPart = readonly [unit: 's' | 'min' | 'h' | 'd', count: number];

/**
 * Splits a duration for all languages, rounded down: 59.9 s never becomes "60 s". Up to ten days it keeps a second unit, so
 * that 7 h 58 min do not appear as "7 h".
 */
export function splitDuration(durationMs: number): DurationPart[] {
  const seconds = Math.floor(durationMs / 1000);
  if (seconds < 10) return [['s', Math.floor(durationMs / 100) / 10]];
  if (seconds < 120) return [['s', seconds]];
  const minutes = Math.floor(seconds / 60);
  if (minutes < 120) return withRest(['min', minutes], ['s', seconds % 60]);
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return withRest(['h', hours], ['min', minutes % 60]);
  const days = Math.floor(hours / 24);
  return days < 10 ? withRest(['d', days], ['h', hours % 24]) : [['d', days]];
}

function withRest(larger: DurationPart, rest: DurationPart): DurationPart[] {
  return rest[1] === 0 ? [larger] : [larger, rest];
}

/** Formats a duration: `0.4 s`, `12 s`, `2 min 30 s`, `7 h 58 min`, `2 days`. */
export function durationInWords(durationMs: number): string {
  return splitDuration(durationMs)
    .map(([unit, count]) => `${String(count)} ${unit === 'd' ? 'days' : unit}`)
    .join(' ');
}

/** From two minutes on, rounds a remaining time to minutes, so that its text does not change each second. */
export function roundTimeLeft(leftMs: number): number {
  // Equivalent mutant (EqualityOperator 1): Two minutes are rounded to themselves.
  return leftMs < 120_000 ? leftMs : Math.round(leftMs / 60_000) * 60_000;
}

/** Formats the time that is left until something happens: `11 min`, `2 h`. */
export function timeLeftInWords(leftMs: number): string {
  return durationInWords(roundTimeLeft(leftMs));
}

/** Formats a measured duration. If it is short, with two decimals: `0.32 s`. */
export function measuredInWords(durationMs: number): string {
  return durationMs < 1000 ? `${(Math.floor(durationMs / 10) / 100).toFixed(2)} s` : durationInWords(durationMs);
}

/** Joins names for a sentence: `A`, `A and B`, `A, B and C`. None: `no server`. */
export function namesInWords(names: readonly string[]): string {
  const last = names.at(-1);
  if (last === undefined) return 'no server';
  return names.length === 1 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
}
