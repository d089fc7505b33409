import { t } from '@lingui/core/macro';
import type { FigurePoint } from '@proxpanel/contracts/health/metrics';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { useMemo, useState } from 'react';
import { useFigures } from '../../../api/cluster-history.ts';
import { useStatus } from '../../../api/cluster-status.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { Button } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { clockText, unknownText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Skeleton, Skeletons } from '../../../ui/skeleton.tsx';
import { Table } from '../../../ui/table.tsx';
import { FigureChart } from './figure-chart.tsx';
import { HourEvents } from './hour-events.tsx';
import { hourFigures, SPAN_S } from './hour.ts';
import { importantOf } from './important-events.ts';

/** The table has one row for each five minutes: nobody reads 360 rows. */
const ROW_POINTS = 30;
/** More marks than these would hide the lines of the charts. */
const MAX_EVENTS = 6;

type ShownNode = Pick<StatusNode, 'id' | 'is_main'>;

/** The last hour of one server, as large charts or as a table. */
export function LastHour({ node: { id, is_main } }: { node: ShownNode }) {
  const query = useFigures((figures) => figures);
  const { data } = query;
  const [isTable, setIsTable] = useState(false);
  const events = useStatus((status) => importantOf(status.events));
  const charts = useMemo(() => {
    const points = data?.points ?? [];
    const times = points.map(({ at }) => Date.parse(at) / 1_000);
    return hourFigures({ id, is_main }, points).map((figure) => ({
      key: figure.key,
      title: figure.title,
      valueText: figure.valueText,
      ...figure.scale,
      times_s: times,
      values: points.map(figure.valueAt),
    }));
  }, [data, id, is_main]);
  const until_s = data === undefined ? 0 : Date.parse(data.as_of) / 1_000;
  const marked = useMemo(
    () => events.filter(({ at }) => Date.parse(at) / 1_000 > until_s - SPAN_S).slice(0, MAX_EVENTS),
    [events, until_s],
  );
  const marks_s = useMemo(() => marked.map(({ at }) => Date.parse(at) / 1_000), [marked]);
  if (data === undefined) {
    const skeleton = (
      <Skeletons>
        <Skeleton className="h-110 max-md:h-208" />
      </Skeletons>
    );
    return <NotLoaded {...notLoaded(query)} skeleton={skeleton} />;
  }
  return (
    <Card
      title={t`Last hour`}
      aside={
        <Button
          compact
          onClick={() => {
            setIsTable(!isTable);
          }}
        >
          {isTable ? t`Show as charts` : t`Show as table`}
        </Button>
      }
    >
      {isTable ? (
        <HourTable points={data.points} node={{ id, is_main }} />
      ) : (
        <>
          {/* If their number is odd, the first one takes the whole width. So no place is empty. */}
          <div className="grid gap-x-8 gap-y-5 md:grid-cols-2 md:[&>:first-child:nth-last-child(odd)]:col-span-2">
            {charts.map(({ key, ...chart }) => (
              <FigureChart key={key} {...chart} until_s={until_s} marks_s={marks_s} span_s={SPAN_S} group="last-hour" />
            ))}
          </div>
          <HourEvents events={marked} />
        </>
      )}
    </Card>
  );
}

/** The last hour of one server as a table. */
export function HourTable({ points, node }: { points: readonly FigurePoint[]; node: ShownNode }) {
  const rows = points.filter((_point, index) => (points.length - 1 - index) % ROW_POINTS === 0).toReversed();
  return (
    <Table
      label={t`Metrics of the last hour`}
      rows={rows}
      rowKey={({ at }) => at}
      columns={[
        { key: 'at', title: t`Time`, cell: ({ at }) => clockText(at) },
        ...hourFigures(node, points).map(({ key, title, valueAt, valueText }) => ({
          key,
          title,
          cell: (point: FigurePoint) => {
            const value = valueAt(point);
            return value === null ? unknownText() : valueText(value);
          },
        })),
      ]}
    />
  );
}
