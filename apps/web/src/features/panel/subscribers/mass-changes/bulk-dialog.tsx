import { t } from '@lingui/core/macro';
import { useId, useState } from 'react';
import { useMassChange } from '../../../../api/mass-change.ts';
import { useWrites } from '../../../../api/writes.ts';
import { ReasonedButton } from '../../../../ui/button.tsx';
import { subscribersText } from '../../../cluster/words.ts';
import { actionLabels, BulkForm, type BulkChoice, type Typed } from './bulk-form.tsx';
import { BulkPreview, BulkResult } from './bulk-report.tsx';
import { MassDialog } from './mass-dialog.tsx';

interface BulkDialogProps {
  /** They must not change while the dialog is open. */
  ids: number[];
  onDone: () => void;
  onClose: () => void;
}

/** Applies one action to the selected subscribers, after a preview. */
export function BulkDialog({ ids, onDone, onClose }: BulkDialogProps) {
  const formId = useId();
  const { reasons } = useWrites();
  const [typed, setTyped] = useState<Typed>({ action: 'add_days', text: '' });
  const [choice, setChoice] = useState<BulkChoice | null>(null);
  const request = choice === null ? null : { body: { ...choice.values, ids } };
  const run = useMassChange('bulkAction', { request, choices: choice?.values, onDone });
  const { action } = typed;
  const deed = choice?.deed ?? { action };
  const onType = (changed: Typed): void => {
    setTyped(changed);
    setChoice(null);
  };
  return (
    <MassDialog
      run={run}
      title={t`Bulk action`}
      description={t`Selected: ${{ subscribers: subscribersText(ids.length) }}.`}
      action={actionLabels()[action]}
      kind={action === 'delete' || action === 'disable' ? 'danger' : 'primary'}
      isEmpty={run.preview.data?.reply.counts.changed === 0}
      form={<BulkForm id={formId} typed={typed} disabled={run.isLocked} onType={onType} onPreview={setChoice} />}
      previewButton={
        choice === null ? (
          // With a key of its own it does not become the button that saves, which a held Enter would then press.
          <ReasonedButton key="preview" type="submit" form={formId} align="end" kind="primary" reasons={reasons}>
            {t`Preview`}
          </ReasonedButton>
        ) : null
      }
      renderPreview={(reply) => <BulkPreview deed={deed} reply={reply} />}
      renderResult={({ counts }) => <BulkResult deed={deed} counts={counts} />}
      onClose={onClose}
    />
  );
}
