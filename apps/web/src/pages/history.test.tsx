import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { beforeEach, expect, test } from 'vitest';
import { event, eventReply, history } from '../testing/event-fixtures.ts';
import { openPanel, refusal, server, serveInTests, shownAddress, statusIs } from '../testing/panel.tsx';
import { mainStatus } from '../testing/status-fixtures.ts';

serveInTests();

let events: ClusterEvent[] = [];
let asked: string[] = [];

beforeEach(() => {
  events = history();
  asked = [];
  statusIs(() => mainStatus({ poll_after_ms: 500, events: events.slice(0, 20) }));
  server.use(
    http.get('/api/cluster/events', ({ request }) => {
      asked.push(new URL(request.url).search);
      return HttpResponse.json(eventReply(events, request.url));
    }),
  );
});

const address = '/settings/cluster/history';
const failover = /DC2 Secondary became the main server/;

test('a failover is one row, which opens to its steps and its details', async () => {
  const user = openPanel(address);
  const row = await screen.findByRole('button', { name: failover });
  expect(row.textContent).toContain('Critical');
  expect(screen.getAllByRole('button', { name: /DC2 Secondary (takes over|became)/ })).toHaveLength(1);
  expect(row.getAttribute('aria-expanded')).toBe('false');
  await user.click(row);
  expect(row.getAttribute('aria-expanded')).toBe('true');
  const details = document.getElementById(row.getAttribute('aria-controls') ?? '') as HTMLElement;
  const steps = within(details).getByRole('list', { name: 'Steps' });
  expect(
    within(steps)
      .getAllByRole('listitem')
      .map(({ textContent }) => textContent),
  ).toEqual([
    expect.stringMatching(/^StartDC2 Secondary takes over/),
    expect.stringMatching(/^\+ 2\.4 sDC2 Secondary became/),
  ]);
  const table = within(details).getByRole('table', { name: 'Details of the event' });
  expect(within(table).getByRole('row', { name: /^Time .*UTC/ })).toBeTruthy();
  expect(within(table).getByRole('row', { name: 'Term 3' })).toBeTruthy();
  expect(details.textContent).not.toContain('operation');
});

test('filters stand in the address, are the server’s, and are in the exported file', async () => {
  const user = openPanel(`${address}?severity=nonsense&group=change_of_main`);
  await screen.findByText('severity=nonsense');
  await user.click(screen.getByRole('button', { name: 'Show the list without them' }));
  await screen.findByRole('button', { name: failover });
  expect(screen.queryByRole('button', { name: /karim paused/ })).toBeNull();
  await user.selectOptions(screen.getByRole('combobox', { name: 'Server' }), 'DC1 Primary');
  await waitFor(() => {
    expect(screen.queryByRole('button', { name: failover })).toBeNull();
  });
  expect(shownAddress()).toBe(`${address}?group=change_of_main&node=1`);
  expect(asked.at(-1)).toBe('?limit=50&group=change_of_main&node=1');
  await user.click(screen.getByRole('button', { name: 'Export' }));
  const file = await screen.findByRole('link', { name: 'CSV file' });
  expect(file.getAttribute('href')).toBe('/api/cluster/events.csv?group=change_of_main&node=1&bom=true');
});

test('a link with days asks for these days in the reader’s time zone, whichever is first', async () => {
  openPanel(`${address}?from=2026-11-03&to=2026-11-01`);
  await screen.findByText('No event matches: 1 Nov – 3 Nov');
  const query = new URLSearchParams(asked.at(-1));
  expect(query.get('from')).toBe(new Date(2026, 10, 1).toISOString());
  expect(query.get('to')).toBe(new Date(2026, 10, 4).toISOString());
});

test('a search that finds nothing says so and leads back to everything', async () => {
  const user = openPanel(`${address}?severity=critical`);
  await screen.findByRole('button', { name: /does not follow main/ });
  await user.type(screen.getByRole('searchbox', { name: 'Search' }), 'nowhere');
  await screen.findByText('No event matches: “nowhere” · Critical');
  await user.click(screen.getByRole('button', { name: 'Show all' }));
  await screen.findByRole('button', { name: failover });
  expect(shownAddress()).toBe(address);
  expect(screen.getByRole('searchbox', { name: 'Search' })).toHaveProperty('value', '');
});

test('new events wait behind a button, so that nothing moves while somebody reads', async () => {
  const user = openPanel(`${address}?group=settings`);
  await screen.findByRole('button', { name: /karim paused/ });
  events = [
    event(0, { type: 'hold_ended', message: 'karim ended the hold on automatic failover.' }),
    event(0, { type: 'node_offline', message: '"DC2 Secondary" is silent.' }),
    ...events,
  ];
  const more = await screen.findByRole('button', { name: '1 new' });
  expect(screen.queryByRole('button', { name: /ended the hold/ })).toBeNull();
  await user.click(more);
  await screen.findByRole('button', { name: /ended the hold/ });
  await waitFor(() => {
    expect(screen.queryByRole('button', { name: '1 new' })).toBeNull();
  });
});

test('a second visit offers no button for the events that it is already loading', async () => {
  const user = openPanel(address);
  await screen.findByRole('button', { name: failover });
  events = [event(0, { type: 'hold_ended', message: 'karim ended the hold on automatic failover.' }), ...events];
  await screen.findByRole('button', { name: '1 new' });
  const reply = Promise.withResolvers<void>();
  server.use(
    http.get('/api/cluster/events', async ({ request }) => {
      await reply.promise;
      return HttpResponse.json(eventReply(events, request.url));
    }),
  );
  const pages = within(screen.getByRole('navigation', { name: 'Cluster' }));
  await user.click(pages.getByRole('link', { name: 'Overview' }));
  await screen.findByRole('region', { name: 'Servers and paths' });
  await user.click(pages.getByRole('link', { name: 'History' }));
  const list = await screen.findByRole('region', { name: 'History' });
  expect(screen.queryByRole('button', { name: '1 new' })).toBeNull();
  expect(list.getAttribute('aria-busy')).toBe('true');
  reply.resolve();
  await screen.findByRole('button', { name: /ended the hold/ });
  expect(list.getAttribute('aria-busy')).toBe('false');
});

test('older events come page by page', async () => {
  const [newest = [], oldest = []] = [events.slice(0, 5), events.slice(5)];
  server.use(
    http.get('/api/cluster/events', ({ request }) => {
      const isFirst = !new URL(request.url).searchParams.has('before');
      const reply = { events: isFirst ? newest : oldest, next_before: isFirst ? 'cursor' : null, complete: true };
      return HttpResponse.json(reply);
    }),
  );
  const user = openPanel(address);
  await screen.findByRole('button', { name: failover });
  expect(screen.queryByRole('button', { name: /^\d+ new$/ })).toBeNull();
  await user.click(screen.getByRole('button', { name: 'Older' }));
  await screen.findByRole('button', { name: /configured DC1 Primary as the main server/ });
  expect(screen.queryByRole('button', { name: 'Older' })).toBeNull();
});

test('without its database a server shows what it noted itself, and offers no file that would lack the rest', async () => {
  server.use(
    http.get('/api/cluster/events', () =>
      HttpResponse.json({ events: events.slice(0, 1), next_before: null, complete: false }),
    ),
  );
  openPanel(address);
  await screen.findByText(/PostgreSQL does not answer\. These are only the events/);
  expect(screen.getByRole('button', { name: /karim paused/ })).toBeTruthy();
  expect(screen.queryByRole('button', { name: 'Export' })).toBeNull();
});

test('a list that cannot be read says why, and can be asked for again', async () => {
  server.use(http.get('/api/cluster/events', () => refusal(503, 'STARTING', 'The panel is starting.'), { once: true }));
  const user = openPanel(address);
  await screen.findByText('The panel is starting.');
  await user.click(screen.getByRole('button', { name: 'Try again' }));
  await screen.findByRole('button', { name: failover });
});
