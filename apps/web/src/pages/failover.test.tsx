import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { arbiterAnswers, failoverReady } from '../testing/change-fixtures.ts';
import { event, eventReply } from '../testing/event-fixtures.ts';
import { agoIso, allowed } from '../testing/node-fixtures.ts';
import { openPanel, refusal, server, statusIs, serveInTests } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus } from '../testing/status-fixtures.ts';

serveInTests();

const failoverRow = () => screen.findByRole('group', { name: 'Automatic failover' });

const hold = {
  set_at: agoIso(60_000),
  until: new Date(Date.now() + 3_600_000).toISOString(),
  actor: 'amina',
  reason: 'Moving the rack',
};

test('while main lives, automatic failover is on, and the signs of life are no obstacles', async () => {
  statusIs(() => secondaryStatus());
  openPanel('/settings/cluster/configure');
  const card = await failoverRow();
  expect(within(card).getByText('on')).toBeTruthy();
  expect(within(card).getByText(/^Main lives; this server would promote itself/)).toBeTruthy();
  expect(within(card).queryByRole('list')).toBeNull();
});

test('a blocked failover says so, with each reason', async () => {
  const blockers = [
    { code: 'main_not_silent_long_enough', sentence: 'Main has been silent for 40 s; in 80 s it counts as lost.' },
    { code: 'versions_differ', sentence: 'Main ran version 1.0.0, this server runs 1.1.0.' },
  ];
  statusIs(() => secondaryStatus({ failover: failoverReady({ blockers }) }));
  openPanel('/settings/cluster/configure');
  const card = await failoverRow();
  expect(within(card).getByText('blocked')).toBeTruthy();
  const reasons = within(card).getByRole('list', { name: 'Why no server takes over by itself now' });
  expect(reasons.textContent).toBe('Main ran version 1.0.0, this server runs 1.1.0.');
});

test('the countdown goes on between two polls', async () => {
  const failover = failoverReady({ armed: true, countdown_ms: 90_000, blockers: [] });
  const polls = statusIs(() => secondaryStatus({ failover, poll_after_ms: 60_000 }));
  openPanel('/settings/cluster/configure');
  const timer = await screen.findByRole('timer');
  const first = timer.textContent;
  expect(first).toMatch(/^A failover begins in about 1 min \d+ s\.$/);
  await waitFor(() => {
    expect(timer.textContent).not.toBe(first);
  });
  expect(polls.replies()).toBe(1);
});

test('a countdown that has run out never falls below nothing', async () => {
  const failover = failoverReady({ armed: true, countdown_ms: 1_000, blockers: [] });
  statusIs(() => secondaryStatus({ failover, poll_after_ms: 60_000 }));
  openPanel('/settings/cluster/configure');
  expect(await screen.findByText('A failover is due now.')).toBeTruthy();
});

test('a pause is set for one of three spans, with an optional reason', async () => {
  const bodies: { until: string; reason: string }[] = [];
  statusIs(() => mainStatus({ failover: failoverReady({ hold: bodies.length === 0 ? null : hold }) }));
  server.use(
    http.post('/api/cluster/hold', async ({ request }) => {
      bodies.push((await request.json()) as { until: string; reason: string });
      return HttpResponse.json({ hold });
    }),
  );
  const user = openPanel('/settings/cluster/configure');
  await user.click(await screen.findByRole('button', { name: 'Pause failover…' }));
  const dialog = await screen.findByRole('dialog');
  const confirm = within(dialog).getByRole('button', { name: 'Pause' });
  expect(confirm).toHaveProperty('disabled', false);
  await user.click(within(dialog).getByRole('radio', { name: '2 hours' }));
  await user.type(within(dialog).getByLabelText('Reason (optional)'), ' Moving the rack ');
  const pressedAt = Date.now();
  await user.click(confirm);
  await screen.findByText(/set by amina: Moving the rack/);
  expect(bodies).toHaveLength(1);
  expect(bodies[0]?.reason).toBe('Moving the rack');
  const spanMs = Date.parse(bodies[0]?.until ?? '') - pressedAt;
  // The page updates its copy of the server's time only once a second. So `until` is not exact.
  expect(Math.abs(spanMs - 7_200_000)).toBeLessThan(60_000);
  expect(within(await failoverRow()).getByText('paused')).toBeTruthy();
});

test('a pause is shown once, rounded as the server rounds it', async () => {
  const blockers = [{ code: 'hold', sentence: 'amina paused automatic failover.' }];
  statusIs(() => mainStatus({ failover: failoverReady({ blockers, hold: { ...hold, until: agoIso(-28_795_000) } }) }));
  openPanel('/settings/cluster/configure');
  expect((await screen.findByText(/amina/)).textContent).toContain('(8 h left)');
});

test('a hold is ended; a refusal is said; a hold whose end has passed holds nothing', async () => {
  let ended = 0;
  let until = hold.until;
  const actions = { ...mainStatus().actions, end_hold: allowed };
  statusIs(() => mainStatus({ poll_after_ms: 500, actions, failover: failoverReady({ hold: { ...hold, until } }) }));
  server.use(
    http.delete('/api/cluster/hold', () => {
      ended += 1;
      if (ended === 1) return refusal(409, 'BUSY', 'This server is busy.');
      until = agoIso(1_000);
      return HttpResponse.json({ hold: null });
    }),
  );
  const user = openPanel('/settings/cluster/configure');
  await user.click(await screen.findByRole('button', { name: 'Resume' }));
  expect(await screen.findByText('This server is busy.')).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Resume' }));
  expect(await screen.findByRole('button', { name: 'Pause failover…' })).toBeTruthy();
  expect(screen.queryByText(/Moving the rack/)).toBeNull();
});

test('the last automatic failover is acknowledged', async () => {
  let acknowledged = false;
  const actions = { ...secondaryStatus().actions, acknowledge_failover: allowed };
  statusIs(() =>
    secondaryStatus({
      actions,
      failover: failoverReady({ last_failover: { at: agoIso(600_000), term: 4, acknowledged } }),
    }),
  );
  server.use(
    http.post('/api/cluster/failover/acknowledge', () => {
      acknowledged = true;
      return HttpResponse.json({ ok: true });
    }),
  );
  const user = openPanel('/settings/cluster/configure');
  expect(await screen.findByText(/1\d min \d+ s ago/)).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Resume' }));
  await waitFor(() => {
    expect(screen.queryByRole('button', { name: 'Resume' })).toBeNull();
  });
  expect(acknowledged).toBe(true);
});

test('the arbiter: who holds the lease, how long writes go on without it, and whether the guard lives', async () => {
  statusIs(() => mainStatus({ arbiter: arbiterAnswers({ guard_alive: false }) }));
  openPanel('/settings/cluster/configure');
  const card = await screen.findByRole('group', { name: 'Arbiter' });
  expect(within(card).getByText('online')).toBeTruthy();
  expect(within(card).getByText('Lease holder').nextElementSibling?.textContent).toBe('DC1 Primary');
  expect(within(card).getByText('not running')).toBeTruthy();
  expect(within(card).getByText(/^(in about [1-9] s|passed, unless)/)).toBeTruthy();
});

test('an arbiter that is away is shown as that; without one the page says what it would change', async () => {
  let arbiter: ReturnType<typeof arbiterAnswers> | null = null;
  statusIs(() => secondaryStatus({ poll_after_ms: 500, arbiter }));
  openPanel('/settings/cluster/configure');
  const card = await screen.findByRole('group', { name: 'Arbiter' });
  expect(within(card).getByText(/A main that is cut off stops writing/)).toBeTruthy();
  arbiter = arbiterAnswers({ state: 'away', lease_node_id: null, deadline_in_ms: null, guard_alive: null });
  expect(await screen.findByText('unreachable')).toBeTruthy();
  expect(within(screen.getByRole('group', { name: 'Arbiter' })).getByText('nobody')).toBeTruthy();
});

const heartbeatIsOff = {
  indicators: [{ name: 'main_heartbeat', node_id: 1, ok: false, sentence: 'The last heartbeat of main is old.' }],
} satisfies Partial<ClusterStatus>;
const advice = 'Do not fail over until you understand why.';

test('while main is lost, a check that is off is no order to wait', async () => {
  statusIs(() => secondaryStatus({ ...heartbeatIsOff, failover: failoverReady({ countdown_ms: 60_000 }) }));
  openPanel('/settings/cluster/switch');
  await screen.findByRole('dialog', { name: 'Make DC2 Secondary the main server' });
  expect(screen.queryByText(advice)).toBeNull();
});

test('while main lives, it is', async () => {
  const promote = { ...secondaryStatus().promote, mode: 'switchover', loss_forecast: null } as const;
  statusIs(() => secondaryStatus({ ...heartbeatIsOff, promote }));
  openPanel('/settings/cluster/switch');
  const dialog = await screen.findByRole('dialog', { name: 'Make DC2 Secondary the main server' });
  expect(within(dialog).getByText(advice)).toBeTruthy();
  expect(within(dialog).getByText('The last heartbeat of main is old.')).toBeTruthy();
});

test('the rehearsals: who rehearsed when, with what result, and a reminder after 90 days', async () => {
  const agoMs = 100 * 86_400_000;
  const at = agoIso(agoMs);
  statusIs(() => mainStatus({ rehearsal: { at, by: 'karim', ok: true, gap_ms: 320, total_ms: 400 } }));
  const past = { type: 'rehearsed', actor: 'karim', message: 'karim rehearsed a switchover.' } as const;
  const events = [
    event(agoMs, { ...past, details: { ok: true, gap_ms: 320 } }),
    event(2 * agoMs, { ...past, details: { ok: false, gap_ms: null } }),
  ];
  server.use(http.get('/api/cluster/events', ({ request }) => HttpResponse.json(eventReply(events, request.url))));
  openPanel('/settings/cluster/configure#rehearsals');
  const card = within(await screen.findByRole('group', { name: 'Last rehearsal' }));
  expect(await card.findByText(/more than 90 days old/)).toBeTruthy();
  const rows = (await card.findAllByRole('row')).slice(1).map(({ lastElementChild }) => lastElementChild?.textContent);
  expect(rows).toEqual(['Writes would pause for about 0.32 s', 'It would have been refused']);
});
