import { defaultClusterSettings, type ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { joiningStatus } from '../testing/join-fixtures.ts';
import { openPanel, server, serveInTests, settingRow, signedInAs, statusIs } from '../testing/panel.tsx';

serveInTests();

/** Simulates a secondary that has just joined. Returns the bodies of all changes of settings. */
function joinedWith(changes: Partial<ClusterSettings>): unknown[] {
  const status = joiningStatus({ finished: true }, 'recovery');
  const commands = [{ node_id: 1, server: 'Beirut', command: 'proxpanel-cluster forward-writes on' }];
  status.setup = [{ name: 'forwarding', state: 'open', sentence: 'Only main accepts writes.', commands }];
  const settings = { ...defaultClusterSettings, ...changes };
  const bodies: unknown[] = [];
  statusIs(() => ({ ...status, cluster: status.cluster === null ? null : { ...status.cluster, settings } }));
  server.use(
    http.patch('/api/cluster/settings', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json({ settings });
    }),
  );
  return bodies;
}

test('the set-up list offers forwarding, together with TLS', async () => {
  const bodies = joinedWith({});
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByText('Set-up list'));
  await user.click(await screen.findByRole('button', { name: 'Switch it on… Write forwarding' }));
  await user.click(await screen.findByRole('button', { name: 'Switch on forwarding and TLS' }));
  await expect.poll(() => bodies).toEqual([{ forward_writes: true, tls: 'on' }]);
});

test.each([
  [false, 'Switch on forwarding'],
  [true, 'Switch off forwarding'],
])('with TLS on, only forwarding changes (on: %s)', async (isOn, name) => {
  const bodies = joinedWith({ tls: 'on', forward_writes: isOn });
  const user = openPanel('/settings/cluster/configure');
  await user.click(await (await settingRow('Write forwarding')).findByRole('button', { name: /^Switch/ }));
  await user.click(await screen.findByRole('button', { name }));
  await expect.poll(() => bodies).toEqual([{ forward_writes: !isOn }]);
});

test('a viewer sees that forwarding waits for TLS, and cannot switch', async () => {
  joinedWith({ forward_writes: true, tls: 'starting' });
  server.use(signedInAs('viewer'));
  openPanel('/settings/cluster/configure');
  const card = within(await screen.findByRole('group', { name: 'Write forwarding' }));
  expect(card.getByText('Waiting for TLS')).toBeTruthy();
  expect(card.getByText(/You are a viewer/)).toBeTruthy();
});
