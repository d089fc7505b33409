import type { AddedRow } from '@proxpanel/contracts/lost-rows';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { openPanel, refusal, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { divergedStatus, lostRowList, lostRows } from '../testing/repair-fixtures.ts';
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
  const counts = within(await screen.findByRole('region', { name: 'Rows by table' }));
  expect(
    counts
      .getAllByRole('cell')
      .slice(0, 4)
      .map((cell) => cell.textContent),
  ).toEqual(['subscribers', '1', '1', '0']);
  expect(screen.getByText('7 changes are missing.')).toBeTruthy();
  expect(screen.getByRole('link', { name: 'SQL file' }).getAttribute('href')).toBe(
    '/api/cluster/lost-rows/44444444-4444-4444-8444-444444444444/rows.sql',
  );
  await user.click(screen.getByRole('button', { name: 'Rows of subscribers' }));
  const rows = within(await screen.findByRole('region', { name: 'Rows of subscribers' }));
  expect(rows.getByText('id: 12 · username: ranya → rania')).toBeTruthy();
  expect(rows.getByText('Main has changed this row too.')).toBeTruthy();
  expect(rows.getByText('id: 13 · username: omar · password_sealed: •••')).toBeTruthy();
  expect(queries).toEqual(['?table=subscribers&after=0']);
});

test('Rejoin waits until the admin has downloaded the rows, or does not need them', async () => {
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
  await user.click(await screen.findByRole('radio', { name: 'Keep DC2 Secondary’s rows' }));
  await user.type(screen.getByLabelText('Type “DC1 Primary”: its rows leave'), 'DC1 Primary');
  const rejoin = screen.getByRole('button', { name: 'Rejoin' });
  const tick = await screen.findByRole('checkbox', { name: 'I have these rows, or do not need them' });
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
  await user.click(await screen.findByRole('radio', { name: 'Keep DC2 Secondary’s rows' }));
  await user.type(screen.getByLabelText('Type “DC1 Primary”: its rows leave'), 'DC1 Primary');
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
  await user.click(await screen.findByRole('button', { name: 'Rows of subscribers' }));
  await user.click(await screen.findByRole('button', { name: 'Add to main: id: 13 · username: omar' }));
  const dialog = within(await screen.findByRole('dialog'));
  await user.click(dialog.getByRole('button', { name: 'Add to main' }));
  await user.click(await dialog.findByRole('button', { name: 'Add with a new number' }));
  expect(await screen.findByText(/Its new number is 57\. Set this again: password_sealed\./)).toBeTruthy();
  expect(bodies).toEqual([false, true].map((withNewKey) => ({ number: 1, with_new_key: withNewKey })));
  await expect.poll(() => screen.queryAllByRole('button', { name: /^Add to main: / })).toHaveLength(1);
});
