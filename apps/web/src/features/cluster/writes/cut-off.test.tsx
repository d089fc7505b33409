/** The pages of a main that has stopped selling (docs/safety.md#cut-off). */
import { cutOffFault, WRITES_WHILE_CUT_OFF } from '@proxpanel/contracts/api/writes';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { reseller } from '../../../testing/panel-fixtures.ts';
import { openPanel, refusal, server, serveInTests, signedInAs, statusIs } from '../../../testing/panel.tsx';
import { mainStatus, verdict } from '../../../testing/status-fixtures.ts';

serveInTests();

const writes = { ...WRITES_WHILE_CUT_OFF, main_url: null };
const button = (name: string) => screen.findByRole('button', { name });

function isCutOff(): void {
  const headline = verdict({ code: 'main_cut_off', level: 'act_now', act: { code: 'sell_anyway' } });
  statusIs(() => mainStatus({ verdict: headline, writes }));
}

test('"Sell anyway" warns of a second seller, and needs no typed name', async () => {
  let calls = 0;
  isCutOff();
  server.use(http.post('/api/cluster/sell-anyway', () => HttpResponse.json({ ok: ++calls > 0 })));
  const user = openPanel('/settings/cluster');
  await screen.findByText('Sales stopped');
  expect(screen.queryByText('Takes writes')).toBeNull();
  await user.click(await button('Sell anyway…'));
  const dialog = within(await screen.findByRole('dialog'));
  expect(dialog.getByText(/The secondary may be selling too/)).toBeTruthy();
  await user.click(dialog.getByRole('button', { name: 'Sell anyway' }));
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(calls).toBe(1);
});

test('a viewer cannot press it', async () => {
  isCutOff();
  server.use(signedInAs('viewer', { writes }));
  openPanel('/settings/cluster');
  await waitFor(async () => expect(await button('Sell anyway…')).toHaveProperty('disabled', true));
});

test('an admin can disable a reseller, but cannot add one or book a payment', async () => {
  const bodies: unknown[] = [];
  const rita = reseller({ username: 'rita' });
  isCutOff();
  server.use(
    signedInAs('admin', { writes }),
    http.get('/api/resellers', () => HttpResponse.json({ resellers: [rita] })),
    http.patch('/api/resellers/:id', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json(rita);
    }),
  );
  const user = openPanel('/resellers');
  for (const name of ['Payment of rita', 'Add reseller'])
    expect((await button(name)).getAttribute('aria-disabled')).toBe('true');
  await user.click(await button('Edit rita'));
  await user.click(await screen.findByLabelText('May sign in'));
  await user.click(await button('Save'));
  await waitFor(() => expect(bodies).toMatchObject([{ is_active: false }]));
});

test('a form that was open before the stop gives the reason, and points to no other server', async () => {
  const { message, details } = cutOffFault();
  server.use(
    signedInAs('admin'),
    http.get('/api/resellers', () => HttpResponse.json({ resellers: [] })),
    http.post('/api/resellers', () => refusal(503, 'READ_ONLY', message, { reasons: details.reasons })),
  );
  const user = openPanel('/resellers');
  await user.click(await button('Add reseller'));
  const dialog = within(await screen.findByRole('dialog'));
  await user.type(dialog.getByLabelText('User name'), 'rita');
  await user.type(dialog.getByLabelText('Name'), 'Rita');
  await user.type(dialog.getByLabelText('Password'), 'a long password');
  await user.click(dialog.getByRole('button', { name: 'Add reseller' }));
  expect((await dialog.findByRole('alert')).textContent).toBe(`${message}Nothing was saved.`);
});

test('"Create token" opens no form that could not be sent', async () => {
  isCutOff();
  server.use(
    signedInAs('admin', { writes }),
    http.get('/api/cluster/tokens', () => HttpResponse.json({ tokens: [] })),
  );
  openPanel('/settings/tokens');
  expect((await button('Create token')).getAttribute('aria-disabled')).toBe('true');
});
