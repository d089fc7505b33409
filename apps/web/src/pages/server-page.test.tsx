/** The page of one server: what it shows while main, or this server, is not heard. */
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { cleanup, screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test, vi } from 'vitest';
import { event } from '../testing/event-fixtures.ts';
import { figures } from '../testing/figure-fixtures.ts';
import { agoIso, mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { openPanel, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus, verdict } from '../testing/status-fixtures.ts';
import type { TimeChartProps } from '../ui/time-chart.tsx';

vi.mock('../ui/lazy-chart.tsx', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  LazyChart: ({ times_s, until_s, span_s, marks_s }: TimeChartProps) => (
    <>
      <p>{`${String(span_s / 3_600)} h, gap of ${((until_s - (times_s.at(-1) ?? 0)) / 60).toFixed(0)} min`}</p>
      {marks_s?.map((mark_s) => (
        <hr key={mark_s} aria-label={`${((until_s - mark_s) / 60).toFixed(0)} min ago`} />
      ))}
    </>
  ),
}));

serveInTests();

test('the chart of six hours ends now: what is not known since the last point is a gap', async () => {
  statusIs(() => mainStatus());
  const point = { cpu_percent: 2, memory_percent: 20, disk_percent: 30, replication_lag_bytes: 0 };
  const points = [90, 65, 40].map((minutes) => ({
    ...point,
    at: agoIso(minutes * 60_000),
    replication_lag_seconds: 0.2,
  }));
  server.use(http.get('/api/cluster/nodes/:id/metrics', () => HttpResponse.json({ node_id: 2, points })));
  openPanel('/settings/cluster/servers/2');
  expect(await screen.findByText(/^6 h, gap of (39|40) min$/)).toBeTruthy();
  const card = screen.getByRole('region', { name: 'Last 6 hours' });
  expect(card.textContent, 'a value of 40 minutes ago is not that of now').toContain('now unknown');
});

/** Returns the titles of the large charts of the last hour. */
async function chartsOfHour(): Promise<(string | null)[]> {
  const card = within(await screen.findByRole('region', { name: 'Last hour' }));
  return card.getAllByRole('group').map((chart) => chart.getAttribute('aria-label'));
}

test('a server has a chart for each figure of the hour that this panel can measure, and no empty place', async () => {
  statusIs(() => mainStatus());
  openPanel('/settings/cluster/servers/2');
  expect(await chartsOfHour()).toEqual(['Behind main', 'Writes', 'Time between heartbeats', 'WAL kept']);
  cleanup();
  openPanel('/settings/cluster/servers/1');
  expect(await chartsOfHour()).toEqual(['Writes', 'WAL kept']);
});

test('each important event of the hour has a mark in every chart, and its sentence below them', async () => {
  const events = [
    event(5 * 60_000, { type: 'node_offline', message: 'It went.' }),
    event(6 * 60_000, { type: 'node_online', message: 'Only a step.' }),
    event(70 * 60_000, { type: 'node_offline', message: 'Long ago.' }),
  ];
  statusIs(() => mainStatus({ events }));
  openPanel('/settings/cluster/servers/2');
  const list = await screen.findByRole('list', { name: 'Events in the charts' });
  expect(
    within(list)
      .getAllByRole('listitem')
      .map(({ lastChild }) => lastChild?.textContent),
  ).toEqual(['It went.']);
  const charts = within(screen.getByRole('region', { name: 'Last hour' })).getAllByRole('group');
  expect(charts.map((chart) => within(chart).getAllByRole('separator').length)).toEqual([1, 1, 1, 1]);
});

test('a figure without two values says so, where its chart would be empty', async () => {
  statusIs(() => mainStatus());
  const { points, ...others } = figures();
  const unknown = points.map((point) => ({ ...point, wal_bytes_per_s: null }));
  server.use(http.get('/api/cluster/figures', () => HttpResponse.json({ ...others, points: unknown })));
  openPanel('/settings/cluster/servers/2');
  const writes = within(await screen.findByRole('region', { name: 'Last hour' })).getByRole('group', {
    name: 'Writes',
  });
  expect(writes.textContent).toBe('Writesnow unknownNot measured yet');
});

test.each([
  ['offline', 'database_down'],
  ['unreachable', 'main_lost_counting'],
] as const)(
  'while main is %s (%s), a secondary does not look for the cause in its own connection',
  async (state, code) => {
    const wal: StatusNode['wal'] = { ...secondaryNode().wal, state: 'unknown' };
    const statusWith = (main: StatusNode['status'], told: string) =>
      secondaryStatus({
        nodes: [mainNode({ is_self: false, status: main }), secondaryNode({ is_self: true, wal })],
        verdict: verdict({ code: told, level: 'act_now' }),
        poll_after_ms: 500,
      });
    let status = statusWith('unreachable', 'no_wal');
    statusIs(() => status);
    openPanel('/settings/cluster/servers/2');
    expect(await screen.findByRole('region', { name: 'Why no WAL may arrive' })).toBeTruthy();
    status = statusWith(state, code);
    await waitFor(() => {
      expect(screen.queryByRole('region', { name: 'Why no WAL may arrive' })).toBeNull();
    });
  },
);

test('slots of other programs are listed with the commands that fit each of them', async () => {
  const slot = { is_logical: false, active: false, kept_bytes: 3_000_000_000, full_in_ms: null };
  const slots = [
    { ...slot, name: 'left', full_in_ms: 7_200_000 },
    { ...slot, name: 'on_both', active: true },
    { ...slot, name: 'decoded', is_logical: true },
  ];
  const nodes = [mainNode({ foreign_slots: [{ ...slot, name: 'on_both' }] }), secondaryNode({ foreign_slots: slots })];
  statusIs(() => mainStatus({ nodes }));
  openPanel('/settings/cluster/servers/2');
  const card = await screen.findByRole('region', { name: 'Slots of other programs' });
  expect(card.textContent).toMatch(/leftNobody reads it\. It keeps 3(\.0)?\sGB of WAL\. .* full in 2\sh/);
  expect(card.textContent.match(/pg_\w+\('\w+'/g)).toEqual([
    "pg_create_physical_replication_slot('left'",
    "pg_drop_replication_slot('left'",
    "pg_drop_replication_slot('decoded'",
  ]);
});

test('the cause that a secondary has found stands above the likely ones, and only on its own page', async () => {
  const wal: StatusNode['wal'] = { ...secondaryNode().wal, state: 'none' };
  const notice = { code: 'receiver_error', severity: 'warning', command: null } as const;
  const notices = [
    { ...notice, node_id: 3, sentence: 'Another server.' },
    { ...notice, node_id: 2, sentence: 'no pg_hba.conf entry for replication' },
  ];
  statusIs(() => mainStatus({ nodes: [mainNode(), secondaryNode({ wal })], notices }));
  openPanel('/settings/cluster/servers/2');
  const card = await screen.findByRole('region', { name: 'Why no WAL may arrive' });
  expect(card.textContent).toMatch(/no pg_hba.conf entry for replication.*The connection is blocked/);
  expect(card.textContent).not.toContain('Another server.');
});

test.each([
  ['lookup', 'The name of the main server is not resolved'],
  ['connect', 'The connection is blocked'],
  ['handshake', 'The link loses large packets'],
  ['reply', 'does not answer new connections'],
  ['login', 'The main server refuses the login'],
] as const)('shows only the cause that fits a failed %s', async (step, cause) => {
  const wal: StatusNode['wal'] = { ...secondaryNode().wal, state: 'none' };
  const error = { kind: 'no_connection', message: 'timeout expired', has_pgpassword: false, step } as const;
  statusIs(() => mainStatus({ nodes: [mainNode(), secondaryNode({ wal, receiver_error: error })] }));
  openPanel('/settings/cluster/servers/2');
  const card = await screen.findByRole('region', { name: 'Why no WAL may arrive' });
  expect([...card.querySelectorAll('li')].map((item) => item.textContent)).toEqual([expect.stringContaining(cause)]);
});

test('a secondary whose WAL main has given up offers Rejoin', async () => {
  const self = secondaryNode({ is_self: true, wal: { ...secondaryNode().wal, state: 'none' } });
  const notice = { code: 'receiver_error', severity: 'warning', command: null, node_id: 2, sentence: 'Gone.' } as const;
  const actions = { ...mainStatus().actions, rejoin: { allowed: true, reasons: [] } };
  statusIs(() => mainStatus({ nodes: [mainNode({ is_self: false }), self], notices: [notice], actions }));
  const user = openPanel('/settings/cluster/servers/2');
  await user.click(await screen.findByRole('button', { name: 'Rejoin…' }));
  expect(await screen.findByText(/follows it again as its secondary/)).toBeDefined();
});
