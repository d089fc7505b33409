/** Which columns count as one field, for a merge and for an undo (docs/safety.md#conflicts). */

/** Each save changes these, so they say nothing about what was changed. */
export const BOOKKEEPING: ReadonlySet<string> = new Set(['updated_at', 'row_version']);
/** An expiry was paid for one service, to one reseller. */
export const SUBSCRIPTION: readonly string[] = ['service_id', 'expires_at', 'reseller_id'];
/** Columns that only mean something together, by table. A mix of "60 days" and "1 month" would be 60 months. */
const GROUPS: ReadonlyMap<string, readonly string[]> = new Map([
  ['subscribers', SUBSCRIPTION],
  ['services', ['expiry_value', 'expiry_unit']],
  ['bandwidth_rules', ['from_time', 'to_time']],
]);
/** If one of these has changed, the id may have gone to another row. */
export const CREATION_TIMES: readonly string[] = ['created_at', 'issued_at', 'at'];

export function groupsOf(table: string, changed: readonly string[]): (readonly string[])[] {
  if (changed.some((name) => CREATION_TIMES.includes(name))) return [changed];
  const group = GROUPS.get(table) ?? [];
  return [...new Set(changed.map((name) => (group.includes(name) ? group : [name])))];
}
