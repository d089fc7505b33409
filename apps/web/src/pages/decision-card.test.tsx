import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { LIST_PATH, mainWithRows, option, type TestRow } from '../testing/deciding-main.ts';
import { openPanel, server, serveInTests, shownAddress } from '../testing/panel.tsx';
import { press } from '../testing/recovery-page.ts';

serveInTests();

const RECOVERY = '/settings/cluster/repair';

const cells = (name: RegExp): string[] =>
  within(screen.getByRole('row', { name }))
    .getAllByRole('cell')
    .map((cell) => cell.textContent);

async function buttons(): Promise<string[]> {
  const card = within(await screen.findByRole('region', { name: 'Recovery' }));
  await card.findByText(/^Last change on DC0: karim/);
  return within(card.getByRole('group'))
    .getAllByRole('button')
    .map((button) => button.textContent);
}

const sold = { id: '5', username: 'c1043', password_sealed: 'hidden:a', fixed_ip: '10.0.0.5/32', row_version: '0' };
const holder = { ...sold, id: '9', password_sealed: 'hidden:b' };
const soldTwice: TestRow = {
  old: sold,
  earlier: {},
  options: {
    ...{ main: holder, differs: ['password_sealed'], same: option() },
    add: option({
      taken: [
        { column: 'username', holder, suggestion: 'c1043-2', may_be_none: false },
        { column: 'fixed_ip', holder, suggestion: null, may_be_none: true },
      ],
    }),
  },
};

test('adds another person with one click, and reminds of what the customer must change', async () => {
  const main = mainWithRows([soldTwice]);
  const user = openPanel(RECOVERY);
  expect(await buttons()).toEqual(['The same customer', 'Add with another name', 'Give it up']);
  expect(cells(/^Fixed/)).toEqual(['10.0.0.5', '10.0.0.5']);
  expect(cells(/^Password/)).toEqual(['differs', 'differs']);
  expect(screen.getAllByRole('rowheader').map((each) => each.textContent)).toEqual(['Password', 'Fixed IP address']);
  expect(screen.getByText(/the password or secret that was set on DC0 stops working/)).toBeTruthy();
  await press(user, 'Add with another name');
  await screen.findByText('c1043 of DC0 is now c1043-2. The customer must enter this user name in the modem.');
  expect(screen.getByText(/^c1043-2 has no fixed IP address now\./)).toBeTruthy();
  expect(main.sent).toEqual([
    { number: 0, with_new_key: true, if_duplicate: 'add', instead: { username: 'c1043-2', fixed_ip: null } },
  ]);
});

test('an invalid replacement is not sent, and does not stop “The same”', async () => {
  const main = mainWithRows([soldTwice]);
  const user = openPanel(RECOVERY);
  await user.type(await screen.findByLabelText('Another address'), '10.0.0.5');
  await screen.findByText('This one is taken.');
  await user.type(screen.getByLabelText('Another address'), 'x');
  await screen.findByText('A fixed IP address looks like 10.20.0.15.');
  await press(user, 'Add with another name');
  await press(user, 'The same customer');
  await expect.poll(() => main.sent).toEqual([{ number: 0, with_new_key: true, if_duplicate: 'already_there' }]);
});

test('names an obstacle instead of offering its button', async () => {
  mainWithRows([{ options: { add: option({ obstacle: { code: 'IN_USE', sentence: 'Its service is gone.' } }) } }]);
  openPanel(RECOVERY);
  expect(await buttons()).toEqual(['Give it up']);
  expect(screen.getByText(/It cannot be added: Its service is gone\./)).toBeTruthy();
});

const until = (month: number) => ({ expires_at: `2040-0${String(month)}-01 12:00:00+00` });
const renewal = {
  ...{ id: 'plan', earlier: until(1), old: until(4), main: until(3), renews: 'old' as const },
  ...{ renews_to: '2040-05-01T12:00:00.000Z', renewals: 2, renews_all_to: '2040-06-01T12:00:00.000Z' },
};
const renewed = { act: 'changed', old: { username: 'nour', ...until(4) }, earlier: until(1) } as const;

test('offers all renewals of both servers', async () => {
  const main = mainWithRows([{ ...renewed, options: { add: option({ conflicts: [renewal] }) } }]);
  const user = openPanel(RECOVERY);
  expect(await buttons()).toEqual(['Keep 1 Apr 2040', 'Keep 1 Mar 2040', 'Renew once more', 'Count all renewals']);
  await press(user, 'Count all renewals');
  await expect.poll(() => main.sent).toEqual([{ number: 0, with_new_key: true, keep: { plan: 'renew_all' } }]);
});

test('offers neither a refused version nor its renewal', async () => {
  const conflict = { ...renewal, obstacle: { code: 'IN_USE', sentence: 'Its service is gone.' } };
  mainWithRows([{ ...renewed, options: { add: option({ conflicts: [conflict] }) } }]);
  openPanel(RECOVERY);
  expect(await buttons()).toEqual(['Keep 1 Mar 2040', 'Give it up']);
});

test('an equal row opens on its conflict, with a way out', async () => {
  const conflict = { id: 'note', earlier: { note: '' }, old: { note: 'a' }, main: { note: 'b' } };
  const options = { ...soldTwice.options, is_equal: true, same: option({ conflicts: [conflict] }) };
  const main = mainWithRows([{ ...soldTwice, options }]);
  const user = openPanel(RECOVERY);
  await press(user, 'They are not the same');
  expect(await buttons()).toEqual(['Add with another name', 'Give it up', 'Back']);
  await press(user, 'Back');
  await press(user, 'Keep DC0’s');
  await expect.poll(() => main.sent).toMatchObject([{ if_duplicate: 'already_there', keep: { note: 'old' } }]);
});

test('shows the company’s settings without their key', async () => {
  const [old, mains] = ['Cedar', 'Pine'].map((name) => ({ the_only: 'true', company_name: name, row_version: '1' }));
  const conflicts = [{ id: 'all', earlier: {}, old: { company_name: 'Cedar' }, main: { company_name: 'Pine' } }];
  const options = { main: mains ?? null, differs: ['company_name'], add: option({ conflicts }) };
  mainWithRows([{ table: 'panel_settings', act: 'changed', old: old ?? null, options }]);
  openPanel(RECOVERY);
  expect(await buttons()).toEqual(['Keep DC0’s', 'Keep DC1 Primary’s']);
  expect(screen.getByRole('heading', { name: 'Company settings' })).toBeTruthy();
  expect(screen.getByRole('table').textContent).toBe('DC0DC1 PrimaryCompany name“Cedar”“Pine”');
});

test('shows an emptied channel as deleted', async () => {
  const channel = { id: 'x', settings: '{"name":"Ops","kind":"webhook"}', secrets_sealed: 'hidden:a' };
  const old = { ...channel, settings: '{}' };
  mainWithRows([{ table: 'notification_targets', act: 'changed', old, main: channel, options: { main: channel } }]);
  openPanel(RECOVERY);
  expect(await buttons()).toEqual(['Delete on main', 'Give it up']);
  expect(screen.getByRole('heading', { name: 'Notification channel: Ops' })).toBeTruthy();
  expect(cells(/^Type/)).toEqual(['Deleted', 'Webhook']);
});

const account = (username: string) => ({
  id: '3',
  username,
  role: 'admin',
  password_hash: 'hidden:a',
  second_factor: null,
});

test('decides two accounts of one name with one click', async () => {
  const conflicts = [
    { id: 'all', earlier: {}, old: { password_hash: 'hidden:a' }, main: { password_hash: 'hidden:b' } },
  ];
  const mains = { ...account('north'), password_hash: 'hidden:b', second_factor: 'hidden:c' };
  const options = { main: mains, differs: ['password_hash', 'second_factor'], same: option({ conflicts }) };
  const main = mainWithRows([{ table: 'users', old: account('north'), options }]);
  const user = openPanel(RECOVERY);
  await buttons();
  expect(cells(/^Second factor/)).toEqual(['off', 'set']);
  await press(user, 'The same, with DC0’s sign-in');
  await expect.poll(() => main.sent).toMatchObject([{ if_duplicate: 'already_there', keep: { all: 'old' } }]);
});

test('promises no password that main would not take', async () => {
  const conflicts = [{ id: 'all', earlier: {}, old: { is_active: 'false' }, main: { is_active: 'true' } }];
  const options = { main: account('sara'), differs: ['password_hash'], add: option({ conflicts }) };
  mainWithRows([{ table: 'users', act: 'changed', old: account('sara'), options }]);
  openPanel(RECOVERY);
  await screen.findByText(/^The password on DC1 Primary stays, whichever version you keep\./);
});

test('asks for a new password if the list lacks it', async () => {
  mainWithRows([
    { table: 'users', old: account('sara'), options: { add: option({ missing_secrets: ['password_hash'] }) } },
  ]);
  const user = openPanel(RECOVERY);
  await screen.findByText(/The list lacks this, so you must set it again afterwards: Password\./);
  await press(user, 'Add to main');
  await screen.findByText('Set this again for sara: Password.');
  expect(screen.getByRole('link', { name: 'Open People' }).getAttribute('href')).toBe('/settings/people');
});

test('warns about the own account, and then opens the sign-in page', async () => {
  mainWithRows([{ table: 'users', act: 'changed', old: account('admin') }]);
  const user = openPanel(RECOVERY);
  await screen.findByText(/^This is your own account\..*password of DC0.*you may be locked out/);
  await press(user, 'Add to main');
  await expect.poll(shownAddress).toBe(`/sign-in?from=${encodeURIComponent(RECOVERY)}`);
});

test.each(['The same customer', 'Give it up'])('says who was first when “%s” comes too late', async (choice) => {
  const main = mainWithRows([soldTwice, {}]);
  server.use(
    // Without a reply of its own, this handler passes the request on.
    http.post(`${LIST_PATH}/:call`, ({ params }) => {
      if (params['call'] !== 'add-all') main.settle(0, { by: 'sara' });
      return params['call'] === 'given-up' ? HttpResponse.json({ given_up: {} }) : undefined;
    }),
  );
  await press(openPanel(RECOVERY), choice);
  await screen.findByText('Subscriber: c1043: sara has decided this already. Your choice has changed nothing.');
});

test('says who has decided a card that vanishes', async () => {
  const main = mainWithRows([{}, {}]);
  openPanel(RECOVERY);
  await buttons();
  main.settle(0, { by: 'sara' });
  await screen.findByText('Subscriber: c0: sara has decided this already.');
  await screen.findByRole('heading', { name: 'Subscriber: c1' });
});
