import { t } from '@lingui/core/macro';
import { BUSINESS_TABLES, type AddAllResult, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { totalOf } from '@proxpanel/contracts/cluster/missing-rows';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { useAddAllPreview, useAddAllRows, useRowOutcomes } from '../../../api/lost-rows.ts';
import { Banner } from '../../../ui/banner.tsx';
import { Button } from '../../../ui/button.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { countText } from '../../../ui/format.ts';
import { changesText, countsText } from '../table-words.ts';
import { SkippedRows } from './skipped-rows.tsx';

/**
 * Adds the business rows of a list to main, below a preview.
 *
 * @param isStep shows the preview at once. For the list of an earlier repair, main works only on request.
 */
export function AddAll({ list, isStep, isNext }: { list: LostRowList; isStep: boolean; isNext: boolean }) {
  const [isAsked, setAsked] = useState(isStep);
  const missing = useRowOutcomes(list).open;
  const isNeeded = Object.keys(missing).some((table) => BUSINESS_TABLES.includes(table));
  const preview = useAddAllPreview(list.id, totalOf(missing), isAsked && isNeeded);
  const add = useAddAllRows(list.id);
  const plan = isNeeded ? preview.data : undefined;
  const rows = plan === undefined ? null : changesText(plan.added, plan.changed);
  const isDone = plan?.next === null && rows === null && plan.already_there === undefined;
  const hasDeletions = list.tables.some(({ name, deleted }) => deleted > 0 && name !== 'radacct' && name in missing);
  // A preview that has run out of time has not seen the last rows.
  const refused = plan?.next == null ? plan : (add.data ?? plan);
  return (
    <>
      {add.data === undefined ? null : (
        <Banner role="status" tone={add.data.without_secret > 0 ? 'warn' : 'good'}>
          <p className="font-medium">{t`Added: ${{ rows: changesText(add.data.added, add.data.changed) ?? t`No rows` }}`}</p>
          <Remarks {...add.data} />
        </Banner>
      )}
      {!isNeeded || isDone ? null : (
        <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
          <Button
            kind={isNext ? 'primary' : 'plain'}
            busy={preview.isFetching || add.isPending}
            onClick={() => {
              if (plan !== undefined) add.mutate();
              else if (isAsked) void preview.refetch();
              setAsked(true);
            }}
          >
            {plan === undefined ? t`Add all…` : t`Add all`}
          </Button>
          {rows === null ? null : <p>{plan?.next === null ? t`Adds ${rows}.` : t`Adds at least ${rows}.`}</p>}
        </div>
      )}
      {plan === undefined ? null : <Remarks {...plan} />}
      <SkippedRows list={list} skipped={refused?.skipped ?? []} count={refused?.skipped_count ?? 0} />
      {hasDeletions ? <p>{t`Add all deletes nothing. To repeat a deletion, show its table and press Add.`}</p> : null}
      <FormFault fault={shownFault(add.error ?? preview.error)} />
    </>
  );
}

function Remarks({ renumbered, new_numbers: numbers = [], without_secret: withoutSecret, ...rest }: AddAllResult) {
  const there = countsText(rest.already_there ?? {});
  const others = renumbered - numbers.length;
  return (
    <>
      {there === null ? null : <p>{t`Already on main, from a repeated request or another list: ${{ rows: there }}`}</p>}
      {numbers.length === 0 ? null : (
        <ul tabIndex={0} className="max-h-60 overflow-y-auto">
          {numbers.map(({ from, to }) => (
            <li key={from}>
              {to === null ? t`${from} gets a new number, because main has issued it too.` : t`${from} is now ${to}.`}
            </li>
          ))}
        </ul>
      )}
      {others === 0 ? null : <p>{t`Renumbered, because main uses their ID: ${{ count: countText(others) }}`}</p>}
      {withoutSecret === 0 ? null : (
        <p>{t`Without a password, which you must set again: ${{ count: countText(withoutSecret) }}`}</p>
      )}
    </>
  );
}
