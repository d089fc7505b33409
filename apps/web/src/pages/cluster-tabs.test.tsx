import { screen, within } from '@testing-library/react';
import { http } from 'msw';
import { expect, test } from 'vitest';
import { openPanel, refusal, server, serveInTests, shownAddress, statusIs } from '../testing/panel.tsx';
import { mainStatus, standaloneStatus } from '../testing/status-fixtures.ts';

serveInTests();

const TAB = '/settings/cluster';

test.each([
  ['', 'Overview'],
  ['/hold', 'Overview'],
  ['/settings?to=sync', 'Overview'],
  ['/remove/2', 'Overview'],
  ['/configure/hold', 'Settings'],
])('"%s" marks %s among three tabs', async (path, name) => {
  statusIs(() => mainStatus());
  openPanel(`${TAB}${path}`);
  const tabs = within(await screen.findByLabelText('Cluster', { selector: 'nav' }));
  const names = tabs.getAllByRole('link', { hidden: true }).map(({ textContent }) => textContent);
  expect(names).toEqual(['Overview', 'History', 'Settings']);
  expect(tabs.getByRole('link', { hidden: true, current: 'page' }).textContent).toBe(name);
});

test('a server that was never in a cluster reaches its notifications', async () => {
  statusIs(() => standaloneStatus());
  const user = openPanel(TAB);
  const tabs = within(await screen.findByRole('navigation', { name: 'Cluster' }));
  await user.click(tabs.getByRole('link', { name: 'Settings' }));
  expect(await screen.findByRole('button', { name: 'Add channel' })).toBeTruthy();
});

test.each([
  ['protection#automatic-failover', 'Automatic failover'],
  ['protection#isolation', 'Isolation checks'],
  ['protection#durability', 'Commits wait for'],
  ['protection#arbiter', 'Arbiter'],
  ['protection#rehearsals', 'Last rehearsal'],
  ['protection#not-replicated', 'Not replicated'],
  ['protection#reports', 'Long reports on a secondary'],
  ['notifications', 'Notifications'],
  ['configure#forwarding', 'Write forwarding'],
  ['configure#placement', 'Servers'],
  ['configure#tls', 'TLS between the servers'],
])('the old address %s lands on "%s"', async (path, name) => {
  statusIs(() => mainStatus({ isolation: [1, 2].map((id) => ({ node_id: id, is_current: true, checks: null })) }));
  openPanel(`${TAB}/${path}`);
  const title = await screen.findByRole('heading', { name });
  await expect.poll(() => document.activeElement?.getAttribute('aria-labelledby')).toBe(title.id);
  expect(title.closest('details:not([open])')).toBeNull();
  expect(shownAddress()).toBe(`${TAB}/configure`);
});

test.each([
  ['rehearse', /Rehears/],
  ['hold', /Pause automatic failover/],
  ['allow-async', /Allow async/],
  ['settings?to=sync', /Switch to sync/],
  ['witnesses', /Choose witnesses/],
])('the old address protection/%s opens its dialog', async (path, name) => {
  statusIs(() => mainStatus());
  openPanel(`${TAB}/protection/${path}`);
  await screen.findByRole('dialog', { name });
  expect(shownAddress()).toBe(`${TAB}/configure/${path}`);
});

test('closing a dialog does not jump back to the anchor', async () => {
  statusIs(() => mainStatus());
  const user = openPanel(`${TAB}/configure#timers`);
  const button = await screen.findByRole('button', { name: 'Pause failover…' });
  await user.click(button);
  await user.click(await screen.findByRole('button', { name: 'Cancel' }));
  await expect.poll(() => document.activeElement).toBe(button);
});

test('the sign-in keeps the anchor of a link', async () => {
  server.use(http.all('/api/auth/*', () => refusal(401, 'NOT_SIGNED_IN', 'Sign in.')));
  openPanel(`${TAB}/configure#tls`);
  await screen.findByRole('button', { name: 'Sign in' });
  expect(decodeURIComponent(shownAddress())).toBe(`/sign-in?from=${TAB}/configure#tls`);
});
