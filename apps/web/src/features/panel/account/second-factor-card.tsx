import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useMe } from '../../../api/session.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Card } from '../../../ui/card.tsx';
import { countText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { RecoveryCodesDialog } from './recovery-codes-dialog.tsx';
import { TurnOffDialog } from './turn-off-dialog.tsx';
import { TurnOnDialog } from './turn-on-dialog.tsx';

type OpenDialog = { kind: 'on' } | { kind: 'off' } | { kind: 'codes'; codes: readonly string[] };

/** Says whether the sign-in also needs a code of an app. The person turns this on and off here. */
export function SecondFactorCard({ username }: { username: string }) {
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  const factor = useApiQuery('readSecondFactor');
  const keepsSecrets = useMe().data?.keeps_secrets ?? true;
  const { ownReasons } = useWrites();
  const close = (): void => {
    setDialog(null);
  };
  if (factor.data === undefined) {
    return (
      <Card title={t`Second factor`}>
        <NotLoaded {...notLoaded(factor)} />
      </Card>
    );
  }
  const { is_on: isOn, recovery_codes_left: left } = factor.data;
  const withoutKey =
    isOn || keepsSecrets ? [] : [t`This server has no PANEL_ENCRYPTION_KEY to encrypt the secret with.`];
  return (
    <Card title={t`Second factor`} beside={<Badge tone={isOn ? 'good' : 'neutral'}>{isOn ? t`on` : t`off`}</Badge>}>
      <p className="mb-3 max-w-prose text-muted">
        {isOn
          ? t`You also need a code of your app to sign in. Recovery codes that are left: ${{ count: countText(left) }}.`
          : t`With a second factor, a stolen password is not enough to sign in. You need an authenticator app on your phone.`}
      </p>
      <WriteButton
        reasons={[...ownReasons, ...withoutKey]}
        onClick={() => {
          setDialog({ kind: isOn ? 'off' : 'on' });
        }}
      >
        {isOn ? t`Turn off…` : t`Turn on…`}
      </WriteButton>
      {dialog?.kind === 'on' ? (
        <TurnOnDialog
          username={username}
          onClose={close}
          onDone={(codes) => {
            setDialog({ kind: 'codes', codes });
          }}
        />
      ) : null}
      {dialog?.kind === 'off' ? <TurnOffDialog onClose={close} /> : null}
      {dialog?.kind === 'codes' ? <RecoveryCodesDialog codes={dialog.codes} onClose={close} /> : null}
    </Card>
  );
}
