import { t } from '@lingui/core/macro';
import { loginBodySchema } from '@proxpanel/contracts/accounts/auth';
import { useState } from 'react';
import { useForm } from 'react-hook-form';
import { isFactorNeeded, originalOf, sentenceOf } from '../../../api/errors.ts';
import { inputResolver } from '../../../api/input-faults.ts';
import { useSignIn } from '../../../api/session.ts';
import { resetClusterPage } from '../../../stores/cluster-page.ts';
import { Failure } from '../../../ui/banner.tsx';
import { Button } from '../../../ui/button.tsx';
import { SecretField, TextField } from '../../../ui/field.tsx';

/**
 * Asks for user name and password. After the sign-in, the page around the form decides what is shown next.
 *
 * @param username the person whose session has ended. Then only the password is missing.
 */
export function SignInForm({ username = '' }: { username?: string }) {
  const signIn = useSignIn(resetClusterPage);
  // The server asks for a code only after the right password. From then on, the field stays.
  const [asksForCode, setAsksForCode] = useState(false);
  const isFirstAsk = isFactorNeeded(signIn.error) && signIn.variables?.code === undefined;
  if (isFirstAsk && !asksForCode) setAsksForCode(true);
  const { register, handleSubmit, formState } = useForm({
    resolver: inputResolver(loginBodySchema),
    defaultValues: { username, password: '' },
  });
  return (
    <form
      noValidate
      className="flex flex-col gap-4"
      onSubmit={(event) => {
        void handleSubmit((body) => {
          signIn.mutate(body);
        })(event);
      }}
    >
      <TextField
        label={t`User name`}
        autoComplete="username"
        autoCapitalize="none"
        autoFocus={username === ''}
        error={formState.errors.username?.message}
        {...register('username')}
      />
      <SecretField
        label={t`Password`}
        autoComplete="current-password"
        data-first-focus={username === '' ? undefined : true}
        error={formState.errors.password?.message}
        {...register('password')}
      />
      {asksForCode ? (
        <TextField
          label={t`Code of your app`}
          hint={t`Or a recovery code.`}
          autoComplete="one-time-code"
          autoFocus
          dir="ltr"
          error={formState.errors.code?.message}
          {...register('code')}
        />
      ) : null}
      {signIn.isError && !isFirstAsk ? (
        <Failure sentence={sentenceOf(signIn.error)} original={originalOf(signIn.error)} />
      ) : null}
      <Button type="submit" kind="primary" busy={signIn.isPending}>
        {t`Sign in`}
      </Button>
    </form>
  );
}
