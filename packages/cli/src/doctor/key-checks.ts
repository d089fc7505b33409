/** Evaluates whether PANEL_ENCRYPTION_KEY belongs to the database (docs/backup.md#a-wrong-or-lost-key). */
import type { KeyFacts } from '@proxpanel/cluster/ports/diagnostics-ports';
import { fault, ok, warning, type Finding } from './finding.ts';

export function evaluateKey({ hasKey, tried, opened }: KeyFacts): Finding {
  if (tried === 0) return ok('key', 'The database has no encrypted password or secret yet.');
  const count = `PANEL_ENCRYPTION_KEY opens ${String(opened)} of ${String(tried)} sampled passwords and secrets.`;
  if (opened === tried) return ok('key', count);
  const page = 'docs/backup.md#a-wrong-or-lost-key';
  if (opened > 0)
    return warning('key', `${count} The others were stored with another key.`, `Enter those again: ${page}`);
  const cause = hasKey ? count : 'The database has encrypted passwords, and this server has no PANEL_ENCRYPTION_KEY.';
  return fault(
    'key',
    `${cause} RADIUS cannot use them.`,
    `Take the key from the backup, or from the other server: ${page}`,
  );
}
