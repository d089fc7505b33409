/** The page while its session has ended, while nothing answers, and while one of its parts is broken. */
import { screen, waitFor, within } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { afterEach, expect, test, vi } from 'vitest';
import { agoIso } from '../testing/node-fixtures.ts';
import { me } from '../testing/panel-fixtures.ts';
import { openPanel, refusal, server, serveInTests, shownAddress, statusIs } from '../testing/panel.tsx';
import { mainStatus } from '../testing/status-fixtures.ts';

let isBroken = false;
vi.mock('../features/cluster/failover/arbiter-row.tsx', () => ({
  ArbiterRow: () => {
    if (isBroken) throw new Error('The arbiter has no name.');
    return <p>The arbiter is well.</p>;
  },
}));

serveInTests();

const ended = () => refusal(401, 'NOT_SIGNED_IN', 'Nobody is signed in.');

afterEach(() => {
  isBroken = false;
  Reflect.deleteProperty(navigator, 'onLine');
});

/** Types a reason into a dialog, and then ends the session. Everybody can sign in with any password. */
async function typeUntilSessionEnds(): Promise<UserEvent> {
  let username: string | null = 'admin';
  statusIs(() => mainStatus({ poll_after_ms: 500 }));
  const user = openPanel('/settings/cluster/configure/hold');
  await user.type(await screen.findByLabelText('Reason (optional)'), 'New disk');
  username = null;
  server.use(
    http.get('/api/cluster/status', () => (username === null ? ended() : undefined)),
    http.get('/api/auth/me', () =>
      username === null ? ended() : HttpResponse.json({ ...me('admin'), user: { username, role: 'admin' } }),
    ),
    http.post('/api/auth/refresh', () => (username === null ? ended() : undefined)),
    http.post('/api/auth/login', async ({ request }) => {
      username = ((await request.json()) as { username: string }).username;
      return HttpResponse.json({ token: 't', expires_at: agoIso(-900_000), user: { username, role: 'admin' } });
    }),
  );
  return user;
}

test('when the session ends, the page waits below the sign-in, and goes on with what was typed', async () => {
  const user = await typeUntilSessionEnds();
  const drawer = within(await screen.findByRole('dialog', { name: 'Sign in again' }));
  expect(drawer.getByLabelText('User name')).toHaveProperty('value', 'admin');
  await waitFor(() => expect(document.activeElement).toBe(drawer.getByLabelText('Password')));
  await user.type(drawer.getByLabelText('Password'), 'right{Enter}');
  await waitFor(() => {
    expect(screen.queryByRole('dialog', { name: 'Sign in again' })).toBeNull();
  });
  expect(shownAddress()).toBe('/settings/cluster/configure/hold');
  expect(screen.getByLabelText('Reason (optional)')).toHaveProperty('value', 'New disk');
  await waitFor(() => expect(document.activeElement).toBe(screen.getByLabelText('Reason (optional)')));
});

test('a restart of the server does not close the sign-in, which would lose the typed password', async () => {
  const user = await typeUntilSessionEnds();
  const password = await screen.findByLabelText('Password');
  await user.type(password, 'rig');
  let refusals = 0;
  const starting = () => {
    refusals += 1;
    return refusal(503, 'STARTING', 'The panel is starting.');
  };
  server.use(http.get('/api/auth/me', starting), http.post('/api/auth/refresh', starting));
  await waitFor(() => {
    // The page asks again when the person returns to its tab.
    window.dispatchEvent(new Event('visibilitychange'));
    expect(refusals).toBeGreaterThan(4);
  });
  expect(screen.getByLabelText('Password')).toBe(password);
  expect(password).toHaveProperty('value', 'rig');
});

test('another person who signs in there does not see what was typed', async () => {
  const user = await typeUntilSessionEnds();
  const drawer = within(await screen.findByRole('dialog', { name: 'Sign in again' }));
  await user.clear(drawer.getByLabelText('User name'));
  await user.type(drawer.getByLabelText('User name'), 'rania');
  await user.type(drawer.getByLabelText('Password'), 'right{Enter}');
  await waitFor(() => {
    expect(screen.getByLabelText('Reason (optional)')).toHaveProperty('value', '');
  });
  expect(screen.queryByRole('dialog', { name: 'Sign in again' })).toBeNull();
});

test('who does not sign in again can leave the page, and nothing of it stays', async () => {
  const user = await typeUntilSessionEnds();
  await user.click(await screen.findByRole('button', { name: 'Leave this page' }));
  await waitFor(() => {
    expect(shownAddress()).toBe('/sign-in?from=%2Fsettings%2Fcluster%2Fconfigure%2Fhold');
  });
  expect(screen.queryByLabelText('Reason (optional)')).toBeNull();
});

test('without a network the page has no news at once, and says that it is the browser', async () => {
  statusIs(() => mainStatus({ poll_after_ms: 500 }));
  openPanel('/settings/cluster');
  await screen.findByRole('article', { name: 'DC2 Secondary' });
  Object.defineProperty(navigator, 'onLine', { configurable: true, value: false });
  server.use(http.get('/api/cluster/status', () => HttpResponse.error()));
  expect(await screen.findByText(/^Shown data is \d+ s old; this browser is offline\.$/)).toBeTruthy();
});

test('after a restart of the server, the field that had the focus has it again', async () => {
  statusIs(() => mainStatus({ poll_after_ms: 500 }));
  const user = openPanel('/settings/cluster/configure');
  const field = await screen.findByLabelText('Late after');
  await user.click(field);
  server.use(http.get('/api/cluster/status', () => refusal(503, 'STARTING', 'The panel is starting.')));
  await waitFor(() => {
    expect(field.matches('fieldset:disabled *')).toBe(true);
  });
  // A browser does this by itself when a field becomes disabled.
  field.blur();
  statusIs(() => mainStatus({ poll_after_ms: 500 }));
  await waitFor(() => {
    expect(document.activeElement).toBe(field);
  });
});

test('a card that fails says so alone, and can be tried again', async () => {
  isBroken = true;
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/configure');
  const alert = within(await screen.findByRole('alert'));
  expect(alert.getByText('Failover cannot be shown.')).toBeTruthy();
  expect(screen.getByRole('region', { name: 'Danger zone' })).toBeTruthy();
  isBroken = false;
  await user.click(alert.getByRole('button', { name: 'Try again' }));
  expect(screen.getByText('The arbiter is well.')).toBeTruthy();
});
