/** What the small charts, the large charts and the table of the last hour have in common. */
import { t } from '@lingui/core/macro';
import type { FigurePoint } from '@proxpanel/contracts/health/metrics';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { bytesText, secondsText } from '../../../ui/format.ts';
import { rateText } from '../words.ts';

export const SPAN_S = 3_600;

/** If the lag is longer than `limit` (in seconds), the verdict calls a secondary "behind" (docs/verdict.md). */
export const lagScale = { limit: 5, minTop: 6 } as const;

/** The scale for main's writes. It reaches at least up to `minTop`, in bytes per second. */
export const writesScale = { minTop: 1_000 } as const;

type Secondary = FigurePoint['secondaries'][number];

function secondaryAt({ secondaries }: FigurePoint, nodeId: number): Secondary | undefined {
  return secondaries.find((secondary) => secondary.node_id === nodeId);
}

/** Returns how far the secondary was behind main, in seconds. null: not known. */
export function lagAt(point: FigurePoint, nodeId: number): number | null {
  return secondaryAt(point, nodeId)?.lag_seconds ?? null;
}

/** One figure of the last hour: a chart, and a column of the table. */
export interface HourFigure {
  readonly key: string;
  readonly title: string;
  readonly valueAt: (point: FigurePoint) => number | null;
  readonly valueText: (value: number) => string;
  readonly scale: { readonly minTop: number; readonly limit?: number };
}

/**
 * Returns the figures that this server can measure of `node`. A secondary does not know how much WAL main keeps, and knows
 * nothing of another secondary. So these figures are left out there.
 */
export function hourFigures(node: Pick<StatusNode, 'id' | 'is_main'>, points: readonly FigurePoint[]): HourFigure[] {
  const writes = {
    key: 'writes',
    title: t`Writes`,
    valueText: rateText,
    scale: writesScale,
    valueAt: (point: FigurePoint) => point.wal_bytes_per_s,
  };
  const keptWal = {
    key: 'kept_wal',
    title: t`WAL kept`,
    valueText: bytesText,
    scale: { minTop: 1_000_000 },
    valueAt: (point: FigurePoint) =>
      node.is_main ? maxKept(point) : (secondaryAt(point, node.id)?.kept_wal_bytes ?? null),
  };
  const kept = points.some((point) => keptWal.valueAt(point) !== null) ? [keptWal] : [];
  if (node.is_main) return [writes, ...kept];
  if (!points.some((point) => secondaryAt(point, node.id) !== undefined)) return [writes];
  return [
    {
      key: 'lag',
      title: t`Behind main`,
      valueText: secondsText,
      scale: lagScale,
      valueAt: (point) => lagAt(point, node.id),
    },
    writes,
    {
      key: 'heartbeats',
      title: t`Time between heartbeats`,
      valueText: secondsText,
      scale: { minTop: 10 },
      valueAt: (point) => secondaryAt(point, node.id)?.heartbeat_gap_seconds ?? null,
    },
    ...kept,
  ];
}

/** Main's disk keeps the WAL once for all secondaries. So it holds what the slowest one needs. */
function maxKept({ secondaries }: FigurePoint): number | null {
  const kept = secondaries.flatMap(({ kept_wal_bytes: bytes }) => bytes ?? []);
  return kept.length === 0 ? null : Math.max(...kept);
}
