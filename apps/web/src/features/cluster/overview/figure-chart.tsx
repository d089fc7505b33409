import { t } from '@lingui/core/macro';
import { useMemo, useState } from 'react';
import { clockText, unknownText } from '../../../ui/format.ts';
import { LazyChart } from '../../../ui/lazy-chart.tsx';
import type { ChartPoint, TimeChartProps } from '../../../ui/time-chart.tsx';

const HEIGHT_PX = 160;

interface FigureChartProps extends Pick<
  TimeChartProps,
  'times_s' | 'values' | 'until_s' | 'span_s' | 'minTop' | 'limit' | 'marks_s'
> {
  title: string;
  /** Charts of one group show the same moment while the pointer is over one of them. */
  group: string;
  valueText: (value: number) => string;
}

/** A large chart. The line above it has its title and the newest value, or the value at the pointer. */
export function FigureChart({ title, group, valueText, ...chart }: FigureChartProps) {
  const [pointed, setPointed] = useState<ChartPoint | null>(null);
  const axes = useMemo(() => ({ group, valueText, onPoint: setPointed }), [group, valueText]);
  // An older value is not that of now. It counts as unknown.
  const isNew = chart.until_s - (chart.times_s.at(-1) ?? 0) <= chart.span_s / 60;
  const newest = isNew ? (chart.values.at(-1) ?? null) : null;
  const value = pointed === null ? newest : pointed.value;
  const isKnown = chart.values.filter((each) => each !== null).length > 1;
  return (
    <div role="group" aria-label={title} className="min-w-0">
      <p className="mb-1 flex items-baseline justify-between gap-3 text-sm">
        <span className="font-medium">{title}</span>
        <span className="text-muted">
          {pointed === null ? t`now` : clockText(new Date(pointed.time_s * 1_000).toISOString())}{' '}
          <span className="font-medium text-ink">{value === null ? unknownText() : valueText(value)}</span>
        </span>
      </p>
      {isKnown ? (
        <LazyChart {...chart} heightPx={HEIGHT_PX} axes={axes} />
      ) : (
        <p className="grid place-items-center rounded-md bg-sunken text-sm text-muted" style={{ height: HEIGHT_PX }}>
          {t`Not measured yet`}
        </p>
      )}
    </div>
  );
}
