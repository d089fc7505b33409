/** Makes a release store API tokens, notifications, the progress of hooks and its RADIUS set-up. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { plainEnvironment, runChecked } from '@proxpanel/testbed/command';
import { reservePort } from '@proxpanel/testbed/free-port';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { CHANNEL_SECRETS } from './boundary-values.ts';

const NOTIFICATIONS = '/api/cluster/notifications';

/** They all came with one release. */
export const hasIntegrations = (tree: string): boolean => existsSync(join(tree, 'docs/notifications.md'));

/** Returns the API token. The channels are off, so that a test on the recorded database sends nothing. */
export async function storeIntegrationRows(server: TestServer, panel: PanelClient): Promise<string> {
  const mail = { host: '127.0.0.1', port: 65_535, username: 'u', from: 'بريد@example.com', to: ['b@example.com'] };
  const channels = [
    { kind: 'telegram', name: 'تيليغرام', language: 'ar', chat_id: '-'.padEnd(20, '9'), ...CHANNEL_SECRETS.telegram },
    { kind: 'email', name: 'm'.repeat(100), ...mail, ...CHANNEL_SECRETS.email },
    { kind: 'webhook', name: 'Slack', format: 'slack', ...CHANNEL_SECRETS.webhook },
  ];
  for (const each of channels)
    await panel.expectOk(panel.post(`${NOTIFICATIONS}/channels`, { ...each, enabled: false }));
  const { row_version } = await panel.expectOk(panel.get<{ row_version: number }>('/api/subscribers/1'));
  await panel.expectOk(panel.patch('/api/subscribers/1', { fixed_ip: '100.64.0.1', row_version }));
  await panel.expectOk(panel.post('/api/cluster/nightly-backup', { state: 'verified', server: 's'.repeat(100) }));
  const scopes = ['metrics', 'cluster:read', 'cluster:change', 'panel'];
  const body = { name: 'الفوترة'.padEnd(64, 't'), scopes, expires_in_days: 1_825, own_password: server.adminPassword };
  return (await panel.expectOk(panel.post<{ token: string }>('/api/cluster/tokens', body))).token;
}

/** The hook that fails raises an alert. */
export function writeHooks({ bff }: TestServer): void {
  const directory = String(bff.environment['HOOKS_DIR']);
  mkdirSync(directory, { recursive: true, mode: 0o755 });
  for (const code of ['0', '1'])
    writeFileSync(join(directory, `exit ${code}`), `#!/bin/sh\nexit ${code}\n`, { mode: 0o755 });
}

export async function sendNotificationsTo(panel: PanelClient, url: string): Promise<void> {
  await panel.expectOk(panel.post(`${NOTIFICATIONS}/channels`, { kind: 'webhook', name: 'Hook', url }));
  await panel.expectOk(panel.put(`${NOTIFICATIONS}/heartbeat`, { url }));
}

export async function waitForFilledOutbox({ stateDirectory }: TestServer): Promise<void> {
  const path = join(stateDirectory, 'outbox.json');
  await waitFor(() => (existsSync(path) ? readFileSync(path, 'utf8') : ''), {
    describe: 'an alert, a switchover and a failed attempt in the outbox',
    deadlineMs: 120_000,
    until: (text) => ['"sighting"', '"switchover.completed"', '"cause":{'].every((part) => text.includes(part)),
  });
}

export async function setUpRadius(tree: string, server: TestServer): Promise<void> {
  const [one, other] = await Promise.all([reservePort(), reservePort()]);
  for (const each of [one, other]) server.recordReservation(each);
  const places = ['--directory', join(server.directory, 'raddb'), '--spool', join(server.directory, 'spool')];
  const ports = ['--port', String(one.value), '--accounting-port', String(other.value)];
  await runChecked([process.execPath, join(tree, 'apps/bff/dist/cli.js'), 'radius', ...places, ...ports], {
    environment: { ...plainEnvironment, ...server.bff.environment },
  });
}
