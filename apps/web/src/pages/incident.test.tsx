/** What the pages say around an incident, beside the headline. */
import { defaultPlacement, SCHEDULED_REASON } from '@proxpanel/contracts/cluster/placement';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { failoverReady } from '../testing/change-fixtures.ts';
import { pathEnd } from '../testing/figure-fixtures.ts';
import { agoIso, allowed, mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { switchover } from '../testing/operation-fixtures.ts';
import { closedWrites, dashboard, me } from '../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { tookOver } from '../testing/scenes.ts';
import { mainStatus, secondaryStatus, standaloneStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

const cutOff = verdict({
  code: 'main_alone_cut_off',
  level: 'at_risk',
  rank: 'two_writers',
  sentence: 'DC2 Secondary may take over.',
});

test.each(['/settings/appearance', '/settings/cluster/configure'])(
  'on %s, a banner has the headline of an incident, and leads to the Overview, which does not repeat it',
  async (page) => {
    statusIs(() => mainStatus({ verdict: cutOff }));
    const user = openPanel(page);
    const banner = await screen.findByRole('region', { name: 'Incident' });
    expect(banner.textContent).toBe('At risk: DC2 Secondary may take over. Open Cluster');
    await user.click(within(banner).getByRole('link'));
    await screen.findByRole('region', { name: 'State of the cluster' });
    expect(screen.queryByRole('region', { name: 'Incident' })).toBeNull();
  },
);

test.each([
  ['main_alone_cut_off', 'two_writers', false],
  ['nobody_can_take_over', 'no_spare', false],
  ['failover_unseen', 'paused', true],
] as const)('below %s (%s), the note about a past failover is shown: %s', async (code, rank, isShown) => {
  const note = { ...tookOver().verdict, level: 'protected', rank: 'none' } as const;
  statusIs(() => mainStatus({ verdict: verdict({ code, level: 'at_risk', rank, also: [note] }) }));
  server.use(http.get('/api/dashboard', () => HttpResponse.json(dashboard())));
  const user = openPanel('/settings/cluster');
  await screen.findByRole('region', { name: 'State of the cluster' });
  expect(screen.queryByText(/took over from/) !== null).toBe(isShown);
  expect(screen.getByRole('link', { name: /^Recovery/ })).toBeTruthy();
  await user.click(screen.getByRole('link', { name: 'Dashboard' }));
  await screen.findByRole('link', { name: /^Subscribers\s*12,480/ });
  expect(screen.queryByText(/took over from/) !== null).toBe(isShown);
});

test('a secondary that is behind is no incident', async () => {
  statusIs(() => mainStatus({ verdict: verdict({ code: 'behind', level: 'at_risk', rank: 'no_spare' }) }));
  openPanel('/settings/appearance');
  await screen.findByRole('link', { name: /at risk$/ });
  expect(screen.queryByRole('region', { name: 'Incident' })).toBeNull();
});

test('only the card of a silent server says for how long it has been silent', async () => {
  const [api] = secondaryStatus().paths;
  const ends = { main: pathEnd({ works: null }), secondary: pathEnd({ works: false, heard_at: agoIso(58_000) }) };
  const nodes = [mainNode({ is_self: false, last_seen_at: agoIso(41_000) }), secondaryNode({ is_self: true })];
  statusIs(() => secondaryStatus({ nodes, paths: api === undefined ? [] : [{ ...api, state: 'dead', ...ends }] }));
  openPanel('/settings/cluster');
  await screen.findByText(/^Silent 4\d s$/);
  expect(screen.getByRole('list', { name: /^Paths between/ }).textContent).toMatch(/hears nothing$/);
});

test('when the button that has the focus disappears, the content gets it', async () => {
  const counts = verdict({ code: 'main_lost_counting', level: 'act_now', act: { code: 'pause' } });
  const actions = { ...secondaryStatus().actions, hold: allowed };
  let status = secondaryStatus({ verdict: counts, actions, failover: failoverReady() });
  statusIs(() => status);
  server.use(
    http.post('/api/cluster/hold', () => {
      status = { ...status, verdict: { ...counts, act: null } };
      return HttpResponse.json({ hold: null });
    }),
  );
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('button', { name: 'Pause failover' }));
  await waitFor(() => {
    expect(document.activeElement).toBe(screen.getByRole('main'));
  });
});

test.each([
  ['diverged', true],
  ['online', false],
] as const)('the removal of a server that is %s warns of its rows: %s', async (state, warns) => {
  statusIs(() => mainStatus({ nodes: [mainNode(), secondaryNode({ status: state })] }));
  openPanel('/settings/cluster/remove/2');
  const dialog = await screen.findByRole('dialog');
  expect(dialog.textContent.includes('DC2 Secondary may have rows that main lacks.')).toBe(warns);
});

test('a removed server is not called a secondary', async () => {
  const alone = standaloneStatus();
  statusIs(() => ({ ...alone, server: { ...alone.server, effective_role: 'secondary' } }));
  openPanel('/settings/cluster');
  await screen.findByText('standalone, read-only');
  expect(screen.queryByText('secondary')).toBeNull();
});

test('the Overview announces a scheduled switchover, and does not say that an admin started one', async () => {
  const placement = { ...defaultPlacement, scheduled: { at: agoIso(-3_600_000), node_id: 2, actor: 'karim' } };
  const operation = { ...switchover('grant'), actor: 'amina', reason: SCHEDULED_REASON };
  statusIs(() => mainStatus({ placement: { ...placement, waiting: null }, operation }));
  openPanel('/settings/cluster');
  await screen.findByText(/^karim scheduled a switchover to DC2 Secondary for /);
  expect(screen.getByText(/^Began at .*, as scheduled by amina$/)).toBeTruthy();
});

test.each([
  [1, 'secondary', true],
  [25, 'secondary', false],
  [1, 'main', false],
])('%i hours after its join, a %s shows the note on main’s accounts: %s', async (hours, role, isShown) => {
  statusIs(() => secondaryStatus());
  const since = new Date(Date.now() - hours * 3_600_000).toISOString();
  const joined = {
    ...me('admin'),
    ...(role === 'main' ? {} : { writes: closedWrites }),
    accounts_from_main_since: since,
  };
  server.use(http.get('/api/auth/me', () => HttpResponse.json(joined)));
  openPanel('/settings/appearance');
  await screen.findByRole('button', { name: 'Sign out' });
  expect(screen.queryByText(/uses its accounts and passwords/) !== null).toBe(isShown);
});
