/** The Overview: the topology, what each end of a path sees, the figures, and the addresses of the tab and its dialogs. */
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { arbiterAnswers, failoverReady } from '../testing/change-fixtures.ts';
import { figures, goodPaths, pathEnd } from '../testing/figure-fixtures.ts';
import { mainAloneStatus } from '../testing/join-fixtures.ts';
import { agoIso, mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { openPanel, server, serveInTests, shownAddress, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

const linesOf = (list: HTMLElement): (string | null)[] =>
  within(list)
    .getAllByRole('listitem')
    .map(({ textContent }) => textContent);

test('the topology shows both servers, which one this is, and one word for a good path', async () => {
  statusIs(() => mainStatus());
  openPanel('/settings/cluster');
  const here = within(await screen.findByRole('article', { name: 'DC1 Primary' }));
  expect(here.getByText('You are here')).toBeTruthy();
  expect(here.getByText('Takes writes')).toBeTruthy();
  expect(within(screen.getByRole('article', { name: 'DC2 Secondary' })).getByText('Read-only')).toBeTruthy();
  const paths = screen.getByRole('list', { name: 'Paths between DC1 Primary and DC2 Secondary' });
  expect(linesOf(paths)).toEqual(['APIconnected', 'WALstreaming', 'Redislinked']);
});

test('a cut in one direction is told by both ends, and an end that is silent is unknown', async () => {
  const [api, wal, redis] = goodPaths();
  if (api === undefined || wal === undefined || redis === undefined) throw new Error('The fixture has no paths.');
  const deaf = { ...api, state: 'one_way', secondary: pathEnd({ works: false, heard_at: agoIso(90_000) }) } as const;
  const silent = {
    ...wal,
    state: 'dead',
    main: pathEnd({ works: false }),
    secondary: pathEnd({ works: null, as_of: agoIso(41_000) }),
  } as const;
  statusIs(() => mainStatus({ paths: [deaf, silent, redis] }));
  openPanel('/settings/cluster');
  const paths = await screen.findByRole('list', { name: 'Paths between DC1 Primary and DC2 Secondary' });
  const [first, second] = linesOf(paths);
  expect(first).toContain('only DC1 Primary hears the other');
  expect(first).toMatch(/DC2 Secondary: heard 1 min 3\d s ago$/);
  expect(second).toMatch(/^WALnothing flowsDC1 Primary: sends nothingDC2 Secondary: unknown$/);
});

test('a main whose PostgreSQL is down is not silent: its panel says so', async () => {
  const [api, wal, redis] = goodPaths();
  if (api === undefined || wal === undefined || redis === undefined) throw new Error('The fixture has no paths.');
  const down = mainNode({ is_self: false, status: 'offline', takes_writes: false });
  const stopped = { ...wal, state: 'dead', secondary: pathEnd({ works: false }) } as const;
  statusIs(() => secondaryStatus({ nodes: [down, secondaryNode({ is_self: true })], paths: [api, stopped, redis] }));
  openPanel('/settings/cluster');
  const card = within(await screen.findByRole('article', { name: 'DC1 Primary' }));
  expect(card.getByText('Writes are shut')).toBeTruthy();
  expect(card.queryByText(/^Silent/)).toBeNull();
});

test('a secondary that gets no WAL is not called copied: that word is for the copy of main’s database', async () => {
  const clone = { phase: 'streaming', streamed_bytes: 1, total_bytes: 2, percent: 50, bytes_per_s: null, left_s: null };
  const cutOff = secondaryNode({ status: 'syncing' });
  const copied = secondaryNode({ id: 3, display_name: 'DC3 Spare', status: 'syncing', clone });
  statusIs(() => mainStatus({ nodes: [mainNode(), cutOff, copied] }));
  openPanel('/settings/cluster');
  const card = async (name: string) => within(await screen.findByRole('article', { name }));
  expect((await card('DC2 Secondary')).queryByText('Being copied')).toBeNull();
  expect((await card('DC3 Spare')).getByText('Being copied')).toBeTruthy();
});

test('an arbiter that has lost its data answers, and the topology does not deny that', async () => {
  statusIs(() => mainStatus({ arbiter: arbiterAnswers({ state: 'forgetful', lease_node_id: null }) }));
  openPanel('/settings/cluster');
  expect(await screen.findByRole('link', { name: 'The arbiter has lost its data' })).toBeTruthy();
});

test('shows four charts, and the present lag only once', async () => {
  statusIs(() => mainStatus());
  openPanel('/settings/cluster');
  const tile = async (name: string): Promise<string | null> => (await screen.findByRole('group', { name })).textContent;
  await waitFor(async () => {
    expect(await tile('Heartbeats')).toBe('Heartbeats48 of 48, 1 late');
  });
  expect(await tile('Peak lag, last hour')).toBe('Peak lag, last hour3.0 s warns above 5 s');
  expect(await tile('Writes')).toMatch(/^Writes\d+ kB\/s$/);
  expect(await tile('WAL kept')).toBe('WAL kept64.0 MB of 212 GBSpace for 9 days offline');
  expect(screen.getAllByText(/\b0 B\b/).map(({ textContent }) => textContent)).toEqual(['Lag 0 B']);
});

test('with three servers the reader chooses whose charts are shown', async () => {
  const third = secondaryNode({ id: 3, display_name: 'DC3' });
  statusIs(() => mainStatus({ nodes: [mainNode(), secondaryNode(), third] }));
  const user = openPanel('/settings/cluster');
  const choice = within(await screen.findByRole('group', { name: 'Metrics of' }));
  expect(choice.getByRole('button', { name: 'DC2 Secondary' }).getAttribute('aria-pressed')).toBe('true');
  expect(screen.getByRole('group', { name: 'Peak lag, last hour' }).textContent).toContain('3.0 s');
  await user.click(choice.getByRole('button', { name: 'DC3' }));
  expect(screen.getByRole('group', { name: 'Peak lag, last hour' }).textContent).toContain('unknown');
  expect(screen.getByRole('link', { name: 'More about DC3' })).toBeTruthy();
});

test('on a secondary of three servers there is nothing to choose: it knows its own figures alone', async () => {
  const third = secondaryNode({ id: 3, display_name: 'DC3' });
  statusIs(() => secondaryStatus({ nodes: [mainNode({ is_self: false }), secondaryNode({ is_self: true }), third] }));
  openPanel('/settings/cluster');
  await screen.findByRole('link', { name: 'More about DC2 Secondary' });
  expect(screen.queryByRole('group', { name: 'Metrics of' })).toBeNull();
});

test('figures that cannot be read say so, and the rest of the page lives', async () => {
  statusIs(() => mainStatus());
  server.use(http.get('/api/cluster/figures', () => HttpResponse.error(), { once: true }));
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('button', { name: 'Try again' }));
  expect(await screen.findByRole('group', { name: 'Heartbeats' })).toBeTruthy();
  expect(screen.getByRole('region', { name: 'State of the cluster' })).toBeTruthy();
});

test('while a third server is copied, the second one can still become main', async () => {
  const copying = verdict({ code: 'cloning', level: 'changing', act: null });
  const promote = { ...secondaryStatus().promote, mode: 'switchover', loss_forecast: null } as const;
  statusIs(() => mainStatus({ verdict: copying, promote }));
  openPanel('/settings/cluster');
  expect(await screen.findByRole('button', { name: 'Promote to Main' })).toHaveProperty('disabled', false);
});

test('figures that nobody knows are said to be unknown', async () => {
  const lag = { replication_lag_bytes: null, replication_lag_seconds: null };
  statusIs(() => secondaryStatus({ nodes: [mainNode({ is_self: false }), secondaryNode({ is_self: true, ...lag })] }));
  server.use(
    http.get('/api/cluster/figures', () => HttpResponse.json(figures({ points: [], heartbeats: [], kept_wal: [] }))),
  );
  openPanel('/settings/cluster');
  const tiles = await screen.findByRole('region', { name: 'Metrics of the last hour' });
  const figuresShown = within(tiles)
    .getAllByRole('group')
    .map((tile) => tile.querySelector('h3 + p')?.textContent);
  expect(figuresShown).toEqual(['unknown', 'unknown', 'unknown']);
});

test('while main is lost, what a person can check takes the place of the figures', async () => {
  const lost = verdict({ code: 'main_lost_blocked', level: 'act_now', sentence: 'DC1 Primary is silent.' });
  const blockers = [{ code: 'versions_differ', sentence: 'Main ran another version.' }];
  statusIs(() => secondaryStatus({ verdict: lost, failover: failoverReady({ blockers }) }));
  openPanel('/settings/cluster');
  expect(await screen.findByText('Is DC1 Primary powered on?')).toBeTruthy();
  expect(screen.getByText('curl -k -m 3 http://10.0.0.1/health')).toBeTruthy();
  expect(linesOf(screen.getByRole('list', { name: 'Conditions of automatic failover' }))).toEqual([
    'Main ran another version.',
  ]);
  expect(screen.queryByRole('region', { name: 'Metrics of the last hour' })).toBeNull();
});

test('a dialog has an address: a link opens it, and closing it leads to its page', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/configure/settings?to=sync');
  const dialog = await screen.findByRole('dialog', { name: 'Switch to sync' });
  await user.click(within(dialog).getByRole('button', { name: 'Cancel' }));
  await waitFor(() => {
    expect(shownAddress()).toBe('/settings/cluster/configure');
  });
  expect(screen.queryByRole('dialog')).toBeNull();
});

test('Settings says how long a report on a secondary may run', async () => {
  statusIs(() => mainStatus());
  openPanel('/settings/cluster/configure');
  const card = await screen.findByRole('group', { name: 'Long reports on a secondary' });
  expect(card.textContent).toMatch(/two hours.*after 30 s/);
});

test('a dialog that a button opened closes to the page of that button', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/configure');
  await user.click(await screen.findByRole('button', { name: 'Pause failover…' }));
  expect(shownAddress()).toBe('/settings/cluster/configure/hold');
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Cancel' }));
  await waitFor(() => {
    expect(shownAddress()).toBe('/settings/cluster/configure');
  });
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Pause failover…' }));
});

test('a main without a second server says how one joins, and leads to the list of what is left', async () => {
  statusIs(() => mainAloneStatus());
  const user = openPanel('/settings/cluster');
  expect(await screen.findByText('No second server yet')).toBeTruthy();
  await user.click(screen.getByRole('link', { name: 'Add a secondary' }));
  expect(await screen.findByText('DC1 Primary waits for a second server')).toBeTruthy();
  expect(shownAddress()).toBe('/settings/cluster/set-up/main');
});

test('the page of a server has the last hour as a table too, for everybody who cannot see a chart', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/servers/2');
  await user.click(await screen.findByRole('button', { name: 'Show as table' }));
  const rows = within(screen.getByRole('region', { name: 'Metrics of the last hour' })).getAllByRole('row');
  expect(rows).toHaveLength(13);
  expect(rows.slice(1).filter((row) => row.textContent.includes('unknown'))).toHaveLength(1);
});

test('the figures lead to the page of their server, with its positions, six hours and what is not the same', async () => {
  statusIs(() => mainStatus());
  const point = { cpu_percent: 2, memory_percent: 20, disk_percent: 30, replication_lag_bytes: 0 };
  const points = [120, 60, 0].map((ago_min) => ({
    ...point,
    at: agoIso(ago_min * 60_000),
    replication_lag_seconds: 0.2,
  }));
  server.use(http.get('/api/cluster/nodes/:id/metrics', () => HttpResponse.json({ node_id: 2, points })));
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('link', { name: 'More about DC2 Secondary' }));
  expect(shownAddress()).toBe('/settings/cluster/servers/2');
  const card = within(await screen.findByRole('article', { name: 'DC2 Secondary' }));
  const { replay_lsn: replayed } = secondaryNode().wal;
  expect(card.getByText('WAL replayed').nextElementSibling?.textContent).toBe(replayed);
  expect(await screen.findByRole('region', { name: 'Last 6 hours' })).toBeTruthy();
  expect(screen.getByRole('list', { name: 'DC2 Secondary compared with main' })).toBeTruthy();
});

test('until a server has its copy of the data, WAL and Redis are not called broken', async () => {
  const paths = goodPaths().map((path) => (path.kind === 'api' ? path : ({ ...path, state: 'dead' } as const)));
  statusIs(() => mainStatus({ nodes: [mainNode(), secondaryNode({ status: 'joining' })], paths }));
  openPanel('/settings/cluster');
  const shown = linesOf(await screen.findByRole('list', { name: 'Paths between DC1 Primary and DC2 Secondary' }));
  expect(shown.slice(1)).toEqual(['WALbegins after the copy', 'Redisbegins after the copy']);
});
