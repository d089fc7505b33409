import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { useForm } from 'react-hook-form';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { SelectField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';

interface ScheduleDialogProps {
  nodes: readonly StatusNode[];
  reasons: readonly string[];
  onClose: () => void;
}

export function ScheduleDialog({ nodes, reasons, onClose }: ScheduleDialogProps) {
  const change = useApiAction('changePlacement', onClose);
  const candidates = nodes.filter((node) => !node.is_main);
  const { register, handleSubmit, formState } = useForm({ defaultValues: { node: String(candidates[0]?.id), at: '' } });
  const submit = handleSubmit(({ node, at }) => {
    change.mutate({ body: { scheduled: { node_id: Number(node), at: new Date(at).toISOString() } } });
  });
  return (
    <FormDialog
      title={t`Scheduled switchover`}
      description={t`It is cancelled if main changes before. A pause or a fault delays it by up to 15 minutes; then it is dropped.`}
      action={t`Save`}
      busy={change.isPending}
      reasons={reasons}
      fault={shownFault(change.error)}
      onSubmit={(event) => void submit(event)}
      onClose={onClose}
    >
      <SelectField label={t`New main`} {...register('node')}>
        {candidates.map((node) => (
          <option key={node.id} value={node.id} dir="auto">
            {node.display_name}
          </option>
        ))}
      </SelectField>
      <TextField
        label={t`Time`}
        type="datetime-local"
        max="9999-12-31T23:59"
        hint={new Intl.DateTimeFormat().resolvedOptions().timeZone}
        error={formState.errors.at?.message}
        {...register('at', { validate: (text) => !Number.isNaN(Date.parse(text)) || t`Type a whole day and a time.` })}
      />
    </FormDialog>
  );
}
