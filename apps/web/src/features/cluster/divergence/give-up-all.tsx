import { t } from '@lingui/core/macro';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { tallyOfList } from '@proxpanel/contracts/cluster/row-tally';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { useOpenRows, useRowOutcomes } from '../../../api/lost-rows.ts';
import { useGiveUpRows } from '../../../api/row-decisions.ts';
import { Button } from '../../../ui/button.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { byImportance, rowsText } from '../table-words.ts';
import { DroppedRows } from './dropped-rows.tsx';

/** Ends a list whose remaining rows nobody needs. */
export function GiveUpAll({ list }: { list: LostRowList }) {
  const [isAsked, setAsked] = useState(false);
  const { reply } = useRowOutcomes(list);
  const rows = rowsText(tallyOfList(list, reply));
  // An older main cannot give rows up.
  if (reply?.given_up_counts === undefined || rows === null) return null;
  return (
    <>
      <Button kind="quiet" onClick={() => setAsked(true)}>{t`Give up the rest…`}</Button>
      {isAsked ? (
        <GiveUpDialog
          list={list}
          summary={reply.offers_questions === true ? null : rows}
          onClose={() => setAsked(false)}
        />
      ) : null}
    </>
  );
}

interface GiveUpDialogProps {
  list: LostRowList;
  /** Only for an older main, which does not name the rows. */
  summary: string | null;
  onClose: () => void;
}

function GiveUpDialog({ list, summary, onClose }: GiveUpDialogProps) {
  const giveUp = useGiveUpRows(list.id);
  const open = useOpenRows(list.id, summary === null && !giveUp.isPending);
  return (
    <ConfirmDialog
      title={t`Give up the rest`}
      description={t`Main does without these rows, and the headline no longer names them. They stay in this list, and you can still add each one.`}
      kind="danger"
      busy={giveUp.isPending}
      reasons={summary === null && open.data === undefined ? [t`Main has not named these rows yet.`] : []}
      fault={shownFault(giveUp.error ?? open.error)}
      onConfirm={() => giveUp.mutate({ body: { number: 'all' } }, { onSuccess: onClose })}
      onClose={onClose}
    >
      {summary === null ? null : <p className="font-medium">{summary}</p>}
      {open.data === undefined ? null : <DroppedRows tables={byImportance(open.data)} oldName={list.node_name} />}
    </ConfirmDialog>
  );
}
