/**
 * Returns whether servers with these two versions of the panel can work together. The first number of a version says this: it
 * must be the same (docs/decisions.md#the-first-number-of-the-version).
 */
export function areCompatible(one: string, other: string): boolean {
  return one.split('.')[0] === other.split('.')[0];
}
