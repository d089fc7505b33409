/** The rule of Renew, also for a conflict of two renewals and for an undo (docs/panel.md#renewing). */
import type { Service } from './services.ts';

export type Validity = Pick<Service, 'expiry_value' | 'expiry_unit'>;

export interface Calendar {
  add(atMs: number, count: number, unit: Validity['expiry_unit']): Promise<string>;
}

/** null: the service is valid without end. */
export async function renewedExpiry(
  { calendar, nowMs }: { readonly calendar: Calendar; readonly nowMs: () => number },
  { expiry_value: count, expiry_unit: unit }: Validity,
  expiresAtMs: number,
): Promise<string | null> {
  return count === null ? null : calendar.add(Math.max(nowMs(), expiresAtMs), count, unit);
}

/** Each costs a statement. */
const MAX_RENEWALS = 100;

/** A change of an expiry. NaN: never, or unknown. */
interface Extension {
  readonly fromMs: number;
  readonly toMs: number;
  readonly madeAtMs: number;
}

/**
 * Counts periods rather than edits, because one edit may add several, or correct a date. Rounds to the nearest. 0: there are too many.
 *
 * @param addPeriod returns null if the service has no period.
 */
export async function countRenewals(
  addPeriod: (atMs: number) => Promise<string | null>,
  { fromMs, toMs, madeAtMs }: Extension,
): Promise<number> {
  // The renewal of a subscriber who has expired begins when it is made.
  let atMs = Math.max(fromMs || 0, madeAtMs || 0);
  for (let count = 0; count <= MAX_RENEWALS; count += 1) {
    const next = await addPeriod(atMs);
    if (next === null) break;
    if (toMs < (atMs + Date.parse(next)) / 2) return count;
    atMs = Date.parse(next);
  }
  return 0;
}
