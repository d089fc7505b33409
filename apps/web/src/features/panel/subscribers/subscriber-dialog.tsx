import { t } from '@lingui/core/macro';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { useController, useWatch, type UseFormReturn } from 'react-hook-form';
import { toast } from 'sonner';
import { call } from '../../../api/client.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { canSeeAll, useMe, useRight } from '../../../api/session.ts';
import { typedTimeText } from '../../../api/typed-fields.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { DayTimeField } from '../../../ui/day-fields.tsx';
import { CheckField, SecretField, SelectField, TextAreaField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { typedText } from '../../../ui/typed-text.ts';
import { WhenItApplies } from '../when-it-applies.tsx';
import { noServiceText } from './sign-in-words.ts';
import {
  createBody,
  NO_SERVICE,
  subscriberFormSchema,
  valuesOf,
  type SubscriberOutput,
  type SubscriberValues,
} from './subscriber-values.ts';

interface SubscriberDialogProps {
  /** null: add a new subscriber. */
  subscriber: Subscriber | null;
  onClose: () => void;
}

interface Choice {
  id: number;
  name: string;
}

/**
 * Returns the choices, always with the row's present value. `choices` may lack this value while they load, or after it was
 * deleted.
 */
function choicesWith(choices: readonly Choice[], id: number | null, name: string | null): readonly Choice[] {
  if (id === null || choices.some((choice) => choice.id === id)) return choices;
  return [...choices, { id, name: name ?? t`Number ${id}` }];
}

function nameIn(choices: readonly Choice[], id: string): string {
  return choices.find((choice) => String(choice.id) === id)?.name ?? t`none`;
}

/** Adds or changes a subscriber. */
export function SubscriberDialog({ subscriber, onClose }: SubscriberDialogProps) {
  const seesAll = canSeeAll(useMe().data);
  const allServices = useApiQuery('listServices').data?.services ?? [];
  const allResellers = useApiQuery('listResellers', { enabled: seesAll }).data?.resellers ?? [];
  const services = choicesWith(allServices, subscriber?.service_id ?? null, subscriber?.service_name ?? null);
  const resellers = choicesWith(
    allResellers.map(({ id, username }) => ({ id, name: username })),
    subscriber?.reseller_id ?? null,
    subscriber?.reseller_name ?? null,
  );
  const said = (values: SubscriberValues) =>
    [
      [t`User name`, values.username],
      [t`Password`, values.password === '' ? t`as it is` : t`a new one`],
      [t`Service`, nameIn(services, values.service_id)],
      [t`Reseller`, nameIn(resellers, values.reseller_id)],
      [t`Expires`, typedTimeText(values.expires_at)],
      [t`Fixed IP address`, values.fixed_ip],
      [t`Active`, values.is_active ? t`yes` : t`no`],
      [t`Note`, typedText(values.note)],
    ] as const;
  const rowForm = useRowForm({
    row: subscriber,
    schema: subscriberFormSchema,
    valuesOf,
    said,
    add: (body) => call('createSubscriber', { body: createBody(body, seesAll) }),
    change: (row, body) =>
      call('changeSubscriber', { params: { id: row.id }, body: { ...body, row_version: row.row_version } }),
    readNewer: (row) => call('readSubscriber', { params: { id: row.id } }),
    onSaved: (saved) => {
      toast.success(
        subscriber === null ? t`Added ${{ name: saved.username }}.` : t`Saved ${{ name: saved.username }}.`,
      );
      onClose();
    },
  });
  const isNew = rowForm.row === null;
  return (
    <FormDialog
      title={isNew ? t`Add a subscriber` : t`Edit ${{ name: rowForm.row?.username ?? '' }}`}
      description={t`A PPPoE account: what a router asks RADIUS about.`}
      action={isNew ? t`Add subscriber` : t`Save`}
      wide
      {...rowForm.dialog}
      onClose={onClose}
    >
      <SubscriberFields form={rowForm.form} row={rowForm.row} services={services} resellers={resellers} />
      {subscriber === null ? null : <WhenItApplies change="edit" subscriberId={subscriber.id} />}
    </FormDialog>
  );
}

interface SubscriberFieldsProps {
  form: UseFormReturn<SubscriberValues, unknown, SubscriberOutput>;
  row: Subscriber | null;
  services: readonly Choice[];
  resellers: readonly Choice[];
}

function SubscriberFields({ form, row, services, resellers }: SubscriberFieldsProps) {
  const me = useMe().data ?? null;
  const seesAll = canSeeAll(me);
  const keepsSecrets = me?.keeps_secrets ?? true;
  const { register, formState } = form;
  const { errors } = formState;
  const serviceId = useWatch({ control: form.control, name: 'service_id' });
  const { field: expiry } = useController({ control: form.control, name: 'expires_at' });
  const isNew = row === null;
  const mayOmitService = useRight('omitService') || row?.service_id === null;
  return (
    <div className="grid items-start gap-4 sm:grid-cols-2">
      <TextField
        label={t`User name`}
        autoCapitalize="none"
        error={errors.username?.message}
        {...register('username')}
      />
      <SecretField
        label={t`Password`}
        autoComplete="new-password"
        disabled={!keepsSecrets}
        hint={passwordHint(keepsSecrets, row)}
        error={errors.password?.message}
        {...register('password')}
      />
      <SelectField
        label={t`Service`}
        hint={serviceId === NO_SERVICE ? noServiceText(expiry.value !== '') : undefined}
        error={errors.service_id?.message}
        {...register('service_id')}
      >
        {isNew ? <option value="">{t`Choose…`}</option> : null}
        <Choices choices={services} />
        {mayOmitService ? <option value={NO_SERVICE}>{t`none`}</option> : null}
      </SelectField>
      {seesAll ? (
        <SelectField label={t`Reseller`} error={errors.reseller_id?.message} {...register('reseller_id')}>
          <option value="">{t`none`}</option>
          <Choices choices={resellers} />
        </SelectField>
      ) : null}
      <DayTimeField
        label={t`Expires`}
        hint={
          isNew ? t`Empty: counted from now by the service; without a service, never.` : t`Empty: it never expires.`
        }
        error={errors.expires_at?.message}
        {...expiry}
      />
      {seesAll ? (
        <TextField
          label={t`Fixed IP address`}
          dir="ltr"
          hint={t`Empty: an address from the pool.`}
          error={errors.fixed_ip?.message}
          {...register('fixed_ip')}
        />
      ) : null}
      <TextAreaField
        label={t`Note`}
        hint={t`For example a name and a phone number. The search finds it.`}
        error={errors.note?.message}
        {...register('note')}
      />
      <CheckField
        label={t`Active`}
        hint={t`Otherwise it cannot connect.`}
        error={errors.is_active?.message}
        {...register('is_active')}
      />
    </div>
  );
}

function Choices({ choices }: { choices: readonly Choice[] }) {
  return (
    <>
      {choices.map((choice) => (
        <option key={choice.id} value={choice.id} dir="auto">
          {choice.name}
        </option>
      ))}
    </>
  );
}

function passwordHint(keepsSecrets: boolean, subscriber: Subscriber | null): string | undefined {
  if (!keepsSecrets) {
    return t`This server has no key to keep passwords with: set PANEL_ENCRYPTION_KEY in its environment first.`;
  }
  if (subscriber === null) return undefined;
  return subscriber.has_password ? t`Empty: the one that is stored stays.` : t`None is stored yet.`;
}
