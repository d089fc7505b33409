import { plural, t } from '@lingui/core/macro';
import type { FiguresReply } from '@proxpanel/contracts/health/metrics';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { memo, useState } from 'react';
import { useStatus } from '../../../api/cluster-status.ts';
import { useFigures } from '../../../api/cluster-history.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { serverAddress } from '../../../stores/cluster-address.ts';
import { Beats } from '../../../ui/beats.tsx';
import { bytesText, durationText, secondsText, spanText } from '../../../ui/format.ts';
import { ChartFrame, hasLine, TimeChart } from '../../../ui/lazy-chart.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Fill } from '../../../ui/meter.tsx';
import { Skeleton, Skeletons, useSkeleton } from '../../../ui/skeleton.tsx';
import { Tile, Tiles } from '../../../ui/tile.tsx';
import { usePrinting } from '../../../ui/use-printing.ts';
import { listText, rateText } from '../words.ts';
import { lagAt, lagScale, SPAN_S, writesScale } from './hour.ts';
import { HourTable } from './last-hour.tsx';
import { knownSecondaries, shownSecondary } from './node-words.ts';
import { SecondaryChoice } from './secondary-choice.tsx';

const CHART_HEIGHT_PX = 34;
const SHOWN_BEATS = 48;

/** What the tiles need to know of a secondary. */
type Secondary = ReturnType<typeof secondaryOf>;

function secondaryOf({ id, is_self, display_name, wal }: StatusNode) {
  return { id, is_self, display_name, slot_active: wal.slot_active };
}

function choicesOf(status: ClusterStatus) {
  const first = shownSecondary(status);
  return {
    // Shown until the reader chooses another one.
    first: first === null ? null : secondaryOf(first),
    secondaries: knownSecondaries(status).map(secondaryOf),
  };
}

/**
 * The charts of the last hour: lag, writes, heartbeats, and on main the WAL that it keeps for the secondary. If there are
 * several secondaries, the reader chooses one of them. Each tile reads what it shows by itself.
 */
export function Figures() {
  const { first, secondaries } = useStatus(choicesOf);
  const query = useFigures(() => true);
  const isLoading = useSkeleton(query.isPending);
  const isPrinting = usePrinting();
  const [chosenId, setChosenId] = useState<number | null>(null);
  const node = secondaries.find(({ id }) => id === chosenId) ?? first;
  if (node === null) return null;
  if (isLoading || query.data === undefined) {
    const skeleton = (
      <Skeletons>
        <Skeleton className="h-27 max-md:h-52" />
      </Skeletons>
    );
    return <NotLoaded {...notLoaded(query)} isPending={isLoading} skeleton={skeleton} />;
  }
  return (
    <>
      <SecondaryChoice secondaries={secondaries} chosen={node} onChoose={setChosenId} />
      <Tiles
        label={t`Metrics of the last hour`}
        more={{ address: serverAddress(node.id), label: t`More about ${{ name: node.display_name }}` }}
      >
        <Lag node={node} />
        <Writes />
        <Heartbeats node={node} />
        {node.is_self ? null : <KeptWal node={node} />}
      </Tiles>
      {isPrinting ? <PrintedHour nodeId={node.id} /> : null}
    </>
  );
}

function PrintedHour({ nodeId }: { nodeId: number }) {
  const { data = [] } = useFigures(({ points }) => points);
  return <HourTable points={data} node={{ id: nodeId, is_main: false }} />;
}

/** The chart of one secondary's lag. `lagOf`: the id of this secondary. null: the chart shows main's writes instead. */
const Hour = memo(function Hour({ lagOf = null }: { lagOf?: number | null }) {
  return (
    <ChartFrame heightPx={CHART_HEIGHT_PX}>
      <Line lagOf={lagOf} />
    </ChartFrame>
  );
});

/**
 * The chart ends at the present time, not at the last point. So if no new points come, a growing gap shows this. Each reply
 * changes the chart, so its frame is not here.
 */
function Line({ lagOf }: { lagOf: number | null }) {
  const { data } = useFigures(({ points, as_of: asOf }) => ({
    times_s: points.map(({ at }) => Date.parse(at) / 1_000),
    values: points.map((point) => (lagOf === null ? point.wal_bytes_per_s : lagAt(point, lagOf))),
    until_s: Date.parse(asOf) / 1_000,
  }));
  if (data === undefined || !hasLine(data.times_s)) return null;
  return (
    <TimeChart {...data} span_s={SPAN_S} heightPx={CHART_HEIGHT_PX} {...(lagOf === null ? writesScale : lagScale)} />
  );
}

/** The secondary's card has the present lag. */
function Lag({ node }: { node: Secondary }) {
  const { data: peak = null } = useFigures(({ points }) => {
    const lags = points.flatMap((point) => lagAt(point, node.id) ?? []);
    return lags.length === 0 ? null : secondsText(Math.max(...lags));
  });
  return (
    <Tile
      label={t`Peak lag, last hour`}
      figure={peak}
      beside={t`warns above ${{ limit: spanText(lagScale.limit * 1_000) }}`}
    >
      <Hour lagOf={node.id} />
    </Tile>
  );
}

function Writes() {
  const { data: rate = null } = useFigures(({ points }) => {
    const now = points.at(-1)?.wal_bytes_per_s ?? null;
    return now === null ? null : rateText(now);
  });
  return (
    <Tile label={t`Writes`} figure={rate}>
      <Hour />
    </Tile>
  );
}

/** On main: the heartbeats of the secondary. On a secondary: its own heartbeats that main has accepted. */
function Heartbeats({ node }: { node: Secondary }) {
  const mainId = useStatus(({ cluster }) => cluster?.main_node_id ?? null);
  const from = node.is_self ? mainId : node.id;
  const { data: beats = [] } = useFigures(({ heartbeats }) => heartbeats.find(({ node_id: id }) => id === from)?.beats);
  const came = beats.filter((beat) => beat !== 'missed').length;
  const late = beats.filter((beat) => beat === 'late').length;
  const beatsInAll = beats.length;
  return (
    <Tile
      label={t`Heartbeats`}
      figure={beatsInAll === 0 ? null : String(came)}
      beside={listText([t`of ${beatsInAll}`, ...(late === 0 ? [] : [t`${late} late`])])}
    >
      <Beats beats={beats} places={SHOWN_BEATS} />
    </Tile>
  );
}

function KeptWal({ node }: { node: Secondary }) {
  const kept =
    useFigures(({ kept_wal: all }) =>
      keptTexts(
        all.find(({ node_id: id }) => id === node.id),
        node,
      ),
    ).data ?? null;
  return (
    <Tile label={t`WAL kept`} figure={kept?.figure ?? null} beside={kept?.beside}>
      <p className="mb-1 min-h-4.5 text-xs text-muted">{kept?.note}</p>
      {kept === null || kept.percent === null ? null : (
        <Fill label={t`Part of the limit`} percent={kept.percent} text={kept.figure} />
      )}
    </Tile>
  );
}

/** Returns texts, not numbers: the free space changes all the time, but these texts seldom do. So the tile seldom renders. */
function keptTexts(kept: FiguresReply['kept_wal'][number] | undefined, node: Secondary) {
  if (kept === undefined) return null;
  const { kept_bytes: bytes, free_bytes: free } = kept;
  // If PostgreSQL has no limit for this WAL, the disk is the limit.
  const limit = kept.limit_bytes ?? (free === null ? null : bytes + free);
  return {
    figure: bytesText(bytes),
    beside: limit === null ? undefined : t`of ${{ size: bytesText(limit) }}`,
    percent: limit === null ? null : Math.min(100, Math.round((bytes / limit) * 100)),
    note: keptNote(kept, node),
  };
}

function keptNote(
  { limit_bytes: limit, disk_lasts_ms: lastsMs }: FiguresReply['kept_wal'][number],
  { slot_active: isUsed }: Secondary,
): string {
  if (limit !== null || lastsMs === null) return '';
  const duration = lastsText(lastsMs);
  return isUsed === false ? t`Space for ${duration}` : t`Space for ${duration} offline`;
}

/** From two days on, shows only the days. */
function lastsText(ms: number): string {
  const days = Math.floor(ms / 86_400_000);
  return days > 1 ? plural(days, { one: '# day', other: '# days' }) : durationText(ms);
}
