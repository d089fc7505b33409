import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { useNotificationChoices } from '../../../stores/notifications.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge } from '../../../ui/badge.tsx';
import { mayNotify, showNotification, whyNoNotifications } from '../../../ui/browser-notification.ts';
import { Button } from '../../../ui/button.tsx';
import { playTones } from '../../../ui/play-tones.ts';
import { WriteButton } from '../../../ui/write-button.tsx';

const reasons = (): Record<NonNullable<ReturnType<typeof whyNoNotifications>>, string> => ({
  insecure: t`Needs https or localhost.`,
  unsupported: t`This browser has no notifications.`,
  refused: t`Blocked in the browser’s settings.`,
});

/**
 * Lets an admin choose how this browser tells them that somebody has to act. The browser asks for permission only after a
 * click.
 */
export function BrowserRows() {
  const { isOn, hasSound, choose } = useNotificationChoices();
  return (
    <>
      <Notifications
        isOn={isOn}
        onChange={(next) => {
          choose({ isOn: next });
        }}
      />
      <ActRow
        title={t`Sound in this browser`}
        help={t`Three short tones at the same moments.`}
        act={
          <Button
            compact
            onClick={() => {
              // The person hears at once what the sound is like, and whether the browser plays it.
              if (!hasSound) playTones();
              choose({ hasSound: !hasSound });
            }}
          >
            {hasSound ? t`Switch off` : t`Switch on`}
          </Button>
        }
      >
        <OnOrOff isOn={hasSound} />
      </ActRow>
    </>
  );
}

function OnOrOff({ isOn }: { isOn: boolean }) {
  return isOn ? <Badge tone="good">{t`on`}</Badge> : <Badge>{t`off`}</Badge>;
}

function Notifications({ isOn, onChange }: { isOn: boolean; onChange: (isOn: boolean) => void }) {
  const [outcome, setOutcome] = useState<'refused' | 'silent' | 'shown' | null>(null);
  // The person may have just refused. So read this each time.
  const why = whyNoNotifications();
  const switchOn = async (): Promise<void> => {
    if ((await Notification.requestPermission()) !== 'granted') {
      setOutcome('refused');
      return;
    }
    const isShown = showNotification({
      title: t`Notifications are on`,
      body: t`This is how you are told when somebody has to act.`,
      tag: 'proxpanel',
      onClick: () => undefined,
    });
    setOutcome(isShown ? 'shown' : 'silent');
    onChange(isShown);
  };
  return (
    <ActRow
      title={t`Alerts in this browser`}
      help={t`Shown when you need to act, or after a failover. Keep a tab open for each server: one that is down cannot notify you.`}
      act={
        isOn && mayNotify() ? (
          <Button
            compact
            onClick={() => {
              onChange(false);
            }}
          >
            {t`Switch off`}
          </Button>
        ) : (
          <WriteButton compact reasons={why === null ? [] : [reasons()[why]]} onClick={() => void switchOn()}>
            {t`Switch on`}
          </WriteButton>
        )
      }
    >
      <OnOrOff isOn={isOn && mayNotify()} /> {why === null ? null : <span aria-hidden="true">{reasons()[why]}</span>}
      {outcome === 'silent' ? (
        <p className="text-warn">{t`This browser has permission, but shows no notification.`}</p>
      ) : null}
    </ActRow>
  );
}
