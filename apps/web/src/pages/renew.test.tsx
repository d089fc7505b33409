import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { signInOutlook, subscriber } from '../testing/panel-fixtures.ts';
import { openPanel, refusal, server, serveInTests, signedInAs } from '../testing/panel.tsx';
import { dateTimeText } from '../ui/format.ts';

serveInTests();

const NEW_EXPIRY = '2031-03-01T10:00:00.000Z';

async function clickRenew(row: () => Subscriber, expiresAt: string | null) {
  server.use(
    signedInAs('reseller'),
    http.get('/api/subscribers/1', () => HttpResponse.json(row())),
    http.get('/api/subscribers/1/usage', () => HttpResponse.json({ days: [] })),
    http.get('/api/subscribers/1/renewal', () => HttpResponse.json({ subscriber: row(), expires_at: expiresAt })),
  );
  const user = openPanel('/subscribers/1');
  await user.click(await screen.findByRole('button', { name: 'Renew' }));
  return user;
}

test('the date that was shown is saved, and a repeat after an unknown outcome is the same request', async () => {
  let row = subscriber();
  const bodies: unknown[] = [];
  server.use(
    http.patch('/api/subscribers/1', async ({ request }) => {
      bodies.push(await request.json());
      row = subscriber({ row_version: 5, note: 'saved' });
      return bodies.length === 1 ? refusal(504, 'OUTCOME_UNKNOWN', 'Unknown.') : HttpResponse.json(row);
    }),
  );
  const user = await clickRenew(() => row, NEW_EXPIRY);
  const dialog = within(screen.getByRole('dialog', { name: 'Renew amina' }));
  await dialog.findByText(dateTimeText(NEW_EXPIRY));
  await user.click(dialog.getByRole('button', { name: 'Renew' }));
  await dialog.findByText(/This may have been saved/);
  await screen.findByText('saved');
  await user.click(dialog.getByRole('button', { name: 'Renew' }));
  await screen.findByText('Renewed amina.');
  const body = { row_version: 4, expires_at: NEW_EXPIRY };
  expect(bodies).toEqual([body, body]);
});

test.each([
  [{ expires_at: null }, NEW_EXPIRY, 'It has no expiry now. Renewing gives it one.', null],
  [{}, null, 'Its service is valid without end, so it will never expire.', null],
  [{ is_active: false }, NEW_EXPIRY, 'It stays inactive, so it cannot connect.', null],
  [{ expires_at: null }, null, 'It never expires: there is nothing to renew.', 'true'],
])('renewing %j until %s says "%s"', async (changes, expiresAt, note, disabled) => {
  await clickRenew(() => subscriber(changes), expiresAt);
  const dialog = within(screen.getByRole('dialog'));
  await dialog.findAllByText(note);
  expect(dialog.getByRole('button', { name: 'Renew' }).getAttribute('aria-disabled')).toBe(disabled);
});

test('without a service, the button says what is missing', async () => {
  await clickRenew(() => subscriber({ service_id: null }), null);
  expect(screen.getByRole('button', { name: 'Renew', description: 'Choose a service first.' })).toBeTruthy();
  expect(screen.queryByRole('dialog')).toBeNull();
});

test('with a used-up quota, the dialog names the day of its reset', async () => {
  const outlook = signInOutlook({ reason: 'monthly_quota', slow_until: '2031-02-17' });
  server.use(http.get('/api/subscribers/1/sign-in', () => HttpResponse.json(outlook)));
  await clickRenew(() => subscriber(), NEW_EXPIRY);
  const note = await within(screen.getByRole('dialog')).findByText(/quota/);
  expect(note.textContent).toBe(
    'The monthly quota is used up, so it stays slow until the quota is reset on 17 Feb 2031. Renewing does not change that.',
  );
});
