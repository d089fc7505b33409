import { t } from '@lingui/core/macro';
import { countMissingRows, totalOf } from '@proxpanel/contracts/cluster/missing-rows';
import type { ReactNode } from 'react';
import { useLast } from '../../../ui/use-last.ts';
import { AddAll } from './add-all.tsx';
import { OpenRows } from './open-rows.tsx';
import { lostNothing } from './sides.ts';
import type { RowPlan } from './use-row-plan.ts';
import { StepHeading, StepText, type Step } from '../../../ui/step.tsx';
import type { Repair } from './use-repair.ts';

/** The steps for the rows that main lacks: panel accounts, the rows that need no decision, and then each of the others. */
export function useRowSteps({ list, isListOpen, mainName, old }: Repair, plan: RowPlan): Step[] {
  const { openCount, canAdd, staff, rest } = plan;
  const hasStaff = staff.current !== undefined;
  const mustDecide = rest.current !== undefined || (openCount > 0 && !canAdd && !hasStaff && !plan.isLoading);
  const staffId = useLast(hasStaff ? list?.id : undefined);
  const decidedId = useLast(mustDecide ? list?.id : undefined);
  const addedId = useLast(canAdd && (plan.findings !== undefined || plan.add.isPending) ? list?.id : undefined);
  if (list === null && old !== undefined && !lostNothing(old.list)) return [listingStep(old.node.display_name)];
  if (list === null || totalOf(countMissingRows(list)) === 0 || (!isListOpen && openCount > 0)) return [];
  const stepOf = (key: string, title: string, content: ReactNode): Step => ({
    key: `${key} ${list.id}`,
    title,
    state: content !== null ? 'open' : plan.isAllGivenUp ? 'waived' : 'done',
    content,
  });
  const props = { list, plan, main: mainName };
  const addTitle = t`Add the missing rows`;
  if (plan.isLoading) return [stepOf('add', addTitle, <StepText>{t`Checking…`}</StepText>)];
  const [wasStaff, wasDecided] = [staffId === list.id, decidedId === list.id];
  return [
    wasStaff && stepOf('staff', t`Panel accounts`, hasStaff ? <OpenRows {...props} queue={staff} /> : null),
    (canAdd || addedId === list.id || !(wasStaff || wasDecided)) &&
      stepOf('add', addTitle, canAdd ? <AddAll {...props} /> : null),
    wasDecided && stepOf('decide', t`Decide the rest`, mustDecide ? <OpenRows {...props} queue={rest} /> : null),
  ].filter((step) => step !== false);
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
