import { t } from '@lingui/core/macro';
import { BUSINESS_TABLES, type AddAllResult, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { totalOf } from '@proxpanel/contracts/cluster/missing-rows';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { useAddAllPreview, useAddAllRows, useMissingRows } from '../../../api/lost-rows.ts';
import { Banner } from '../../../ui/banner.tsx';
import { Button } from '../../../ui/button.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { countText } from '../../../ui/format.ts';
import { Said } from '../said.tsx';
import { changesText, thingsIn } from '../table-words.ts';

/**
 * Adds the business rows of a list to main, below a preview.
 *
 * @param isStep shows the preview at once. For the list of an earlier repair, main works only on request.
 */
export function AddAll({ list, isStep, isNext }: { list: LostRowList; isStep: boolean; isNext: boolean }) {
  const [isAsked, setAsked] = useState(isStep);
  const missing = useMissingRows(list);
  const isNeeded = Object.keys(missing).some((table) => BUSINESS_TABLES.includes(table));
  const preview = useAddAllPreview(list.id, totalOf(missing), isAsked && isNeeded);
  const add = useAddAllRows(list.id);
  const plan = isNeeded ? preview.data : undefined;
  const rows = plan === undefined ? null : changesText(plan.added, plan.changed);
  const isDone = plan?.next === null && rows === null;
  return (
    <>
      {add.data === undefined ? null : (
        <Banner role="status" tone={add.data.without_secret > 0 ? 'warn' : 'good'}>
          <p className="font-medium">{t`Added: ${{ rows: changesText(add.data.added, add.data.changed) ?? t`No rows` }}`}</p>
          <Remarks {...add.data} skipped_count={plan?.next == null ? 0 : add.data.skipped_count} />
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
      <FormFault fault={shownFault(add.error ?? preview.error)} />
    </>
  );
}

function Remarks({ renumbered, without_secret: withoutSecret, skipped, skipped_count: count }: AddAllResult) {
  return (
    <>
      {renumbered === 0 ? null : (
        <p>{t`Renumbered, because main uses their ID: ${{ count: countText(renumbered) }}`}</p>
      )}
      {withoutSecret === 0 ? null : (
        <p>{t`Without a password, which you must set again: ${{ count: countText(withoutSecret) }}`}</p>
      )}
      {count === 0 ? null : (
        <div>
          <p className="font-medium">{t`Skipped: ${{ count: countText(count) }}`}</p>
          <ul tabIndex={0} className="max-h-60 overflow-y-auto text-sm">
            {skipped.map(({ number, table, name, reason }) => (
              <li key={number} className="py-0.5 wrap-anywhere">
                <bdi className="font-medium">{name}</bdi> ({thingsIn(table)}): <Said of={reason} />
              </li>
            ))}
            {count > skipped.length ? <li>…</li> : null}
          </ul>
          <p className="text-sm">{t`Skipped rows stay in this list. Enter them on main by hand if you need them.`}</p>
        </div>
      )}
    </>
  );
}
