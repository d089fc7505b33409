/** What all parsers of typed values do first (docs/api.md#values). Passwords and free text never pass through here. */

/** Direction marks, zero-width spaces and the byte order mark. They come along unseen when a value is copied. */
const INVISIBLE = /[\u00ad\u061c\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff]/g;
/** Arabic-Indic and Persian digits. The last four bits of each are its value. */
const EASTERN_DIGIT = /[\u0660-\u0669\u06f0-\u06f9]/g;

/** Returns the text with Latin digits, and without invisible marks and surrounding white space. */
export function normalizeTyped(text: string): string {
  return text
    .replaceAll(INVISIBLE, '')
    .replaceAll(EASTERN_DIGIT, (digit) => String(digit.charCodeAt(0) & 0xf))
    .trim();
}

/** Returns what to search for in free text, which may have digits of either kind. */
export const searchTexts = (typed: string): string[] => [typed, normalizeTyped(typed)];
