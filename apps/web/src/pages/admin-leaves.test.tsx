import type { ApiToken } from '@proxpanel/contracts/accounts/api-tokens';
import type { Person } from '@proxpanel/contracts/accounts/people';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { openPanel, refusal, server, serveInTests, signedInAs, statusIs } from '../testing/panel.tsx';
import { mainStatus } from '../testing/status-fixtures.ts';

serveInTests();

const REMINDER = { name: 'Has omar left?' };
const REVOKE = { name: 'Revoke these tokens' };
const omar: Person = { username: 'omar', role: 'admin', is_active: true, has_second_factor: false };
const disabled: Person = { ...omar, is_active: false };

function token(number: number, name: string, changes: Partial<ApiToken> = {}): ApiToken {
  return {
    id: `00000000-0000-4000-8000-00000000000${String(number)}`,
    name,
    scopes: ['metrics'],
    created_by: 'omar',
    created_at: '2026-01-01T00:00:00.000Z',
    expires_at: '2027-01-01T00:00:00.000Z',
    state: 'suspended',
    ...changes,
  };
}

const [grafana, billing] = [token(1, 'grafana'), token(2, 'billing')];
const others = [
  token(3, 'of another admin', { created_by: 'admin', state: 'active' }),
  token(4, 'of the command line', { created_by: 'omar@beirut (command line)', state: 'active' }),
  token(5, 'old', { state: 'expired' }),
];

/** Answers with this person and these tokens, and applies the page's changes to them. */
function serve(person: Person, tokens: readonly ApiToken[]): { tokens: readonly ApiToken[] } {
  const stored = { person, tokens };
  server.use(
    signedInAs('admin'),
    http.get('/api/people', () => HttpResponse.json({ people: [stored.person] })),
    http.patch('/api/people/omar', () => {
      stored.person = { ...person, is_active: false };
      return HttpResponse.json(stored.person);
    }),
    http.get('/api/cluster/tokens', () => HttpResponse.json({ tokens: stored.tokens })),
    http.delete('/api/cluster/tokens/:id', ({ params }) => {
      stored.tokens = stored.tokens.filter(({ id }) => id !== params['id']);
      return HttpResponse.json({ ok: true });
    }),
  );
  return stored;
}

async function disableOmar(): Promise<ReturnType<typeof openPanel>> {
  const user = openPanel('/settings/people');
  await user.click(await screen.findByRole('button', { name: 'Edit omar' }));
  expect(screen.queryByText(REMINDER.name)).toBeNull();
  const form = within(await screen.findByRole('dialog'));
  await user.click(form.getByLabelText('May sign in'));
  await user.type(form.getByLabelText('Your own password'), 'own');
  await user.click(form.getByRole('button', { name: 'Save' }));
  await screen.findByText('no sign-in');
  return user;
}

const findReminder = async () => within(await screen.findByRole('region', REMINDER));
const namedTokens = () =>
  [...screen.getByRole('region', REMINDER).querySelectorAll('ul bdi')].map((name) => name.textContent);

test("after an admin is disabled, the reminder names that admin's tokens, and revokes only those", async () => {
  statusIs(() => mainStatus());
  const stored = serve(omar, [grafana, billing, ...others]);
  const user = await disableOmar();
  const reminder = await findReminder();
  const revoke = await reminder.findByRole('button', REVOKE);
  expect(namedTokens()).toEqual(['grafana', 'billing']);
  expect(reminder.getByText(/rotate the secret, which makes the old join token invalid/)).toBeTruthy();
  await user.click(revoke);
  await reminder.findByText('Its API tokens are revoked.');
  expect(stored.tokens).toEqual(others);
  await user.click(reminder.getByRole('button', { name: 'Close' }));
  expect(screen.queryByRole('region', REMINDER)).toBeNull();
});

test('without tokens it shows the other steps, and on a standalone server none about the cluster', async () => {
  serve(omar, others);
  await disableOmar();
  const reminder = await findReminder();
  await reminder.findByText('This account has no API tokens.');
  expect(reminder.queryByRole('button', REVOKE)).toBeNull();
  expect(reminder.getByText(/access by SSH/)).toBeTruthy();
  expect(reminder.queryByText(/join token/)).toBeNull();
});

test('a disabled viewer gets no reminder', async () => {
  serve({ ...omar, role: 'viewer' }, []);
  await disableOmar();
  expect(screen.queryByText(REMINDER.name)).toBeNull();
});

test('a list of tokens that cannot be read is not shown as empty', async () => {
  serve(omar, []);
  server.use(http.get('/api/cluster/tokens', () => refusal(403, 'ADMIN_ONLY', 'Only an admin may do this.')));
  await disableOmar();
  const reminder = await findReminder();
  await reminder.findByRole('button', { name: 'Try again' });
  expect(reminder.queryByText('This account has no API tokens.')).toBeNull();
});

test('a revocation that fails midway shows why and what is left, and can be repeated', async () => {
  const stored = serve(disabled, [grafana, billing]);
  const fail = () => refusal(500, 'INTERNAL', 'The disk is full.');
  server.use(http.delete(`/api/cluster/tokens/${billing.id}`, fail, { once: true }));
  const user = openPanel('/settings/people');
  const reminder = await findReminder();
  await user.click(reminder.getByRole('button', REVOKE));
  expect((await reminder.findByRole('alert')).textContent).toContain('The disk is full.');
  await waitFor(() => {
    expect(namedTokens()).toEqual(['billing']);
  });
  await user.click(reminder.getByRole('button', REVOKE));
  await reminder.findByText('Its API tokens are revoked.');
  expect(stored.tokens).toEqual([]);
});

test('an admin who has got another role and left tokens gets a reminder too', async () => {
  serve({ ...omar, role: 'staff' }, [grafana]);
  openPanel('/settings/people');
  const reminder = within(await screen.findByRole('region', { name: 'omar is no longer an admin' }));
  expect(reminder.getByText('grafana')).toBeTruthy();
});

test('on a later visit, only an admin who has left tokens gets a reminder, and a viewer sees no buttons in it', async () => {
  serve(disabled, [grafana]);
  server.use(
    signedInAs('viewer'),
    http.get('/api/people', () => HttpResponse.json({ people: [disabled, { ...disabled, username: 'nadia' }] })),
  );
  openPanel('/settings/people');
  const reminder = await findReminder();
  expect(namedTokens()).toEqual(['grafana']);
  expect(reminder.queryAllByRole('button')).toEqual([]);
  expect(screen.queryByText('Has nadia left?')).toBeNull();
});
