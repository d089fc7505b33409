import { t } from '@lingui/core/macro';
import {
  changeResellerBodySchema,
  createResellerBodySchema,
  resellerSchema,
  type Reseller,
} from '@proxpanel/contracts/panel/resellers';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { readReseller } from '../../../api/resellers.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { CheckField, SecretField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { unlessEmpty } from '../../../api/typed-fields.ts';

const passwordSchema = createResellerBodySchema.shape.password;
const shared = {
  display_name: createResellerBodySchema.shape.display_name,
  is_active: resellerSchema.shape.is_active,
};
const newSchema = z.object({ ...shared, username: createResellerBodySchema.shape.username, password: passwordSchema });
/** For an existing reseller: the user name cannot change, and an empty password field keeps the old password. */
const changedSchema = z.object({
  ...shared,
  username: z.string(),
  password: unlessEmpty(changeResellerBodySchema.shape.password.unwrap()),
});
type ResellerValues = z.input<typeof newSchema>;
type ResellerOutput = z.output<typeof changedSchema>;

function valuesOf(reseller: Reseller | null): ResellerValues {
  return {
    username: reseller?.username ?? '',
    display_name: reseller?.display_name ?? '',
    password: '',
    is_active: reseller?.is_active ?? true,
  };
}

function said(values: ResellerValues): [string, string][] {
  return [
    [t`Name`, values.display_name],
    [t`Password`, values.password === '' ? t`as it is` : t`a new one`],
    [t`May sign in`, values.is_active ? t`yes` : t`no`],
  ];
}

/** Adds a reseller, or changes a reseller's name, password and right to sign in. */
export function ResellerDialog({ reseller, onClose }: { reseller: Reseller | null; onClose: () => void }) {
  const rowForm = useRowForm({
    row: reseller,
    isAccount: true,
    schema: (reseller === null ? newSchema : changedSchema) as z.ZodType<ResellerOutput, ResellerValues>,
    valuesOf,
    said,
    add: ({ username, display_name, password = '' }) =>
      call('createReseller', { body: { username, display_name, password } }),
    change: (row, { username: _, ...body }) =>
      call('changeReseller', { params: { id: row.id }, body: { ...body, row_version: row.row_version } }),
    readNewer: readReseller,
    onSaved: (saved) => {
      toast.success(reseller === null ? t`Added ${{ name: saved.username }}.` : t`Saved ${{ name: saved.username }}.`);
      onClose();
    },
  });
  const { register, formState } = rowForm.form;
  const { errors } = formState;
  const isNew = rowForm.row === null;
  return (
    <FormDialog
      title={isNew ? t`Add a reseller` : t`Edit ${{ name: rowForm.row?.username ?? '' }}`}
      description={t`Resellers sign in to this panel and see only their own subscribers.`}
      action={isNew ? t`Add reseller` : t`Save`}
      {...rowForm.dialog}
      onClose={onClose}
    >
      {isNew ? (
        <TextField
          label={t`User name`}
          autoCapitalize="none"
          error={errors.username?.message}
          {...register('username')}
        />
      ) : null}
      <TextField label={t`Name`} error={errors.display_name?.message} {...register('display_name')} />
      <SecretField
        label={isNew ? t`Password` : t`New password`}
        autoComplete="new-password"
        hint={isNew ? t`At least 8 characters.` : t`Empty: the old one stays.`}
        error={errors.password?.message}
        {...register('password')}
      />
      {isNew ? null : (
        <CheckField
          label={t`May sign in`}
          hint={t`If not, the reseller’s subscribers stay, and stay connected.`}
          error={errors.is_active?.message}
          {...register('is_active')}
        />
      )}
    </FormDialog>
  );
}
