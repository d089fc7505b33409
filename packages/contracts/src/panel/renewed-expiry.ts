/** The rule of Renew, also for a conflict of two renewals (docs/panel.md#renewing). */
import type { Service } from './services.ts';

export type Validity = Pick<Service, 'expiry_value' | 'expiry_unit'>;

interface Calendar {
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
