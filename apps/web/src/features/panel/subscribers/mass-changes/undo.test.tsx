/** Lists the changes of many subscribers, and undoes one. */
import type { LeftRow, MassChangeList } from '@proxpanel/contracts/panel/undo';
import { screen, waitFor, within } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { beforeEach, expect, test } from 'vitest';
import { massChange, serveMassChange, undoReply } from '../../../../testing/mass-change-fixtures.ts';
import { service, subscriberPage } from '../../../../testing/panel-fixtures.ts';
import { openPanel, refusal, server, serveInTests, shownAddress, signedInAs } from '../../../../testing/panel.tsx';

serveInTests();

const UNDO = `/api/subscriber-changes/${massChange().id}/undo`;

function listIs(list: (query: URLSearchParams) => Partial<MassChangeList>): void {
  server.use(
    http.get('/api/subscriber-changes', ({ request }) =>
      HttpResponse.json({ rows: [], next: null, has_journal: true, ...list(new URL(request.url).searchParams) }),
    ),
  );
}

beforeEach(() => {
  server.use(
    signedInAs('admin'),
    http.get('/api/services', () => HttpResponse.json({ services: [service(), service({ id: 2, name: 'Gold' })] })),
  );
  listIs(() => ({ rows: [massChange()] }));
});

async function openPreview(): Promise<UserEvent> {
  const user = openPanel('/subscribers/changes');
  await user.click(await screen.findByRole('button', { name: /^Undo Import/ }));
  return user;
}

const undoButton = (): HTMLButtonElement => screen.getByRole('button', { name: 'Undo this change' });

test('lists the changes page by page, with their fields in words', async () => {
  const sql = massChange({
    kind: 'sql',
    actor: null,
    deleted: 2,
    fields: ['tower_id', 'constructor'],
    undone_at: '2027-01-04T12:00:00.000Z',
  });
  listIs((query) => (query.has('cursor') ? { rows: [sql] } : { rows: [massChange({ created: 3 })], next: 'older' }));
  const user = openPanel('/subscribers/changes');
  await screen.findByRole('row', { name: /^Import 3 created, 5,000 changed \(Expires, Service\).* sara/ });
  await user.click(screen.getByRole('button', { name: 'Next' }));
  await screen.findByRole('row', {
    name: /5,000 changed \(Tower id, Constructor\), 2 removed.* unknown Undone on 4 Jan 2027/,
  });
});

test.each([
  [true, /^No import, bulk action or SQL statement .* last 29 days/],
  [false, /^The change journal may have missed changes/],
])('explains an empty list if has_journal is %s', async (hasJournal, text) => {
  listIs(() => ({ has_journal: hasJournal }));
  openPanel('/subscribers/changes');
  expect(await screen.findByText(text)).toBeTruthy();
});

test('reads the list again after a busy server', async () => {
  server.use(
    http.get('/api/subscriber-changes', () => refusal(409, 'BUSY', 'Other imports are running.'), { once: true }),
  );
  const user = openPanel('/subscribers/changes');
  await screen.findByText('Other imports are running.');
  await user.click(screen.getByRole('button', { name: 'Try again' }));
  expect(await screen.findByRole('button', { name: /^Undo Import/ })).toBeTruthy();
});

test.each(['viewer', 'reseller'] as const)('is closed to a %s', async (role) => {
  server.use(signedInAs(role));
  openPanel('/subscribers/changes');
  expect(await screen.findByText('This page is for administrators only.')).toBeTruthy();
});

test('the search of Ctrl-K finds the page', async () => {
  server.use(
    http.get('/api/subscribers', () => HttpResponse.json(subscriberPage([]))),
    http.get('/api/resellers', () => HttpResponse.json({ resellers: [] })),
  );
  const user = openPanel('/subscribers');
  await user.click(await screen.findByRole('button', { name: 'Search' }));
  await user.click(await screen.findByRole('option', { name: 'Undo a change' }));
  expect(shownAddress()).toBe('/subscribers/changes');
});

test('previews an undo with its removals, examples and those who are left, and saves it', async () => {
  const reply = undoReply(
    { reverted: 4_990, restored: 1, removed: 3, left: 2 },
    {
      examples: [{ id: 1, username: 'amina', act: 'reverted', changes: { service_id: [1, 2], password: 'changed' } }],
      left: [
        { id: 2, username: 'bilal', reason: 'secret_unknown', fields: ['password'] },
        { id: 3, username: 'carim', reason: 'id_taken', fields: [] },
      ],
    },
  );
  const { saves } = serveMassChange(UNDO, () => HttpResponse.json(reply));
  const user = await openPreview();
  await screen.findByText('Puts back the old values of 4,990 subscribers.');
  expect(screen.getByText('Brings back 1 subscriber that this change removed.')).toBeTruthy();
  expect(screen.getByText('Removes 3 subscribers that this change created.')).toBeTruthy();
  await screen.findByText('Service: “Silver” → “Gold”');
  expect(screen.getByRole('row', { name: /^bilal The old password was not recorded/ })).toBeTruthy();
  expect(screen.getByRole('link', { name: 'bilal' }).getAttribute('href')).toBe('/subscribers/2');
  expect(screen.getByRole('link', { name: 'carim' }).getAttribute('href')).toBe('/audit-log?name=carim');
  listIs(() => ({ rows: [massChange({ undone_at: '2027-01-04T12:00:00.000Z' })] }));
  await user.click(undoButton());
  await screen.findByText('Undone: 4,990 changed back, 1 brought back, 3 removed');
  expect(screen.getByRole('link', { name: 'bilal' })).toBeTruthy();
  expect(saves.map(({ body }) => body)).toEqual([{ add_renewals: true }]);
  await screen.findByText(/^Undone on 4 Jan 2027/);
});

test('offers the later renewals, and previews again without them', async () => {
  const renewals = [
    {
      id: 1,
      username: 'amina',
      renewals: 1,
      old_expires_at: '2027-03-01T12:00:00.000Z',
      expires_at: '2027-02-04T12:00:00.000Z',
      new_expires_at: '2027-04-01T12:00:00.000Z',
    },
  ];
  const without = Promise.withResolvers<Response>();
  const { saves } = serveMassChange(
    UNDO,
    ({ body }) =>
      body['add_renewals'] === true
        ? HttpResponse.json(undoReply({ reverted: 2, renewed: 1 }, { renewals }))
        : without.promise,
    () => HttpResponse.json(undoReply({ reverted: 1 })),
  );
  const user = await openPreview();
  await screen.findByRole('row', { name: /^amina 1 Mar 2027.* 4 Feb 2027.* 1 Apr 2027/ });
  await user.click(
    screen.getByRole('checkbox', { name: 'Give them their old expiry plus these renewals', checked: true }),
  );
  expect(undoButton().disabled).toBe(true);
  without.resolve(HttpResponse.json(undoReply({ reverted: 1, left: 1, renewed: 1 }, { renewals })));
  await screen.findByText('Puts back the old values of 1 subscriber.');
  await user.click(undoButton());
  await waitFor(() => expect(saves.map(({ body }) => body)).toEqual([{ add_renewals: false }]));
});

test('says why nothing can be undone, and names the command that lists all who are left', async () => {
  const left = Array.from({ length: 1_000 }, (_, id): LeftRow => ({
    id,
    username: `c${String(id)}`,
    reason: 'in_use',
    fields: [],
  }));
  serveMassChange(UNDO, () => HttpResponse.json(undoReply({ left: 1_200 }, { left })));
  await openPreview();
  await screen.findByText(`proxpanel-cluster undo ${massChange().id} --dry-run`);
  const button = screen.getByText('Undo this change', { selector: '[data-footer] button' });
  expect(button).toMatchObject({ disabled: true });
  expect(button.nextElementSibling?.textContent).toBe('Nothing would change.');
});

test.each([
  ['There is no such API route.', 'The main server has an older version, which cannot do this. Update it first.'],
  ['This server has no such change to undo.', 'This server has no such change to undo.'],
])('explains the 404 "%s"', async (sentence, shown) => {
  serveMassChange(UNDO, () => refusal(404, 'NOT_FOUND', sentence));
  await openPreview();
  expect((await within(screen.getByRole('dialog')).findByRole('alert')).textContent).toBe(shown);
});
