/** The words of headings and of yes-or-no cells, however they are spelt (docs/import.md#columns). */
import { parseSwitch } from '@proxpanel/contracts/values/switch';
import { normalizeTyped } from '@proxpanel/contracts/values/text';

/** Longer than any heading, state or name that the import knows. */
const MAX_FOLDED_LENGTH = 256;

/** NFKC, except for long texts: it sorts a run of accents in quadratic time, and turns one ligature into up to 18 letters. */
export const foldUnicode = (text: string): string =>
  text.trim().length > MAX_FOLDED_LENGTH ? text : text.normalize('NFKC');

/** People type hamza, teh marbuta and alef maksura either way, and Persian keyboards have their own yeh and kaf. */
export const foldArabic = (text: string): string =>
  text
    .replaceAll(/\u0640|[\u064b-\u0652]/g, '')
    .replaceAll(/[\u0623\u0625\u0622\u0671]/g, 'ا')
    .replaceAll('ة', 'ه')
    .replaceAll(/[\u0649\u06cc]/g, 'ي')
    .replaceAll('ک', 'ك');

/** In lower case, and without the Arabic article. */
function wordsOf(text: string): string[] {
  const spaced = foldArabic(foldUnicode(text)).replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ');
  return (spaced.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((word) => word.replace(/^\u0627\u0644(?=..)/, ''));
}

/** The same for all spellings of a text. */
export const keyOf = (text: string): string => wordsOf(text).join('');

/** Ignores only case, spaces and punctuation. */
export const exactKeyOf = (text: string): string =>
  foldUnicode(text)
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, '');

export const keysOf = (list: string): string[] => list.split(',').map(keyOf);

const ACTIVE = keysOf(
  'active, activated, enabled, enable, نشط, نشطة, نشيط, فعال, فعالة, مفعل, مفعلة, تفعيل, ممكن, شغال',
);
const INACTIVE = keysOf(
  `inactive, deactivated, deactive, disabled, disable, blocked, block, suspended, suspend, locked, banned, barred, frozen, paused,
  stopped, terminated, cancelled, canceled, معطل, معطلة, تعطيل, موقوف, موقوفة, موقف, متوقف, متوقفة, إيقاف, محظور, محظورة, حظر,
  محجوب, معلق, معلقة, مجمد, مقفل, مقطوع, ملغى`,
);
const NOT = keysOf('not, non, un, غير, ليس');
/** Chosen for `is_active`, these are inverted too. They are never chosen unasked, because they often head a date. */
const ENDED = keysOf('expired, deleted, archived, closed, منتهي, محذوف');

const negated = (keys: readonly string[]): string[] => NOT.flatMap((not) => keys.map((key) => not + key));
export const ACTIVE_KEYS: ReadonlySet<string> = new Set([...ACTIVE, ...negated(INACTIVE)]);
export const INACTIVE_KEYS: ReadonlySet<string> = new Set([...INACTIVE, ...negated(ACTIVE)]);

/** In a heading, these also turn the next word round: "Paid (else blocked)". */
const NEGATIONS = [...NOT, ...keysOf('never, else, otherwise, unless')];

const YES_AND_NO_WORDS = ['yes', 'no', 'true', 'false', 'نعم', 'لا'];
const YES_OR_NO = `[01yn]|${YES_AND_NO_WORDS.join('|')}`;
const VALUE = String.raw`(?<![\p{L}\p{N}])(?<value>${YES_OR_NO})(?![\p{L}\p{N}])`;
const STATE = String.raw`(?<state>(?:(?:${NOT.join('|')})[ -])?[\p{L}\p{M}]{1,20})`;
const MEANS = String.raw` ?(?:[-=]>?|[:\u2013\u2192]|(?:means|for|is|if|when) ) ?`;
const OR = '(?: ?[/|,] ?| or | أو )';
/**
 * "1/0 = active/blocked" and "active/blocked = 1/0", which pair the first value with the first state; "0=disabled" and
 * "0 means disabled"; "(0 disabled"; "disabled=0)"; "Disabled/Enabled (0/1)".
 */
const LEGENDS = [
  String.raw`(?<![=/] ?)${VALUE}${OR}(?:${YES_OR_NO})${MEANS}${STATE}${OR}\p{L}`,
  String.raw`(?<![\p{L}/=] ?)${STATE} ?/ ?[\p{L}\p{M} ]{1,24}= ?${VALUE} ?/ ?(?:${YES_OR_NO}) ?(?:$|[)\]])`,
  String.raw`(?<!= ?|-)${VALUE}${MEANS}${STATE}`,
  String.raw`[(\[,;] ?(?=\d)${VALUE} ${STATE}`,
  String.raw`${STATE}(?: ?[=:]| if| when) ?${VALUE} ?(?:$|[)\]])`,
  String.raw`/ ?(?<state>active|enabled?) ?[(\[]?0 ?/ ?${VALUE}`,
].map((source) => new RegExp(source, 'gu'));

/** True if "yes" below this heading means that the subscriber is not active. A legend in the heading decides that. */
export function isOppositeHeading(heading: string): boolean {
  const text = normalizeTyped(heading).toLowerCase().replaceAll(/["']/g, '').replaceAll(/\s+/g, ' ');
  for (const { groups } of LEGENDS.flatMap((legend) => [...text.matchAll(legend)])) {
    const isActive = firstStateIn(groups?.['state'] ?? '');
    if (isActive !== null) return isActive !== parseSwitch(groups?.['value'] ?? '');
  }
  return firstStateIn(heading) === false;
}

/** True for active. null: the text names no state. */
function firstStateIn(text: string): boolean | null {
  const words = wordsOf(text).map((word) => word.replace(/^(?:is|account|user)(?=...)/, ''));
  // "Active/Inactive" begins with its own sense.
  const index = words.findIndex((word) => ACTIVE_KEYS.has(word) || INACTIVE_KEYS.has(word) || ENDED.includes(word));
  return index < 0 ? null : ACTIVE_KEYS.has(words[index] ?? '') !== NEGATIONS.includes(words[index - 1] ?? '');
}

/** "yes (debt)" without its remark. */
export const withoutRemark = (text: string): string => text.replace(/[([].*/s, '');

/** True if a cell is a state, or has one among other words: "expired", "yes (debt)", "blocked by admin". */
export function mentionsState(text: string): boolean {
  const isYesOrNo = YES_AND_NO_WORDS.includes(wordsOf(text)[0] ?? '');
  return isYesOrNo || parseIsActive(withoutRemark(text), true) !== null || firstStateIn(text) !== null;
}

/** A word such as "blocked" means the same below every heading. null: the text says neither. */
export function parseIsActive(text: string, isOpposite: boolean): boolean | null {
  const key = keyOf(text);
  if (ACTIVE_KEYS.has(key) || INACTIVE_KEYS.has(key)) return ACTIVE_KEYS.has(key);
  // RouterOS marks a disabled entry with an X.
  const isYes = isOpposite && key === 'x' ? true : parseSwitch(text);
  return isYes === null ? null : isYes !== isOpposite;
}
