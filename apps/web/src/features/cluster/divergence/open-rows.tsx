import { t } from '@lingui/core/macro';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { useState } from 'react';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { Button } from '../../../ui/button.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { StepHeading, StepText } from '../../../ui/step.tsx';
import { GiveUpAll } from './give-up-all.tsx';
import { OnlyOn } from './list-notes.tsx';
import { RowDecision } from './row-decision.tsx';
import { rowTitle } from './row-words.ts';
import type { RowPlan, UndecidedRow } from './use-row-plan.ts';

/** Shows the rows that "Add all" leaves to the admin, one at a time. */
export function OpenRows({ list, plan: { undecided, preview } }: { list: LostRowList; plan: RowPlan }) {
  const [shown, show] = useState<number>();
  const place = Math.max(
    0,
    undecided.findIndex(({ number }) => number === shown),
  );
  const [row, next] = [undecided[place], undecided[(place + 1) % undecided.length]];
  if (row?.number !== shown) show(row?.number);
  if (row !== undefined)
    return (
      <OpenRow key={row.number} list={list} undecided={row} onLater={next === row ? null : () => show(next?.number)} />
    );
  if (preview.isFetching) return <StepText>{t`Checking…`}</StepText>;
  // An older main does not name these rows.
  return (
    <>
      <StepHeading>{t`Decide the rest`}</StepHeading>
      <OnlyOn name={list.node_name} list={list} />
      <StepText>{t`Open “All rows” below, and add each one that you need.`}</StepText>
      <ClickGuard subject={list.id}>
        <GiveUpAll list={list} />
      </ClickGuard>
    </>
  );
}

function OpenRow({
  list,
  undecided,
  onLater,
}: {
  list: LostRowList;
  undecided: UndecidedRow;
  onLater: (() => void) | null;
}) {
  const page = useApiQuery('lostRows', { params: { id: list.id }, query: { after: undecided.number, limit: 1 } });
  const row = page.data?.rows.find(({ number }) => number === undecided.number);
  const table = list.tables.find(({ name }) => name === row?.table);
  if (row === undefined || table === undefined) return <NotLoaded {...notLoaded(page)} />;
  return (
    <>
      <StepHeading>{rowTitle(row, undecided.name)}</StepHeading>
      <RowDecision list={list} table={table} row={row} reason={undecided.reason}>
        {onLater === null ? null : <Button kind="quiet" onClick={onLater}>{t`Later`}</Button>}
      </RowDecision>
    </>
  );
}
