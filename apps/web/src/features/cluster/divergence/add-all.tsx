import { plural, t } from '@lingui/core/macro';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { Progress } from '../../../api/add-all.ts';
import { shownFault } from '../../../api/faults.ts';
import { Button } from '../../../ui/button.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { countText } from '../../../ui/format.ts';
import { ProgressBar } from '../../../ui/meter.tsx';
import { StepHeading, StepText } from '../../../ui/step.tsx';
import { GiveUpAll } from './give-up-all.tsx';
import { Gaps, NoWayBack, OnlyOn } from './list-notes.tsx';
import type { RowPlan } from './use-row-plan.ts';

/** Adds the rows of a list that need no decision. The preview only adds to the text, so nobody has to wait for it. */
export function AddAll({ list, plan, main }: { list: LostRowList; plan: RowPlan; main: string }) {
  const { preview, add, business, rest } = plan;
  const found = preview.data?.result;
  return (
    <>
      <StepHeading>{t`Add the missing rows to ${main}`}</StepHeading>
      <OnlyOn name={list.node_name} list={list} />
      <Gaps list={list} />
      {business.added === 0 || add.isPending ? null : (
        <p className="font-medium">
          {t`On ${main} so far: ${{ done: countText(business.added) }}. Left: ${{ left: countText(business.open) }}.`}
        </p>
      )}
      <StepText>
        {duplicatesText(plan, main)} {t`${main} keeps its own changes, and nothing is deleted or added twice.`}{' '}
        {rest.current === undefined || plan.findings === undefined
          ? null
          : t`Some rows need your decision; they come next.`}{' '}
        {found?.new_numbers === undefined
          ? null
          : t`An invoice gets a new number if ${main} has issued its number too.`}{' '}
        {passwordsText(found?.without_secret ?? 0)}
      </StepText>
      <NoWayBack list={list} />
      <ClickGuard subject={list.id}>
        <Button
          kind="primary"
          busy={add.isPending}
          onClick={() => add.mutate({ list, total: business.open, isFollowUp: false })}
        >
          {t`Add all`}
        </Button>
        {add.isPending ? null : <GiveUpAll list={list} />}
      </ClickGuard>
      <RowProgress progress={add.progress} />
      <FormFault fault={shownFault(add.error ?? (add.isIdle ? preview.error : null))} />
    </>
  );
}

function duplicatesText({ findings, preview }: RowPlan, main: string): string | null {
  const count = findings?.duplicates.length ?? 0;
  if (findings === undefined || preview.data?.result.next != null)
    return t`Some of these rows may be on ${main} already; you are asked about those afterwards.`;
  if (count === 0) return null;
  return plural(count, {
    one: `# of these rows seems to be on ${main} already.`,
    other: `# of these rows seem to be on ${main} already.`,
  });
}

export const passwordsText = (count: number): string | null =>
  count === 0 ? null : t`Without a password, which you must set again: ${{ count: countText(count) }}`;

export const placeText = (place: number, total: number): string =>
  t`${{ place: countText(place) }} of ${{ total: countText(total) }}`;

export function RowProgress({ progress }: { progress: Progress | null }) {
  if (progress === null) return null;
  const { done, total } = progress;
  return <ProgressBar label={t`Settled rows`} percent={(done * 100) / total} text={placeText(done, total)} />;
}
