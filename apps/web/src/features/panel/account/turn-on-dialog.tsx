import { t } from '@lingui/core/macro';
import { turnOnSecondFactorBodySchema } from '@proxpanel/contracts/accounts/auth';
import { useState } from 'react';
import { call } from '../../../api/client.ts';
import { useNewRowForm } from '../../../api/row-form.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { CopyButton } from '../../../ui/copy.tsx';
import { SecretField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { appAddress, newAppSecret } from './app-secret.ts';
import { QrCode } from './qr-code.tsx';

interface TurnOnDialogProps {
  username: string;
  onClose: () => void;
  /** Called with the recovery codes, which the server never shows again. */
  onDone: (codes: readonly string[]) => void;
}

/** Shares a new secret with the person's app. A code of the app proves that this has worked. */
export function TurnOnDialog({ username, onClose, onDone }: TurnOnDialogProps) {
  const [secret] = useState(newAppSecret);
  const company = useApiQuery('readPanelSettings').data?.settings.company_name ?? '';
  const rowForm = useNewRowForm({
    schema: turnOnSecondFactorBodySchema,
    empty: { secret, code: '', current_password: '' },
    add: (body) => call('turnOnSecondFactor', { body }),
    isOwnAccount: true,
    onSaved: ({ recovery_codes: codes }) => {
      onDone(codes);
    },
  });
  const { register, formState } = rowForm.form;
  const { errors } = formState;
  return (
    <FormDialog
      title={t`Turn on the second factor`}
      description={t`Scan this with an authenticator app, and type the code that the app shows. All your other sessions end.`}
      action={t`Turn on`}
      {...rowForm.dialog}
      onClose={onClose}
    >
      <div className="flex flex-wrap items-center gap-4">
        <QrCode
          text={appAddress(company === '' ? 'ProxPanel' : company, username, secret)}
          label={t`QR code for the app`}
        />
        <div className="flex max-w-48 flex-col items-start gap-2">
          <p>{t`Or type this into the app:`}</p>
          <code dir="ltr" className="font-mono text-sm">
            {secret.replaceAll(/(.{4})(?!$)/g, '$1 ')}
          </code>
          <CopyButton text={secret} what={t`the secret`} />
        </div>
      </div>
      <TextField
        label={t`Code of the app`}
        autoFocus
        inputMode="numeric"
        autoComplete="one-time-code"
        dir="ltr"
        error={errors.code?.message}
        {...register('code')}
      />
      <SecretField
        label={t`Present password`}
        autoComplete="current-password"
        error={errors.current_password?.message}
        {...register('current_password')}
      />
    </FormDialog>
  );
}
