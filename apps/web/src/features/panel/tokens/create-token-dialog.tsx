import { t } from '@lingui/core/macro';
import { createTokenBodySchema, DEFAULT_TOKEN_DAYS, TOKEN_SCOPES } from '@proxpanel/contracts/accounts/api-tokens';
import { useState } from 'react';
import type { z } from 'zod';
import { call } from '../../../api/client.ts';
import { useNewRowForm } from '../../../api/row-form.ts';
import { typedAmount } from '../../../api/typed-fields.ts';
import { Button } from '../../../ui/button.tsx';
import { CopyButton } from '../../../ui/copy.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { CheckField, SecretField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { Unsaved } from '../../../ui/unsaved.tsx';
import { scopeText } from '../../scope-text.ts';

const tokenSchema = createTokenBodySchema.extend({
  expires_in_days: typedAmount(0, () => t`A token lasts from 1 to 1825 whole days.`).pipe(
    createTokenBodySchema.shape.expires_in_days.unwrap(),
  ),
});

const empty: z.input<typeof tokenSchema> = {
  name: '',
  scopes: [],
  expires_in_days: String(DEFAULT_TOKEN_DAYS),
  own_password: '',
};

/** Creates a token, and then shows it once. */
export function CreateTokenDialog({ onClose }: { onClose: () => void }) {
  const [token, setToken] = useState<string | null>(null);
  const { form, dialog } = useNewRowForm({
    empty,
    schema: tokenSchema,
    add: (body) => call('createToken', { body }),
    onSaved: (reply) => {
      setToken(reply.token);
    },
  });
  const { register, formState } = form;
  const { errors } = formState;
  if (token !== null) return <NewToken token={token} onClose={onClose} />;
  return (
    <FormDialog
      title={t`Create token`}
      description={t`It works on every server, as long as you may sign in.`}
      action={t`Create token`}
      {...dialog}
      onClose={onClose}
    >
      <TextField label={t`Name`} error={errors.name?.message} {...register('name')} />
      <fieldset className="space-y-2">
        <legend className="text-sm font-medium">{t`Scopes`}</legend>
        {TOKEN_SCOPES.map((scope) => (
          <CheckField
            key={scope}
            label={scopeText(scope)}
            value={scope}
            error={scope === TOKEN_SCOPES.at(-1) ? errors.scopes?.message : undefined}
            {...register('scopes')}
          />
        ))}
      </fieldset>
      <TextField
        label={t`Valid for (days)`}
        inputMode="numeric"
        error={errors.expires_in_days?.message}
        {...register('expires_in_days')}
      />
      <SecretField
        label={t`Your own password`}
        autoComplete="current-password"
        error={errors.own_password?.message}
        {...register('own_password')}
      />
    </FormDialog>
  );
}

function NewToken({ token, onClose }: { token: string; onClose: () => void }) {
  return (
    <Dialog
      title={t`Save this secret now`}
      description={t`It is shown this once and cannot be read again. Keep it where you keep passwords.`}
      closable={false}
      wide
      onClose={onClose}
      footer={<Button kind="primary" onClick={onClose}>{t`I have saved it`}</Button>}
    >
      <SecretField
        label={t`API token`}
        value={token}
        readOnly
        beside={<CopyButton text={token} what={t`API token`} />}
      />
      <Unsaved isSecret />
    </Dialog>
  );
}
