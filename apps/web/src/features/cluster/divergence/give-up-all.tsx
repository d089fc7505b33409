import { t } from '@lingui/core/macro';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { useGiveUpRows, useRowOutcomes } from '../../../api/lost-rows.ts';
import { Button } from '../../../ui/button.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { rowsText } from '../table-words.ts';

/** Ends a list whose remaining rows nobody needs, and says what was given up. */
export function GiveUpAll({ list }: { list: LostRowList }) {
  const [isAsked, setAsked] = useState(false);
  const giveUp = useGiveUpRows(list.id);
  const { open, givenUp, changes } = useRowOutcomes(list);
  if (givenUp === undefined) return null;
  const [rows, gone] = [rowsText(open, changes.open), rowsText(givenUp, changes.givenUp)];
  const close = (): void => {
    setAsked(false);
  };
  return (
    <>
      {gone === null ? null : <p>{t`Given up: ${{ rows: gone }}`}</p>}
      {rows === null ? null : (
        <div>
          <Button
            onClick={() => {
              setAsked(true);
            }}
          >
            {t`Give up the rest…`}
          </Button>
        </div>
      )}
      {isAsked && rows !== null ? (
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
