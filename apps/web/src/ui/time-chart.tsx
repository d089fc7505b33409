import { useEffect, useRef } from 'react';
import UPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { clockText } from './format.ts';

export interface TimeChartProps {
  /** Seconds since the epoch, in rising order. */
  times_s: readonly number[];
  /** One value for each time. null: not known, which leaves a gap in the line. */
  values: readonly (number | null)[];
  /** The end of the time axis, seconds since the epoch. If it is later than the last value, the chart ends with a gap. */
  until_s: number;
  /** Length of the time axis in seconds. */
  span_s: number;
  /** The lowest value at the top of the scale. The scale grows with the values. The lowest value is always 0. */
  minTop: number;
  /** A dashed line at this value. */
  limit?: number | undefined;
  /** Events, in seconds since the epoch: a dashed upright line at each of these times. */
  marks_s?: readonly number[] | undefined;
  heightPx: number;
  /**
   * With this the chart has axes. `onPoint` gets the point under the pointer, and null when the pointer leaves. All charts of
   * one `group` report the same moment.
   */
  axes?:
    | { group: string; valueText: (value: number) => string; onPoint: (point: ChartPoint | null) => void }
    | undefined;
}

export interface ChartPoint {
  /** Seconds since the epoch. */
  readonly time_s: number;
  readonly value: number | null;
}

/** A chart of one figure over time. Hidden from screen readers: put the present value, or a table, beside it. */
export function TimeChart({
  times_s,
  values,
  until_s,
  span_s,
  minTop,
  limit,
  marks_s,
  heightPx,
  axes,
}: TimeChartProps) {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = host.current;
    // Without canvas support, draw nothing.
    if (element === null || document.createElement('canvas').getContext('2d') === null) return undefined;
    // Read the colours when the chart is drawn, so that they change with the theme.
    const colour = (name: string) => () => getComputedStyle(element).getPropertyValue(name);
    const top = Math.max(minTop, ...values.map((value) => value ?? 0));
    const size = (): { width: number; height: number } => ({
      width: Math.max(60, element.clientWidth),
      height: heightPx,
    });
    const plot = new UPlot(
      {
        ...size(),
        cursor: axes === undefined ? { show: false } : { y: false, sync: { key: axes.group } },
        hooks: {
          draw: [(chart) => drawMarks(chart, marks_s ?? [], colour('--muted')())],
          ...(axes === undefined ? {} : { setCursor: [(chart) => axes.onPoint(pointAt(chart))] }),
        },
        legend: { show: false },
        axes: axesOf(axes, colour, getComputedStyle(element).fontFamily),
        // The last time stands under the end of the axis, and needs half its width beyond it.
        padding: axes === undefined ? [2, 0, 2, 0] : [8, 18, 2, 0],
        scales: { x: { time: true, range: [until_s - span_s, until_s] }, y: { range: [0, top] } },
        series: [
          {},
          {
            stroke: colour('--accent'),
            fill: colour('--accent-soft'),
            width: 1.5,
            points: { show: false },
          },
          { stroke: colour('--muted'), width: 1, dash: [4, 3], points: { show: false } },
        ],
      },
      dataOf({ times_s, values, until_s, span_s, limit }),
      element,
    );
    const sizes = new ResizeObserver(() => {
      plot.setSize(size());
    });
    sizes.observe(element);
    const themes = new MutationObserver(() => {
      plot.redraw(false);
    });
    themes.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => {
      sizes.disconnect();
      themes.disconnect();
      plot.destroy();
    };
  }, [times_s, values, until_s, span_s, minTop, limit, marks_s, heightPx, axes]);
  // Time runs from left to right, also on a page from right to left.
  return (
    <div ref={host} dir="ltr" aria-hidden="true" className="w-full overflow-hidden" style={{ minHeight: heightPx }} />
  );
}

function axesOf(axes: TimeChartProps['axes'], colour: (name: string) => () => string, font: string): UPlot.Axis[] {
  if (axes === undefined) return [{ show: false }, { show: false }];
  const look: UPlot.Axis = {
    stroke: colour('--muted'),
    font: `11px ${font}`,
    grid: { stroke: colour('--line'), width: 1 },
    ticks: { show: false },
  };
  return [
    // The library writes times in English only.
    {
      ...look,
      size: 21,
      values: (_plot, times) => times.map((time_s) => clockText(new Date(time_s * 1_000).toISOString())),
    },
    { ...look, size: 62, values: (_plot, splits) => splits.map(axes.valueText) },
  ];
}

function drawMarks({ ctx, bbox, scales, valToPos }: UPlot, marks_s: readonly number[], colour: string): void {
  const { min, max } = scales['x'] ?? {};
  ctx.save();
  ctx.strokeStyle = colour;
  ctx.lineWidth = devicePixelRatio;
  ctx.setLineDash([4 * devicePixelRatio, 3 * devicePixelRatio]);
  ctx.beginPath();
  for (const mark_s of marks_s) {
    if (min == null || max == null || mark_s < min || mark_s > max) continue;
    const left = Math.round(valToPos(mark_s, 'x', true));
    ctx.moveTo(left, bbox.top);
    ctx.lineTo(left, bbox.top + bbox.height);
  }
  ctx.stroke();
  ctx.restore();
}

function pointAt({ cursor: { idx }, data: [times, values] }: UPlot): ChartPoint | null {
  const time_s = idx == null ? undefined : times[idx];
  return idx == null || time_s === undefined ? null : { time_s, value: values?.[idx] ?? null };
}

/**
 * Returns the rows that the library draws: times, values, and the limit, which has the same value at each time. Empty values at
 * both ends keep the whole time axis, also if the values begin later or end earlier.
 */
function dataOf({
  times_s,
  values,
  until_s,
  span_s,
  limit = null,
}: Pick<TimeChartProps, 'times_s' | 'values' | 'until_s' | 'span_s'> & {
  limit?: number | null | undefined;
}): UPlot.AlignedData {
  const from_s = until_s - span_s;
  const shown = times_s.flatMap((time_s, index) =>
    time_s < from_s || time_s > until_s ? [] : [{ time_s, value: values[index] ?? null }],
  );
  const framed = [{ time_s: from_s, value: null }, ...shown, { time_s: until_s, value: null }];
  return [framed.map(({ time_s }) => time_s), framed.map(({ value }) => value), framed.map(() => limit)];
}
