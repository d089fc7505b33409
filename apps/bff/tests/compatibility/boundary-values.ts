/** Stores values at the limits of a release's rules, through its API. */
import type { PanelClient } from '@proxpanel/testbed/panel-client';

/** The first has an embedding, which not every release accepts in a name. */
const NAMES = ['\u202bبيروت\u202c', 'بيروت\u200f'].map((start) => `${start}\u00a0"O'Neil"  \\ `.padEnd(100, 'x'));

export const SUBSCRIBER_PASSWORD = ' "\'\\%{x}~'.padEnd(128, 'p');

export const CHANNEL_SECRETS = {
  telegram: { bot_token: '1:a-_'.padEnd(2_000, 'T') },
  email: { password: SUBSCRIBER_PASSWORD.padEnd(1_000, 'é') },
  webhook: { url: 'http://127.0.0.1:1/?a=%20', signing_secret: `whsec_${'+/'.repeat(16)}` },
} as const;

/** The routes that return the rows of `storeBoundaryRows`. */
export const ROW_PATHS: readonly string[] = [
  'services',
  'nas',
  'resellers',
  'subscribers/1',
  'subscribers/2',
  'subscribers/1/usage',
  'bandwidth-rules',
  'invoices',
  'reseller-transactions',
  'settings',
  'audit-log',
].map((name) => `/api/${name}`);

/** Sends the first of the bodies that the release accepts. */
async function sendFirstValid<Reply>(
  panel: PanelClient,
  method: 'post' | 'patch',
  path: string,
  bodies: readonly object[],
): Promise<Reply> {
  const [body, ...others] = bodies;
  const reply = await panel[method]<Reply>(path, body);
  return reply.status === 400 && others.length > 0
    ? sendFirstValid(panel, method, path, others)
    : panel.expectOk(reply);
}

const named = (field: string, rest: object = {}): object[] => NAMES.map((name) => ({ [field]: name, ...rest }));

/** Tries the bodies with the fields of later releases first. */
const withNewer = (fields: object, bodies: object[]): object[] => [
  ...bodies.map((body) => ({ ...body, ...fields })),
  ...bodies,
];

export async function storeBoundaryRows(panel: PanelClient): Promise<void> {
  const add = (name: string, bodies: object[]) => sendFirstValid<{ id: number }>(panel, 'post', `/api/${name}`, bodies);
  const speeds = { download_kbps: 100_000_000, upload_kbps: 1 };
  const quotas = { daily_quota_bytes: 0, monthly_quota_bytes: Number.MAX_SAFE_INTEGER };
  const services = named('name', { ...speeds, ...quotas, price_minor: 1e12, expiry_value: 1_000 });
  await add('services', withNewer({ port_limit: 1_000 }, services));
  await add('bandwidth-rules', named('name', { ...speeds, service_id: 1, from_time: '23:59', to_time: '00:00' }));
  const routers = named('name', { address: '2001:db8::/32', ports: 0, secret: '~'.repeat(128) });
  await add('nas', withNewer({ coa_enabled: true, coa_address: '127.0.0.1', coa_port: 65_535 }, routers));
  const reseller = await add('resellers', named('display_name', { username: 'r'.repeat(64), password: '8 letter' }));
  const owned = { service_id: 1, reseller_id: reseller.id, password: SUBSCRIBER_PASSWORD };
  const note = 'two\nlines \u202e😀'.padEnd(1_000, 'n');
  await add('subscribers', [{ ...owned, username: '._@-'.padEnd(64, 'S'), expires_at: '9999-12-31T23:59:59Z', note }]);
  await add('subscribers', [{ username: '0', expires_at: '1970-01-01T00:00:00Z', is_active: false }]);
  await add('invoices', [{ subscriber_id: 1, amount_minor: 0 }]);
  await add('reseller-transactions', [{ reseller_id: reseller.id, amount_minor: -1e12 }]);
  const { row_version } = await panel.expectOk(panel.get<{ row_version: number }>('/api/settings'));
  await sendFirstValid(panel, 'patch', '/api/settings', named('company_name', { row_version }));
}

/** Configures a main with an odd name. Returns the cluster's secret. */
export async function configureWithBoundaryName(panel: PanelClient): Promise<string> {
  const path = '/api/cluster/setup-main';
  return (await sendFirstValid<{ cluster_secret: string }>(panel, 'post', path, named('display_name'))).cluster_secret;
}

export async function storeBoundarySettings(panel: PanelClient): Promise<void> {
  const timers = { heartbeat_interval_ms: 200, offline_after_ms: 3_600_000, self_promote_after_ms: 3_600_000 };
  const bodies = [0, 1].map((limit) => ({ ...timers, max_failover_lag_bytes: limit }));
  await sendFirstValid(panel, 'patch', '/api/cluster/settings', bodies);
}
