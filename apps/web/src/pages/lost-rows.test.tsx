import type { AddedRow, Parting } from '@proxpanel/contracts/cluster/lost-rows';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { openPanel, refusal, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { divergedStatus, lostRowList, lostRows, splitStatus } from '../testing/repair-fixtures.ts';
import { mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { mainStatus } from '../testing/status-fixtures.ts';

serveInTests();

const listsAre = (...lists: ReturnType<typeof lostRowList>[]) =>
  http.get('/api/cluster/lost-rows', () => HttpResponse.json({ lists }));

test('main shows the rows that the old main had, also after its repair', async () => {
  statusIs(() => mainStatus());
  const queries: string[] = [];
  server.use(
    listsAre(lostRowList({ gaps: [{ code: 'too_many', sentence: '7 changes are missing.' }] })),
    http.get('/api/cluster/lost-rows/:id/rows', ({ request }) => {
      queries.push(new URL(request.url).search);
      return HttpResponse.json({ rows: lostRows(), next: null });
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  const counts = within(await screen.findByRole('region', { name: 'Rows by table (DC1 Primary)' }));
  expect(
    counts
      .getAllByRole('cell')
      .slice(0, 4)
      .map((cell) => cell.textContent),
  ).toEqual(['SubscribersCreated: 1 · Changed: 1', '1', '1', '0']);
  expect(screen.getByText('7 changes are missing.')).toBeTruthy();
  expect(screen.getByRole('link', { name: 'SQL file' }).getAttribute('href')).toBe(
    '/api/cluster/lost-rows/44444444-4444-4444-8444-444444444444/rows.sql',
  );
  await user.click(screen.getByRole('button', { name: 'Show Rows of Subscribers' }));
  const rows = within(await screen.findByRole('region', { name: 'Rows of Subscribers (DC1 Primary)' }));
  expect(rows.getByText('id: 12 · username: ranya → rania')).toBeTruthy();
  expect(rows.getByText('Main has changed this row too.')).toBeTruthy();
  expect(rows.getByText('id: 13 · username: omar · password_sealed: •••')).toBeTruthy();
  expect(queries).toEqual(['?table=subscribers&after=0']);
});

test('Rejoin waits until the admin has the rows, or does not need them', async () => {
  statusIs(() => divergedStatus());
  const bodies: unknown[] = [];
  server.use(
    listsAre(lostRowList()),
    http.post('/api/cluster/rejoin', async ({ request }) => {
      bodies.push(await request.json());
      return refusal(409, 'BUSY', 'This server is busy.');
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await screen.findByRole('region', { name: 'Rows that only “DC1 Primary” had' });
  const rejoin = screen.getByRole('button', { name: 'Rejoin' });
  const tick = await screen.findByRole('checkbox', { name: 'I have added or downloaded the rows that I need' });
  expect(rejoin).toHaveProperty('disabled', true);
  await user.click(tick);
  await user.click(rejoin);
  expect(await screen.findByText('This server is busy.')).toBeTruthy();
  expect(bodies).toEqual([{ without_list: false }]);
});

test('without a list, Rejoin makes it first, unless the admin wants none', async () => {
  statusIs(() => divergedStatus());
  const bodies: unknown[] = [];
  server.use(
    // The list of an earlier split does not count.
    listsAre(lostRowList({ fork_lsn: '0/1' })),
    http.post('/api/cluster/rejoin', async ({ request }) => {
      bodies.push(await request.json());
      return refusal(409, 'CONFIRMATION_NEEDED', 'The list could not be made.');
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await screen.findByRole('region', { name: 'Rows that only “DC1 Primary” had' });
  await user.click(screen.getByRole('button', { name: 'Rejoin' }));
  expect(await screen.findByText('The list could not be made.')).toBeTruthy();
  await user.click(screen.getByRole('checkbox', { name: 'Repair it also without a list of these rows' }));
  await user.click(screen.getByRole('button', { name: 'Rejoin' }));
  await expect.poll(() => bodies).toEqual([{ without_list: false }, { without_list: true }]);
});

test('an admin adds a row to main, with a new number only after a second question, and the list says so', async () => {
  statusIs(() => mainStatus());
  const bodies: unknown[] = [];
  const added: AddedRow[] = [];
  server.use(
    listsAre(lostRowList()),
    http.get('/api/cluster/lost-rows/:id/rows', () => HttpResponse.json({ rows: lostRows(), next: null })),
    http.get('/api/cluster/lost-rows/:id/added', () => HttpResponse.json({ added })),
    http.post('/api/cluster/lost-rows/:id/added', async ({ request }) => {
      bodies.push(await request.json());
      const asksAgain = { error: 'It needs a new number.', code: 'CONFIRMATION_NEEDED', field: 'with_new_key' };
      if (bodies.length === 1) return HttpResponse.json(asksAgain, { status: 409 });
      const at = new Date().toISOString();
      added.push({ number: 1, at, by: 'admin', new_key: { id: '57' }, missing_secrets: ['password_sealed'] });
      return HttpResponse.json(added[0]);
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await user.click(await screen.findByRole('button', { name: 'Show Rows of Subscribers' }));
  await user.click(await screen.findByRole('button', { name: 'Add to main: id: 13 · username: omar' }));
  const dialog = within(await screen.findByRole('dialog'));
  await user.click(dialog.getByRole('button', { name: 'Add to main' }));
  await user.click(await dialog.findByRole('button', { name: 'Add with a new number' }));
  expect(await screen.findByText(/Its new number is 57\. Set this again: password_sealed\./)).toBeTruthy();
  expect(bodies).toEqual([false, true].map((withNewKey) => ({ number: 1, with_new_key: withNewKey })));
  await expect.poll(() => screen.queryAllByRole('button', { name: /^Add to main: / })).toHaveLength(1);
});

const ofOther = lostRowList({
  id: '55555555-5555-4555-8555-555555555555',
  node_id: 2,
  node_name: 'DC2 Secondary',
  bytes: 2_000,
  gaps: [{ code: 'too_long', sentence: 'It covers only the beginning.' }],
});

/** The server knows `before`, and after a comparison also `compared`. */
function partingIs(before: Partial<Parting>, compared: Parting['lists']) {
  const parting = {
    fork_lsn: '0/5A44C58',
    at: '2026-01-01T03:14:06.000Z',
    other_node_id: 2,
    mains_bytes: null,
    ...before,
  };
  const kept = before.lists ?? [];
  let lists = kept;
  server.use(
    http.get('/api/cluster/lost-rows', () => HttpResponse.json({ lists: kept, parting: { ...parting, lists } })),
    http.get('/api/cluster/lost-rows/:id/rows', () => HttpResponse.json({ rows: lostRows(), next: null })),
    http.post('/api/cluster/lost-rows/comparison', () => {
      lists = [...kept, ...compared];
      return HttpResponse.json({ ok: true });
    }),
  );
}

const side = (name: string) => screen.getByRole('region', { name }).textContent;

test('main’s rows are listed on request, say what they cover, and are only for reading', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList()], promoted: [{ node_id: 2, at: '2024-06-06T03:14:06.000Z' }] }, [ofOther]);
  const user = openPanel('/settings/cluster/repair');
  const list = await screen.findByRole('button', { name: 'Compare' });
  expect(side('DC1 Primary')).toContain('2 subscribers');
  expect(side('DC2 Secondary')).toMatch(/Not compared yetBecame main.*2024/);
  await user.click(list);
  const card = within(await screen.findByRole('region', { name: 'Rows that only “DC2 Secondary” has' }));
  expect(card.getByText(/^Changes after/)).toBeTruthy();
  expect(card.getByText('It covers only the beginning.')).toBeTruthy();
  await user.click(card.getByRole('button', { name: 'Show Rows of Subscribers' }));
  expect(await card.findByText('The other server has changed this row too.')).toBeTruthy();
  expect(card.queryByRole('button', { name: /^Add/ })).toBeNull();
  expect(card.getAllByRole('link').map((link) => link.textContent)).toEqual(['CSV file']);
});

test('after a split, the admin sees the rows of both servers before the choice', async () => {
  statusIs(() => splitStatus());
  partingIs({}, [lostRowList({ bytes: 1_000, tables: [] }), ofOther]);
  const user = openPanel('/settings/cluster/repair');
  await user.click(await screen.findByRole('button', { name: 'Compare' }));
  await expect.poll(() => side('DC2 Secondary')).toMatch(/At least 2 subscribers.* or later$/);
  expect(side('DC1 Primary')).toContain('No rows');
});

test('if no row differs, main’s page Repair says so, and one click rejoins the other server', async () => {
  statusIs(() => mainStatus({ nodes: [mainNode(), secondaryNode({ status: 'diverged' })] }));
  partingIs({ lists: [{ ...ofOther, tables: [], gaps: [] }] }, []);
  server.use(
    http.post(`/api/cluster/lost-rows/${ofOther.id}/rejoin`, () => HttpResponse.json({ script_command: null })),
  );
  const user = openPanel('/settings/cluster/history');
  await user.click(await screen.findByRole('link', { name: 'Repair' }));
  await screen.findByText('No row differs: DC1 Primary has everything that DC2 Secondary wrote.');
  await user.click(screen.getByRole('button', { name: 'Rejoin' }));
  expect(await screen.findByText('The rejoin was started.')).toBeTruthy();
});

test('an empty list with a gap does not say that no row differs', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList({ tables: [], gaps: ofOther.gaps })] }, []);
  openPanel('/settings/cluster/repair');
  await screen.findByText('It covers only the beginning.');
  expect(side('DC1 Primary')).toContain('Unknown');
  expect(screen.getByRole('button', { name: 'Rejoin' })).toHaveProperty('disabled', true);
});

test('Add all calls main until a long list is done, and shows the sum', async () => {
  statusIs(() => mainStatus());
  const bodies: unknown[] = [];
  const part = { added: { subscribers: 2 }, renumbered: 0, without_secret: 0, skipped_count: 0, skipped: [] };
  server.use(
    listsAre(lostRowList()),
    http.post('/api/cluster/lost-rows/:id/add-all', async ({ request }) =>
      HttpResponse.json({ ...part, next: bodies.push(await request.json()) < 3 ? 7 : null }),
    ),
  );
  const user = openPanel('/settings/cluster/repair');
  await user.click(await screen.findByRole('button', { name: 'Add all…' }));
  await screen.findByText(/covers only its first rows/);
  await user.click(screen.getByRole('button', { name: 'Add all' }));
  await screen.findByText('Added: 4 subscribers');
  expect(bodies).toEqual([{ preview: true }, {}, { after: 7 }]);
});
