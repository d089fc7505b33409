import { t } from '@lingui/core/macro';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { tallyOfList } from '@proxpanel/contracts/cluster/row-tally';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { useGiveUpRows, useRowOutcomes } from '../../../api/lost-rows.ts';
import { Button } from '../../../ui/button.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { rowsText } from '../table-words.ts';

/** Ends a list whose remaining rows nobody needs. */
export function GiveUpAll({ list }: { list: LostRowList }) {
  const [isAsked, setAsked] = useState(false);
  const giveUp = useGiveUpRows(list.id);
  const { reply } = useRowOutcomes(list);
  const rows = rowsText(tallyOfList(list, reply));
  // An older main cannot give rows up.
  if (reply?.given_up_counts === undefined || rows === null) return null;
  const close = (): void => {
    setAsked(false);
  };
  return (
    <>
      <Button kind="quiet" onClick={() => setAsked(true)}>{t`Give up the rest…`}</Button>
      {isAsked ? (
        <ConfirmDialog
          title={t`Give up the rest`}
          description={t`Main does without these rows, and the headline no longer names them. They stay in this list, and you can still add each one.`}
          kind="danger"
          busy={giveUp.isPending}
          fault={shownFault(giveUp.error)}
          onConfirm={() => {
            giveUp.mutate({ number: 'all' }, { onSuccess: close });
          }}
          onClose={close}
        >
          <p className="font-medium">{rows}</p>
        </ConfirmDialog>
      ) : null}
    </>
  );
}
