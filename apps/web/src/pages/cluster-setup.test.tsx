import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { mainAloneStatus } from '../testing/join-fixtures.ts';
import { openPanel, server, statusIs, serveInTests } from '../testing/panel.tsx';
import { mainStatus, standaloneStatus } from '../testing/status-fixtures.ts';

serveInTests();

const secret = '0123456789abcdef'.repeat(4);

const setupReply = {
  cluster_id: '3f0f6d0e-8f54-4f6e-9a70-2f3a5b6c7d81',
  cluster_secret: secret,
  secret_fingerprint: `3f9a12c40b77${'0'.repeat(52)}`,
  node_id: 1,
  role: 'main',
  hba_line: 'host replication +replicator 10.0.0.2/32 scram-sha-256',
  pending_restart: [{ name: 'wal_log_hints', wanted: 'on', running: 'off' }],
  restart_command: 'pg_ctlcluster 15 main restart',
  advice: [],
};

function setupMainReplies(bodies: unknown[]): void {
  server.use(
    http.post('/api/cluster/setup-main', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json(setupReply);
    }),
  );
}

/** Returns the lines of the list of what is left, each with its state in a word. */
async function left(): Promise<string[]> {
  const lines = within(await screen.findByRole('list', { name: 'Still to be done' })).getAllByRole('listitem');
  return lines.map((line) => line.querySelector('p')?.textContent ?? '');
}

test('main: the secret is masked, and its dialog stays until "I have saved it" is ticked', async () => {
  const bodies: unknown[] = [];
  statusIs(() => (bodies.length === 0 ? standaloneStatus() : mainAloneStatus()));
  setupMainReplies(bodies);
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('button', { name: 'Configure as Main Server' }));
  expect(await screen.findByText('Step 1 of 3')).toBeTruthy();
  expect(screen.getByLabelText('Address of this server')).toHaveProperty('value', '10.0.0.1');
  await user.click(screen.getByRole('button', { name: 'Configure' }));
  const dialog = await screen.findByRole('dialog');
  expect(bodies).toEqual([{ address: '10.0.0.1' }]);
  const field = within(dialog).getByLabelText('Cluster Secret');
  expect(field).toHaveProperty('type', 'password');
  await user.click(within(dialog).getByRole('button', { name: 'Show' }));
  expect(field).toHaveProperty('type', 'text');
  expect(field).toHaveProperty('value', secret);
  expect(within(dialog).getByText(/Fingerprint 3F9A-12C4-0B77/)).toBeTruthy();

  const close = within(dialog).getByRole('button', { name: 'Close' });
  expect(close).toHaveProperty('disabled', true);
  await user.keyboard('{Escape}');
  expect(screen.getByText('Step 2 of 3')).toBeTruthy();
  await user.click(within(dialog).getByLabelText('I have saved it'));
  await user.click(close);
  expect(await screen.findByText('DC1 Primary waits for a second server')).toBeTruthy();
  expect(document.body.textContent).not.toContain(secret);
});

test('main: what is left ticks itself, and the step is the same after a reload and in another browser', async () => {
  let status = mainAloneStatus({ poll_after_ms: 500, reachable: { postgres: false, redis: null } });
  statusIs(() => status);
  openPanel('/settings/cluster/set-up/main');
  expect(await screen.findByText('Step 3 of 3')).toBeTruthy();
  expect(await left()).toEqual([
    'to do: Restart PostgreSQL once',
    'to do: PostgreSQL listens to other servers',
    'not known now: Redis listens to other servers',
    'to do: TLS between the servers',
    'to check: The firewall lets the other server in',
    'waiting: Waiting for the other server…',
  ]);
  expect(screen.getByText('pg_ctlcluster 15 main restart')).toBeTruthy();
  expect(screen.getByText('9F9F-9F9F-9F9F')).toBeTruthy();
  status = { ...status, database: mainStatus().database, reachable: { postgres: true, redis: true } };
  await waitFor(async () => {
    expect((await left()).slice(0, 3).every((line) => line.startsWith('done'))).toBe(true);
  });
  status = mainStatus();
  expect(await screen.findByText('DC2 Secondary has joined')).toBeTruthy();
  expect(screen.queryByRole('list', { name: 'Still to be done' })).toBeNull();
  expect(screen.getByRole('link', { name: 'Open the Overview' })).toBeTruthy();
});

test('main: says why TLS is off before the second server joins, and offers the switch', async () => {
  const status = mainAloneStatus();
  const reason = { sentence: 'NODE_API_URL is https.' };
  statusIs(() => ({ ...status, cluster: status.cluster && { ...status.cluster, tls_off_reason: reason } }));
  const user = openPanel('/settings/cluster/set-up/main');
  expect(await screen.findByText(reason.sentence)).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Switch it on…' }));
  expect(await screen.findByRole('dialog', { name: 'Switch on TLS' })).toBeTruthy();
});

test('main: the address for the second server has the port, which that server would not guess', async () => {
  const status = mainAloneStatus();
  statusIs(() => ({ ...status, server: { ...status.server, api_url: 'http://10.0.0.1:8080' } }));
  const user = openPanel('/settings/cluster/set-up/main');
  expect(await screen.findByText('10.0.0.1:8080')).toBeTruthy();
  await user.click(screen.getByRole('link', { name: 'Open the Overview' }));
  expect(await screen.findByText('No second server yet')).toBeTruthy();
  expect(screen.getByText('10.0.0.1:8080')).toBeTruthy();
});

test('main: a secret that nobody saved can be replaced from the same step', async () => {
  statusIs(() => mainAloneStatus());
  server.use(
    http.post('/api/cluster/secret/rotate', () =>
      HttpResponse.json({ cluster_secret: secret, secret_fingerprint: 'ab'.repeat(32), sentence: 'It was replaced.' }),
    ),
  );
  const user = openPanel('/settings/cluster/set-up/main');
  await user.click(await screen.findByRole('button', { name: 'Make a new secret…' }));
  const asked = await screen.findByRole('dialog', { name: 'Rotate secret' });
  await user.click(within(asked).getByRole('button', { name: 'Rotate secret' }));
  const shown = await screen.findByRole('dialog', { name: 'Save this secret now' });
  expect(within(shown).getByLabelText('Cluster Secret')).toHaveProperty('value', secret);
  expect(within(shown).getByText(/Fingerprint ABAB-ABAB-ABAB/)).toBeTruthy();
});

test('main: the secret is shown even when a poll has replaced the form before the reply came', async () => {
  let configured = false;
  let reply: () => void = () => undefined;
  const replied = new Promise<void>((resolve) => {
    reply = resolve;
  });
  statusIs(() => ({ ...(configured ? mainAloneStatus() : standaloneStatus()), poll_after_ms: 500 }));
  server.use(
    http.post('/api/cluster/setup-main', async () => {
      configured = true;
      await replied;
      return HttpResponse.json(setupReply);
    }),
  );
  const user = openPanel('/settings/cluster/set-up/main');
  await user.click(await screen.findByRole('button', { name: 'Configure' }));
  await screen.findByText('DC1 Primary waits for a second server');
  expect(screen.queryByRole('dialog')).toBeNull();
  reply();
  expect(within(await screen.findByRole('dialog')).getByLabelText('Cluster Secret')).toHaveProperty('value', secret);
});

test('a server that has gone one way is not offered the other one', async () => {
  statusIs(() => mainStatus());
  openPanel('/settings/cluster/set-up/join');
  expect(await screen.findByText(/^If DC1 Primary is lost/)).toBeTruthy();
});
