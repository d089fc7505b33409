import { t } from '@lingui/core/macro';
import {
  nameOfRow,
  type ConflictChoice,
  type LostRow,
  type LostRowList,
  type LostTable,
  type NumberedRow,
} from '@proxpanel/contracts/cluster/lost-rows';
import { isMissed } from '@proxpanel/contracts/cluster/missing-rows';
import { useState } from 'react';
import { ApiError, sentenceOf } from '../../../api/errors.ts';
import { shownFault } from '../../../api/faults.ts';
import { useAddedRows, useAddLostRow, useGiveUpRows, useRowConflicts } from '../../../api/lost-rows.ts';
import { Button } from '../../../ui/button.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { thingsIn } from '../table-words.ts';
import { ConflictDialog } from './conflict-dialog.tsx';
import { valuesOf } from './row-words.ts';

interface AddRowDialogProps {
  list: LostRowList;
  table: LostTable;
  row: NumberedRow;
  /** For a row without a name of its own, such as a payment. */
  name?: string | null;
  /** Why main may have the row already, if it has said that. */
  suspicion?: string | null;
  onClose: () => void;
}

const effectOf = (act: LostRow['act']): string =>
  ({
    created: t`Main gets this new row. A staff account needs a new password.`,
    changed: t`Main’s row gets these values, unless main has changed it too.`,
    deleted: t`Main deletes this row, unless main has changed it too. Rows that belong to it may leave with it.`,
  })[act];

const askedIn = (error: Error | null): string | null =>
  error instanceof ApiError && error.code === 'CONFIRMATION_NEEDED' ? (error.field ?? null) : null;

/** Shows the whole row before it goes to main. Asks again if it may be a duplicate, if it conflicts, or if main has given its number to another row. */
export function AddRowDialog({ list, table, row, name, suspicion: known = null, onClose }: AddRowDialogProps) {
  const [add, giveUp] = [useAddLostRow(list.id), useGiveUpRows(list.id)];
  const givenUp = useAddedRows(list.id, true).data?.given_up;
  const [withNewKey, setWithNewKey] = useState(false);
  const [suspicion, setSuspicion] = useState(known);
  const isDeletion = row.act === 'deleted';
  const [sameRow, setSameRow] = useState<'add' | 'already_there'>();
  const asked = useRowConflicts(
    list.id,
    { number: row.number, if_duplicate: sameRow },
    row.earlier !== undefined && !add.isPending,
  );
  const send = (choice: 'add' | 'already_there', keep?: Record<string, ConflictChoice>): void => {
    add.mutate(
      // Only a main that has asked knows these fields.
      { number: row.number, with_new_key: withNewKey, keep, ...(suspicion === null ? {} : { if_duplicate: choice }) },
      {
        onSuccess: onClose,
        onError: (error) => {
          if (askedIn(error) === 'with_new_key') setWithNewKey(true);
          if (askedIn(error) === 'if_duplicate') setSuspicion(sentenceOf(error));
          else if (suspicion !== null) setSameRow(choice);
        },
      },
    );
  };
  if (asked.data !== undefined && asked.data.conflicts.length > 0) {
    return (
      <ConflictDialog
        {...asked.data}
        rowName={name ?? nameOfRow(row.old ?? row.main) ?? thingsIn(row.table)}
        oldName={list.node_name}
        busy={add.isPending}
        fault={shownFault(add.variables?.keep === undefined ? null : add.error)}
        onResolve={(keep) => {
          send(sameRow ?? 'add', keep);
        }}
        onClose={onClose}
      />
    );
  }
  // A button must not change its meaning under the pointer.
  if (asked.isLoading) return null;
  const usualAction = isDeletion ? t`Delete on main` : suspicion === null ? t`Add to main` : t`Add it anyway`;
  return (
    <ConfirmDialog
      title={t`Add to main`}
      description={suspicion === null ? effectOf(row.act) : t`Compare this row with main’s before you decide.`}
      action={withNewKey ? t`Add with a new number` : usualAction}
      kind={isDeletion || suspicion !== null ? 'danger' : 'primary'}
      busy={add.isPending}
      fault={shownFault(giveUp.error ?? (askedIn(add.error) === null ? add.error : null) ?? asked.error)}
      onConfirm={() => {
        send('add');
      }}
      onClose={onClose}
    >
      <p className="font-medium wrap-anywhere empty:hidden">{name ?? nameOfRow(row.old ?? row.main)}</p>
      <ul className="text-sm">
        {valuesOf(table, row).map((value) => (
          <li key={value} className="wrap-anywhere">
            <bdi>{value}</bdi>
          </li>
        ))}
      </ul>
      <p role="status" className="font-medium empty:hidden">
        {withNewKey ? t`Main has given this number to another row, so this row needs a new number.` : suspicion}
      </p>
      <div className="flex flex-wrap gap-2 empty:hidden">
        {suspicion === null ? null : (
          <Button
            onClick={() => {
              send('already_there');
            }}
          >
            {t`It is already there`}
          </Button>
        )}
        {givenUp === undefined || givenUp.includes(row.number) || !isMissed(row) ? null : (
          <Button
            busy={giveUp.isPending}
            onClick={() => {
              giveUp.mutate({ number: row.number }, { onSuccess: onClose });
            }}
          >
            {t`Give it up`}
          </Button>
        )}
      </div>
    </ConfirmDialog>
  );
}
