import { t } from '@lingui/core/macro';
import type { SignInOutlook, SignInSpeed } from '@proxpanel/contracts/panel/sign-in-outlook';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { speedText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Sign } from '../../../ui/sign.tsx';
import { noServiceText, slowText } from './sign-in-words.ts';

const refusalTexts = (): Record<SignInOutlook['refusals'][number], string> => ({
  inactive: t`The account is inactive: edit it to make it active.`,
  expired: t`The account has expired: renew it.`,
  no_password: t`No password is stored: edit the account to set one.`,
  unreadable_password: t`This server cannot read the password, because it lacks the PANEL_ENCRYPTION_KEY with which it was stored.`,
});

function acceptedText(speed: SignInSpeed | null): string {
  if (speed?.download_kbps == null || speed.upload_kbps === null)
    return t`With the right name and password, a sign-in would be accepted now.`;
  const [download, upload] = [speedText(speed.download_kbps), speedText(speed.upload_kbps)];
  return t`With the right name and password, a sign-in would be accepted now, at ${download} down and ${upload} up.`;
}

function reasonText(speed: SignInSpeed, subscriber: Subscriber): string | null {
  if (speed.reason === 'no_service') return noServiceText(subscriber.expires_at !== null);
  if (speed.reason === 'service') return t`That is the speed of its service.`;
  if (speed.reason !== 'rule') return slowText(speed);
  return speed.rule_name === null
    ? t`Its service has another speed at this time of day.`
    : t`That is the speed of the bandwidth rule “${{ name: speed.rule_name }}”.`;
}

/** Says whether RADIUS would accept the subscriber now, at which speed, and why. */
export function SignInLine({ subscriber, isOnline }: { subscriber: Subscriber; isOnline: boolean }) {
  const outlook = useApiQuery('signInOutlook', { params: { id: subscriber.id } });
  if (outlook.data === undefined || outlook.isError) return <NotLoaded {...notLoaded(outlook)} />;
  const { refusals, speed, is_at_session_limit: isAtLimit } = outlook.data;
  const isRefused = refusals.length > 0;
  const isUsual = speed === null || speed.reason === 'service' || speed.reason === 'rule';
  const reasons = isRefused
    ? refusals.map((refusal) => refusalTexts()[refusal])
    : [
        speed === null ? null : reasonText(speed, subscriber),
        isAtLimit ? t`As many sessions are open as the service allows, so their router refuses another one.` : null,
      ];
  return (
    <p className="flex gap-2 wrap-anywhere">
      {isRefused || !isUsual ? (
        <Sign state={isRefused ? 'bad' : 'warn'} word={t`not ok`} />
      ) : (
        <Sign state="good" word={t`ok`} />
      )}
      <span>
        <strong className="font-medium">{isRefused ? t`A sign-in would be refused now.` : acceptedText(speed)}</strong>{' '}
        {reasons.filter((reason) => reason !== null).join(' ')}
        {isRefused || isOnline ? null : (
          <span className="block text-sm text-muted">
            {t`If the modem cannot connect, look under “Refused sign-ins”, and check the letter case of its user name.`}
          </span>
        )}
      </span>
    </p>
  );
}
