import type { Person } from '@proxpanel/contracts/accounts/people';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { openSession, service } from '../testing/panel-fixtures.ts';
import { openPanel, refusal, server, signedInAs, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus } from '../testing/status-fixtures.ts';

serveInTests();

const VIEWER = 'You are a viewer: you can look, but not change anything.';
const admin: Person = { username: 'admin', role: 'admin', is_active: true, has_second_factor: true };
const vera: Person = { username: 'vera', role: 'viewer', is_active: true, has_second_factor: false };
const rita: Person = { username: 'rita', role: 'reseller', is_active: false, has_second_factor: false };

/** Answers with these people, and notes what the page changes. */
function peopleAre(people: readonly Person[], older: readonly string[] = []): unknown[] {
  const bodies: unknown[] = [];
  server.use(
    http.get('/api/people', () => HttpResponse.json({ people, members_without_staff: older })),
    http.post('/api/people', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json(vera, { status: 201 });
    }),
    http.patch('/api/people/vera', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json({ ...vera, is_active: false });
    }),
  );
  return bodies;
}

test('an admin adds a viewer, and later switches the viewer off', async () => {
  server.use(signedInAs('admin'));
  const bodies = peopleAre([admin, rita, vera]);
  const user = openPanel('/settings/people');
  const table = within(await screen.findByRole('table'));
  expect(table.getAllByRole('row').map((row) => row.textContent)).toEqual([
    'User nameRoleActions',
    'admin second factoradminSessions of adminEdit admin',
    'rita no sign-inresellerSessions of ritaResellers',
    'vera viewerSessions of veraEdit vera',
  ]);
  await user.click(screen.getByRole('button', { name: 'Add a person' }));
  const adding = within(await screen.findByRole('dialog', { name: 'Add a person' }));
  await user.type(adding.getByLabelText('User name'), 'vera');
  await user.type(adding.getByLabelText('Password'), 'only-looks-at-it');
  await user.type(adding.getByLabelText('Your own password'), 'admins-own');
  await user.click(adding.getByRole('button', { name: 'Add a person' }));
  await waitFor(() => {
    expect(screen.queryByRole('dialog')).toBeNull();
  });
  await user.click(screen.getByRole('button', { name: 'Edit vera' }));
  const editing = within(await screen.findByRole('dialog', { name: 'Edit vera' }));
  await user.click(editing.getByLabelText('May sign in'));
  await user.type(editing.getByLabelText('Your own password'), 'admins-own');
  await user.click(editing.getByRole('button', { name: 'Save' }));
  await waitFor(() => {
    expect(bodies).toEqual([
      { username: 'vera', role: 'viewer', password: 'only-looks-at-it', own_password: 'admins-own' },
      { is_active: false, own_password: 'admins-own' },
    ]);
  });
});

test("an admin changes a colleague's role and resets the second factor, but not their own", async () => {
  server.use(signedInAs('admin'));
  const bodies = peopleAre([admin, { ...vera, has_second_factor: true }]);
  const user = openPanel('/settings/people');
  await user.click(await screen.findByRole('button', { name: 'Edit vera' }));
  const editing = within(await screen.findByRole('dialog', { name: 'Edit vera' }));
  await user.selectOptions(editing.getByLabelText('Role'), 'staff');
  await user.click(editing.getByLabelText('Reset the second factor'));
  await user.type(editing.getByLabelText('Your own password'), 'admins-own');
  await user.click(editing.getByRole('button', { name: 'Save' }));
  await expect.poll(() => bodies).toEqual([{ role: 'staff', has_second_factor: false, own_password: 'admins-own' }]);
  await user.click(await screen.findByRole('button', { name: 'Edit admin' }));
  await screen.findByRole('dialog', { name: 'Edit admin' });
  expect(screen.queryByLabelText('Reset the second factor')).toBeNull();
});

test('the role staff is not offered while a member does not know it', async () => {
  server.use(signedInAs('admin'));
  peopleAre([admin], ['Tripoli']);
  const user = openPanel('/settings/people');
  await screen.findByRole('table');
  await user.click(screen.getByRole('button', { name: 'Add a person' }));
  await screen.findByText('The role staff is offered once Tripoli is updated.');
  expect(screen.getAllByRole<HTMLOptionElement>('option').map(({ value }) => value)).toEqual(['viewer', 'admin']);
});

test('marks the active accounts that need a new password, and says what to do', async () => {
  const marked = { needs_new_password: true };
  server.use(signedInAs('admin'));
  peopleAre([
    { ...admin, needs_new_password: false },
    { ...rita, ...marked },
    { ...rita, ...marked, username: 'rami', is_active: true },
    { ...vera, ...marked },
  ]);
  openPanel('/settings/people');
  const rows = within(await screen.findByRole('table')).getAllByRole('row');
  expect(rows.slice(1).map((row) => row.firstChild?.textContent)).toEqual([
    'admin second factor',
    'rita no sign-in',
    'rami needs a new password',
    'vera needs a new password',
  ]);
  expect(screen.getByText(/set a new password on main, or disable the account again/)).toBeTruthy();
});

test('gives no advice about a disabled account that needs a new password', async () => {
  server.use(signedInAs('admin'));
  peopleAre([admin, { ...rita, needs_new_password: true }]);
  openPanel('/settings/people');
  await screen.findByRole('table');
  expect(screen.queryByText(/new password/)).toBeNull();
});

test("an admin ends another person's session", async () => {
  server.use(signedInAs('admin'));
  peopleAre([admin, vera]);
  const ended: unknown[] = [];
  server.use(
    http.get('/api/people/vera/sessions', () =>
      HttpResponse.json({ sessions: ended.length === 0 ? [openSession()] : [], has_more: false }),
    ),
    http.delete('/api/people/vera/sessions/:id', ({ params }) => {
      ended.push(params['id']);
      return HttpResponse.json({ ok: true });
    }),
  );
  const user = openPanel('/settings/people');
  await user.click(await screen.findByRole('button', { name: 'Sessions of vera' }));
  const dialog = within(await screen.findByRole('dialog', { name: 'Sessions of vera' }));
  await user.click(await dialog.findByRole('button', { name: 'End Firefox on Linux' }));
  expect(await dialog.findByText('There is no open session.')).toBeTruthy();
  expect(ended).toEqual([openSession().id]);
});

test('a viewer sees the lists, and each button says why it changes nothing', async () => {
  server.use(
    signedInAs('viewer'),
    http.get('/api/services', () => HttpResponse.json({ services: [service()] })),
    http.get('/api/bandwidth-rules', () => HttpResponse.json({ rules: [] })),
  );
  const user = openPanel('/services');
  const add = await screen.findByRole('button', { name: 'Add service', description: VIEWER });
  await user.click(add);
  expect(screen.queryByRole('dialog')).toBeNull();
  // The server takes changes of other people. So there is no banner that says otherwise.
  expect(screen.queryByRole('region', { name: 'Read-only' })).toBeNull();
});

test('a viewer sees the cluster, and can start nothing there', async () => {
  statusIs(() => mainStatus());
  server.use(signedInAs('viewer'));
  openPanel('/settings/cluster');
  await screen.findByText(/^If DC1 Primary is lost/);
  const promote = screen.getByRole<HTMLButtonElement>('button', { name: 'Promote to Main', description: VIEWER });
  expect(promote.disabled).toBe(true);
});

test('a viewer changes the own password', async () => {
  const asked: unknown[] = [];
  server.use(
    signedInAs('viewer'),
    http.get('/api/auth/second-factor', () => HttpResponse.json({ is_on: false, recovery_codes_left: 0 })),
    http.get('/api/auth/sessions', () => HttpResponse.json({ sessions: [], has_more: false })),
    http.post('/api/auth/password', async ({ request }) => {
      asked.push(await request.json());
      return refusal(401, 'BAD_CREDENTIALS', 'The present password is wrong.', { field: 'current_password' });
    }),
  );
  const user = openPanel('/settings/account');
  await user.click(await screen.findByRole('button', { name: 'Change password' }));
  const dialog = within(await screen.findByRole('dialog', { name: 'Change password' }));
  await user.type(dialog.getByLabelText('Present password'), 'a wrong one');
  await user.type(dialog.getByLabelText('New password'), 'still-only-looks');
  await user.click(dialog.getByRole('button', { name: 'Change password' }));
  expect(await dialog.findByText('The present password is wrong.')).toBeTruthy();
  expect(asked).toHaveLength(1);
});
