import { direction } from '../stores/language.ts';

/** Groups of digits, or a number with a plus: `+964 (770) 123-4567`. A time or a name is matched whole, or it would be torn. */
const PHONE_NUMBER = /[a-z]*\+?(?:\(\p{Nd}+\)|\p{Nd}+)(?:[ -]?\(\p{Nd}+\)\p{Nd}*|[ .,:/-]\p{Nd}+)+[a-z]*|\+\p{Nd}+/giu;
const ARABIC_DIGITS = /[\u0660-\u0669]+/g;

/** Prepares free text for display. Beside Arabic, a browser would reverse the groups of a phone number, also inside `<bdi>`. */
export function typedText(text: string): string {
  if (text === '' || (direction() !== 'rtl' && !/\p{Script=Arabic}/u.test(text))) return text;
  // Groups of Arabic digits run from right to left even in a left-to-right isolate, unless a mark follows each.
  const ordered = text.replace(PHONE_NUMBER, (number) => `\u2066${number.replace(ARABIC_DIGITS, '$&\u200e')}\u2069`);
  return `\u2068${ordered}\u2069`;
}
