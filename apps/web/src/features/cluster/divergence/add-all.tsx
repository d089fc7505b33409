import { t } from '@lingui/core/macro';
import type { AddAllResult, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { shownFault } from '../../../api/faults.ts';
import { useReminders } from '../../../api/lost-rows.ts';
import { Banner } from '../../../ui/banner.tsx';
import { Button } from '../../../ui/button.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { countText } from '../../../ui/format.ts';
import { StepHeading, StepText } from '../../../ui/step.tsx';
import { GiveUpAll } from './give-up-all.tsx';
import { Gaps, NoWayBack, OnlyOn } from './list-notes.tsx';
import type { RowPlan } from './use-row-plan.ts';

/** Adds the rows of a list that need no decision. */
export function AddAll({
  list,
  plan: { preview, add, undecided },
  main,
}: {
  list: LostRowList;
  plan: RowPlan;
  main: string;
}) {
  const { data, error, isFetching, refetch } = preview;
  return (
    <>
      <StepHeading>{t`Add the missing rows to ${main}`}</StepHeading>
      <OnlyOn name={list.node_name} list={list} />
      <Gaps list={list} />
      <StepText>
        {t`${main} keeps its own changes, and nothing is deleted or added twice.`}{' '}
        {undecided.length === 0 ? null : t`Some rows need your decision; they come next.`}{' '}
        {data?.new_numbers === undefined ? null : t`An invoice gets a new number if ${main} has issued its number too.`}{' '}
        {passwordsText(data?.without_secret ?? 0)}
      </StepText>
      <NoWayBack list={list} />
      <ClickGuard subject={String(data === undefined)}>
        <Button
          kind="primary"
          busy={isFetching || add.isPending}
          onClick={() => (data === undefined ? void refetch() : add.mutate(list.id))}
        >
          {data === undefined && error !== null ? t`Try again` : t`Add all`}
        </Button>
        <GiveUpAll list={list} />
      </ClickGuard>
      <FormFault fault={shownFault(add.error ?? error)} />
    </>
  );
}

const passwordsText = (count: number): string | null =>
  count === 0 ? null : t`Without a password, which you must set again: ${{ count: countText(count) }}`;

/** Names the effects of the added rows that customers will notice. */
export function AddedNote({ results }: { results: readonly AddAllResult[] }) {
  const reminders = useReminders();
  const numbers = results.flatMap((result) => result.new_numbers ?? []);
  const passwords = passwordsText(results.reduce((sum, result) => sum + result.without_secret, 0));
  const tasks = [...new Set([...reminders, ...(passwords === null ? [] : [passwords])])];
  if (numbers.length === 0 && tasks.length === 0) return null;
  return (
    <Banner role="status" tone={tasks.length === 0 ? 'neutral' : 'warn'}>
      <ul tabIndex={0} className="flex max-h-40 lg:max-h-20 flex-wrap gap-x-3 overflow-y-auto text-sm print:max-h-none">
        {tasks.map((task) => (
          <li key={task} className="basis-full">
            {task}
          </li>
        ))}
        {numbers.map(({ from, to }) => (
          <li key={from}>{t`${from} is now ${{ to: to ?? '' }}.`}</li>
        ))}
      </ul>
    </Banner>
  );
}
