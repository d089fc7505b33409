import { t } from '@lingui/core/macro';
import type { DashboardReply } from '@proxpanel/contracts/panel/dashboard';
import { Link } from 'react-router';
import { Card, Fact } from '../../../ui/card.tsx';
import { agoText, countText, dateTimeText, percentText } from '../../../ui/format.ts';
import { Meter } from '../../../ui/meter.tsx';
import { TimeText } from '../../../ui/server-time.tsx';

type Count = keyof DashboardReply['subscribers'];

const tiles = (): readonly { count: Count; label: string; address: string }[] => [
  { count: 'total', label: t`Subscribers`, address: '/subscribers' },
  { count: 'online', label: t`Online`, address: '/subscribers?state=online' },
  { count: 'active', label: t`Active`, address: '/subscribers?state=active' },
  { count: 'expired', label: t`Expired`, address: '/subscribers?state=expired' },
  { count: 'expiring_in_7_days', label: t`Expiring in 7 days`, address: '/subscribers?state=expiring' },
];

/** Shows counts, each with a link to its list, and the sessions. Admins also see the state of this server. */
export function Dashboard({ dashboard }: { dashboard: DashboardReply }) {
  const { subscribers, sessions, server } = dashboard;
  return (
    <div className="flex flex-col gap-5">
      <ul
        aria-label={t`Counts`}
        className="grid grid-cols-2 gap-px overflow-hidden rounded-lg border border-line bg-line forced-color-adjust-none lg:grid-cols-5"
      >
        {tiles().map(({ count, label, address }) => (
          <li key={count} className="bg-surface max-lg:first:col-span-2">
            <Link
              to={address}
              className="flex h-full flex-col gap-0.5 p-4 -outline-offset-2 hover:bg-sunken/60 md:px-5"
            >
              <span className="text-xs text-ink-2">{label}</span>
              <span className="text-2xl font-semibold">{countText(subscribers[count])}</span>
              {count === 'total' ? (
                <CountsAge at={dashboard.counted_at} />
              ) : (
                <Share count={subscribers[count]} total={subscribers.total} />
              )}
            </Link>
          </li>
        ))}
      </ul>
      <div className="grid gap-5 md:grid-cols-2">
        <Card title={t`Sessions`}>
          <dl className="grid grid-cols-2 gap-x-6 gap-y-3">
            <Fact label={t`Open now`}>
              <span className="text-2xl font-semibold">{countText(sessions.open)}</span>
            </Fact>
            <Fact label={t`Started today`}>
              <span className="text-2xl font-semibold">{countText(sessions.started_today)}</span>
            </Fact>
          </dl>
        </Card>
        {server === null ? null : (
          <Card title={t`This server`}>
            <div className="flex flex-col gap-3">
              <Meter label={t`CPU`} percent={server.cpu_percent} />
              <Meter label={t`Mem`} percent={server.memory_percent} />
              <Meter label={t`Disk`} percent={server.disk_percent} />
            </div>
          </Card>
        )}
      </div>
    </div>
  );
}

/** A count's share of all subscribers. Not a `Meter`, which warns of a high value. */
function Share({ count, total }: { count: number; total: number }) {
  if (total === 0) return null;
  const percent = (100 * count) / total;
  return (
    <span aria-hidden="true" className="mt-auto flex items-center gap-2 text-xs text-muted">
      <span className="h-1 flex-1 overflow-hidden rounded-full bg-sunken">
        <span className="block h-full bg-line-strong" style={{ width: `${String(percent)}%` }} />
      </span>
      {percentText(percent)}
    </span>
  );
}

function CountsAge({ at }: { at: string }) {
  return (
    <span className="text-xs text-muted" title={dateTimeText(at)}>
      <TimeText read={(nowMs) => t`Counted ${{ age: agoText(at, nowMs) }}`} />
    </span>
  );
}
