import type { ApiToken } from '@proxpanel/contracts/accounts/api-tokens';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { mayUnload, openPanel, server, signedInAs, serveInTests } from '../testing/panel.tsx';

serveInTests();

const robot: ApiToken = {
  id: '00000000-0000-4000-8000-000000000001',
  name: 'robot',
  scopes: ['metrics'],
  created_by: 'admin',
  created_at: '2026-01-01T00:00:00.000Z',
  expires_at: '2027-01-01T00:00:00.000Z',
  state: 'active',
};

test('an admin creates a token, sees it once, and revokes it', async () => {
  const tokens: ApiToken[] = [];
  const bodies: unknown[] = [];
  server.use(
    signedInAs('admin'),
    http.get('/api/cluster/tokens', () => HttpResponse.json({ tokens })),
    http.post('/api/cluster/tokens', async ({ request }) => {
      bodies.push(await request.json());
      tokens.push(robot);
      return HttpResponse.json({ ...robot, token: 'ppt_new' }, { status: 201 });
    }),
    http.delete(`/api/cluster/tokens/${robot.id}`, () => {
      tokens.pop();
      return HttpResponse.json({ ok: true });
    }),
  );
  const user = openPanel('/settings/tokens');
  await user.click(await screen.findByRole('button', { name: 'Create token' }));
  const form = within(await screen.findByRole('dialog'));
  await user.type(form.getByLabelText('Name'), 'robot');
  await user.type(form.getByLabelText('Your own password'), 'own');
  await user.click(form.getByRole('button', { name: 'Create token' }));
  await form.findByText('Choose at least one scope.');
  await user.click(form.getByLabelText('Read metrics'));
  await user.click(form.getByRole('button', { name: 'Create token' }));
  await screen.findByDisplayValue('ppt_new');
  expect(bodies).toEqual([{ name: 'robot', scopes: ['metrics'], expires_in_days: 365, own_password: 'own' }]);
  expect(mayUnload()).toBe(false);
  await user.click(screen.getByRole('button', { name: 'I have saved it' }));
  expect(mayUnload()).toBe(true);
  expect(screen.queryByDisplayValue('ppt_new')).toBeNull();
  await user.click(await screen.findByRole('button', { name: 'Remove robot' }));
  await user.click(await screen.findByRole('button', { name: 'Remove' }));
  await screen.findByText(/No tokens yet/);
});
