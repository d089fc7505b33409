import { t } from '@lingui/core/macro';
import { changePersonBodySchema, createPersonBodySchema, type Person } from '@proxpanel/contracts/accounts/people';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { readPerson } from '../../../api/people.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { userRoleText } from '../../../api/user-role.ts';
import { CheckField, SecretField, SelectField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { unlessEmpty } from '../../../api/typed-fields.ts';

const newSchema = createPersonBodySchema.extend({ is_active: z.boolean() });
/** For an existing person: name and role cannot change, and an empty password field keeps the old password. */
const changedSchema = z.object({
  username: z.string(),
  role: z.enum(['admin', 'viewer']),
  password: unlessEmpty(changePersonBodySchema.shape.password.unwrap()),
  is_active: z.boolean(),
  own_password: changePersonBodySchema.shape.own_password,
});
type PersonValues = z.input<typeof newSchema>;
type PersonOutput = z.output<typeof changedSchema>;

function valuesOf(person: Person | null): PersonValues {
  return {
    username: person?.username ?? '',
    role: person?.role === 'admin' ? 'admin' : 'viewer',
    password: '',
    is_active: person?.is_active ?? true,
    own_password: '',
  };
}

function said(values: PersonValues): [string, string][] {
  return [
    [t`Password`, values.password === '' ? t`as it is` : t`a new one`],
    [t`May sign in`, values.is_active ? t`yes` : t`no`],
  ];
}

interface PersonDialogProps {
  person: Person | null;
  onSaved: (saved: Person) => void;
  onClose: () => void;
}

/** Adds an admin or a viewer, or changes the password and the right to sign in. */
export function PersonDialog({ person, onSaved, onClose }: PersonDialogProps) {
  const rowForm = useRowForm({
    row: person,
    isAccount: true,
    schema: (person === null ? newSchema : changedSchema) as z.ZodType<PersonOutput, PersonValues>,
    valuesOf,
    said,
    add: ({ username, role, password = '', own_password }) =>
      call('createPerson', { body: { username, role, password, own_password } }),
    change: (row, { password, is_active, own_password = '' }) =>
      call('changePerson', { params: { name: row.username }, body: { password, is_active, own_password } }),
    readNewer: readPerson,
    onSaved: (saved) => {
      toast.success(person === null ? t`Added ${{ name: saved.username }}.` : t`Saved ${{ name: saved.username }}.`);
      onSaved(saved);
      onClose();
    },
  });
  const { register, formState } = rowForm.form;
  const { errors } = formState;
  const isNew = person === null;
  return (
    <FormDialog
      title={isNew ? t`Add a person` : t`Edit ${{ name: person.username }}`}
      description={isNew ? t`This person can sign in at once.` : t`Each change ends all sessions of this person.`}
      action={isNew ? t`Add a person` : t`Save`}
      {...rowForm.dialog}
      onClose={onClose}
    >
      {isNew ? (
        <>
          <TextField
            label={t`User name`}
            autoCapitalize="none"
            error={errors.username?.message}
            {...register('username')}
          />
          <SelectField label={t`Role`} error={errors.role?.message} {...register('role')}>
            <option value="viewer">{t`${{ role: userRoleText('viewer') }}: can look, but changes nothing`}</option>
            <option value="admin">{t`${{ role: userRoleText('admin') }}: may do everything`}</option>
          </SelectField>
        </>
      ) : null}
      <SecretField
        label={isNew ? t`Password` : t`New password`}
        autoComplete="new-password"
        hint={isNew ? t`At least 8 characters.` : t`Empty: the old one stays.`}
        error={errors.password?.message}
        {...register('password')}
      />
      {isNew ? null : (
        <CheckField label={t`May sign in`} error={errors.is_active?.message} {...register('is_active')} />
      )}
      <SecretField
        label={t`Your own password`}
        autoComplete="current-password"
        hint={t`An open browser must not be enough for this.`}
        error={errors.own_password?.message}
        {...register('own_password')}
      />
    </FormDialog>
  );
}
