import { t } from '@lingui/core/macro';
import { countMissingRows, totalOf } from '@proxpanel/contracts/cluster/missing-rows';
import { useLast } from '../../../ui/use-last.ts';
import { AddAll } from './add-all.tsx';
import { OpenRows } from './open-rows.tsx';
import { lostNothing } from './sides.ts';
import type { RowPlan } from './use-row-plan.ts';
import { StepHeading, StepText, type Step } from '../../../ui/step.tsx';
import type { Repair } from './use-repair.ts';

/** The steps for the rows that main lacks: add those that need no decision, and then decide each of the others. */
export function useRowSteps({ list, isListOpen, mainName, old }: Repair, plan: RowPlan): Step[] {
  const { openCount, canAdd, undecided } = plan;
  const mustDecide = openCount > 0 && (undecided.length > 0 || !canAdd);
  const decidedId = useLast(mustDecide ? list?.id : undefined);
  const addedId = useLast(canAdd && plan.preview.data !== undefined ? list?.id : undefined);
  if (list === null && old !== undefined && !lostNothing(old.list)) return [listingStep(old.node.display_name)];
  if (list === null || totalOf(countMissingRows(list)) === 0 || (!isListOpen && openCount > 0)) return [];
  const ended = plan.isAllGivenUp ? 'waived' : 'done';
  const add: Step = {
    key: `add ${list.id}`,
    title: t`Add the missing rows`,
    state: canAdd ? 'open' : ended,
    content: canAdd ? <AddAll list={list} plan={plan} main={mainName} /> : null,
  };
  const decide: Step = {
    key: `decide ${list.id}`,
    title: t`Decide the rest`,
    state: mustDecide ? 'open' : ended,
    content: mustDecide ? <OpenRows list={list} plan={plan} /> : null,
  };
  if (decidedId !== list.id) return [add];
  return canAdd || addedId === list.id ? [add, decide] : [decide];
}

/** Without this step, the rejoin would be offered before the rows are known. */
function listingStep(name: string): Step {
  const content = (
    <>
      <StepHeading>{t`${name} has not listed its rows yet.`}</StepHeading>
      <StepText>
        {t`The next step appears by itself.`}{' '}
        {t`If no list comes, you can rejoin ${name} without one, on its own page.`}
      </StepText>
    </>
  );
  return { key: 'listing', title: t`Add the missing rows`, state: 'open', content };
}
