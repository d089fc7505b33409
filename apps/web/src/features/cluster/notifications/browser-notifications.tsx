import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { useEffect, useRef } from 'react';
import { useNavigate } from 'react-router';
import { usePolledStatus } from '../../../api/cluster-status.ts';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { useNotificationChoices } from '../../../stores/notifications.ts';
import { mayNotify, showNotification } from '../../../ui/browser-notification.ts';
import { useFirstTab } from '../../../ui/first-tab.ts';
import { mayPlayTones, playTones } from '../../../ui/play-tones.ts';
import { notificationOf } from './notification-of.ts';

const verdictAndCluster = ({ verdict, cluster }: ClusterStatus) => ({ verdict, tag: cluster?.cluster_id });

/**
 * Shows a notification and plays a sound when somebody has to act, or when another server has taken over. It does so on
 * every page of the panel, also in a hidden tab. If the panel is open in several tabs, only one of them does it. Both are off
 * until an admin switches them on (see `NotificationsCard`).
 */
export function BrowserNotifications() {
  const { verdict, tag = 'proxpanel' } = usePolledStatus(verdictAndCluster).data ?? {};
  const navigate = useNavigate();
  const last = useRef<Verdict | null>(null);
  const isFirstTab = useFirstTab();
  useEffect(() => {
    if (verdict === undefined) return;
    const notification = notificationOf(last.current, verdict);
    last.current = verdict;
    if (notification === null) return;
    const { isOn, hasSound } = useNotificationChoices.getState();
    // The begin may be unknown. Then this counts as a new event.
    const told = { kind: verdict.level, event: `${verdict.code} ${verdict.since ?? new Date().toISOString()}` };
    if (isOn && mayNotify() && isFirstTab('notification', told)) {
      showNotification({ ...notification, tag, onClick: () => void navigate(CLUSTER_TAB) });
    }
    if (hasSound && mayPlayTones() && isFirstTab('sound', told)) playTones();
  }, [verdict, tag, navigate, isFirstTab]);
  return null;
}
