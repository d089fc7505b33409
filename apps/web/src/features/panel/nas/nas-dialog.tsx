import { t } from '@lingui/core/macro';
import { COA_DEFAULTS, createNasBodySchema, nasSchema, nasTypeSchema, type Nas } from '@proxpanel/contracts/panel/nas';
import { useState } from 'react';
import { useWatch, type UseFormReturn } from 'react-hook-form';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { readNas } from '../../../api/nas.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { useMe } from '../../../api/session.ts';
import { CheckField, SecretField, SelectField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { optionalAmount, typedAmount, unlessEmpty } from '../../../api/typed-fields.ts';
import { AcceptLine } from './accept-line.tsx';
import { nasTypeWords, speedCaveat } from '../../nas-type-words.ts';
import { normalizeAddress } from '@proxpanel/contracts/values/address';

const wire = nasSchema.shape;
const portFault = (): string => t`Type a port from 1 to 65535.`;
const shared = {
  name: wire.name,
  address: z.string().overwrite(normalizeAddress).pipe(wire.address),
  type: wire.type,
  ports: optionalAmount(0, () => t`Type a whole number, or nothing.`).pipe(wire.ports),
  coa_enabled: z.boolean(),
  coa_address: z
    .string()
    .transform((text) => (text.trim() === '' ? null : text))
    .refine((address) => createNasBodySchema.shape.coa_address.safeParse(address).success, {
      error: () => t`Type one IP address, or nothing.`,
    }),
  coa_port: typedAmount(0, portFault).refine((port) => wire.coa_port.safeParse(port).success, { error: portFault }),
};
const secretSchema = createNasBodySchema.shape.secret;
/** A new router needs a secret. For an existing router, an empty field keeps the old secret. */
const newNasSchema = z.object({ ...shared, secret: secretSchema });
const changedNasSchema = z.object({ ...shared, secret: unlessEmpty(secretSchema) });
type NasValues = z.input<typeof newNasSchema>;
type NasOutput = z.output<typeof changedNasSchema>;
type NasForm = UseFormReturn<NasValues, unknown, NasOutput>;

function valuesOf(nas: Nas | null): NasValues {
  const coa = nas ?? { ...COA_DEFAULTS, coa_enabled: true };
  return {
    name: nas?.name ?? '',
    address: nas?.address ?? '',
    type: nas?.type ?? 'mikrotik',
    ports: nas?.ports == null ? '' : String(nas.ports),
    secret: '',
    coa_enabled: coa.coa_enabled,
    coa_address: coa.coa_address ?? '',
    coa_port: String(coa.coa_port),
  };
}

function said(values: NasValues): [string, string][] {
  return [
    [t`Name`, values.name],
    [t`Address`, values.address],
    [t`Type`, nasTypeWords()[values.type]],
    [t`Ports`, values.ports],
    [t`Secret`, values.secret === '' ? t`as it is` : t`a new one`],
    [t`Disconnect and CoA`, values.coa_enabled ? t`on` : t`off`],
    [t`CoA address`, values.coa_address],
    [t`CoA port`, values.coa_port],
  ];
}

/** Adds or changes a router. */
export function NasDialog({ nas, onClose }: { nas: Nas | null; onClose: () => void }) {
  const keepsSecrets = useMe().data?.keeps_secrets ?? true;
  const rowForm = useRowForm({
    row: nas,
    schema: (nas === null ? newNasSchema : changedNasSchema) as z.ZodType<NasOutput, NasValues>,
    valuesOf,
    said,
    add: ({ secret = '', ...body }) => call('createNas', { body: { ...body, secret } }),
    change: (row, body) =>
      call('changeNas', { params: { id: row.id }, body: { ...body, row_version: row.row_version } }),
    readNewer: readNas,
    onSaved: (saved) => {
      toast.success(nas === null ? t`Added ${{ name: saved.name }}.` : t`Saved ${{ name: saved.name }}.`);
      onClose();
    },
  });
  const { register, formState, getValues, setValue } = rowForm.form;
  const { errors } = formState;
  const isNew = rowForm.row === null;
  const [isCoaChosen, setIsCoaChosen] = useState(!isNew);
  // The recipe prepares only a MikroTik router for these requests.
  const followType = (): void => {
    if (!isCoaChosen) setValue('coa_enabled', getValues('type') === 'mikrotik');
  };
  return (
    <FormDialog
      title={isNew ? t`Add a router` : t`Edit ${{ name: rowForm.row?.name ?? '' }}`}
      description={t`A NAS: it asks RADIUS about subscribers, and proves itself with the secret.`}
      action={isNew ? t`Add router` : t`Save`}
      {...rowForm.dialog}
      onClose={onClose}
    >
      <TextField label={t`Name`} error={errors.name?.message} {...register('name')} />
      <TextField
        label={t`Address`}
        hint={t`As RADIUS sees the router: an IP address, or a network such as 10.0.0.0/24.`}
        error={errors.address?.message}
        {...register('address')}
      />
      <div className="grid items-start gap-4 sm:grid-cols-2">
        <TypeField form={rowForm.form} onChoose={followType} />
        <TextField
          label={t`Ports`}
          inputMode="numeric"
          hint={t`May be empty.`}
          error={errors.ports?.message}
          {...register('ports')}
        />
      </div>
      <SecretField
        label={t`Secret`}
        autoComplete="new-password"
        disabled={!keepsSecrets}
        hint={secretHint(keepsSecrets, isNew)}
        error={errors.secret?.message}
        {...register('secret')}
      />
      <CoaFields
        form={rowForm.form}
        onSwitch={() => {
          setIsCoaChosen(true);
        }}
      />
    </FormDialog>
  );
}

function TypeField({ form, onChoose }: { form: NasForm; onChoose: () => void }) {
  const { register, control, formState } = form;
  const hint = useWatch({ control, name: 'type' }) === 'mikrotik' ? undefined : speedCaveat();
  return (
    <SelectField
      label={t`Type`}
      hint={hint}
      error={formState.errors.type?.message}
      {...register('type', { onChange: onChoose })}
    >
      {nasTypeSchema.options.map((type) => (
        <option key={type} value={type}>
          {nasTypeWords()[type]}
        </option>
      ))}
    </SelectField>
  );
}

function CoaFields({ form, onSwitch }: { form: NasForm; onSwitch: () => void }) {
  const { register, control, formState } = form;
  const [isOn, type, address, typedPort] = useWatch({
    control,
    name: ['coa_enabled', 'type', 'coa_address', 'coa_port'],
  });
  const port = shared.coa_port.safeParse(typedPort).data;
  return (
    <div className="flex flex-col gap-4 border-t border-line pt-4">
      <CheckField
        label={t`Disconnect and CoA`}
        hint={t`Ends the sessions of disabled subscribers, and changes speeds at once. Otherwise changes apply from the next connection.`}
        error={formState.errors.coa_enabled?.message}
        {...register('coa_enabled', { onChange: onSwitch })}
      />
      <div className="grid items-start gap-4 sm:grid-cols-2">
        <TextField
          label={t`CoA address`}
          dir="ltr"
          hint={t`For NAT. Empty: the address from which accounting comes.`}
          error={formState.errors.coa_address?.message}
          {...register('coa_address')}
        />
        <TextField
          label={t`CoA port`}
          inputMode="numeric"
          error={formState.errors.coa_port?.message}
          {...register('coa_port')}
        />
      </div>
      {isOn && port !== undefined ? (
        <AcceptLine router={{ type, coa_address: address.trim() === '' ? null : address, coa_port: port }} />
      ) : null}
    </div>
  );
}

function secretHint(keepsSecrets: boolean, isNew: boolean): string {
  if (!keepsSecrets) {
    return t`This server has no key to keep secrets with: set PANEL_ENCRYPTION_KEY in its environment first.`;
  }
  return isNew
    ? t`At least 8 characters; the router must have the same.`
    : t`It is never shown. Empty: it stays as it is.`;
}
