import { t } from '@lingui/core/macro';
import {
  changePersonBodySchema,
  createPersonBodySchema,
  personRoleSchema,
  type Person,
} from '@proxpanel/contracts/accounts/people';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { readPerson } from '../../../api/people.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { useMe } from '../../../api/session.ts';
import { userRoleText } from '../../../api/user-role.ts';
import { CheckField, SecretField, SelectField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { unlessEmpty } from '../../../api/typed-fields.ts';

const newSchema = createPersonBodySchema.extend({ is_active: z.boolean(), resets_factor: z.boolean() });
/** For an existing person: the name cannot change, and an empty password field keeps the old password. */
const changedSchema = z.object({
  username: z.string(),
  role: personRoleSchema,
  password: unlessEmpty(changePersonBodySchema.shape.password.unwrap()),
  is_active: z.boolean(),
  resets_factor: z.boolean(),
  own_password: changePersonBodySchema.shape.own_password,
});
type PersonValues = z.input<typeof newSchema>;
type PersonOutput = z.output<typeof changedSchema>;

function valuesOf(person: Person | null): PersonValues {
  return {
    username: person?.username ?? '',
    role: personRoleSchema.safeParse(person?.role).data ?? 'viewer',
    password: '',
    is_active: person?.is_active ?? true,
    resets_factor: false,
    own_password: '',
  };
}

function said(values: PersonValues): [string, string][] {
  return [
    [t`Role`, userRoleText(values.role)],
    [t`Password`, values.password === '' ? t`as it is` : t`a new one`],
    [t`May sign in`, values.is_active ? t`yes` : t`no`],
  ];
}

interface PersonDialogProps {
  person: Person | null;
  /** The members that do not know the role staff. */
  olderMembers: readonly string[];
  onSaved: (saved: Person) => void;
  onClose: () => void;
}

/** Adds a person, or changes the role, the password, the second factor and the right to sign in. */
export function PersonDialog({ person, olderMembers, onSaved, onClose }: PersonDialogProps) {
  const isOwn = useMe().data?.user.username === person?.username;
  const rowForm = useRowForm({
    row: person,
    isAccount: true,
    schema: (person === null ? newSchema : changedSchema) as z.ZodType<PersonOutput, PersonValues>,
    valuesOf,
    said,
    add: ({ username, role, password = '', own_password }) =>
      call('createPerson', { body: { username, role, password, own_password } }),
    change: (row, { role, password, is_active, resets_factor: resets, own_password = '' }) =>
      call('changePerson', {
        params: { name: row.username },
        body: { role, password, is_active, has_second_factor: resets === true ? false : undefined, own_password },
      }),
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
  const [older] = olderMembers;
  return (
    <FormDialog
      title={isNew ? t`Add a person` : t`Edit ${{ name: person.username }}`}
      description={isNew ? t`This person can sign in at once.` : t`Each change ends all sessions of this person.`}
      action={isNew ? t`Add a person` : t`Save`}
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
      <SelectField
        label={t`Role`}
        hint={older === undefined ? undefined : t`The role staff is offered once ${{ name: older }} is updated.`}
        error={errors.role?.message}
        {...register('role')}
      >
        <option value="viewer">{t`${{ role: userRoleText('viewer') }}: can look, but changes nothing`}</option>
        {older === undefined || person?.role === 'staff' ? (
          <option value="staff">{t`${{ role: userRoleText('staff') }}: single subscribers and invoices`}</option>
        ) : null}
        <option value="admin">{t`${{ role: userRoleText('admin') }}: may do everything`}</option>
      </SelectField>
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
      {person?.has_second_factor === true && !isOwn ? (
        <CheckField
          label={t`Reset the second factor`}
          hint={t`For a lost phone. The password alone is then enough to sign in.`}
          {...register('resets_factor')}
        />
      ) : null}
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
