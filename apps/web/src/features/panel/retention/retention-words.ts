import { plural, t } from '@lingui/core/macro';
import type { RetentionKind } from '@proxpanel/contracts/panel/retention';

export function kindText(kind: RetentionKind): string {
  return {
    sessions: t`Finished sessions`,
    daily_counters: t`Daily counters`,
    audit_log: t`Audit log`,
    events: t`Events`,
  }[kind];
}

export function periodText(days: number | null): string {
  return days === null ? t`Everything` : plural(days, { one: '# day', other: '# days' });
}
