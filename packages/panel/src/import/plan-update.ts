/** Decides which of a row's values replace the stored ones (docs/import.md#existing-subscribers). */
import { SUBSCRIPTION } from '@proxpanel/contracts/panel/field-groups';
import type { EarlierValues, ImportedValues, StoredSubscriber } from '../import-ports.ts';

export type Column = keyof EarlierValues;

export interface Update {
  readonly changed: readonly Column[];
  /** These keep a value that is newer than the file. */
  readonly newerKept: readonly Column[];
  /** What happens if the file has an expiry that takes time away. */
  readonly shorterExpiry: 'stored' | 'refused' | null;
}

interface UpdateFacts {
  readonly stored: StoredSubscriber;
  readonly values: Partial<ImportedValues>;
  /** The columns in which the file differs from the stored subscriber. */
  readonly differing: readonly Column[];
  readonly earlier: EarlierValues;
}

export function planUpdate(facts: UpdateFacts, rules: { keepsLongerExpiries: boolean; nowMs: number }): Update {
  const newerKept = findNewer(facts);
  const changed = facts.differing.filter((column) => !newerKept.includes(column));
  if (!changed.includes('expires_at') || !losesTime(facts, rules.nowMs))
    return { changed, newerKept, shorterExpiry: null };
  if (!rules.keepsLongerExpiries) return { changed, newerKept, shorterExpiry: 'stored' };
  return { changed: changed.filter((column) => column !== 'expires_at'), newerKept, shorterExpiry: 'refused' };
}

/**
 * A stale value is no edit, so a renewal does not stand in the way of another service. But if the file has edited the very value that
 * was changed since, its service, expiry and reseller were meant together, and a part of them would be what nobody wanted.
 */
function findNewer({ values, differing, earlier }: UpdateFacts): readonly Column[] {
  // The row was written for another subscriber of this name.
  if ('username' in earlier) return differing;
  const newer = differing.filter((column) => column in earlier);
  const isEdited = (column: Column): boolean =>
    column === 'expires_at'
      ? timeOf(values.expires_at) !== timeOf(earlier.expires_at)
      : values[column as keyof ImportedValues] !== earlier[column];
  const hasConflict = newer.some((column) => SUBSCRIPTION.includes(column) && isEdited(column));
  return differing.filter((column) => newer.includes(column) || (hasConflict && SUBSCRIPTION.includes(column)));
}

/** Somebody who has expired has no time left to lose. */
function losesTime({ stored, values }: UpdateFacts, nowMs: number): boolean {
  const storedMs = timeOf(stored.expires_at);
  return storedMs > nowMs && timeOf(values.expires_at) < storedMs;
}

const timeOf = (expiry: unknown): number => (typeof expiry === 'string' ? Date.parse(expiry) : Infinity);
