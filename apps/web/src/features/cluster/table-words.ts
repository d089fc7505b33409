/** Names and counts rows in the provider's words. */
import { plural, t } from '@lingui/core/macro';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { RowCounts } from '@proxpanel/contracts/cluster/missing-rows';
import { listText } from './words.ts';

/** Names what the rows of a table are. */
export function thingsIn(table: string): string {
  const names: Readonly<Record<string, string>> = {
    subscribers: t`Subscribers`,
    invoices: t`Invoices`,
    services: t`Services`,
    nas_devices: t`Routers`,
    bandwidth_rules: t`Bandwidth rules`,
    reseller_transactions: t`Reseller transactions`,
    radacct: t`RADIUS sessions`,
    users: t`Staff accounts`,
    api_tokens: t`API tokens`,
    notification_targets: t`Notification channels`,
    sign_ins: t`Staff sign-ins`,
    audit_log: t`Audit log`,
    fup_counters: t`Usage counters`,
    radpostauth: t`RADIUS sign-ins`,
    nasreload: t`Router restarts`,
    panel_settings: t`Settings`,
    radius_settings: t`RADIUS settings`,
    retention_settings: t`Retention`,
    revoked_tokens: t`Sign-outs`,
  };
  return names[table] ?? table;
}

/** The most important table comes first. */
const counted: ReadonlyMap<string, (count: number) => string> = new Map([
  ['subscribers', (count: number) => plural(count, { one: '# subscriber', other: '# subscribers' })],
  ['invoices', (count: number) => plural(count, { one: '# invoice', other: '# invoices' })],
  ['reseller_transactions', (count: number) => plural(count, { one: '# payment', other: '# payments' })],
  ['services', (count: number) => plural(count, { one: '# service', other: '# services' })],
  ['nas_devices', (count: number) => plural(count, { one: '# router', other: '# routers' })],
  ['radacct', (count: number) => plural(count, { one: '# session', other: '# sessions' })],
]);

/** "12 subscribers, 3 payments, 20 other rows". null: there is no row. */
export function countsText(rows: RowCounts): string | null {
  const parts = [...counted].flatMap(([table, text]) => ((rows[table] ?? 0) > 0 ? [text(rows[table] ?? 0)] : []));
  const count = Object.entries(rows).reduce((sum, [table, more]) => sum + (counted.has(table) ? 0 : more), 0);
  if (count > 0) parts.push(plural(count, { one: '# other row', other: '# other rows' }));
  return parts.length === 0 ? null : listText(parts);
}

/** "3 subscribers, 1 payment; changes to 1 subscriber". null: there is no row. */
export function changesText(created: RowCounts, changed: RowCounts = {}): string | null {
  const [rows, changes] = [countsText(created), countsText(changed)];
  if (changes === null) return rows;
  return rows === null ? t`changes to ${changes}` : t`${rows}; changes to ${changes}`;
}

/** As `changesText`. A missing renewal must not read like a lost subscriber. @param changes those of the rows that are not new. */
export function rowsText(rows: RowCounts = {}, changes: RowCounts = {}): string | null {
  const created = Object.entries(rows).map(([table, count]) => [table, count - (changes[table] ?? 0)] as const);
  const changed = Object.entries(rows).map(([table, count]) => [table, Math.min(count, changes[table] ?? 0)] as const);
  return changesText(Object.fromEntries(created), Object.fromEntries(changed));
}

/** Returns the tables of a list with subscribers and invoices at the top. */
export function byImportance({ tables }: LostRowList): LostRowList['tables'] {
  const first = [...counted.keys()].flatMap((name) => tables.filter((table) => table.name === name));
  return [...first, ...tables.filter(({ name }) => !counted.has(name))];
}
