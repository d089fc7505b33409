import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { useChecklist, useSettleLines } from '../../../api/checklist.ts';
import { shownFault } from '../../../api/faults.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { ReasonField } from '../../../ui/confirm-fields.tsx';
import { lineText, listText } from '../words.ts';

/** Leaves lines of the checklist out. Everybody sees who did it, and why. */
export function LeaveOutDialog({ promotionId, keys }: { promotionId: string; keys: string[] }) {
  const close = useCloseDialog();
  const list = useChecklist(promotionId);
  const settle = useSettleLines(promotionId, close);
  const [reason, setReason] = useState('');
  const lines = (list.data?.lines ?? []).filter(({ key }) => keys.includes(key));
  const send = (): void => {
    settle.mutate({ keys, state: 'waived', reason: reason.trim() });
  };
  return (
    <ConfirmDialog
      title={t`Skip this task?`}
      description={
        lines.length === 0
          ? t`This line counts as settled.`
          : t`${{ titles: listText(lines.map((line) => `“${lineText(line)}”`)) }} counts as settled, though nobody has done it.`
      }
      action={t`Skip`}
      kind="primary"
      busy={settle.isPending}
      reasons={reason.trim() === '' ? [t`Say why first.`] : []}
      fault={shownFault(settle.error)}
      onConfirm={send}
      onClose={close}
    >
      <ReasonField isNeeded hint={t`Shown in the list and in the history.`} value={reason} onChange={setReason} />
    </ConfirmDialog>
  );
}
