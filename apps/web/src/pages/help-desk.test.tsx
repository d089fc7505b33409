/** The help desk's questions: why can I not connect, did I pay, and who changed this? */
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse, type JsonBodyType } from 'msw';
import { beforeEach, expect, test } from 'vitest';
import {
  auditEntry,
  invoice,
  invoiceTotals,
  service,
  signInOutlook,
  subscriber,
  subscriberPage,
} from '../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, shownAddress, signedInAs } from '../testing/panel.tsx';

serveInTests();

const amina = subscriber({ note: 'Amina Saab, 03 123 456', expires_at: null });
let asked: Record<string, Record<string, string>> = {};

const answer = (path: string, body: JsonBodyType) =>
  http.get(path, ({ request }) => {
    asked[path] = Object.fromEntries(new URL(request.url).searchParams);
    return HttpResponse.json(body);
  });
const expectAsked = (path: string, query: object) => waitFor(() => expect(asked[path]).toEqual(query));

beforeEach(() => {
  asked = {};
  const totals = invoiceTotals({
    open: { count: 1_200, amount_minor: 2_000 },
    paid: { count: 3, amount_minor: 3_000 },
    cancelled: { count: 1, amount_minor: 900 },
  });
  server.use(
    signedInAs('admin'),
    answer('/api/services', { services: [service(), service({ id: 2, name: 'Gold' })] }),
    answer('/api/resellers', { resellers: [] }),
    answer('/api/reseller-transactions', { rows: [], next: null }),
    answer('/api/subscribers', subscriberPage([amina])),
    answer('/api/subscribers/1', amina),
    answer('/api/subscribers/1/usage', { days: [{ day: '2027-01-05', download_bytes: 1, upload_bytes: 1 }] }),
    answer('/api/invoices', { rows: [invoice({ issued_at: '2026-12-01T12:00:00.000Z' })], next: null }),
    answer('/api/invoice-totals', totals),
    answer('/api/audit-log', { rows: [auditEntry({ changes: { service_id: [1, 2] } })], next: null }),
  );
});

test.each([
  [signInOutlook(), 'accepted now, at 20 Mbit/s down and 0.512 Mbit/s up. That is the speed of its service.'],
  [signInOutlook({ reason: 'rule', rule_name: 'Night' }), 'That is the speed of the bandwidth rule “Night”.'],
  [signInOutlook({ reason: 'rule', download_kbps: null }), 'accepted now. Its service has another speed'],
  [signInOutlook({ reason: 'daily_quota', slow_until: '2027-01-06' }), 'until the quota is reset on 6 Jan 2027.'],
  [signInOutlook({ reason: 'no_service', download_kbps: null }), 'it has no speed limit and never expires.'],
  [signInOutlook({}, { is_at_session_limit: true }), 'so their router refuses another one.'],
  [
    signInOutlook({}, { refusals: ['expired', 'no_password'] }),
    'refused now. The account has expired: renew it. No password',
  ],
])('the subscriber’s page explains a sign-in (%#)', async (outlook, text) => {
  server.use(answer('/api/subscribers/1/sign-in', outlook));
  openPanel('/subscribers/1');
  expect((await screen.findByText(/sign-in would be/)).parentElement?.textContent).toContain(text);
});

test('the subscriber’s page lists its invoices, and links to its audit entries', async () => {
  const user = openPanel('/subscribers/1');
  await screen.findByRole('link', { name: 'INV-9' });
  await screen.findByRole('cell', { name: '5 Jan 2027' });
  expect(asked['/api/invoices']).toEqual({ subscriber_id: '1', limit: '12' });
  await user.click(screen.getByRole('link', { name: 'Who changed this?' }));
  await screen.findByText(/Only the entries of subscriber amina\./);
  await screen.findByText('Service: “Silver” → “Gold”');
  expect(asked['/api/audit-log']).toEqual({ entity: 'subscriber', entity_id: '1', limit: '50' });
  await user.click(screen.getByRole('button', { name: 'Show all records' }));
  await expectAsked('/api/audit-log', { limit: '50' });
});

test('a reseller gets neither invoices nor the audit log', async () => {
  server.use(signedInAs('reseller'));
  openPanel('/subscribers/1');
  await screen.findByText(/sign-in would be/);
  expect(screen.queryByRole('link', { name: 'Who changed this?' })).toBeNull();
  expect(asked['/api/invoices']).toBeUndefined();
});

test('a search shows the note, and a pause after a word keeps the space', async () => {
  const user = openPanel('/subscribers');
  const field = await screen.findByLabelText<HTMLInputElement>('Search');
  await user.type(field, 'saab ');
  await screen.findByText(amina.note);
  await user.type(field, 'amina');
  await waitFor(() => expect(asked['/api/subscribers']).toMatchObject({ search: 'saab amina', with_note: 'true' }));
});

test('the palette keeps a subscriber who was found by the note', async () => {
  const user = openPanel('/settings/appearance');
  await user.click(await screen.findByRole('button', { name: 'Search' }));
  await user.type(await screen.findByRole('combobox', { name: /Search/ }), '+9613123456');
  expect(await screen.findByRole('option', { name: /^amina/ })).toBeTruthy();
});

test('the palette opens an invoice by its number', async () => {
  server.use(answer('/api/invoices/9', invoice()));
  const user = openPanel('/settings/appearance');
  await user.click(await screen.findByRole('button', { name: 'Search' }));
  await user.type(await screen.findByRole('combobox', { name: /Search/ }), 'inv 9');
  await user.click(await screen.findByRole('option', { name: 'INV-000009' }));
  expect(await screen.findByRole('article')).toBeTruthy();
});

test('the filters in the address reach the invoices, their total and the export', async () => {
  const user = openPanel('/invoices?status=open&from=2027-01-01');
  await screen.findByText(
    '1,204 found · Total: €50.00 · open: €20.00 · paid: €30.00 · cancelled and not counted: €9.00',
  );
  await user.type(screen.getByLabelText('Subscriber'), 'saab');
  await expectAsked('/api/invoice-totals', { search: 'saab', status: 'open', from: '2027-01-01' });
  const { href } = screen.getByRole<HTMLAnchorElement>('link', { name: 'Export as CSV' });
  expect(Object.fromEntries(new URL(href).searchParams)).toEqual({
    ...asked['/api/invoice-totals'],
    local_times: 'true',
    bom: 'true',
  });
  await user.type(screen.getByLabelText('Number'), 'x');
  await screen.findByText('An invoice number looks like INV-000042 or 42.');
  expect(asked['/api/invoices']).toEqual({ ...asked['/api/invoice-totals'], limit: '25' });
  expect(screen.getByText('No invoice matches.')).toBeTruthy();
  expect(screen.queryByRole('link', { name: /^INV-|^Export as CSV$/ })).toBeNull();
});

test.each([
  ['/invoices?status=open', 'to=nonsense'],
  ['/subscribers?sort=username', 'state=exipred'],
  ['/audit-log?actor=sara', 'from=2027-02-30'],
])('%s shows no rows with the invalid filter %s, until it is removed', async (address, filter) => {
  const user = openPanel(`${address}&${filter}`);
  expect((await screen.findByRole('alert')).textContent).toContain(filter);
  expect(screen.queryByRole('table')).toBeNull();
  await user.click(screen.getByRole('button', { name: 'Show the list without them' }));
  await screen.findByRole('search');
  expect(shownAddress()).toBe(address);
});

test('the audit log filters by person, record and dates', async () => {
  const user = openPanel('/audit-log?to=2027-01-31');
  await user.selectOptions(await screen.findByLabelText('Who'), await screen.findByRole('option', { name: 'sara' }));
  await user.selectOptions(screen.getByLabelText('Kind of record'), 'router');
  await user.type(screen.getByLabelText('Name of the record'), 'Edge');
  await expectAsked('/api/audit-log', { actor: 'sara', entity: 'nas', name: 'Edge', to: '2027-01-31', limit: '50' });
});

test('no service is a choice that an admin must make, and the form says what it gives', async () => {
  const user = openPanel('/subscribers');
  await user.click(await screen.findByRole('button', { name: 'Add subscriber' }));
  const dialog = within(screen.getByRole('dialog'));
  await user.type(dialog.getByLabelText('User name'), 'bilal');
  await user.click(dialog.getByRole('button', { name: 'Add subscriber' }));
  await dialog.findByText('Choose a service.');
  await user.selectOptions(dialog.getByLabelText('Service'), 'none');
  dialog.getByText('Without a service, it has no speed limit and never expires.');
  await user.selectOptions(dialog.getByLabelText('Service'), await dialog.findByRole('option', { name: 'Gold' }));
  expect(dialog.queryByText(/no speed limit/)).toBeNull();
});
