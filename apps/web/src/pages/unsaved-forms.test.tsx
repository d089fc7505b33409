/** A form keeps what was typed, and can be sent again without being saved twice. */
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { call } from '../api/client.ts';
import {
  closedWrites,
  nas,
  panelSettings,
  reseller,
  service,
  subscriber,
  subscriberPage,
} from '../testing/panel-fixtures.ts';
import { mayUnload, openPanel, refusal, server, serveInTests, signedInAs } from '../testing/panel.tsx';

serveInTests();

const saved = () => HttpResponse.json(panelSettings());
const silence = () => HttpResponse.error();
const notSignedIn = () => refusal(401, 'NOT_SIGNED_IN', 'Sign in first.');
const newSession = () =>
  HttpResponse.json({ token: 't', expires_at: new Date().toISOString(), user: { username: 'admin', role: 'admin' } });
const readOnly = () => refusal(503, 'READ_ONLY', 'secondary server is read-only');

/** Answers the writes with `replies` in turn, and returns their keys. */
function keysOfWrites(...replies: (() => Response)[]): (string | null)[] {
  const keys: (string | null)[] = [];
  server.use(
    signedInAs('admin'),
    http.patch('/api/settings', ({ request }) => {
      keys.push(request.headers.get('idempotency-key'));
      return (replies.shift() ?? saved)();
    }),
  );
  return keys;
}

const rename = (name: string) =>
  call('changePanelSettings', { body: { company_name: name, row_version: 1 } }).catch((error: unknown) => error);

test.each([
  ['no answer', silence],
  ['a proxy’s time-out', () => HttpResponse.text('Gateway Timeout', { status: 504 })],
  ['half a reply', () => HttpResponse.text('{"settings":')],
])('after %s, a repeat has the same key until it is confirmed', async (_, failure) => {
  const keys = keysOfWrites(failure, readOnly, notSignedIn);
  expect(await rename('Cedar')).toMatchObject({ mayBeSaved: true });
  expect(await rename('Cedar')).toMatchObject({ code: 'READ_ONLY', mayBeSaved: true });
  server.use(http.post('/api/auth/refresh', notSignedIn, { once: true }));
  expect(await rename('Cedar')).toMatchObject({ code: 'NOT_SIGNED_IN', mayBeSaved: true });
  await rename('Cedar');
  await rename('Cedar');
  expect(keys[0]).toMatch(/^[\da-f]{32}$/);
  expect(keys.map((key) => key === keys[0])).toEqual([true, true, true, true, false]);
});

test('a write that is reported as already saved can be made anew', async () => {
  const keys = keysOfWrites(silence, () => refusal(409, 'ALREADY_DONE', 'This change was already saved.'));
  for (let round = 0; round < 3; round += 1) await rename('Oak');
  expect(keys.map((key) => key === keys[0])).toEqual([true, true, false]);
});

test('a change back to an unconfirmed value is a new write', async () => {
  const keys = keysOfWrites(silence);
  for (const name of ['Cedar', 'Pine', 'Cedar']) await rename(name);
  expect(new Set(keys).size).toBe(3);
});

test('a form says that the outcome is unknown, and the next form has a new key', async () => {
  const keys = keysOfWrites(silence, silence);
  const user = openPanel('/settings/company');
  for (let round = 0; round < 2; round += 1) {
    await user.click(await screen.findByRole('button', { name: 'Change' }));
    await user.type(screen.getByLabelText('Support contact'), 'x');
    await user.click(screen.getByRole('button', { name: 'Save' }));
    await screen.findByText(/may have been saved/);
    await user.click(screen.getByRole('button', { name: 'Cancel' }));
  }
  expect(new Set(keys).size).toBe(2);
});

test.each([
  ['has no refresh token', () => new HttpResponse(null, { status: 204 })],
  ['has an expired refresh token', notSignedIn],
])('after a new sign-in in a browser that %s, a refused form asks to be sent again', async (_, refresh) => {
  keysOfWrites(notSignedIn);
  const user = openPanel('/settings/company');
  await user.click(await screen.findByRole('button', { name: 'Change' }));
  await user.type(screen.getByLabelText('Support contact'), 'x');
  server.use(http.post('/api/auth/refresh', refresh), http.get('/api/auth/me', notSignedIn));
  await user.click(screen.getByRole('button', { name: 'Save' }));
  const signIn = await screen.findByRole('dialog', { name: 'Sign in again' });
  server.use(signedInAs('admin'), http.post('/api/auth/*', newSession));
  await user.type(within(signIn).getByLabelText('Password'), 'x{Enter}');
  await waitFor(() => {
    expect(signIn.isConnected).toBe(false);
  });
  expect(within(screen.getByRole('dialog')).getByRole('alert').textContent).toBe('Your session had ended. Try again.');
});

const returnToTab = () => document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));

test.each([
  ['/subscribers', 'Add subscriber', 'User name'],
  ['/subscribers/1', 'Edit', 'Note'],
  ['/services', 'Add rule to Silver', 'Name'],
  ['/routers', 'Edit Tower 1', 'Name'],
  ['/resellers', 'Payment of north', 'Note'],
  ['/settings/company', 'Change', 'Support contact'],
])('%s keeps the text through a role change, failed reads and an ended session', async (address, button, label) => {
  const rows = {
    '/api/services': { services: [service()] },
    '/api/bandwidth-rules': { rules: [] },
    '/api/nas': { devices: [nas()], radius_address: '10.0.0.1' },
    '/api/resellers': { resellers: [reseller()] },
    '/api/reseller-transactions': { rows: [], next: null },
    '/api/subscribers': subscriberPage([subscriber()]),
    '/api/subscribers/1': subscriber(),
    '/api/subscribers/1/usage': { days: [] },
  };
  server.use(
    signedInAs('admin'),
    ...Object.entries(rows).map(([path, body]) => http.get(path, () => HttpResponse.json(body))),
  );
  const user = openPanel(address);
  await user.click(await screen.findByRole('button', { name: button }));
  const field = within(screen.getByRole('dialog')).getByLabelText<HTMLInputElement>(label);
  expect(mayUnload()).toBe(true);
  await user.type(field, 'kept');
  expect(mayUnload()).toBe(false);

  server.use(http.all('/api/auth/*', notSignedIn));
  returnToTab();
  const signIn = await screen.findByRole('dialog', { name: 'Sign in again' });
  // The sign-in reads everything again.
  server.use(
    signedInAs('admin', { writes: closedWrites }),
    http.post('/api/auth/*', newSession),
    http.get('/api/*', () => refusal(503, 'DATABASE_DOWN', 'The database does not answer.')),
  );
  await user.type(within(signIn).getByLabelText('Password'), 'x{Enter}');
  await screen.findByText('Changes are made on the main server:');
  await waitFor(() => {
    expect(signIn.isConnected).toBe(false);
  });
  expect(field.isConnected).toBe(true);
  expect(field.value).toContain('kept');
});
