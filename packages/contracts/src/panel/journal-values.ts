/** A subscriber's values in the change journal, and how the API shows them. */

/** Columns of a subscriber, as the change journal writes them in JSON. */
export type Row = Readonly<Record<string, unknown>>;

export const PASSWORD = 'password_sealed';
/** The journal's word for a secret whose value it does not keep. */
export const HIDDEN = 'changed';

export const fieldNameOf = (column: string): string => (column === PASSWORD ? 'password' : column);

/** Returns a value as the API writes it. A password, even encrypted, is never shown. */
export function shownValue(column: string, value: unknown): unknown {
  if (column === PASSWORD) return HIDDEN;
  const isTime = (column === 'expires_at' || column === 'created_at') && typeof value === 'string';
  return isTime && Number.isFinite(Date.parse(value)) ? new Date(value).toISOString() : (value ?? null);
}

/** Returns the columns of `after` in the form of the audit log: `[before, after]`. */
export function describeChanges(before: Row, after: Row): Record<string, unknown> {
  return Object.fromEntries(
    Object.keys(after).map((name) => [
      fieldNameOf(name),
      name === PASSWORD ? HIDDEN : [shownValue(name, before[name]), shownValue(name, after[name])],
    ]),
  );
}
