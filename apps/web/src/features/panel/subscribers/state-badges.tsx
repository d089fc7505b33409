import { t } from '@lingui/core/macro';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { Badge } from '../../../ui/badge.tsx';

const SOON_MS = 7 * 86_400_000;

function validity({ is_active, expires_at }: Subscriber, nowMs: number) {
  if (!is_active) return <Badge>{t`inactive`}</Badge>;
  if (expires_at === null) return <Badge tone="info">{t`active`}</Badge>;
  const leftMs = Date.parse(expires_at) - nowMs;
  if (leftMs <= 0) return <Badge tone="bad">{t`expired`}</Badge>;
  return leftMs <= SOON_MS ? <Badge tone="warn">{t`expiring`}</Badge> : <Badge tone="info">{t`active`}</Badge>;
}

/** Shows whether the subscriber may connect, and whether a session is open. */
export function StateBadges({ subscriber }: { subscriber: Subscriber }) {
  return (
    <span className="inline-flex flex-wrap gap-1">
      {validity(subscriber, Date.now())}
      {subscriber.is_online ? <Badge tone="good">{t`online`}</Badge> : null}
    </span>
  );
}
