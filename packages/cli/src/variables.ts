/** The panel's environment variables, as text (docs/settings.md#environment). */
import { clusterSettingsSchema } from '@proxpanel/contracts/cluster/settings';

/** Variables without a secret. A support archive shows their values. */
const OPEN = [
  ...['HOST', 'PORT', 'STATE_DIR', 'NODE_ADDRESS', 'NODE_API_URL', 'NODE_POSTGRES_PORT', 'NODE_REDIS_PORT'],
  ...[
    'POSTGRES_CONTROL',
    'ALLOW_POSTGRES',
    'RUN_SCRIPTS',
    'TELEGRAM_API_URL',
    'HOOKS_DIR',
    'HOOK_TIMEOUT_MS',
    'SCRIPT_RUNNER',
    'POSTGRES_AGENT',
    'TLS_CERT_PATH',
    'TLS_KEY_PATH',
    'TRUST_PROXY',
  ],
  ...['UPLOADS_DIR', 'SCRIPT_DIR', 'PANEL_VERSION', 'LOG_LEVEL', 'LEASE_TTL_MS'],
  ...['ARBITER_URL', 'ARBITER_USERNAME', 'ARBITER_CA_PATH'],
  ...Object.keys(clusterSettingsSchema.shape).map((name) => name.toUpperCase()),
] as const;

/** Variables that are, or contain, a login, a password or a key. */
const SECRET = [
  ...['DATABASE_URL', 'REDIS_URL', 'PANEL_DATABASE_URL'],
  ...['ADMIN_PASSWORD', 'PANEL_ENCRYPTION_KEY', 'ARBITER_PASSWORD'],
] as const;

export type Variables = Readonly<Record<string, string | undefined>>;

export function isPanelVariable(name: string): boolean {
  return [...OPEN, ...SECRET].includes(name);
}

/** Returns the panel's own variables, and none of the shell's others. */
export function panelVariables(all: Variables): Record<string, string> {
  return pick(all, [...OPEN, ...SECRET]);
}

/** Returns the variables for a support archive: without the values of secrets. */
export function openVariables(all: Variables): Record<string, string> {
  const hidden = Object.keys(pick(all, SECRET)).map((name) => [name, '(hidden)']);
  return { ...pick(all, OPEN), ...(Object.fromEntries(hidden) as Record<string, string>) };
}

export function secretVariables(all: Variables): Record<string, string> {
  return pick(all, SECRET);
}

function pick(all: Variables, names: readonly string[]): Record<string, string> {
  return Object.fromEntries(names.flatMap((name) => (all[name] ? [[name, all[name]] as const] : [])));
}
