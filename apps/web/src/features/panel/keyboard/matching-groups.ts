import type { PaletteGroup } from '../../../ui/command-palette.tsx';

/** The Arabic article is written as part of its word, and people search without it too. */
const ARTICLE = /^\u0627\u0644/;

/** Case, accents and Arabic vowel signs do not matter. */
function wordsOf(text: string): string[] {
  const plain = text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();
  return plain.match(/[\p{L}\p{N}]+/gu) ?? [];
}

/**
 * Keeps the items for which each typed word begins a word of their name or their group's. A looser match would put a page
 * above the subscriber whom the person means: "Dashboard, Pages" has the letters of "sara" in that order.
 */
export function matchingGroups(groups: readonly PaletteGroup[], typed: string): PaletteGroup[] {
  const wanted = wordsOf(typed);
  if (wanted.length === 0) return typed.trim() === '' ? [...groups] : [];
  const matches = (text: string): boolean => {
    const words = wordsOf(text).flatMap((word) => [word, word.replace(ARTICLE, '')]);
    return wanted.every((start) => words.some((word) => word.startsWith(start)));
  };
  return groups.map(({ name, items }) => ({ name, items: items.filter((item) => matches(`${item.name} ${name}`)) }));
}
