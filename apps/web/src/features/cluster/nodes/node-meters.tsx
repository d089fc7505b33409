import { t } from '@lingui/core/macro';
import type { MetricPoint } from '@proxpanel/contracts/cluster/membership';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { useMemo } from 'react';
import { useNodeMetrics } from '../../../api/cluster-history.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { LazyChart } from '../../../ui/lazy-chart.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Meter } from '../../../ui/meter.tsx';

type Metric = 'cpu_percent' | 'memory_percent' | 'disk_percent';
const meters = (): readonly { metric: Metric; label: string }[] => [
  { metric: 'cpu_percent', label: t`CPU` },
  { metric: 'memory_percent', label: t`Mem` },
  { metric: 'disk_percent', label: t`Disk` },
];

/** Shows CPU, memory and disk: the present value, and a small chart of the history. */
export function NodeMeters({ node }: { node: StatusNode }) {
  const history = useNodeMetrics(node.id);
  const { data } = history;
  return (
    <div className="grid gap-4 sm:grid-cols-3">
      {meters().map(({ metric, label }) => (
        <div key={metric}>
          <Meter label={label} percent={node[metric]} />
          <div className="mt-1.5 h-8">
            {data === undefined ? null : <History points={data.points} metric={metric} />}
          </div>
        </div>
      ))}
      {data === undefined && history.isError ? (
        <div className="sm:col-span-3">
          <NotLoaded {...notLoaded(history)} />
        </div>
      ) : null}
    </div>
  );
}

function History({ points, metric }: { points: readonly MetricPoint[]; metric: Metric }) {
  const times = useMemo(() => points.map((point) => Date.parse(point.at) / 1_000), [points]);
  const values = useMemo(() => points.map((point) => point[metric]), [points, metric]);
  const [first = 0] = times;
  const last = times.at(-1) ?? 0;
  return (
    <LazyChart
      times_s={times}
      values={values}
      until_s={last}
      span_s={Math.max(1, last - first)}
      minTop={100}
      heightPx={32}
    />
  );
}
