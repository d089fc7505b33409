import { t } from '@lingui/core/macro';
import { turnOffSecondFactorBodySchema } from '@proxpanel/contracts/accounts/auth';
import { toast } from 'sonner';
import { call } from '../../../api/client.ts';
import { useNewRowForm } from '../../../api/row-form.ts';
import { SecretField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';

/** Asks for the password and a code: an open browser must not be enough to remove the second factor. */
export function TurnOffDialog({ onClose }: { onClose: () => void }) {
  const rowForm = useNewRowForm({
    schema: turnOffSecondFactorBodySchema,
    empty: { code: '', current_password: '' },
    add: (body) => call('turnOffSecondFactor', { body }),
    isOwnAccount: true,
    onSaved: () => {
      toast.success(t`The second factor is off.`);
      onClose();
    },
  });
  const { register, formState } = rowForm.form;
  return (
    <FormDialog
      title={t`Turn off the second factor`}
      description={t`After this, your password alone is enough to sign in. The recovery codes are worthless then.`}
      action={t`Turn off`}
      {...rowForm.dialog}
      onClose={onClose}
    >
      <TextField
        label={t`Code of the app, or a recovery code`}
        autoComplete="one-time-code"
        dir="ltr"
        error={formState.errors.code?.message}
        {...register('code')}
      />
      <SecretField
        label={t`Present password`}
        autoComplete="current-password"
        error={formState.errors.current_password?.message}
        {...register('current_password')}
      />
    </FormDialog>
  );
}
