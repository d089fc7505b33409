import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { PlacementStatus } from '@proxpanel/contracts/cluster/placement';
import { normalizeTyped } from '@proxpanel/contracts/values/text';
import { useForm, useWatch } from 'react-hook-form';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { CheckField, SelectField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';

const MINUTE_MS = 60_000;

const numberOf = (text: string): number => Number(normalizeTyped(text));

interface PreferDialogProps {
  placement: PlacementStatus;
  nodes: readonly StatusNode[];
  reasons: readonly string[];
  onClose: () => void;
}

function valuesOf({ preferred_node_id: preferred, window, healthy_for_ms: healthyMs }: PlacementStatus) {
  return {
    node: String(preferred ?? ''),
    hasWindow: window !== null,
    window: window ?? { from: '02:00', to: '04:00', time_zone: new Intl.DateTimeFormat().resolvedOptions().timeZone },
    minutes: String(healthyMs / MINUTE_MS),
  };
}

export function PreferDialog({ placement, nodes, reasons, onClose }: PreferDialogProps) {
  const change = useApiAction('changePlacement', onClose);
  const { register, handleSubmit, control, formState } = useForm({ defaultValues: valuesOf(placement) });
  const hasWindow = useWatch({ control, name: 'hasWindow' });
  const submit = handleSubmit(({ node, window, minutes }) => {
    // null would also cancel a return after unattended updates.
    const none = placement.preferred_node_id === null ? undefined : null;
    change.mutate({
      body: {
        preferred_node_id: node === '' ? none : Number(node),
        window: hasWindow ? window : null,
        healthy_for_ms: Math.round(numberOf(minutes) * MINUTE_MS),
      },
    });
  });
  const time = { validate: (text: string) => !hasWindow || text !== '' || t`Choose a time.` };
  const validate = (text: string) => (numberOf(text) > 0 && numberOf(text) <= 1_440) || t`Enter 1 to 1440 minutes.`;
  const { errors } = formState;
  return (
    <FormDialog
      title={t`Preferred main`}
      description={t`The role returns to this server by a switchover: after you save, after updates, and after a repaired failover.`}
      action={t`Save`}
      busy={change.isPending}
      reasons={reasons}
      fault={shownFault(change.error)}
      onSubmit={(event) => void submit(event)}
      onClose={onClose}
    >
      <SelectField label={t`Server`} {...register('node')}>
        <option value="">{t`Not set`}</option>
        {nodes.map((node) => (
          <option key={node.id} value={node.id} dir="auto">
            {node.display_name}
          </option>
        ))}
      </SelectField>
      <TextField
        label={t`Healthy for (minutes)`}
        inputMode="decimal"
        error={errors.minutes?.message}
        {...register('minutes', { validate })}
      />
      <CheckField label={t`Only in a daily window`} {...register('hasWindow')} />
      {hasWindow ? (
        <div className="grid gap-3 md:grid-cols-3">
          <TextField
            label={t`Opens`}
            type="time"
            error={errors.window?.from?.message}
            {...register('window.from', time)}
          />
          <TextField
            label={t`Closes`}
            type="time"
            error={errors.window?.to?.message}
            {...register('window.to', time)}
          />
          <TextField label={t`Time zone`} dir="ltr" {...register('window.time_zone')} />
        </div>
      ) : null}
    </FormDialog>
  );
}
