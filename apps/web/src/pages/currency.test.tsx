/** Amounts after the company has changed its currency, and the audit log after names have changed. */
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { beforeEach, expect, test } from 'vitest';
import { sumsText } from '../features/money-sums.ts';
import { agoIso } from '../testing/node-fixtures.ts';
import { auditEntry, panelSettings, reseller, service } from '../testing/panel-fixtures.ts';
import { openPanel, refusal, server, serveInTests, signedInAs } from '../testing/panel.tsx';

serveInTests();

const PAYMENT = { id: 1, reseller_id: 5, reseller_name: 'north', actor: 'admin', at: agoIso(0), note: '' };
const dialog = () => within(screen.getByRole('dialog'));

beforeEach(() => {
  const north = reseller({ other_balances: [{ currency: 'USD', balance_minor: 4_000 }] });
  server.use(
    signedInAs('admin'),
    http.get('/api/resellers', () => HttpResponse.json({ resellers: [north] })),
    http.get('/api/reseller-transactions', () =>
      HttpResponse.json({ rows: [{ ...PAYMENT, amount_minor: 4_000, currency: 'USD' }], next: null }),
    ),
  );
});

test('a sum adds only amounts of one currency', () => {
  const amounts = [{ amount_minor: 100 }, { amount_minor: 5, currency: 'USD' }, { amount_minor: 1, currency: 'EUR' }];
  expect(sumsText(amounts, 'EUR')).toBe('€1.01 · $0.05');
});

test('a balance and a payment in a former currency are shown in that currency', async () => {
  const user = openPanel('/resellers');
  await screen.findByRole('cell', { name: '-€5.05 $40.00' });
  await user.click(screen.getByRole('link', { name: 'Invoices' }));
  await within(await screen.findByRole('region', { name: 'Transactions' })).findByRole('cell', { name: '$40.00' });
});

test('a payment form keeps its currency until the server refuses it', async () => {
  const sent: (string | null)[] = [];
  const replies = [
    refusal(503, 'DATABASE_DOWN', 'The database is away.'),
    refusal(409, 'ROW_CHANGED', 'The currency is now GBP.', { field: 'amount_minor' }),
    HttpResponse.json({ ...PAYMENT, amount_minor: 4_000, currency: 'GBP' }, { status: 201 }),
  ];
  const user = openPanel('/resellers');
  await user.click(await screen.findByRole('button', { name: 'Payment of north' }));
  await user.type(await dialog().findByLabelText('Amount (EUR)'), '40');
  const { settings } = panelSettings();
  server.use(
    http.get('/api/settings', () => {
      const changed = { ...settings, currency: 'GBP', company_name: 'Pound Net' };
      return HttpResponse.json({ settings: changed, row_version: 9 });
    }),
    http.post('/api/reseller-transactions', ({ request }) => {
      sent.push(new URL(request.url).searchParams.get('expected_currency'));
      return replies.shift();
    }),
  );
  const record = () => user.click(dialog().getByRole('button', { name: 'Record' }));
  await record();
  await screen.findByText('Pound Net');
  await record();
  await dialog().findByText('The currency is now GBP.');
  await dialog().findByLabelText('Amount (GBP)');
  await record();
  await screen.findByText('Recorded £40.00 for north.');
  expect(sent).toEqual(['EUR', 'EUR', 'GBP']);
});

test.each([
  ['keeps existing amounts by default', null, 'USD', { currency: 'USD', relabel: false }],
  ['relabels them on request', 'Relabel them as USD', 'USD', { currency: 'USD', relabel: true }],
  ['relabels nothing if it is taken back', 'Relabel them as USD', 'EUR', {}],
])('a change of the currency %s', async (_, choice, saved, body) => {
  const bodies: unknown[] = [];
  server.use(
    http.patch('/api/settings', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json(panelSettings());
    }),
  );
  const user = openPanel('/settings/company');
  const card = within(await screen.findByRole('region', { name: 'Company' }));
  await user.click(card.getByRole('button', { name: 'Change' }));
  expect(dialog().queryByRole('radio')).toBeNull();
  await user.type(dialog().getByLabelText('Currency'), '{Backspace>3/}usd');
  dialog().getByText(/^The prices of services are not converted: €40\.00 becomes \$40\.00\./);
  if (choice !== null) await user.click(dialog().getByRole('radio', { name: choice }));
  await user.type(dialog().getByLabelText('Currency'), `{Backspace>3/}${saved}`);
  await user.click(dialog().getByRole('button', { name: 'Save' }));
  await expect.poll(() => bodies).toEqual([{ ...body, row_version: panelSettings().row_version }]);
});

test('an audit entry has the names and the currency of its time', async () => {
  const rows = [
    auditEntry({ id: 2, changes: { service_id: [1, 9] }, names: { service_id: { 1: 'Bronze', 9: 'Gone' } } }),
    auditEntry({ id: 1, entity: 'service', changes: { price_minor: [100, 250] }, currency: 'USD' }),
  ];
  server.use(
    http.get('/api/services', () => HttpResponse.json({ services: [service()] })),
    http.get('/api/audit-log', () => HttpResponse.json({ rows, next: null })),
  );
  openPanel('/audit-log');
  await screen.findByText('Service: “Bronze” → “Gone”');
  screen.getByText('Price: $1.00 → $2.50');
});
