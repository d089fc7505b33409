import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { useNotificationChoices } from '../../../stores/notifications.ts';
import { ActRow, ActRows } from '../../../ui/act-row.tsx';
import { mayNotify, showNotification, whyNoNotifications } from '../../../ui/browser-notification.ts';
import { Button, ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { playTones } from '../../../ui/play-tones.ts';

const reasons = (): Record<NonNullable<ReturnType<typeof whyNoNotifications>>, string> => ({
  insecure: t`Needs https or localhost.`,
  unsupported: t`This browser has no notifications.`,
  refused: t`Blocked in the browser’s settings.`,
});

/**
 * Lets an admin choose how this browser tells them that somebody has to act. The browser asks for permission only after a
 * click.
 */
export function NotificationsCard({ status }: { status: ClusterStatus }) {
  const { isOn, hasSound, choose } = useNotificationChoices();
  if (status.cluster === null) return null;
  return (
    <Card title={t`Notifications`} beside={<span className="text-sm text-muted">{t`in this browser`}</span>}>
      <ActRows>
        <Notifications
          isOn={isOn}
          onChange={(next) => {
            choose({ isOn: next });
          }}
        />
        <ActRow
          title={t`Sound`}
          help={t`Three short tones at the same moments.`}
          act={
            <Button
              onClick={() => {
                // The person hears at once what the sound is like, and whether the browser plays it.
                if (!hasSound) playTones();
                choose({ hasSound: !hasSound });
              }}
            >
              {hasSound ? t`Switch off the sound` : t`Switch on the sound`}
            </Button>
          }
        >
          {hasSound ? t`On` : t`Off`}
        </ActRow>
      </ActRows>
    </Card>
  );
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
      title={t`Notifications`}
      help={t`Shown when you need to act, or after a failover. Keep a tab open for each server: one that is down cannot notify you.`}
      act={
        isOn && mayNotify() ? (
          <Button
            onClick={() => {
              onChange(false);
            }}
          >
            {t`Switch off notifications`}
          </Button>
        ) : (
          <ReasonedButton align="end" reasons={why === null ? [] : [reasons()[why]]} onClick={() => void switchOn()}>
            {t`Switch on notifications`}
          </ReasonedButton>
        )
      }
    >
      <p>{isOn && mayNotify() ? t`On` : t`Off`}</p>
      {outcome === 'silent' ? (
        <p className="text-warn">{t`This browser has permission, but shows no notification.`}</p>
      ) : null}
    </ActRow>
  );
}
