/** Compares a name that a person has typed with the name of a server (docs/api.md#names). */
import { z } from 'zod';

/** Characters that look alike, but that keyboards and word processors write differently. */
const LOOK_ALIKES: readonly (readonly [RegExp, string])[] = [
  [/[\u2010-\u2015\u2212]/g, '-'],
  [/[\u2018\u2019\u02bc]/g, "'"],
  [/[\u201c\u201d]/g, '"'],
  // Yeh and kaf of a Persian or Kurdish keyboard.
  [/\u06cc/g, '\u064a'],
  [/\u06a9/g, '\u0643'],
];

/** Returns what a reader sees of a name: no invisible characters, single spaces, and one spelling of each letter. */
export function visibleName(name: string): string {
  const visible = name.replaceAll(/\p{Default_Ignorable_Code_Point}/gu, '').normalize('NFKC');
  const folded = LOOK_ALIKES.reduce((text, [pattern, plain]) => text.replaceAll(pattern, plain), visible);
  return folded.replaceAll(/\s+/g, ' ').trim();
}

/** True if both look the same. Upper and lower case do not. */
export function isSameName(typed: string | undefined, name: string): boolean {
  return typed !== undefined && visibleName(typed) === visibleName(name);
}

/**
 * A name that is only compared, never stored. The rules for new names do not apply: an earlier release may have stored any of
 * these characters, and a name that is copied from the page has direction marks around it.
 */
export const typedNameSchema = z.string().trim().max(1_000, 'This is too long for the name of a server.');
