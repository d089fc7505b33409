import { t } from '@lingui/core/macro';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { ReactNode } from 'react';
import { notLoaded } from '../../../api/not-loaded.ts';
import { Button } from '../../../ui/button.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { countText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { StepHeading, StepText } from '../../../ui/step.tsx';
import { placeText, RowProgress } from './add-all.tsx';
import { DecisionCard } from './decision-card.tsx';
import { GiveUpAll } from './give-up-all.tsx';
import { GroupCard, groupTitle } from './group-card.tsx';
import { OnlyOn } from './list-notes.tsx';
import type { Question } from './questions.ts';
import { rowTitle } from './row-words.ts';
import { useListedRow } from './use-listed-row.ts';
import type { Queue } from './use-queue.ts';
import type { RowPlan } from './use-row-plan.ts';

interface OpenRowsProps {
  list: LostRowList;
  plan: RowPlan;
  queue: Queue;
  main: string;
}

/** Asks the questions of a queue, one at a time. */
export function OpenRows({ list, plan, queue, main }: OpenRowsProps) {
  const { current, postpone } = queue;
  if (plan.isChecking) {
    return (
      <>
        <StepText>{t`Checking…`}</StepText>
        <RowProgress progress={plan.add.progress} />
      </>
    );
  }
  if (current === undefined) return <UnnamedRows list={list} />;
  const { key, table, pairs } = current;
  const toggle = (label: string): ReactNode => (
    <Button kind="quiet" onClick={() => plan.toggleGroup(table)}>
      {label}
    </Button>
  );
  const later = postpone === null ? null : <Button kind="quiet" onClick={postpone}>{t`Later`}</Button>;
  if (pairs === undefined) {
    return (
      <OpenRow key={key} list={list} question={current} queue={queue}>
        {current.isOfGroup ? toggle(t`Decide all together`) : null}
        {later}
      </OpenRow>
    );
  }
  return (
    <Frame key={key} title={groupTitle(table, pairs.length)} queue={queue}>
      <GroupCard list={list} pairs={pairs} answer={plan.answer} main={main}>
        {toggle(t`Decide one by one`)}
        {later}
      </GroupCard>
    </Frame>
  );
}

function Frame({ title, queue, children }: { title: string; queue: Queue; children: ReactNode }) {
  return (
    <>
      <div className="flex flex-wrap items-baseline justify-between gap-x-4">
        <StepHeading>{title}</StepHeading>
        <p className="shrink-0 text-sm text-muted">
          {placeText(queue.place, queue.total)}
          {queue.postponed === 0 ? null : ` · ${t`${{ count: countText(queue.postponed) }} for later`}`}
        </p>
      </div>
      {children}
    </>
  );
}

interface OpenRowProps extends Pick<OpenRowsProps, 'list' | 'queue'> {
  question: Question;
  children: ReactNode;
}

function OpenRow({ list, question, queue, children }: OpenRowProps) {
  const { page, row } = useListedRow(list.id, question.number);
  const table = list.tables.find(({ name }) => name === row?.table);
  if (row === undefined || table === undefined) return <NotLoaded {...notLoaded(page)} />;
  return (
    <Frame title={rowTitle(row)} queue={queue}>
      <DecisionCard list={list} table={table} row={row} reason={question.reason}>
        {children}
      </DecisionCard>
    </Frame>
  );
}

/** An older main does not name all rows that need a decision. */
function UnnamedRows({ list }: { list: LostRowList }) {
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
