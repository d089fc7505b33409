import { t } from '@lingui/core/macro';
import { isListOf, type LostRowList } from '@proxpanel/contracts/lost-rows';
import type { ClusterStatus } from '@proxpanel/contracts/status';
import { useState } from 'react';
import { useLostRowLists } from '../../../api/lost-rows.ts';
import { CheckField } from '../../../ui/field.tsx';
import { Downloads } from './lost-rows.tsx';

export interface BeforeRepair {
  /** The list of the rows that the repair removes. null: there is none yet. */
  list: LostRowList | null;
  isTicked: boolean;
  tick: (isTicked: boolean) => void;
  /** What is missing before the repair may start. */
  reasons: string[];
  /** The admin wants the repair also if no list can be made. */
  withoutList: boolean;
}

/** The admin must download the rows that the repair removes, or say that nobody needs them. */
export function useBeforeRepair({ server, divergence }: ClusterStatus): BeforeRepair {
  const [isTicked, tick] = useState(false);
  const { data } = useLostRowLists();
  const list = data?.lists.find((each) => each.node_id === server.node_id && isListOf(each, divergence)) ?? null;
  const mustTick = list !== null && list.tables.length + list.gaps.length > 0 && !isTicked;
  return {
    list,
    isTicked,
    tick,
    reasons: mustTick ? [t`Download the rows first, or say that you do not need them.`] : [],
    withoutList: list === null && isTicked,
  };
}

export function RowsBeforeRepair({ list, isTicked, tick }: BeforeRepair) {
  if (list !== null && list.tables.length + list.gaps.length === 0) return null;
  return (
    <div className="flex flex-col gap-2">
      {list === null ? (
        <p className="max-w-prose text-muted">
          {t`The rows that only this server has are not in a list yet. The repair first makes this list, and stops if that is not possible.`}
        </p>
      ) : (
        <Downloads
          list={list}
          onDownload={() => {
            tick(true);
          }}
        />
      )}
      <CheckField
        label={
          list === null ? t`Repair it also without a list of these rows` : t`I have these rows, or do not need them`
        }
        checked={isTicked}
        onChange={(event) => {
          tick(event.currentTarget.checked);
        }}
      />
    </div>
  );
}
