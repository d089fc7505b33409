import { plural, t } from '@lingui/core/macro';
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import { Link } from 'react-router';
import { useSettleLines } from '../../../api/checklist.ts';
import { shownFault } from '../../../api/faults.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Button } from '../../../ui/button.tsx';
import { Card, CARD_LINK_CLASS } from '../../../ui/card.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { AfterLine } from './after-line.tsx';

/** If there are this many routers or more, they get their own card. A provider may have hundreds. */
const MANY_ROUTERS = 4;

/** The checklist after a failover. A line keeps its place when its state changes. */
export function AfterList({ list }: { list: Checklist }) {
  if (list.is_obsolete === true) {
    return (
      <p className="text-muted">{t`The main server has changed since this failover, so its tasks no longer apply.`}</p>
    );
  }
  if (list.lines.length === 0) return <p className="text-muted">{t`Checking the tasks…`}</p>;
  const routers = list.lines.filter(({ kind }) => kind === 'router');
  const isSplit = routers.length >= MANY_ROUTERS;
  const lines = isSplit ? list.lines.filter(({ kind }) => kind !== 'router') : list.lines;
  return (
    <>
      <LineCard title={t`Tasks for ${{ name: list.takeover.to_name }}`} lines={lines} list={list} />
      {isSplit ? <LineCard title={t`Routers`} lines={routers} list={list} /> : null}
    </>
  );
}

function LineCard({ title, lines, list }: { title: string; lines: Checklist['lines']; list: Checklist }) {
  const settle = useSettleLines(list.promotion_id);
  const open = useOpenDialog();
  const mayChange = useViewerReasons().length === 0;
  const left = lines.filter(({ state }) => state === 'open');
  const isOfRouters = lines.every(({ kind }) => kind === 'router');
  return (
    <Card
      title={title}
      beside={
        <Badge tone={left.length === 0 ? 'good' : 'warn'}>
          {left.length === 0 ? t`all done` : plural(left.length, { one: '# task open', other: '# tasks open' })}
        </Badge>
      }
      aside={
        isOfRouters ? (
          <Link to="/routers" className={CARD_LINK_CLASS}>
            {t`Router recipe`}
          </Link>
        ) : null
      }
    >
      <ul aria-label={title} className="-my-1 flex flex-col divide-y divide-line">
        {lines.map((line) => (
          <AfterLine
            key={line.key}
            line={line}
            list={list}
            mayChange={mayChange}
            onSettle={(state) => {
              settle.mutate({ keys: [line.key], state });
            }}
            onLeaveOut={() => {
              open({ kind: 'leave_out', promotionId: list.promotion_id, lines: [line.key] });
            }}
          />
        ))}
      </ul>
      {isOfRouters && left.length > 1 && mayChange ? (
        <div className="mt-4 flex flex-wrap gap-2">
          <Button
            busy={settle.isPending}
            onClick={() => {
              settle.mutate({ keys: left.map(({ key }) => key), state: 'done' });
            }}
          >
            {t`All ${{ count: left.length }} are done`}
          </Button>
        </div>
      ) : null}
      <div className="mt-3 empty:hidden">
        <FormFault fault={shownFault(settle.error)} />
      </div>
    </Card>
  );
}
