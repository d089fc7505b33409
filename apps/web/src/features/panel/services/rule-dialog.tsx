import { t } from '@lingui/core/macro';
import { bandwidthRuleSchema, type BandwidthRule } from '@proxpanel/contracts/panel/records';
import type { Service } from '@proxpanel/contracts/panel/services';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { readRule } from '../../../api/services.ts';
import { scaledText, SPEED_DECIMALS } from '../../../ui/amounts.ts';
import { CheckField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { typedAmount } from '../../../api/typed-fields.ts';
import { WhenSpeedsApply } from '../when-it-applies.tsx';
import { OverlapNote } from './overlap-note.tsx';
import { speedSentence } from './service-values.ts';

const wire = bandwidthRuleSchema.shape;
const ruleFormSchema = z.object({
  name: wire.name,
  from_time: wire.from_time,
  to_time: wire.to_time,
  download_kbps: typedAmount(SPEED_DECIMALS, speedSentence).pipe(wire.download_kbps),
  upload_kbps: typedAmount(SPEED_DECIMALS, speedSentence).pipe(wire.upload_kbps),
  is_active: wire.is_active,
});
type RuleValues = z.input<typeof ruleFormSchema>;

function valuesOf(rule: BandwidthRule | null): RuleValues {
  return {
    name: rule?.name ?? '',
    from_time: rule?.from_time ?? '',
    to_time: rule?.to_time ?? '',
    download_kbps: rule === null ? '' : scaledText(rule.download_kbps, SPEED_DECIMALS),
    upload_kbps: rule === null ? '' : scaledText(rule.upload_kbps, SPEED_DECIMALS),
    is_active: rule?.is_active ?? true,
  };
}

function said(values: RuleValues): [string, string][] {
  return [
    [t`Name`, values.name],
    [t`From`, values.from_time],
    [t`To`, values.to_time],
    [t`Download`, values.download_kbps],
    [t`Upload`, values.upload_kbps],
    [t`In force`, values.is_active ? t`yes` : t`no`],
  ];
}

interface RuleDialogProps {
  service: Service;
  /** null: add a new rule. */
  rule: BandwidthRule | null;
  onClose: () => void;
}

/** Adds or changes a rule that gives a service another speed between two times of the day. */
export function RuleDialog({ service, rule, onClose }: RuleDialogProps) {
  const rowForm = useRowForm({
    row: rule,
    schema: ruleFormSchema,
    valuesOf,
    said,
    add: (body) => call('createBandwidthRule', { body: { ...body, service_id: service.id } }),
    change: (row, body) =>
      call('changeBandwidthRule', { params: { id: row.id }, body: { ...body, row_version: row.row_version } }),
    readNewer: readRule,
    onSaved: (saved) => {
      toast.success(rule === null ? t`Added ${{ name: saved.name }}.` : t`Saved ${{ name: saved.name }}.`);
      onClose();
    },
  });
  const { register, formState } = rowForm.form;
  const { errors } = formState;
  const isNew = rowForm.row === null;
  return (
    <FormDialog
      title={
        isNew ? t`Add a bandwidth rule to ${{ name: service.name }}` : t`Edit ${{ name: rowForm.row?.name ?? '' }}`
      }
      description={t`Between these times the service has these speeds. A time after midnight may come before the first one.`}
      action={isNew ? t`Add rule` : t`Save`}
      {...rowForm.dialog}
      onClose={onClose}
    >
      <TextField label={t`Name`} error={errors.name?.message} {...register('name')} />
      <div className="grid items-start gap-4 sm:grid-cols-2">
        <TextField label={t`From`} type="time" error={errors.from_time?.message} {...register('from_time')} />
        <TextField label={t`To`} type="time" error={errors.to_time?.message} {...register('to_time')} />
        <TextField
          label={t`Download (Mbit/s)`}
          inputMode="decimal"
          error={errors.download_kbps?.message}
          {...register('download_kbps')}
        />
        <TextField
          label={t`Upload (Mbit/s)`}
          inputMode="decimal"
          error={errors.upload_kbps?.message}
          {...register('upload_kbps')}
        />
      </div>
      <CheckField label={t`In force`} error={errors.is_active?.message} {...register('is_active')} />
      <OverlapNote />
      <WhenSpeedsApply />
    </FormDialog>
  );
}
