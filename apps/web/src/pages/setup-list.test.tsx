import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { SetupLine } from '@proxpanel/contracts/health/setup-list';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { joiningStatus } from '../testing/join-fixtures.ts';
import { openPanel, server, serveInTests, signedInAs, statusIs } from '../testing/panel.tsx';

serveInTests();

const command = 'proxpanel-cluster https on --self-signed';
const commands = ['Beirut', 'Tripoli'].map((name, index) => ({ node_id: index + 1, server: name, command }));
const LINES: SetupLine[] = [
  { name: 'radius', state: 'done', sentence: 'It is set up on every server.', commands: [] },
  { name: 'https', state: 'open', sentence: 'No https.', commands },
  { name: 'tls', state: 'open', sentence: 'No TLS.', commands },
];

/** Simulates a secondary. Returns the bodies of all changes of settings. */
function clusterDeclining(initial: string[]): unknown[] {
  const status = { ...joiningStatus({ finished: true }, 'recovery'), join: null };
  let settings = { ...defaultClusterSettings, setup_declined: initial };
  const bodies: unknown[] = [];
  statusIs(() => ({
    ...status,
    cluster: status.cluster && { ...status.cluster, settings },
    setup: LINES.map((line) => (settings.setup_declined.includes(line.name) ? { ...line, state: 'declined' } : line)),
  }));
  server.use(
    http.patch('/api/cluster/settings', async ({ request }) => {
      const body = (await request.json()) as object;
      bodies.push(body);
      settings = { ...settings, ...body };
      return HttpResponse.json({ settings });
    }),
  );
  return bodies;
}

const card = async () => within(await screen.findByRole('region', { name: 'Set-up list' }));

test('a line has its command or its button', async () => {
  const bodies = clusterDeclining([]);
  const user = openPanel('/settings/cluster');
  expect((await card()).getByText(command)).toBeTruthy();
  expect((await card()).getByText(/As root on .*Beirut.*Tripoli/)).toBeTruthy();
  await user.click((await card()).getByRole('button', { name: /Switch it on… TLS/ }));
  await user.click(await screen.findByRole('button', { name: 'Switch on TLS' }));
  await expect.poll(() => bodies).toEqual([{ tls: 'on' }]);
});

test('the card goes with its last open line', async () => {
  const bodies = clusterDeclining(['tls']);
  const user = openPanel('/settings/cluster');
  await user.click((await card()).getByRole('button', { name: 'Decline https' }));
  await expect.poll(() => screen.queryByRole('region', { name: 'Set-up list' })).toBeNull();
  expect(bodies).toEqual([{ setup_declined: ['tls', 'https'] }]);
});

test('Configure reopens a declined line', async () => {
  const bodies = clusterDeclining(['tls', 'https']);
  const user = openPanel('/settings/cluster/configure');
  await user.click((await card()).getByRole('button', { name: 'Reopen https' }));
  await expect.poll(() => bodies).toEqual([{ setup_declined: ['tls'] }]);
});

test('a viewer sees the list, and can change nothing', async () => {
  clusterDeclining([]);
  server.use(signedInAs('viewer'));
  openPanel('/settings/cluster');
  expect((await card()).queryAllByRole('button', { name: /Decline|Switch/ })).toEqual([]);
});
