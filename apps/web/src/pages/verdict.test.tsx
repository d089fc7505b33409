/** The verdict on the page: first on the Cluster tab, and on every page by the chip, the title and the tab's icon. */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { afterEach, expect, test } from 'vitest';
import { failoverReady } from '../testing/change-fixtures.ts';
import { mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { closedWrites, subscriberPage } from '../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, signedInAs, statusIs } from '../testing/panel.tsx';
import { promotion } from '../testing/operation-fixtures.ts';
import { mainStatus, secondaryStatus, standaloneStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

function setVisibility(state: 'visible' | 'hidden'): void {
  Object.defineProperty(document, 'visibilityState', { configurable: true, value: state });
  document.dispatchEvent(new Event('visibilitychange'));
}

const icon = document.createElement('link');
icon.rel = 'icon';
document.head.append(icon);
const shownIcon = (): string => decodeURIComponent(icon.getAttribute('href') ?? '');

afterEach(() => {
  setVisibility('visible');
});

const stateOfCluster = () => screen.findByRole('region', { name: 'State of the cluster' });

/** A secondary whose main has been silent for 41 s, and that takes over in 79 s. */
function losingMain(changes: Partial<ClusterStatus> = {}): ClusterStatus {
  const takesOverAt = new Date(Date.now() + 79_000).toISOString();
  const since = new Date(Date.now() - 41_000).toISOString();
  return secondaryStatus({
    verdict: verdict({
      code: 'main_lost_counting',
      level: 'act_now',
      since,
      params: { takes_over_at: takesOverAt },
      sentence: 'DC1 Primary has been silent for 41 s. DC2 Secondary takes over by itself at 03:14:04.',
      consequence: 'You need not do anything.',
    }),
    nodes: [mainNode({ is_self: false, status: 'offline' }), secondaryNode({ is_self: true })],
    paths: [],
    failover: failoverReady({ armed: true, countdown_ms: 79_000, blockers: [] }),
    ...changes,
  });
}

test('the verdict is the first thing on the Cluster tab: level, sentence, consequence, next act, and what else holds', async () => {
  const also = [verdict({ code: 'redis_down', level: 'at_risk', sentence: 'DC1 Primary’s Redis does not run.' })];
  const params = { node_id: 2 };
  const act = { code: 'look_at_server' } as const;
  const sentence = 'DC2 Secondary receives nothing.';
  statusIs(() => mainStatus({ verdict: verdict({ code: 'no_wal', level: 'at_risk', sentence, params, act, also }) }));
  openPanel('/settings/cluster');
  const state = await stateOfCluster();
  expect(screen.getAllByRole('region')[0]).toBe(state);
  expect(within(state).getByText('At risk')).toBeTruthy();
  expect(within(state).getByRole('heading', { name: sentence })).toBeTruthy();
  expect(within(state).getByText(/^Automatic failover is armed\./)).toBeTruthy();
  const link = within(state).getByRole('link', { name: 'Show the likely causes' });
  expect(link.getAttribute('href')).toBe('/settings/cluster/servers/2');
  expect(within(state).getByRole('list', { name: 'Also' }).textContent).toContain('Redis does not run');
});

test('main is lost: countdown and both acts stand in the verdict, and no old report above them', async () => {
  const report = promotion({ state: 'completed', finished_at: new Date().toISOString(), outcome: 'All went well.' });
  statusIs(() => losingMain({ operation: report }));
  const user = openPanel('/settings/cluster');
  const state = await stateOfCluster();
  expect(within(state).getByText(/^1:1\d$/)).toBeTruthy();
  expect(within(state).getByText('Main lost')).toBeTruthy();
  expect(within(state).queryByText('Act now')).toBeNull();
  expect(within(state).getByText(/^until it takes over, at \d\d:\d\d:\d\d/)).toBeTruthy();
  expect(within(state).getByRole('button', { name: 'Promote to Main' })).toHaveProperty('disabled', false);
  expect(screen.queryByText('All went well.')).toBeNull();
  await user.click(within(state).getByRole('button', { name: 'Pause failover…' }));
  expect(await screen.findByRole('dialog', { name: 'Pause automatic failover' })).toBeTruthy();
});

test('the figures of a silent server are empty', async () => {
  statusIs(() => losingMain());
  openPanel('/settings/cluster');
  const silent = within(await screen.findByRole('article', { name: 'DC1 Primary' }));
  expect(silent.queryAllByRole('meter')).toEqual([]);
  expect(silent.queryByText(/subscribers/)).toBeNull();
  expect(silent.getByText('Unknown: dead, or only cut off')).toBeTruthy();
  expect(within(screen.getByRole('article', { name: 'DC2 Secondary' })).getAllByRole('meter')).toHaveLength(3);
});

test('without news nothing is shown as good, nothing can be changed, and another server is offered', async () => {
  statusIs(() => mainStatus({ poll_after_ms: 500 }));
  openPanel('/settings/cluster');
  const card = await screen.findByRole('article', { name: 'DC2 Secondary' });
  expect(card.closest('[data-stale]')).toBeNull();
  server.use(http.get('/api/cluster/status', () => HttpResponse.error()));
  const state = await stateOfCluster();
  await within(state).findByText('No news');
  expect(within(state).getByRole('heading', { name: /^No news from DC1 Primary for \d+ s\.$/ })).toBeTruthy();
  expect(within(state).queryByText('Protected')).toBeNull();
  expect(card.closest('[data-stale]')).toBeTruthy();
  expect(card.closest('fieldset')).toHaveProperty('disabled', true);
  expect(within(state).getByRole('link', { name: 'Open DC2 Secondary' }).getAttribute('href')).toBe(
    'http://10.0.0.2/settings/cluster',
  );
});

test('the report of a change gives way to what else holds once it is put away', async () => {
  const operation = promotion({ state: 'rolled_back', finished_at: new Date().toISOString(), outcome: 'As before.' });
  const sentence = 'The last switchover was rolled back.';
  const report = verdict({ code: 'change_taken_back', level: 'at_risk', sentence, also: [verdict()] });
  statusIs(() => mainStatus({ operation, verdict: report }));
  const user = openPanel('/settings/cluster');
  const state = await stateOfCluster();
  expect(within(state).getByRole('heading', { name: sentence })).toBeTruthy();
  expect(screen.getByRole('link', { name: /Main · at risk/ })).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Dismiss' }));
  // The label beside every page must not contradict the page.
  expect(await screen.findByRole('link', { name: /Main · protected/ })).toBeTruthy();
  expect(within(state).getByRole('heading', { name: /DC2 Secondary takes over in about 2 min/ })).toBeTruthy();
  expect(within(state).getByText('Protected')).toBeTruthy();
});

function serveSubscribers(): void {
  server.use(
    http.get('/api/subscribers', () => HttpResponse.json(subscriberPage([]))),
    http.get('/api/services', () => HttpResponse.json({ services: [] })),
    http.get('/api/resellers', () => HttpResponse.json({ resellers: [] })),
  );
}

test('every page tells that main is lost: chip, banner, title and icon, and a hidden tab by an instant', async () => {
  statusIs(() => losingMain({ writes: closedWrites }));
  serveSubscribers();
  openPanel('/subscribers');
  const chip = await screen.findByRole('link', { name: /^DC2 Secondary.*Secondary · takes over soon$/ });
  expect(chip.getAttribute('href')).toBe('/settings/cluster');
  // On a phone, the countdown needs the space of the place. Otherwise the name of the panel would break.
  expect(within(chip).getByText('DC2 Secondary').className).toContain('max-md:sr-only');
  const banner = within(await screen.findByRole('region', { name: 'Incident' }));
  expect(banner.getByText('Main lost:')).toBeTruthy();
  expect(screen.queryByRole('region', { name: 'Read-only' })).toBeNull();
  expect(banner.getAllByRole('link').map((link) => link.textContent)).toEqual(['Open Cluster']);
  await waitFor(() => {
    expect(document.title).toMatch(/^\(1:1\d\) Main lost · Subscribers · North Net$/);
  });
  expect(shownIcon()).toContain('#d32f2a');
  setVisibility('hidden');
  await waitFor(() => {
    expect(document.title).toMatch(/^Main lost, takes over \d\d:\d\d:\d\d · Subscribers · North Net$/);
  });
});

test('where all is well the title is the page’s own, and the Cluster tab’s says "Protected"', async () => {
  statusIs(() => mainStatus());
  serveSubscribers();
  const user = openPanel('/subscribers');
  await user.click(await screen.findByRole('link', { name: /^DC1 Primary.*Main · protected$/ }));
  await waitFor(() => {
    expect(document.title).toBe('Protected · DC1 Primary · North Net');
  });
  await user.click(screen.getByRole('link', { name: 'Subscribers' }));
  await waitFor(() => {
    expect(document.title).toBe('Subscribers · North Net');
  });
  expect(shownIcon()).toContain('#12925b');
});

test('a server that is in no cluster looks unalarmed', async () => {
  serveSubscribers();
  statusIs(() => standaloneStatus());
  openPanel('/subscribers');
  await waitFor(() => {
    expect(document.title).toBe('Subscribers · North Net');
  });
  expect(screen.queryByRole('link', { name: /protected/ })).toBeNull();
  expect(shownIcon()).not.toContain('circle');
});

test('a reseller’s page does not ask for the cluster', async () => {
  serveSubscribers();
  let asked = 0;
  server.use(
    signedInAs('reseller'),
    http.get('/api/cluster/status', () => {
      asked += 1;
      return HttpResponse.json(mainStatus());
    }),
  );
  openPanel('/subscribers');
  await screen.findByRole('button', { name: 'Add subscriber' });
  expect(asked).toBe(0);
});
