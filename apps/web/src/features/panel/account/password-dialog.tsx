import { t } from '@lingui/core/macro';
import { changePasswordBodySchema } from '@proxpanel/contracts/accounts/auth';
import { toast } from 'sonner';
import { call } from '../../../api/client.ts';
import { useNewRowForm } from '../../../api/row-form.ts';
import { SecretField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';

/** Asks for the present password, too: an unlocked computer must not be enough to take over an account. */
export function PasswordDialog({ onClose }: { onClose: () => void }) {
  const rowForm = useNewRowForm({
    schema: changePasswordBodySchema,
    empty: { current_password: '', new_password: '' },
    add: (body) => call('changePassword', { body }),
    isOwnAccount: true,
    onSaved: () => {
      toast.success(t`The password is changed. You are signed out everywhere else.`);
      onClose();
    },
  });
  const { register, formState } = rowForm.form;
  return (
    <FormDialog
      title={t`Change password`}
      description={t`All your other sessions end, on all servers.`}
      action={t`Change password`}
      {...rowForm.dialog}
      onClose={onClose}
    >
      <SecretField
        label={t`Present password`}
        autoComplete="current-password"
        error={formState.errors.current_password?.message}
        {...register('current_password')}
      />
      <SecretField
        label={t`New password`}
        autoComplete="new-password"
        hint={t`At least 8 characters.`}
        error={formState.errors.new_password?.message}
        {...register('new_password')}
      />
    </FormDialog>
  );
}
