import { t } from '@lingui/core/macro';
import { isListOf, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { useLostRowLists } from '../../../api/lost-rows.ts';
import { CheckField } from '../../../ui/field.tsx';
import { isEmpty } from './sides.ts';

interface BeforeRepair {
  /** The list of the rows that the repair removes. null: there is none yet. */
  list: LostRowList | null;
  isTicked: boolean;
  tick: (isTicked: boolean) => void;
  /** What is missing before the repair may start. */
  reasons: string[];
  /** The admin wants the repair also if no list can be made. */
  withoutList: boolean;
}

/** The admin must have saved the rows that the repair removes, or say that nobody needs them. */
export function useBeforeRepair({ server, divergence }: ClusterStatus, ofOther?: LostRowList | null): BeforeRepair {
  const [isTicked, tick] = useState(false);
  const { data } = useLostRowLists();
  const own = data?.lists.find((each) => each.node_id === server.node_id && isListOf(each, divergence)) ?? null;
  const list = ofOther ?? own;
  const mustTick = list !== null && !isEmpty(list) && !isTicked;
  return {
    list,
    isTicked,
    tick,
    reasons: mustTick ? [t`Confirm first that you have the rows that you need.`] : [],
    withoutList: list === null && isTicked,
  };
}

export function RowsBeforeRepair({ list, isTicked, tick }: BeforeRepair) {
  if (isEmpty(list)) return null;
  return (
    <div className="flex flex-col gap-2">
      {list === null ? (
        <p className="max-w-prose text-muted">
          {t`The rows that only this server has are not in a list yet. The repair first makes this list, and stops if that is not possible.`}
        </p>
      ) : null}
      <CheckField
        label={
          list === null
            ? t`Repair it also without a list of these rows`
            : t`I have added or downloaded the rows that I need`
        }
        checked={isTicked}
        onChange={(event) => {
          tick(event.currentTarget.checked);
        }}
      />
    </div>
  );
}
