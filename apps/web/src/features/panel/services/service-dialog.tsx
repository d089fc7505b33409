import { t } from '@lingui/core/macro';
import { expiryUnitSchema, type Service } from '@proxpanel/contracts/panel/services';
import type { UseFormReturn } from 'react-hook-form';
import { toast } from 'sonner';
import { call } from '../../../api/client.ts';
import { useCurrency } from '../../../api/panel-settings.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { readService } from '../../../api/services.ts';
import { SelectField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { unitWords } from '../../../ui/format.ts';
import { WhenSpeedsApply } from '../when-it-applies.tsx';
import { said, serviceFormSchema, valuesOf, type ServiceOutput, type ServiceValues } from './service-values.ts';

interface ServiceDialogProps {
  /** null: add a new service. */
  service: Service | null;
  onClose: () => void;
}

/** Adds or changes a service. */
export function ServiceDialog({ service, onClose }: ServiceDialogProps) {
  const rowForm = useRowForm({
    row: service,
    schema: serviceFormSchema,
    valuesOf,
    said,
    // An older main refuses the field, even if it is empty.
    add: ({ port_limit, ...body }) =>
      call('createService', { body: port_limit === null ? body : { ...body, port_limit } }),
    change: (row, body) =>
      call('changeService', { params: { id: row.id }, body: { ...body, row_version: row.row_version } }),
    readNewer: readService,
    onSaved: (saved) => {
      toast.success(service === null ? t`Added ${{ name: saved.name }}.` : t`Saved ${{ name: saved.name }}.`);
      onClose();
    },
  });
  const isNew = rowForm.row === null;
  return (
    <FormDialog
      title={isNew ? t`Add a service` : t`Edit ${{ name: rowForm.row?.name ?? '' }}`}
      description={t`What a subscriber has bought. A new pool or session limit applies from the next connection.`}
      action={isNew ? t`Add service` : t`Save`}
      wide
      {...rowForm.dialog}
      onClose={onClose}
    >
      <ServiceFields form={rowForm.form} />
      <WhenSpeedsApply />
    </FormDialog>
  );
}

type ServiceForm = UseFormReturn<ServiceValues, unknown, ServiceOutput>;

function ServiceFields({ form }: { form: ServiceForm }) {
  const currency = useCurrency();
  const { register, formState } = form;
  const { errors } = formState;
  return (
    <div className="grid items-start gap-4 sm:grid-cols-2">
      <TextField label={t`Name`} error={errors.name?.message} {...register('name')} />
      <TextField
        label={currency === '' ? t`Price` : t`Price (${currency})`}
        inputMode="decimal"
        error={errors.price_minor?.message}
        {...register('price_minor')}
      />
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
      <QuotaFields form={form} />
      <TextField
        label={t`Valid for`}
        inputMode="numeric"
        hint={t`From the sale on. Empty: without end.`}
        error={errors.expiry_value?.message}
        {...register('expiry_value')}
      />
      <SelectField label={t`Unit of validity`} error={errors.expiry_unit?.message} {...register('expiry_unit')}>
        {expiryUnitSchema.options.map((unit) => (
          <option key={unit} value={unit}>
            {unitWords()[unit]}
          </option>
        ))}
      </SelectField>
      <TextField
        label={t`Address pool`}
        hint={t`On the router. Empty: the router’s own choice.`}
        error={errors.pool?.message}
        {...register('pool')}
      />
      <TextField
        label={t`Sessions per router`}
        inputMode="numeric"
        hint={t`Simultaneous, for one subscriber. Each router counts only its own. Empty: unlimited.`}
        error={errors.port_limit?.message}
        {...register('port_limit')}
      />
    </div>
  );
}

function QuotaFields({ form: { register, formState } }: { form: ServiceForm }) {
  const { errors } = formState;
  return (
    <>
      <TextField
        label={t`Daily quota (GB)`}
        inputMode="decimal"
        hint={t`Empty: unlimited.`}
        error={errors.daily_quota_bytes?.message}
        {...register('daily_quota_bytes')}
      />
      <TextField
        label={t`Monthly quota (GB)`}
        inputMode="decimal"
        hint={t`Empty: unlimited.`}
        error={errors.monthly_quota_bytes?.message}
        {...register('monthly_quota_bytes')}
      />
      <TextField
        label={t`Slow download (Mbit/s)`}
        inputMode="decimal"
        hint={t`After a quota is used up. Empty: no change.`}
        error={errors.slow_download_kbps?.message}
        {...register('slow_download_kbps')}
      />
      <TextField
        label={t`Slow upload (Mbit/s)`}
        inputMode="decimal"
        hint={t`After a quota is used up. Empty: no change.`}
        error={errors.slow_upload_kbps?.message}
        {...register('slow_upload_kbps')}
      />
      <TextField
        label={t`Quota begins on day`}
        inputMode="numeric"
        hint={t`Of each month, from 1 to 28.`}
        error={errors.quota_reset_day?.message}
        {...register('quota_reset_day')}
      />
    </>
  );
}
