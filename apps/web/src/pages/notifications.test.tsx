import { cleanup, screen, waitFor } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { useNotificationChoices } from '../stores/notifications.ts';
import { openPanel, serveInTests, settingRow, shownAddress, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

/** The browser's notifications. `answer` is what the person answers when the browser asks. */
class FakeNotification {
  static permission = 'default';
  static answer = 'granted';
  static shown: FakeNotification[] = [];
  static requestPermission(): Promise<string> {
    FakeNotification.permission = FakeNotification.answer;
    return Promise.resolve(FakeNotification.answer);
  }

  onclick: (() => void) | null = null;
  readonly title: string;
  readonly options: { body: string; tag: string; renotify: boolean };

  constructor(title: string, options: FakeNotification['options']) {
    this.title = title;
    this.options = options;
    FakeNotification.shown.push(this);
  }

  close(): void {
    FakeNotification.shown = FakeNotification.shown.filter((each) => each !== this);
  }
}

/** The browser's sound. Each alert opens it once. */
class FakeAudio {
  static opened = 0;
  readonly currentTime = 0;
  readonly destination = {};

  constructor() {
    FakeAudio.opened += 1;
  }

  createGain(): object {
    return { gain: {}, connect: () => undefined };
  }

  createOscillator(): object {
    return { frequency: {}, connect: () => undefined, start: () => undefined, stop: () => undefined };
  }

  close(): void {
    // There is nothing to close.
  }
}

beforeEach(() => {
  FakeAudio.opened = 0;
  Object.assign(FakeNotification, { permission: 'default', answer: 'granted', shown: [] });
  vi.stubGlobal('Notification', FakeNotification);
  vi.stubGlobal('isSecureContext', true);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  window.localStorage.clear();
  window.sessionStorage.clear();
  useNotificationChoices.getState().choose({ isOn: false, hasSound: false });
});

const SETTINGS = '/settings/cluster/configure';
const alertsButton = async (name: string): Promise<HTMLElement> =>
  (await settingRow('Alerts in this browser')).findByRole('button', { name });

test('the browser is asked only after a click, and then tells when somebody has to act', async () => {
  const lost = verdict({
    code: 'main_lost_counting',
    level: 'act_now',
    sentence: 'DC1 is silent.',
    consequence: 'Wait.',
  });
  let status = secondaryStatus({ poll_after_ms: 500 });
  statusIs(() => status);
  const user = openPanel(SETTINGS);
  const button = await alertsButton('Switch on');
  // The part that sends notifications is loaded together with the search.
  await screen.findByRole('button', { name: 'Search' });
  expect(FakeNotification.permission).toBe('default');
  await user.click(button);
  await alertsButton('Switch off');
  expect(FakeNotification.shown.map(({ title }) => title)).toEqual(['Notifications are on']);
  status = { ...status, verdict: lost };
  await waitFor(() => {
    expect(FakeNotification.shown).toHaveLength(2);
  });
  const notification = FakeNotification.shown.at(-1);
  expect(notification).toMatchObject({
    title: 'DC1 is silent.',
    options: { body: 'Wait.', tag: status.cluster?.cluster_id },
  });
  notification?.onclick?.();
  await waitFor(() => {
    expect(shownAddress()).toBe('/settings/cluster');
  });
  expect(FakeNotification.shown).toHaveLength(1);
});

test('if the panel is open in two tabs, one of them tells, and an older notification is announced again', async () => {
  FakeNotification.permission = 'granted';
  vi.stubGlobal('AudioContext', FakeAudio);
  Object.assign(navigator, { userActivation: { hasBeenActive: true } });
  useNotificationChoices.getState().choose({ isOn: true, hasSound: true });
  const calm = secondaryStatus({ poll_after_ms: 500 });
  let status = calm;
  let asked = 0;
  // The server may correct the time at which the state began. Here it is another one in each reply.
  const { replies } = statusIs(() => {
    asked += 1;
    return { ...status, verdict: { ...status.verdict, since: new Date(asked * 1_000).toISOString() } };
  });
  openPanel(SETTINGS);
  openPanel(SETTINGS);
  await waitFor(() => {
    expect(screen.getAllByRole('button', { name: 'Search' })).toHaveLength(2);
  });
  status = { ...status, verdict: verdict({ code: 'main_lost_counting', level: 'act_now' }) };
  await waitFor(() => {
    expect(FakeNotification.shown).toHaveLength(1);
  });
  // Both tabs ask the server every 500 ms. So after these replies, the other tab knows it too.
  const before = replies();
  await waitFor(() => {
    expect(replies()).toBeGreaterThan(before + 4);
  });
  expect(FakeNotification.shown.map(({ options }) => options.renotify)).toEqual([true]);
  expect(FakeAudio.opened).toBe(1);
  const lost = status;
  const atEnd = replies();
  status = calm;
  await waitFor(() => {
    expect(replies()).toBeGreaterThan(atEnd + 4);
  });
  status = lost;
  await waitFor(() => {
    expect(FakeNotification.shown, 'the next emergency, soon afterwards').toHaveLength(2);
  });
});

test('after a reload, what was told is not told again, and the next emergency is', async () => {
  FakeNotification.permission = 'granted';
  useNotificationChoices.getState().choose({ isOn: true });
  const calm = secondaryStatus({ poll_after_ms: 500 });
  const lostSince = (since: string) => ({
    ...calm,
    verdict: verdict({ code: 'main_lost_counting', level: 'act_now', since }),
  });
  let status = calm;
  const { replies } = statusIs(() => status);
  const seen = async (next: typeof status): Promise<void> => {
    status = next;
    const before = replies();
    await waitFor(() => {
      expect(replies()).toBeGreaterThan(before + 2);
    });
  };
  const open = async (): Promise<void> => {
    openPanel(SETTINGS);
    await screen.findByRole('button', { name: 'Search' });
    await seen(status);
  };
  await open();
  await seen(lostSince('2026-11-28T03:14:06Z'));
  expect(FakeNotification.shown).toHaveLength(1);
  cleanup();
  await open();
  await seen(calm);
  await seen(lostSince('2026-11-28T03:20:00Z'));
  expect(FakeNotification.shown, 'the next emergency, soon after the reload').toHaveLength(2);
  cleanup();
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 600_000, shouldAdvanceTime: true });
  await open();
  await seen(calm);
  await seen(lostSince('2026-11-28T03:20:00Z'));
  expect(FakeNotification.shown, 'the same emergency, ten minutes later').toHaveLength(2);
});

test('a person who refuses reads why there are no notifications', async () => {
  FakeNotification.answer = 'denied';
  statusIs(() => mainStatus());
  const user = openPanel(SETTINGS);
  await user.click(await alertsButton('Switch on'));
  const button = await screen.findByRole('button', { description: /^Blocked in the browser’s settings/ });
  expect(button.matches('[aria-disabled=true]')).toBe(true);
});

test('a page that was opened with http says that browsers want https', async () => {
  vi.stubGlobal('isSecureContext', false);
  statusIs(() => mainStatus());
  openPanel(SETTINGS);
  expect(await screen.findByText(/Needs https/, { ignore: '.sr-only' })).toBeTruthy();
});

test('if the browser has taken the permission back, the page does not say that notifications are on', async () => {
  useNotificationChoices.getState().choose({ isOn: true });
  statusIs(() => mainStatus());
  openPanel(SETTINGS);
  expect(await alertsButton('Switch on')).toBeTruthy();
});
