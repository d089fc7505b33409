import { t } from '@lingui/core/macro';

/** Names a scope. One of a newer server is shown as that server names it. */
export function scopeText(scope: string): string {
  const texts: Readonly<Record<string, string>> = {
    metrics: t`Read metrics`,
    'cluster:read': t`Read the cluster`,
    'cluster:change': t`Change the cluster`,
    panel: t`Manage panel records`,
  };
  return texts[scope] ?? scope;
}
