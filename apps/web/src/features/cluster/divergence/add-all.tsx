import { t } from '@lingui/core/macro';
import { BUSINESS_TABLES, type AddAllResult, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { useAddAllPreview, useAddAllRows, useAddedRows } from '../../../api/lost-rows.ts';
import { Banner } from '../../../ui/banner.tsx';
import { Button } from '../../../ui/button.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { countText } from '../../../ui/format.ts';
import { Said } from '../said.tsx';
import { countsText, thingsIn } from './table-words.ts';

/** Adds all new business rows of a list to main, after a preview. */
export function AddAll({ list }: { list: LostRowList }) {
  const [isOpen, setOpen] = useState(false);
  const add = useAddAllRows(list.id);
  const count = useAddedRows(list.id, true).data?.added.length ?? 0;
  if (!list.tables.some(({ name, created }) => created > 0 && BUSINESS_TABLES.includes(name))) return null;
  return (
    <>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        <Button
          kind={count === 0 ? 'primary' : 'plain'}
          busy={add.isPending}
          onClick={() => {
            setOpen(true);
          }}
        >
          {t`Add all…`}
        </Button>
        {count === 0 ? null : <p>{t`Rows added: ${{ count: countText(count) }}`}</p>}
        <p className="text-sm text-muted">{t`Adds new rows. For changes, deletions and staff accounts, use Show.`}</p>
      </div>
      {add.data === undefined ? null : (
        <Banner role="status" tone={add.data.skipped_count + add.data.without_secret > 0 ? 'warn' : 'good'}>
          <p className="font-medium">{t`Added: ${{ rows: countsText(add.data.added) ?? t`No rows` }}`}</p>
          <Remarks {...add.data} />
        </Banner>
      )}
      {isOpen ? (
        <Preview
          id={list.id}
          add={add}
          onClose={() => {
            setOpen(false);
          }}
        />
      ) : null}
    </>
  );
}

function Preview({ id, add, onClose }: { id: string; add: ReturnType<typeof useAddAllRows>; onClose: () => void }) {
  const { data, error, isPending } = useAddAllPreview(id);
  const rows = countsText(data?.added ?? {});
  const isDone = data?.next === null && rows === null;
  return (
    <ConfirmDialog
      title={t`Add all`}
      description={t`Main gets these new rows, and keeps its own.`}
      kind="primary"
      busy={isPending || add.isPending}
      reasons={isDone ? [t`No more rows can be added.`] : error === null ? [] : [t`The preview has failed.`]}
      fault={shownFault(error ?? add.error)}
      onConfirm={() => {
        add.mutate(undefined, { onSuccess: onClose });
      }}
      onClose={onClose}
    >
      {data === undefined ? null : (
        <>
          <p className="text-lg font-semibold">{rows ?? t`No rows`}</p>
          {data.next === null ? null : <p>{t`The list is long: this preview covers only its first rows.`}</p>}
          <Remarks {...data} />
        </>
      )}
    </ConfirmDialog>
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
