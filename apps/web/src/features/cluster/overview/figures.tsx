import { plural, t } from '@lingui/core/macro';
import type { FiguresReply } from '@proxpanel/contracts/health/metrics';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { memo, useState } from 'react';
import { useStatus } from '../../../api/cluster-status.ts';
import { useFigures } from '../../../api/cluster-history.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { serverAddress } from '../../../stores/cluster-address.ts';
import { leftToRight } from '../../../stores/language.ts';
import { Beats } from '../../../ui/beats.tsx';
import {
  agoText,
  bytesText,
  clockText,
  dateTimeText,
  durationText,
  secondsText,
  spanText,
} from '../../../ui/format.ts';
import { ChartFrame, hasLine, TimeChart } from '../../../ui/lazy-chart.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Fill } from '../../../ui/meter.tsx';
import { TimeText } from '../../../ui/server-time.tsx';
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
 * Four figures with their last hour: lag, writes, heartbeats, and the WAL that main keeps for the secondary. If there are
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
        <Skeleton className="h-40 max-md:h-85" />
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
        <KeptWal node={node} />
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

function Lag({ node }: { node: Secondary }) {
  const { figure, beside, note } = useStatus(({ nodes }) => lagTexts(nodes.find(({ id }) => id === node.id)));
  return (
    <Tile
      label={t`Behind main`}
      figure={figure}
      beside={beside}
      note={note}
      scale={[t`1 h ago`, t`limit ${{ limit: spanText(lagScale.limit * 1_000) }}`]}
    >
      <Hour lagOf={node.id} />
    </Tile>
  );
}

function lagTexts(node: StatusNode | undefined) {
  const { replication_lag_bytes: bytes = null, replication_lag_seconds: seconds = null } = node ?? {};
  return {
    figure: bytes === null && seconds === null ? null : bytesText(bytes),
    beside: `· ${secondsText(seconds)}`,
    note: lagNote(node?.wal.state, bytes),
  };
}

function lagNote(state: StatusNode['wal']['state'] | undefined, bytes: number | null): string {
  if (state === 'catchup') return t`Catching up`;
  if (state !== 'streaming') return t`No WAL arrives now`;
  return bytes === 0 ? t`Caught up` : t`Receiving`;
}

function Writes() {
  const { data: texts } = useFigures(writesTexts);
  return (
    <Tile label={t`Writes`} figure={texts?.figure ?? null} note={texts?.note ?? ''} scale={[t`1 h ago`, t`now`]}>
      <Hour />
    </Tile>
  );
}

function writesTexts({ points }: FiguresReply) {
  const now = points.at(-1)?.wal_bytes_per_s ?? null;
  const peak = Math.max(0, ...points.map((point) => point.wal_bytes_per_s ?? 0));
  const peakAt = points.find((point) => point.wal_bytes_per_s === peak)?.at;
  const quiet = now === null ? t`Not measured yet` : t`No writes yet`;
  const isQuiet = peak === 0 || peakAt === undefined;
  return {
    figure: now === null ? null : rateText(now),
    note: isQuiet ? quiet : t`Peak ${{ rate: rateText(peak) }} at ${{ time: clockText(peakAt) }}`,
  };
}

/** On main: the heartbeats of the secondary. On a secondary: its own heartbeats that main has accepted. */
function Heartbeats({ node }: { node: Secondary }) {
  const mainId = useStatus(({ cluster }) => cluster?.main_node_id ?? null);
  const from = node.is_self ? mainId : node.id;
  const { data } = useFigures(({ heartbeats }) => {
    const found = heartbeats.find(({ node_id: id }) => id === from);
    return { beats: found?.beats ?? [], intervalMs: found?.interval_ms ?? 0, hasLast: found?.last_at != null };
  });
  if (data === undefined) return null;
  const { beats, intervalMs, hasLast } = data;
  const came = beats.filter((beat) => beat !== 'missed').length;
  const late = beats.filter((beat) => beat === 'late').length;
  const missed = beats.length - came;
  const odd = [...(late === 0 ? [] : [t`${late} late`]), ...(missed === 0 ? [] : [t`${missed} missed`])];
  const beatsInAll = beats.length;
  return (
    <Tile
      label={t`Heartbeats`}
      figure={beatsInAll === 0 ? null : String(came)}
      beside={t`of ${beatsInAll}`}
      note={hasLast ? <LastBeat from={from} interval={spanText(intervalMs)} /> : t`None since the panel started`}
      scale={[
        intervalMs === 0 ? '' : t`${{ duration: spanText(intervalMs * SHOWN_BEATS) }} ago`,
        odd.length === 0 ? t`now` : listText(odd),
      ]}
    >
      <Beats beats={beats} places={SHOWN_BEATS} />
    </Tile>
  );
}

function LastBeat({ from, interval }: { from: number | null; interval: string }) {
  const { data: at } = useFigures(
    ({ heartbeats }) => heartbeats.find(({ node_id: id }) => id === from)?.last_at ?? null,
  );
  if (at == null) return null;
  return (
    <TimeText title={dateTimeText(at)} read={(nowMs) => t`Every ${interval}, last ${{ ago: agoText(at, nowMs) }}`} />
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
  const unknown = node.is_self ? t`Shown on the main server` : t`No slot is known`;
  return (
    <Tile
      label={t`WAL kept for ${{ name: node.display_name }}`}
      figure={kept?.figure ?? null}
      beside={kept?.beside}
      note={kept?.note ?? unknown}
      scale={[leftToRight(kept?.slot ?? ''), slotText(node)]}
    >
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
    slot: kept.slot_name,
  };
}

function keptNote(
  { limit_bytes: limit, disk_lasts_ms: lastsMs }: FiguresReply['kept_wal'][number],
  { slot_active: isUsed }: Secondary,
): string {
  if (limit !== null) return t`Released at the limit`;
  if (lastsMs === null) return t`Released before the disk fills`;
  const duration = lastsText(lastsMs);
  return isUsed === false ? t`Space for ${duration}` : t`Space for ${duration} offline`;
}

/** From two days on, shows only the days. */
function lastsText(ms: number): string {
  const days = Math.floor(ms / 86_400_000);
  return days > 1 ? plural(days, { one: '# day', other: '# days' }) : durationText(ms);
}

function slotText({ slot_active: isActive }: Secondary): string {
  if (isActive === null) return '';
  return isActive ? t`in use` : t`not in use`;
}
