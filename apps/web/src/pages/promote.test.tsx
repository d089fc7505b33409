import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { openPanel, refusal, server, shownAddress, statusIs, serveInTests } from '../testing/panel.tsx';
import { allowed, refused, secondaryNode } from '../testing/node-fixtures.ts';
import { promotion, switchover } from '../testing/operation-fixtures.ts';
import { tookOver } from '../testing/scenes.ts';
import { mainStatus, secondaryStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

const planned: ClusterStatus['promote'] = {
  ...allowed,
  node_id: 2,
  mode: 'switchover',
  warnings: [],
  confirm_name: null,
  loss_forecast: null,
};

const away = { code: 'arbiter_away', sentence: 'The arbiter does not answer, so nobody can be made main by it.' };
const { id } = promotion();

function promoteReplies(reply: () => Response): unknown[] {
  const bodies: unknown[] = [];
  server.use(
    http.post('/api/cluster/promote', async ({ request }) => {
      bodies.push(await request.json());
      return reply();
    }),
    http.get('/api/cluster/operations/:id', () => HttpResponse.json(promotion())),
  );
  return bodies;
}

const accepted = (): Response => HttpResponse.json({ operation_id: id }, { status: 202 });

async function openDrawer() {
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('button', { name: 'Promote to Main' }));
  const drawer = within(await screen.findByRole('dialog', { name: 'Make DC2 Secondary the main server' }));
  return { user, drawer, promote: () => drawer.getByRole('button', { name: 'Promote to Main' }) };
}

test('a planned change: one click if nothing warns, and then the page of the change', async () => {
  statusIs(() => mainStatus({ promote: planned }));
  const bodies = promoteReplies(accepted);
  const { user, drawer, promote } = await openDrawer();
  expect(drawer.getByText('Planned')).toBeTruthy();
  expect(drawer.getByText(/DC2 Secondary becomes the main server, and DC1 Primary follows it/)).toBeTruthy();
  expect(drawer.getByText(/Nothing is lost; writes pause for a moment/)).toBeTruthy();
  expect(drawer.queryByLabelText(/display name/)).toBeNull();
  expect(drawer.queryByRole('checkbox')).toBeNull();
  // The safe button has the focus: Enter must not change main.
  expect(document.activeElement?.textContent).toBe('Cancel');
  await user.click(promote());
  await screen.findByRole('list', { name: 'Steps of Emergency promotion' });
  expect(shownAddress()).toBe(`/settings/cluster/change/${id}`);
  expect(bodies).toEqual([{ mode: 'switchover', node_id: 2 }]);
});

test('readiness is asked with each poll: what stops the change comes first, with its fix', async () => {
  const silent = { code: 'candidate_silent', sentence: 'Its panel does not answer.', fix: 'Start the panel there.' };
  let isSilent = false;
  const blocked = { ...planned, allowed: false, reasons: [silent] };
  statusIs(() => mainStatus({ poll_after_ms: 500, promote: isSilent ? blocked : planned }));
  const { drawer, promote } = await openDrawer();
  const first = () => within(drawer.getByRole('list', { name: 'Readiness' })).getAllByRole('listitem')[0]?.textContent;
  expect(first()).toBe('ok: Main is heard');
  isSilent = true;
  await drawer.findByText('Start the panel there.');
  expect(first()).toBe('stops it: Its panel does not answer.Start the panel there.');
  expect(promote()).toHaveProperty('disabled', true);
});

test('an emergency without warnings needs one click, and says what is lost', async () => {
  statusIs(() => secondaryStatus());
  const bodies = promoteReplies(accepted);
  const { user, drawer, promote } = await openDrawer();
  const loss = within(drawer.getByRole('region', { name: 'Loss forecast' }));
  expect(loss.getByText('0 B')).toBeTruthy();
  const lines = within(drawer.getByRole('list', { name: 'Readiness' })).getAllByRole('listitem');
  // Main is silent. So nothing is shown as good that only main could tell.
  expect(lines.map((line) => line.textContent)).toEqual(['ok: Database in recovery', 'ok: Both run the same version']);
  expect(loss.getByText(/^This server has everything that main had written up to .*\d\d:\d\d:\d\d\.$/)).toBeTruthy();
  await user.type(drawer.getByLabelText('Reason (optional)'), 'no power');
  await user.click(promote());
  await screen.findByRole('list', { name: 'Steps of Emergency promotion' });
  expect(bodies).toEqual([{ mode: 'emergency', node_id: 2, reason: 'no power' }]);
});

test('each warning has its tick, and the name is typed only if the server wants it', async () => {
  const base = secondaryStatus();
  const warnings = [
    { code: 'main_answers', sentence: 'Main answered 4 s ago.' },
    { code: 'loss_expected', sentence: '184 kB are missing here.' },
  ];
  statusIs(() => secondaryStatus({ promote: { ...base.promote, confirm_name: 'DC2 Secondary', warnings } }));
  const reasons = [{ code: 'LAG', sentence: 'The lag is over the limit.' }];
  const bodies = promoteReplies(() => refusal(409, 'BLOCKED', 'This cannot be done now.', { reasons }));
  const { user, drawer, promote } = await openDrawer();
  expect(drawer.getByText('Main answered 4 s ago.')).toBeTruthy();
  await user.type(drawer.getByLabelText(/Type the display name/), 'DC2 Secondary');
  await user.click(drawer.getByRole('checkbox', { name: 'I accept this loss.' }));
  expect(promote()).toHaveProperty('disabled', true);
  await user.click(
    drawer.getByRole('checkbox', {
      name: 'I have made sure that DC1 Primary is off, or that no router and no person can reach it.',
    }),
  );
  await user.click(promote());
  expect(await drawer.findByText('The lag is over the limit.')).toBeTruthy();
  expect(bodies).toEqual([{ mode: 'emergency', node_id: 2, confirm: 'DC2 Secondary' }]);
});

test('a silent main may only be cut off: its name is typed, and the drawer shows how to check that it is off', async () => {
  const base = secondaryStatus();
  const warnings = [{ code: 'main_silent', sentence: 'Main does not answer.' }];
  statusIs(() => secondaryStatus({ promote: { ...base.promote, confirm_name: 'DC1 Primary', warnings } }));
  const bodies = promoteReplies(accepted);
  const { user, drawer, promote } = await openDrawer();
  expect(within(drawer.getByRole('list', { name: 'How to check' })).getAllByRole('listitem')).toHaveLength(3);
  const name = drawer.getByLabelText('Type the display name “DC1 Primary” to confirm');
  await user.type(name, 'DC2 Secondary');
  await user.click(
    drawer.getByRole('checkbox', {
      name: 'I have made sure that DC1 Primary is off, or that no router and no person can reach it.',
    }),
  );
  expect(promote()).toHaveProperty('disabled', true);
  await user.clear(name);
  await user.type(name, 'DC1 Primary');
  await user.click(promote());
  await screen.findByRole('list', { name: 'Steps of Emergency promotion' });
  expect(bodies).toEqual([{ mode: 'emergency', node_id: 2, confirm: 'DC1 Primary' }]);
});

test('if another secondary has more, the drawer says so and leads to it, and the Overview does not advise this one', async () => {
  const base = secondaryStatus();
  const sentence = "DC3 Secondary has 1.2 MB more of main's writes than this server.";
  statusIs(() =>
    secondaryStatus({
      nodes: [...base.nodes, secondaryNode({ id: 3, display_name: 'DC3 Secondary', api_url: 'http://10.0.0.3' })],
      promote: {
        ...base.promote,
        instead_node_id: 3,
        confirm_name: 'DC2 Secondary',
        warnings: [{ code: 'other_is_ahead', sentence }],
      },
      verdict: verdict({ code: 'main_lost_by_hand', level: 'act_now', act: { code: 'promote' } }),
    }),
  );
  const { drawer, promote } = await openDrawer();
  expect(drawer.getByText(sentence)).toBeTruthy();
  const link = drawer.getByRole('link', { name: 'Open DC3 Secondary' });
  expect(link.getAttribute('href')).toBe('http://10.0.0.3/settings/cluster/switch');
  expect(promote()).toHaveProperty('disabled', true);
  const onOverview = screen.getAllByRole('button', { name: 'Promote to Main', hidden: true })[0];
  expect(onOverview?.className).not.toContain('bg-ink');
});

test('if another admin was faster, the page shows that change, with who began it', async () => {
  statusIs(() => mainStatus({ promote: planned }));
  const sentence = 'rania began a role change 4 s ago.';
  promoteReplies(() => refusal(409, 'BUSY', sentence, { operation_id: id }));
  server.use(http.get('/api/cluster/operations/:id', () => HttpResponse.json(switchover('grant'))));
  const { user, promote } = await openDrawer();
  await user.click(promote());
  expect(await screen.findByText(/^Started by rania at \d\d:\d\d:\d\d: “UPS work”$/)).toBeTruthy();
  expect(shownAddress()).toBe(`/settings/cluster/change/${id}`);
});

test('a rehearsal shows its checks, and the pause that it estimates', async () => {
  statusIs(() => mainStatus({ promote: planned }));
  server.use(
    http.post('/api/cluster/rehearse', () =>
      HttpResponse.json({
        ok: true,
        estimated_gap_ms: 340,
        checks: [
          { name: 'replication_lag', ok: true, warning: false, detail: 'DC2 Secondary lags 0 s.' },
          { name: 'unlogged_tables', ok: true, warning: true, detail: 'One unlogged table will be empty.' },
        ],
      }),
    ),
  );
  const { user, drawer } = await openDrawer();
  await user.click(drawer.getByRole('button', { name: 'Rehearse' }));
  const lines = within(await drawer.findByRole('list', { name: 'Checks' })).getAllByRole('listitem');
  expect(lines.map((line) => line.textContent)).toEqual([
    'warning: One unlogged table will be empty.',
    'ok: DC2 Secondary lags 0 s.',
  ]);
  expect(drawer.getByText(/writes pause for about 0\.34 s/)).toBeTruthy();
});

test('a rehearsal can be asked for alone, and says how the last one went', async () => {
  const rehearsal = { at: new Date(Date.now() - 86_400_000).toISOString(), by: 'karim', ok: true, gap_ms: 320 };
  statusIs(() =>
    mainStatus({
      promote: { ...planned, ...refused('LAG', 'DC2 Secondary lags 40 s.') },
      rehearsal: { ...rehearsal, total_ms: 400 },
    }),
  );
  const check = { name: 'replication_lag', ok: false, warning: false, detail: 'DC2 Secondary lags 40 s.' };
  const seen = Promise.withResolvers<undefined>();
  server.use(
    http.post('/api/cluster/rehearse', async () => {
      await seen.promise;
      return HttpResponse.json({ ok: false, estimated_gap_ms: null, checks: [check] });
    }),
  );
  const user = openPanel('/settings/cluster');
  const promote = await screen.findByRole('button', { name: 'Promote to Main' });
  expect(promote).toHaveProperty('disabled', true);
  expect(screen.getByText('DC2 Secondary lags 40 s.')).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Rehearse' }));
  const dialog = within(await screen.findByRole('dialog', { name: 'Rehearse a switchover' }));
  expect(dialog.getByText(/^Last rehearsed/).textContent).toMatch(/by karim: writes would pause for about 0\.32 s\.$/);
  seen.resolve(undefined);
  expect(await dialog.findByText('A switchover would be refused now.'), 'one click is enough').toBeTruthy();
  expect(dialog.queryByText(/^Last rehearsed/), 'the new result is not told twice').toBeNull();
});

test('a reload while the dialog is open does not rehearse again', async () => {
  statusIs(() => mainStatus({ promote: planned }));
  let count = 0;
  server.use(
    http.post('/api/cluster/rehearse', () => {
      count += 1;
      return HttpResponse.json({ ok: true, estimated_gap_ms: 340, checks: [] });
    }),
  );
  const user = openPanel({ pathname: '/settings/cluster/rehearse', state: { byButton: true } });
  const dialog = within(await screen.findByRole('dialog', { name: 'Rehearse a switchover' }));
  await user.click(dialog.getByRole('button', { name: 'Rehearse' }));
  expect(await dialog.findByText(/Writes would pause for about 0\.34 s/)).toBeTruthy();
  expect(count).toBe(1);
});

test('without its arbiter an emergency needs a decision of its own', async () => {
  const promote = { ...secondaryStatus().promote, allowed: false, reasons: [away] };
  statusIs(() => secondaryStatus({ promote }));
  const bodies = promoteReplies(accepted);
  const { user, drawer, promote: confirm } = await openDrawer();
  expect(confirm()).toHaveProperty('disabled', true);
  await user.click(drawer.getByRole('checkbox', { name: /Promote without the arbiter/ }));
  await user.click(confirm());
  await screen.findByRole('list', { name: 'Steps of Emergency promotion' });
  expect(bodies).toEqual([{ mode: 'emergency', node_id: 2, without_arbiter: true }]);
});

test('the decision about the arbiter is offered only once the server says that it is away', async () => {
  statusIs(() => secondaryStatus());
  const bodies = promoteReplies(() => refusal(409, 'BLOCKED', 'The promotion is refused.', { reasons: [away] }));
  const { user, drawer, promote } = await openDrawer();
  expect(drawer.queryByRole('checkbox')).toBeNull();
  await user.click(promote());
  expect(await drawer.findByRole('checkbox', { name: /Promote without the arbiter/ })).toBeTruthy();
  expect(promote()).toHaveProperty('disabled', true);
  expect(bodies).toEqual([{ mode: 'emergency', node_id: 2 }]);
});

test('a server that takes over by itself while the drawer is open needs nobody any more', async () => {
  const now = tookOver();
  const cluster = now.cluster === null ? null : { ...now.cluster, main_node_id: 2 };
  let isOver = false;
  statusIs(() => (isOver ? { ...now, cluster } : secondaryStatus({ poll_after_ms: 500 })));
  const { user } = await openDrawer();
  isOver = true;
  const drawer = within(await screen.findByRole('dialog', { name: 'DC2 Secondary is the main server now' }));
  await user.click(drawer.getByRole('button', { name: 'Close' }));
  expect(screen.queryByRole('dialog')).toBeNull();
});

test('while the server does not answer, nothing in the drawer is good, and nothing can be started', async () => {
  statusIs(() => mainStatus({ poll_after_ms: 500, promote: planned }));
  const { drawer, promote } = await openDrawer();
  server.use(http.get('/api/cluster/status', () => HttpResponse.error()));
  await drawer.findByText('This server does not answer now.');
  expect(promote()).toHaveProperty('disabled', true);
  const lines = within(drawer.getByRole('list', { name: 'Readiness' })).getAllByRole('listitem');
  expect(lines.map((line) => line.textContent).filter((text) => !text.startsWith('unknown: '))).toEqual([]);
});

test('a planned change does not turn into an emergency under the hand', async () => {
  let lost = false;
  statusIs(() => secondaryStatus({ poll_after_ms: 500, ...(lost ? {} : { promote: planned }) }));
  const { user } = await openDrawer();
  lost = true;
  await screen.findByText(/this would now be an emergency promotion/);
  expect(within(await screen.findByRole('dialog')).queryByRole('button', { name: 'Promote to Main' })).toBeNull();
  await user.click(screen.getByRole('button', { name: 'Show the emergency promotion' }));
  expect(await screen.findByText('Loss forecast')).toBeTruthy();
});

test('without the arbiter, a server can still be promoted, also before the page knows how the cluster is', async () => {
  const { promote } = secondaryStatus();
  const starting = verdict({ code: 'starting', level: 'no_news', act: null });
  statusIs(() => secondaryStatus({ promote: { ...promote, allowed: false, reasons: [away] }, verdict: starting }));
  openPanel('/settings/cluster');
  expect(await screen.findByRole('button', { name: 'Promote to Main' })).toHaveProperty('disabled', false);
});

test('a name with invisible characters is typed as it looks', async () => {
  const name = '\u202bDC2\u00a0 Secondary\u202c';
  statusIs(() => secondaryStatus({ promote: { ...secondaryStatus().promote, confirm_name: name } }));
  const bodies = promoteReplies(accepted);
  const { user, drawer, promote } = await openDrawer();
  await user.type(drawer.getByLabelText(/Type the display name/), 'DC2 Secondary');
  expect(promote()).toHaveProperty('disabled', false);
  await user.click(promote());
  await screen.findByRole('list', { name: 'Steps of Emergency promotion' });
  expect(bodies).toEqual([{ mode: 'emergency', node_id: 2, confirm: name }]);
});
