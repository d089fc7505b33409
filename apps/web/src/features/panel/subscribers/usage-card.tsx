import { t } from '@lingui/core/macro';
import type { QuotaUse } from '@proxpanel/contracts/panel/records';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { Card, Fact } from '../../../ui/card.tsx';
import { bytesText, dayText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { WhenItApplies } from '../when-it-applies.tsx';
import { UsageChart, type DayOfUse } from './usage-chart.tsx';

const columns = (): readonly Column<DayOfUse>[] => [
  { key: 'day', title: t`Day`, cell: ({ day }) => dayText(day) },
  { key: 'download', title: t`Download`, alignEnd: true, cell: (day) => bytesText(day.download_bytes) },
  { key: 'upload', title: t`Upload`, alignEnd: true, cell: (day) => bytesText(day.upload_bytes) },
];

/** Shows a subscriber's traffic of the last days, as chart and table. */
export function UsageCard({ id }: { id: number }) {
  const usage = useApiQuery('subscriberUsage', { params: { id } });
  const days = usage.data?.days ?? null;
  const quota = usage.data?.quota ?? null;
  return (
    <Card title={t`Usage by day`}>
      {quota === null ? null : <QuotaFacts quota={quota} />}
      {quota?.is_slowed === true ? (
        <div className="mb-4">
          <WhenItApplies change="speed" subscriberId={id} />
        </div>
      ) : null}
      {days === null ? (
        <NotLoaded {...notLoaded(usage)} />
      ) : days.length === 0 ? (
        <p className="text-muted">{t`Nothing has been used yet.`}</p>
      ) : (
        <div className="flex flex-col gap-4">
          <p className="flex gap-4 text-sm" aria-hidden="true">
            <span className="text-accent">{t`— Download`}</span>
            <span className="text-good">{t`— Upload`}</span>
          </p>
          <UsageChart days={oldestFirst(days)} />
          <Table label={t`Days`} columns={columns()} rows={[...oldestFirst(days)].reverse()} rowKey={dayOf} />
        </div>
      )}
    </Card>
  );
}

/** Shows what has been used of the quotas. */
function QuotaFacts({ quota }: { quota: QuotaUse }) {
  const ofQuota = (bytes: number, limitBytes: number | null): string =>
    limitBytes === null ? bytesText(bytes) : t`${{ used: bytesText(bytes) }} of ${{ quota: bytesText(limitBytes) }}`;
  return (
    <dl className="mb-4 grid grid-cols-2 gap-x-6 gap-y-3 md:grid-cols-4">
      <Fact label={t`Used today`}>{ofQuota(quota.today_bytes, quota.daily_quota_bytes)}</Fact>
      <Fact label={t`Used since ${{ day: dayText(quota.began_on) }}`}>
        {ofQuota(quota.period_bytes, quota.monthly_quota_bytes)}
      </Fact>
      <Fact label={t`Speed`}>{quota.is_slowed ? t`slow, because a quota is used up` : t`as sold`}</Fact>
    </dl>
  );
}

const dayOf = ({ day }: DayOfUse): string => day;

function oldestFirst(days: readonly DayOfUse[]): DayOfUse[] {
  return [...days].sort((a, b) => a.day.localeCompare(b.day));
}
