import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { invoice, invoiceTotals, service, subscriber, subscriberPage } from '../testing/panel-fixtures.ts';
import { openPanel, refusal, server, serveInTests, signedInAs } from '../testing/panel.tsx';

serveInTests();

const others = [
  subscriber({ id: 2, username: 'omar', service_id: 2 }),
  subscriber({ id: 3, username: 'omran', service_id: null, note: 'Omran Saleh\n03 123 456' }),
];
let bodies: unknown[] = [];

beforeEach(() => {
  bodies = [];
  server.use(
    signedInAs('admin'),
    http.get('/api/services', () => HttpResponse.json({ services: [service(), service({ id: 2, price_minor: 500 })] })),
    http.get('/api/subscribers', () => HttpResponse.json(subscriberPage(others))),
    http.get('/api/subscribers/1', () => HttpResponse.json(subscriber())),
    http.get('/api/subscribers/1/usage', () => HttpResponse.json({ days: [] })),
    http.get('/api/reseller-transactions', () => HttpResponse.json({ rows: [], next: null })),
    http.get('/api/invoices', () => HttpResponse.json({ rows: [invoice({ status: 'paid' })], next: null })),
    http.get('/api/invoices/9', () => HttpResponse.json(invoice())),
    http.post('/api/invoices', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json(invoice(), { status: 201 });
    }),
  );
});
afterEach(() => {
  vi.unstubAllGlobals();
});

test('an invoice from a subscriber’s page needs no typing', async () => {
  const user = openPanel('/subscribers/1');
  await user.click(await screen.findByRole('link', { name: 'Make an invoice' }));
  await screen.findByDisplayValue('19.99');
  expect(screen.getByDisplayValue('amina')).toBe(within(screen.getByRole('dialog')).getByLabelText('Subscriber'));
  await user.click(screen.getByRole('button', { name: 'Make invoice' }));
  await waitFor(() => {
    expect(screen.queryByRole('dialog')).toBeNull();
  });
  expect(bodies).toEqual([{ subscriber_id: 1, amount_minor: 1_999, due_at: null }]);
});

test('the price follows the chosen subscriber, until an amount is typed', async () => {
  const user = openPanel('/invoices?subscriber=1');
  const amount = await screen.findByDisplayValue<HTMLInputElement>('19.99');
  await user.type(screen.getByLabelText('Find a subscriber'), 'om');
  await screen.findByRole('option', { name: 'omar' });
  const choice = within(screen.getByRole('dialog')).getByLabelText('Subscriber');
  await user.selectOptions(choice, 'omar');
  expect(amount.value).toBe('5.00');
  await user.selectOptions(choice, 'omran · Omran Saleh 03 123 456');
  expect(amount.value).toBe('');
  await user.type(amount, '7');
  await user.selectOptions(choice, 'omar');
  expect(amount.value).toBe('7');
});

test('a new search drops the chosen subscriber and the earlier matches', async () => {
  const user = openPanel('/invoices?subscriber=1');
  const search = await screen.findByLabelText('Find a subscriber');
  await user.type(search, 'om');
  await screen.findByText('2 found');
  await user.selectOptions(within(screen.getByRole('dialog')).getByLabelText('Subscriber'), 'omar');
  server.use(http.get('/api/subscribers', () => HttpResponse.json(subscriberPage(others.slice(1)))));
  await user.type(search, 'r');
  expect(screen.queryByRole('option', { name: 'omar' })).toBeNull();
  await screen.findByText('1 found');
  await user.click(screen.getByRole('button', { name: 'Make invoice' }));
  await screen.findByText('Choose a subscriber.');
  expect(bodies).toEqual([]);
});

test('a failed search for a subscriber says so', async () => {
  server.use(http.get('/api/subscribers', () => refusal(503, 'DATABASE_DOWN', 'The database does not answer.')));
  const user = openPanel('/invoices?subscriber=1');
  await user.type(await screen.findByLabelText('Find a subscriber'), 'om');
  await screen.findByText('The search failed. Try again.');
});

test('a link for a removed subscriber says so', async () => {
  server.use(http.get('/api/subscribers/1', () => refusal(404, 'NOT_FOUND', 'There is no such subscriber.')));
  openPanel('/invoices?subscriber=1');
  expect(await screen.findByText('There is no such subscriber.')).toBeTruthy();
});

test('an invoice opens with the company’s name, and prints', async () => {
  const print = vi.fn();
  vi.stubGlobal('print', print);
  const user = openPanel('/invoices');
  await user.click(await screen.findByRole('link', { name: 'INV-9' }));
  const sheet = within(await screen.findByRole('article'));
  for (const text of ['North Net', 'INV-9', 'amina', 'Silver', 'open', '€19.99'])
    expect(sheet.getByText(text)).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Print' }));
  expect(print).toHaveBeenCalledOnce();
});

test('Paid can be undone', async () => {
  server.use(
    http.patch('/api/invoices/9', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json(invoice());
    }),
  );
  const user = openPanel('/invoices');
  await user.click(await screen.findByRole('button', { name: 'Reopen INV-9' }));
  await screen.findByText('The invoice INV-9 is open.');
  expect(bodies).toEqual([{ row_version: 0, status: 'open' }]);
});

test('an invoice is listed, totalled and printed in its own currency', async () => {
  const former = invoice({ currency: 'USD', amount_minor: 4_000 });
  const inDollars = invoiceTotals({ currency: 'USD', open: { count: 1, amount_minor: 4_000 } });
  const totals = invoiceTotals({ paid: { count: 2, amount_minor: 500 }, other_currencies: [inDollars] });
  server.use(
    http.get('/api/invoices', () => HttpResponse.json({ rows: [former], next: null })),
    http.get('/api/invoices/9', () => HttpResponse.json(former)),
    http.get('/api/invoice-totals', () => HttpResponse.json(totals)),
  );
  const user = openPanel('/invoices');
  await screen.findByText('3 found Total: €5.00 Total: $40.00');
  screen.getByRole('cell', { name: '$40.00' });
  await user.click(screen.getByRole('link', { name: 'INV-9' }));
  within(await screen.findByRole('article')).getByText('$40.00');
});

test('the form sends the currency that it shows, and says so if the company has another one by then', async () => {
  server.use(
    http.post('/api/invoices', ({ request }) => {
      const expected = new URL(request.url).searchParams.get('expected_currency');
      return refusal(409, 'ROW_CHANGED', `The currency is no longer ${String(expected)}.`);
    }),
  );
  const user = openPanel('/invoices?subscriber=1');
  await screen.findByDisplayValue('19.99');
  await screen.findByLabelText('Amount (EUR)');
  await user.click(screen.getByRole('button', { name: 'Make invoice' }));
  await screen.findByText('The currency is no longer EUR.');
});
