import { t } from '@lingui/core/macro';
import {
  nameOfRow,
  type LostRow,
  type LostRowList,
  type LostTable,
  type NumberedRow,
} from '@proxpanel/contracts/cluster/lost-rows';
import { useState } from 'react';
import { ApiError } from '../../../api/errors.ts';
import { shownFault } from '../../../api/faults.ts';
import { useAddLostRow } from '../../../api/lost-rows.ts';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { valuesOf } from './row-words.ts';

interface AddRowDialogProps {
  list: LostRowList;
  table: LostTable;
  row: NumberedRow;
  onClose: () => void;
}

const effectOf = (act: LostRow['act']): string =>
  ({
    created: t`Main gets this new row. A staff account needs a new password.`,
    changed: t`Main’s row gets these values, unless main has changed it too.`,
    deleted: t`Main deletes this row, unless main has changed it too. Rows that belong to it may leave with it.`,
  })[act];

const needsNewKey = (error: Error | null): boolean => error instanceof ApiError && error.field === 'with_new_key';

/** Shows the whole row before it goes to main. If main has given its number to another row, asks a second time. */
export function AddRowDialog({ list, table, row, onClose }: AddRowDialogProps) {
  const add = useAddLostRow(list.id);
  const [withNewKey, setWithNewKey] = useState(false);
  const isDeletion = row.act === 'deleted';
  return (
    <ConfirmDialog
      title={t`Add to main`}
      description={effectOf(row.act)}
      action={withNewKey ? t`Add with a new number` : isDeletion ? t`Delete on main` : t`Add to main`}
      kind={isDeletion ? 'danger' : 'primary'}
      busy={add.isPending}
      fault={needsNewKey(add.error) ? null : shownFault(add.error)}
      onConfirm={() => {
        add.mutate(
          { number: row.number, with_new_key: withNewKey },
          {
            onSuccess: onClose,
            onError: (error) => {
              if (needsNewKey(error)) setWithNewKey(true);
            },
          },
        );
      }}
      onClose={onClose}
    >
      <p className="font-medium wrap-anywhere empty:hidden">{nameOfRow(row.old ?? row.main)}</p>
      <ul className="text-sm">
        {valuesOf(table, row).map((value) => (
          <li key={value} className="wrap-anywhere">
            <bdi>{value}</bdi>
          </li>
        ))}
      </ul>
      <p role="status" className="font-medium empty:hidden">
        {withNewKey ? t`Main has given this number to another row, so this row needs a new number.` : null}
      </p>
    </ConfirmDialog>
  );
}
