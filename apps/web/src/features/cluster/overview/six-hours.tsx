import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { useMemo } from 'react';
import { useNodeMetrics } from '../../../api/cluster-history.ts';
import { Card } from '../../../ui/card.tsx';
import { secondsText } from '../../../ui/format.ts';
import { useServerTime } from '../../../ui/server-time.tsx';
import { FigureChart } from './figure-chart.tsx';
import { lagScale } from './hour.ts';

const HOUR_S = 3_600;
const SPAN_S = 6 * HOUR_S;

/**
 * How far a secondary was behind main in the last six hours. Shows nothing if the lag is not known for any of this time, or
 * only for less than an hour.
 */
export function SixHours({ node }: { node: Pick<StatusNode, 'id' | 'is_main'> }) {
  const { data } = useNodeMetrics(node.id);
  const points = useMemo(() => data?.points ?? [], [data]);
  const times = useMemo(() => points.map(({ at }) => Date.parse(at) / 1_000), [points]);
  const lags = useMemo(() => points.map((point) => point.replication_lag_seconds), [points]);
  // Like the chart of the last hour, this one ends at the present time. So a growing gap shows that no new points come.
  const minute = useServerTime((nowMs) => (nowMs - (nowMs % 60_000)) / 1_000);
  const [first, last] = [times.at(0), times.at(-1)];
  if (node.is_main || first === undefined || last === undefined || lags.every((lag) => lag === null)) return null;
  // Until then, the chart of the last hour has all of it.
  if (minute - first < HOUR_S) return null;
  return (
    <Card title={t`Last 6 hours`}>
      <FigureChart
        title={t`Behind main`}
        group="six-hours"
        valueText={secondsText}
        times_s={times}
        values={lags}
        until_s={Math.max(last, minute)}
        span_s={SPAN_S}
        {...lagScale}
      />
    </Card>
  );
}
