import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { SetupLine } from '@proxpanel/contracts/health/setup-list';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { joiningStatus } from '../testing/join-fixtures.ts';
import { openPanel, server, serveInTests, signedInAs, statusIs } from '../testing/panel.tsx';
import { verdict } from '../testing/status-fixtures.ts';

serveInTests();

const command = 'proxpanel-cluster https on --self-signed';
const commands = ['Beirut', 'Tripoli'].map((name, index) => ({ node_id: index + 1, server: name, command }));
const LINES: SetupLine[] = [
  { name: 'radius', state: 'done', sentence: 'It is set up on every server.', commands: [] },
  { name: 'https', state: 'open', sentence: 'No https.', commands },
  { name: 'tls', state: 'open', sentence: 'No TLS.', commands },
];

/** Simulates a secondary. Returns the bodies of all changes of settings. */
function clusterDeclining(initial: string[], shown = verdict()): unknown[] {
  const status = { ...joiningStatus({ finished: true }, 'recovery'), join: null, verdict: shown };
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

async function openList(address: string) {
  const user = openPanel(address);
  await user.click((await card()).getByText('Set-up list'));
  await screen.findByRole('list', { name: 'Set-up list' });
  return user;
}

test('the list is one line with its next step', async () => {
  clusterDeclining([]);
  openPanel('/settings/cluster');
  const { textContent } = await screen.findByRole('region', { name: 'Set-up list' });
  expect(textContent).toBe('Set-up list 2 tasks open Next: https');
});

test.each([
  ['act_now', 'no_writer', false],
  ['at_risk', 'missing_data', false],
  ['at_risk', 'no_spare', false],
  ['at_risk', 'paperwork', true],
] as const)('at %s for %s, the list is shown: %s', async (level, rank, isShown) => {
  clusterDeclining([], verdict({ level, rank }));
  openPanel('/settings/cluster');
  await screen.findByRole('region', { name: 'Servers and paths' });
  expect(screen.queryByRole('region', { name: 'Set-up list' }) !== null).toBe(isShown);
});

test('a line has its command or its button', async () => {
  const bodies = clusterDeclining([]);
  const user = await openList('/settings/cluster');
  expect((await card()).getByText(command)).toBeTruthy();
  expect((await card()).getByText(/As root on .*Beirut.*Tripoli/)).toBeTruthy();
  await user.click((await card()).getByRole('button', { name: /Switch it on… TLS/ }));
  await user.click(await screen.findByRole('button', { name: 'Switch on TLS' }));
  await expect.poll(() => bodies).toEqual([{ tls: 'on' }]);
});

test('the card goes with its last open line', async () => {
  const bodies = clusterDeclining(['tls']);
  const user = await openList('/settings/cluster');
  await user.click((await card()).getByRole('button', { name: 'Decline https' }));
  await expect.poll(() => screen.queryByRole('region', { name: 'Set-up list' })).toBeNull();
  expect(bodies).toEqual([{ setup_declined: ['tls', 'https'] }]);
});

test('Settings reopens a declined line', async () => {
  const bodies = clusterDeclining(['tls', 'https']);
  const user = await openList('/settings/cluster/configure');
  await user.click((await card()).getByRole('button', { name: 'Reopen https' }));
  await expect.poll(() => bodies).toEqual([{ setup_declined: ['tls'] }]);
});

test('a viewer sees the list, and can change nothing', async () => {
  clusterDeclining([]);
  server.use(signedInAs('viewer'));
  await openList('/settings/cluster');
  expect((await card()).queryAllByRole('button', { name: /Decline|Switch/ })).toEqual([]);
});
