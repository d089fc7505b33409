import { t } from '@lingui/core/macro';
import type { MassChange, UndoReply } from '@proxpanel/contracts/panel/undo';
import { useState } from 'react';
import { useMassChange } from '../../../../api/mass-change.ts';
import { dateTimeText } from '../../../../ui/format.ts';
import { LeftSubscribers } from './left-subscribers.tsx';
import { MassDialog } from './mass-dialog.tsx';
import { changedCount, UndoExamples, UndoLimits, UndoPlan, UndoRenewals, UndoResult } from './undo-report.tsx';
import { extentText, kindWords } from './undo-words.ts';

/** Shows what the undo of one change would do, and saves it. */
export function UndoDialog({ change, onClose }: { change: MassChange; onClose: () => void }) {
  const [addsRenewals, setAddsRenewals] = useState(true);
  const request = { params: { id: change.id }, body: { add_renewals: addsRenewals } };
  // The checkbox is a part of the preview, and must not vanish under the pointer.
  const run = useMassChange('undoMassChange', { request, choices: addsRenewals, keepsLast: true });
  const counts = run.preview.data?.reply.counts;
  const left = (reply: UndoReply) => <LeftSubscribers changeId={change.id} addsRenewals={addsRenewals} reply={reply} />;
  return (
    <MassDialog
      run={run}
      title={t`Undo this change`}
      description={
        <>
          <p>{t`${{ kind: kindWords()[change.kind] }}, ${{ time: dateTimeText(change.at) }}`}</p>
          <p className="wrap-anywhere">{extentText(change)}</p>
        </>
      }
      action={t`Undo this change`}
      kind={(counts?.removed ?? 0) > 0 ? 'danger' : 'primary'}
      isEmpty={counts !== undefined && changedCount(counts) === 0}
      renderPreview={(reply) => (
        <>
          <UndoPlan counts={reply.counts} />
          <UndoRenewals reply={reply} isOn={addsRenewals} disabled={run.isLocked} onChange={setAddsRenewals} />
          {left(reply)}
          <UndoExamples examples={reply.examples} />
          <UndoLimits />
        </>
      )}
      renderResult={(reply) => (
        <>
          <UndoResult counts={reply.counts} />
          {left(reply)}
        </>
      )}
      onClose={onClose}
    />
  );
}
