/** Disconnect and CoA on the pages of routers, subscribers and services. */
import type { Nas } from '@proxpanel/contracts/panel/nas';
import type { CoaStatus } from '@proxpanel/contracts/radius/coa';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse, type JsonBodyType } from 'msw';
import { beforeEach, expect, test } from 'vitest';
import { agoIso } from '../testing/node-fixtures.ts';
import { coaStatus, dashboard, nas, service, sessionsWith, subscriber } from '../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, signedInAs } from '../testing/panel.tsx';

serveInTests();

const AT = agoIso(60_000);
let bodies: unknown[] = [];

function reads(path: string, reply: () => JsonBodyType): void {
  server.use(http.get(`/api/${path}`, () => HttpResponse.json(reply())));
}

function takes(method: 'post' | 'patch', path: string, reply: () => JsonBodyType): void {
  server.use(
    http[method](`/api/${path}`, async ({ request }) => {
      const text = await request.text();
      bodies.push(text === '' ? null : JSON.parse(text));
      return HttpResponse.json(reply());
    }),
  );
}

function routersAre(...devices: Nas[]): void {
  reads('nas', () => ({ devices, radius_address: '10.0.0.1' }));
}

const dialog = () => within(screen.getByRole('dialog'));

beforeEach(() => {
  bodies = [];
  server.use(signedInAs('admin'));
  routersAre(nas());
  reads('subscribers/1', subscriber);
  reads('subscribers/1/usage', () => ({ days: [] }));
  reads('services', () => ({ services: [service()] }));
  reads('bandwidth-rules', () => ({ rules: [] }));
});

test.each([
  ['a MikroTik router has it on', [], true],
  ['another kind has it off', ['other'], false],
  ['it follows the kind back', ['other', 'mikrotik'], true],
  ['a choice stays', ['switch', 'other', 'mikrotik'], false],
])('Disconnect and CoA of a new router: %s', async (_, steps, isOn) => {
  takes('post', 'nas', nas);
  const user = openPanel('/routers');
  await user.click(await screen.findByRole('button', { name: 'Add router' }));
  const typed = { Name: 'A', Address: '10.0.0.9', Secret: '12345678' };
  for (const [label, text] of Object.entries(typed)) await user.type(dialog().getByLabelText(label), text);
  for (const step of steps) {
    if (step === 'switch') await user.click(dialog().getByLabelText('Disconnect and CoA'));
    else await user.selectOptions(dialog().getByLabelText('Type'), step);
  }
  await user.click(dialog().getByRole('button', { name: 'Add router' }));
  await expect
    .poll(() => bodies)
    .toMatchObject([{ name: 'A', address: '10.0.0.9', secret: '12345678', coa_enabled: isOn }]);
});

test('the switch shows the router’s line, and the overrides are checked', async () => {
  takes('patch', 'nas/3', nas);
  const user = openPanel('/routers');
  await user.click(await screen.findByRole('button', { name: 'Edit Tower 1' }));
  await user.click(dialog().getByLabelText('Disconnect and CoA'));
  expect(dialog().getByRole('code').textContent).toBe('/radius incoming set accept=yes port=3799');
  await user.type(dialog().getByLabelText('CoA address'), '192.0.2.0/24');
  await user.type(dialog().getByLabelText('CoA port'), '99');
  await user.click(dialog().getByRole('button', { name: 'Save' }));
  await dialog().findByText('Type one IP address, or nothing.');
  await dialog().findByText('Type a port from 1 to 65535.');
  await user.type(dialog().getByLabelText('CoA address'), '{Backspace>4/}7');
  await user.type(dialog().getByLabelText('CoA port'), '{Backspace>2/}');
  await user.click(dialog().getByRole('button', { name: 'Save' }));
  await screen.findByText('Saved Tower 1.');
  expect(bodies).toEqual([{ row_version: 0, coa_enabled: true, coa_address: '192.0.2.7' }]);
});

test('the router’s line follows the typed port, and mentions NAT', async () => {
  routersAre(nas({ coa_enabled: true, coa_address: '192.0.2.7' }));
  const user = openPanel('/routers');
  await user.click(await screen.findByRole('button', { name: 'Edit Tower 1' }));
  await user.clear(dialog().getByLabelText('CoA port'));
  expect(dialog().queryByRole('code')).toBeNull();
  await user.type(dialog().getByLabelText('CoA port'), '1700');
  expect(dialog().getByRole('code').textContent).toBe('/radius incoming set accept=yes port=1700');
  expect(dialog().getByText(/If NAT forwards port 1700/)).toBeTruthy();
});

test('the test says what to check without an answer, and counts a NAK as success', async () => {
  takes('post', 'nas/3/test', () => ({
    address: '10.1.0.1',
    port: 3799,
    outcome: bodies.length === 1 ? 'no_answer' : 'nak',
    error_cause: null,
  }));
  const user = openPanel('/routers');
  await user.click(await screen.findByRole('button', { name: 'Test Tower 1' }));
  await dialog().findByText('No answer from 10.1.0.1, port 3799.');
  expect(dialog().getByRole('code').textContent).toContain('/radius incoming');
  await user.click(dialog().getByRole('button', { name: 'Try again' }));
  await dialog().findByText('The router answered at 10.1.0.1, port 3799.');
});

test('a silent router is marked only while its switch is on', async () => {
  routersAre(
    nas({ coa_enabled: true }),
    nas({ id: 4, name: 'Tower 2' }),
    nas({ id: 5, name: 'Tower 3', coa_enabled: true }),
  );
  const target = { address: '10.1.0.1', port: 3799, answered_at: null, silent_since: AT };
  reads('nas/coa', () => coaStatus({ targets: [3, 4].map((id) => ({ ...target, router_id: id })) }));
  openPanel('/routers');
  const row = await screen.findByRole('row', { name: /Not answering/ });
  expect(row.textContent).toMatch(/^Tower 1.*10\.1\.0\.1 since /);
});

test.each([
  ['Send', 'send'],
  ['Discard', 'discard'],
])('the dashboard leads to waiting disconnects, and %s covers those that were shown', async (button, action) => {
  const row = { username: 'amina', reason: 'disabled', hold: 'too_many', ordered_at: AT } as const;
  let held: CoaStatus['held'] = { count: 120, until: AT, rows: [row] };
  reads('dashboard', dashboard);
  reads('nas/coa', () => coaStatus({ held }));
  takes('post', 'nas/coa/held', () => {
    held = coaStatus().held;
    return { count: 120 };
  });
  const user = openPanel('/dashboard');
  await user.click(await screen.findByRole('link', { name: 'Review them' }));
  await screen.findByRole('row', { name: /amina inactive More than 100 in 5 min/ });
  await user.click(screen.getByRole('button', { name: button }));
  const asked = within(screen.getByRole('dialog', { name: `${button} 120 disconnects?` }));
  await user.click(asked.getByRole('button', { name: button }));
  await waitFor(() => {
    expect(screen.queryByText('120 disconnects wait for an admin.')).toBeNull();
  });
  expect(bodies).toEqual([{ action, until: AT }]);
});

test('a reseller disconnects, and sees the router’s answer arrive', async () => {
  server.use(signedInAs('reseller'));
  let sessions = sessionsWith({});
  reads('subscribers/1/sessions', () => sessions);
  takes('post', 'subscribers/1/disconnect', () => {
    sessions = sessionsWith({ disconnect: { state: 'queued', answer: null } });
    return sessions;
  });
  const user = openPanel('/subscribers/1');
  await screen.findByText('10.2.0.9');
  await user.click(screen.getByRole('button', { name: 'Disconnect' }));
  await user.click(dialog().getByRole('button', { name: 'Disconnect' }));
  await screen.findByText('Being sent');
  const answer = { outcome: 'ack', error_cause: null, at: AT } as const;
  sessions = sessionsWith({ is_open: false, disconnect: { state: 'ended', answer } });
  await screen.findByText('Confirmed by the router');
  expect(screen.queryByText('online')).toBeNull();
  expect(screen.getByRole('button', { name: 'Disconnect', description: 'No session is open.' })).toBeTruthy();
});

test.each([
  ['ended', 'nak', 503, 'Refused by the router The router has no such session.'],
  ['ended', 'ack', null, 'Confirmed by the router'],
  ['ended', 'nak', 406, 'Refused by the router The router probably has no such session.'],
  ['ended', 'nak', 599, 'Refused by the router Error-Cause 599'],
  ['ended', 'no_answer', null, 'The router did not answer'],
  ['queued', 'no_answer', null, 'No answer yet, trying again'],
  ['held', 'no_answer', null, 'Waits for an admin'],
  ['held', 'nak', 504, 'Refused by the router The router cannot end this session.'],
] as const)('a request that is %s after %s (%s) reads "%s"', async (state, outcome, cause, text) => {
  const request = { state, answer: { outcome, error_cause: cause, at: AT } };
  reads('subscribers/1/sessions', () => sessionsWith({ speed_change: request }));
  openPanel('/subscribers/1');
  expect((await screen.findByText('Speed change')).parentElement?.textContent).toContain(text);
});

test('with the switch off, Disconnect says why not, and Edit and Remove say "from the next connection"', async () => {
  server.use(signedInAs('reseller'));
  reads('subscribers/1/sessions', () => ({ ...sessionsWith({ coa_enabled: false }), coa_routers: 'none' }));
  const user = openPanel('/subscribers/1');
  await screen.findByRole('button', { name: 'Disconnect', description: /is off for this subscriber’s router/ });
  for (const name of ['Edit', 'Remove']) {
    await user.click(screen.getByRole('button', { name }));
    await dialog().findByText(/from the next connection.*Disconnect and CoA is off/);
    await user.click(dialog().getByRole('button', { name: 'Cancel' }));
  }
});

test.each([
  [[], /quotas apply from the next connection/],
  [[true, false], /on the others from the next connection/],
  [[true], /at once, also to open sessions/],
])('with the switches %j, the services say %s', async (switches, text) => {
  routersAre(...switches.map((isOn, id) => nas({ id, coa_enabled: isOn })));
  openPanel('/services');
  expect(await screen.findByText(text)).toBeTruthy();
});

test.each([
  ['speed_change', 'ack', null, /Received, but may not be applied/],
  ['disconnect', 'ack', null, /Confirmed by the router/],
  ['disconnect', 'nak', 406, /does not support this request/],
] as const)('on another make, a %s after %s (%s) reads %s', async (task, outcome, cause, text) => {
  const request = { state: 'ended', answer: { outcome, error_cause: cause, at: AT } };
  reads('subscribers/1/sessions', () => sessionsWith({ router_type: 'other', [task]: request }));
  openPanel('/subscribers/1');
  await screen.findByText(text);
  expect(screen.getByText(/only as Mikrotik-Rate-Limit/)).toBeTruthy();
});

test('the services say that another make may ignore speeds', async () => {
  routersAre(nas({ type: 'cisco' }));
  openPanel('/services');
  expect(await screen.findByText(/other types than Mikrotik may ignore speeds/)).toBeTruthy();
});

test('the list and the field Type say that another make may ignore speeds', async () => {
  routersAre(nas({ type: 'cisco' }));
  const user = openPanel('/routers');
  await screen.findByText('May ignore speeds');
  await user.click(screen.getByRole('button', { name: 'Edit Tower 1' }));
  await user.selectOptions(dialog().getByRole('combobox', { description: /Mikrotik-Rate-Limit/ }), 'mikrotik');
  expect(dialog().queryByText(/Mikrotik-Rate-Limit/)).toBeNull();
});
