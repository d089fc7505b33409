/** Names and counts rows in the provider's words. */
import { plural, t } from '@lingui/core/macro';
import type { RowTally } from '@proxpanel/contracts/cluster/row-tally';
import { namesInWords } from '@proxpanel/contracts/messages/say';
import { locale } from '../../stores/language.ts';

/** Names what the rows of a table are. */
export function thingsIn(table: string): string {
  const names: Readonly<Record<string, string>> = {
    subscribers: t`Subscribers`,
    invoices: t`Invoices`,
    services: t`Services`,
    nas_devices: t`Routers`,
    bandwidth_rules: t`Bandwidth rules`,
    reseller_transactions: t`Payments`,
    radacct: t`RADIUS sessions`,
    users: t`Panel accounts`,
    api_tokens: t`API tokens`,
    notification_targets: t`Notification channels`,
    sign_ins: t`Panel sign-ins`,
    audit_log: t`Audit log`,
    fup_counters: t`Usage counters`,
    radpostauth: t`RADIUS sign-ins`,
    nasreload: t`Router restarts`,
    panel_settings: t`Company settings`,
    radius_settings: t`RADIUS settings`,
    retention_settings: t`Retention`,
    revoked_tokens: t`Sign-outs`,
  };
  return names[table] ?? table;
}

/** "2 new subscribers, 3 renewals and 1 payment", as in the headline. null: there is no row. */
export function rowsText(tally: RowTally): string | null {
  const { subscribers, renewals = 0, invoices = 0, payments, changes, sessions = 0, others } = tally;
  const part = (count: number, text: (count: number) => string): string[] => (count > 0 ? [text(count)] : []);
  const named = [
    ...part(subscribers, (count) => plural(count, { one: '# new subscriber', other: '# new subscribers' })),
    ...part(renewals, (count) => plural(count, { one: '# renewal', other: '# renewals' })),
    ...part(invoices, (count) => plural(count, { one: '# invoice', other: '# invoices' })),
    ...part(payments, (count) => plural(count, { one: '# payment', other: '# payments' })),
    ...part(changes - renewals, (count) => plural(count, { one: '# change', other: '# changes' })),
    ...part(sessions, (count) => plural(count, { one: '# session', other: '# sessions' })),
  ];
  const rest = part(others - invoices - sessions, (count) =>
    named.length === 0
      ? plural(count, { one: '# row', other: '# rows' })
      : plural(count, { one: '# other row', other: '# other rows' }),
  );
  const parts = [...named, ...rest];
  if (parts.length === 0) return null;
  return locale().startsWith('en') ? namesInWords(parts) : new Intl.ListFormat(locale()).format(parts);
}

const IMPORTANT: readonly string[] = [
  'subscribers',
  'invoices',
  'reseller_transactions',
  'services',
  'nas_devices',
  'radacct',
];

/** Returns the tables of a list with subscribers and invoices at the top. */
export function byImportance<Table extends { name: string }>({ tables }: { tables: readonly Table[] }): Table[] {
  const first = IMPORTANT.flatMap((name) => tables.filter((table) => table.name === name));
  return [...first, ...tables.filter(({ name }) => !IMPORTANT.includes(name))];
}
