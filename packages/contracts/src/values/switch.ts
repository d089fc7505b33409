/** Reads a yes or a no (docs/api.md#values). */
import { normalizeTyped } from './text.ts';

const ON = new Set(['true', 't', '1', 'on', 'yes', 'y', 'enabled', 'active', 'نعم']);
const OFF = new Set(['false', 'f', '0', 'off', 'no', 'n', 'disabled', 'inactive', 'لا']);

/** null: the text says neither. */
export function parseSwitch(text: string): boolean | null {
  const word = normalizeTyped(text).toLowerCase();
  if (ON.has(word)) return true;
  return OFF.has(word) ? false : null;
}
