import { connectionCheckNames, type ConnectionCheckName } from '@proxpanel/contracts/cluster/membership';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { cloningStatus, failedPhases, joiningStatus } from '../testing/join-fixtures.ts';
import { openPanel, refusal, server, shownAddress, statusIs, serveInTests } from '../testing/panel.tsx';
import { standaloneStatus } from '../testing/status-fixtures.ts';

serveInTests();

const secret = '0123456789abcdef'.repeat(4);
const joined = { node_id: 2, slot_name: 'replica_2', script_path: '/tmp/s.sh', script_command: 'bash /tmp/s.sh' };
const refused = { ok: false, detail: '10.0.0.1:5432 refused the connection.', fix: 'Set listen_addresses.' };

function check(name: ConnectionCheckName, changes: object = {}) {
  return { name, ok: true, warning: false, detail: 'Good.', fix: null, ...changes };
}

/** Answers the test's requests. The test of the page sends each line when it wants to. */
function connectionChecksAre() {
  const bodies: unknown[] = [];
  const encoder = new TextEncoder();
  let now: ReadableStreamDefaultController<Uint8Array> | undefined;
  server.use(
    http.post('/api/cluster/test-connection/checks', async ({ request }) => {
      bodies.push(await request.json());
      const stream = new ReadableStream<Uint8Array>({ start: (controller) => void (now = controller) });
      return new HttpResponse(stream, { headers: { 'content-type': 'application/x-ndjson' } });
    }),
  );
  return {
    bodies,
    async send(checks: readonly object[], isLast = false): Promise<void> {
      await waitFor(() => {
        expect(now).toBeDefined();
      });
      const main = { display_name: 'DC1 Primary', subscriber_count: 12_480 };
      now?.enqueue(encoder.encode(`${JSON.stringify({ ok: false, checks, main, own_subscriber_count: 42 })}\n`));
      if (!isLast) return;
      now?.close();
      now = undefined;
    },
  };
}

async function openJoin() {
  statusIs(() => standaloneStatus());
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('button', { name: 'Join as Secondary' }));
  await user.type(await screen.findByLabelText('Main Server IP'), '10.0.0.1');
  return user;
}

/** Returns the lines of the list of checks, each as "<result> <name>". */
function results(): string[] {
  const lines = within(screen.getByRole('list', { name: 'Checks' })).getAllByRole('listitem');
  return lines.map((line) => line.querySelector('p')?.textContent ?? '');
}

test('a wrong secret is refused before anything is sent, and its characters are counted', async () => {
  const { bodies } = connectionChecksAre();
  const user = await openJoin();
  await user.type(screen.getByLabelText('Cluster Secret'), ' abc');
  expect(screen.getByText(/^3 of 64 characters\. The white space around it is left out/)).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Test Connection' }));
  expect(await screen.findByText(/exactly 64 hexadecimal characters; this one has 3/)).toBeTruthy();
  expect(bodies).toEqual([]);
});

test('the checks are there at once, tick one by one, and a failed one comes first and can be tried again', async () => {
  const { bodies, send } = connectionChecksAre();
  const user = await openJoin();
  await user.type(screen.getByLabelText('Cluster Secret'), secret);
  await user.click(screen.getByRole('button', { name: 'Test Connection' }));
  const dialog = await screen.findByRole('dialog', { name: 'Test Connection' });
  expect(results()).toHaveLength(connectionCheckNames.length);
  expect(results().slice(0, 3)).toEqual([
    'running: The main server answers',
    'waiting: Cluster secret',
    'waiting: It is a main server',
  ]);
  await send([check('api', { warning: true, latency_ms: 61 })]);
  await waitFor(() => {
    expect(results().slice(0, 2)).toEqual(['warning: The main server answers', 'running: Cluster secret']);
  });
  expect(within(dialog).getByText('1 of 11 checks done')).toBeTruthy();
  const all = connectionCheckNames.map((name) => check(name, name === 'database_port' ? refused : {}));
  await send(all, true);
  const again = await within(dialog).findByRole('button', { name: 'Try this one again' });
  expect(results()[0]).toBe('failed: PostgreSQL port');
  expect(within(dialog).getByText('What to do: Set listen_addresses.')).toBeTruthy();
  expect(within(dialog).getByText('One check failed. A join would not work yet.')).toBeTruthy();
  await user.click(again);
  await send([check('api'), check('secret'), check('database_port')], true);
  expect(await within(dialog).findByText('Everything needed is in place to join “DC1 Primary”.')).toBeTruthy();
  const body = { main_address: '10.0.0.1', cluster_secret: secret };
  expect(bodies).toEqual([body, { ...body, only: 'database_port' }]);
});

test('after a failed test the form is there again; after a good one the admin must agree to lose the old data', async () => {
  const { send } = connectionChecksAre();
  const bodies: unknown[] = [];
  server.use(
    http.post('/api/cluster/setup-secondary', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json(joined);
    }),
  );
  const user = await openJoin();
  await user.type(screen.getByLabelText('Cluster Secret'), ` ${secret} `);
  await user.click(screen.getByRole('button', { name: 'Test Connection' }));
  await send([check('api', refused)], true);
  expect(await screen.findByText('One check failed. A join would not work yet.')).toBeTruthy();
  expect(results().at(-1)).toBe('untested: Control of this PostgreSQL');
  await user.click(screen.getByRole('button', { name: 'Close' }));
  expect(screen.getByLabelText('Main Server IP')).toHaveProperty('value', '10.0.0.1');

  await user.click(screen.getByRole('button', { name: 'Test Connection' }));
  await send(
    connectionCheckNames.map((name) => check(name)),
    true,
  );
  await screen.findByText(/^Everything needed is in place to join/);
  await user.click(screen.getByRole('button', { name: 'Continue' }));
  expect(await screen.findByText('Step 2 of 5')).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Join Cluster' }));
  expect(screen.getByText(/^Tick this box to go on/)).toBeTruthy();
  expect(bodies).toEqual([]);
  await user.click(screen.getByRole('checkbox', { name: /42 subscribers/ }));
  await user.click(screen.getByRole('button', { name: 'Join Cluster' }));
  await waitFor(() => {
    expect(bodies).toEqual([{ main_address: '10.0.0.1', cluster_secret: secret, run_script: false }]);
  });
  // The status still says that this server stands alone. Until a poll says more, the page must not offer the choice again.
  expect(screen.getByText('Step 2 of 5')).toBeTruthy();
  expect(screen.getByRole('button', { name: 'Join Cluster' }).getAttribute('aria-busy')).toBe('true');
  expect(screen.queryByRole('button', { name: 'Configure as Main Server' })).toBeNull();
  // The secret is typed and sent. It is stored nowhere.
  expect(shownAddress()).not.toContain(secret);
  expect(JSON.stringify([{ ...window.localStorage }, { ...window.sessionStorage }])).not.toContain(secret);
});

test.for([
  ['before the join', 'Step 1 of 5', standaloneStatus],
  ['before the script', 'Step 3 of 5', () => joiningStatus({ phases: [], clone: null })],
  [
    'while the panel starts the script',
    'Step 4 of 5',
    () => joiningStatus({ phases: [], clone: null, runs: 'running' }),
  ],
  ['while the script runs', 'Step 4 of 5', cloningStatus],
  ['after a failure', 'Step 4 of 5', () => joiningStatus({ phases: failedPhases() })],
  ['at the end', 'Step 5 of 5', () => joiningStatus({ finished: true }, 'recovery')],
] as const)('a reload %s leads to the same step', async ([, step, status]) => {
  statusIs(status);
  server.use(http.get('/api/cluster/setup_replica.sh', () => HttpResponse.text('#!/usr/bin/env bash\n')));
  openPanel('/settings/cluster/set-up/join');
  expect(await screen.findByText(step)).toBeTruthy();
});

test('where the panel may run the script, one button does it', async () => {
  let runs: 'offered' | 'running' = 'offered';
  statusIs(() => joiningStatus({ phases: [], clone: null, runs }));
  server.use(
    http.get('/api/cluster/setup_replica.sh', () => HttpResponse.text('#!/usr/bin/env bash\n')),
    http.post('/api/cluster/script/renew', () => {
      runs = 'running';
      return HttpResponse.json(joined);
    }),
  );
  const user = openPanel('/settings/cluster/set-up/join');
  await user.click(await screen.findByRole('button', { name: 'Run it for me' }));
  expect(await screen.findByText('Copying the database of DC1 Primary')).toBeTruthy();
});

test('a failed copy names its step and its last lines, says that the old data is back, and can be tried again', async () => {
  let phases = failedPhases();
  statusIs(() => joiningStatus({ phases, clone: null }));
  server.use(
    http.get('/api/cluster/setup_replica.sh', () => HttpResponse.text('#!/usr/bin/env bash\n')),
    http.post('/api/cluster/script/renew', () => {
      phases = [];
      return HttpResponse.json(joined);
    }),
  );
  const user = openPanel('/settings/cluster/set-up/join');
  const alert = await screen.findByRole('alert');
  expect(alert.textContent).toMatch(
    /^Stopped at: Clone the main databaseThe clone failed: .*connection reset by peer$/,
  );
  expect(screen.getByLabelText('Last lines').textContent).toContain('write-ahead log start point');
  expect(screen.getByText('Your old data is back and running.')).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Try again' }));
  expect(await screen.findByText('One step left: run the script')).toBeTruthy();
  expect(screen.getByText('bash /tmp/setup_replica.sh')).toBeTruthy();
});

test('during the clone PostgreSQL is stopped, which is no alarm, and nobody is told to restart it', async () => {
  const base = cloningStatus();
  const command = 'pg_ctlcluster 15 main restart';
  const down = { code: 'database_down', severity: 'critical', sentence: 'PostgreSQL refuses connections.' } as const;
  const database = { ...base.database, pending_restart: ['wal_log_hints'], restart_command: command };
  statusIs(() => cloningStatus({ database, notices: [{ ...down, command: null }] }));
  openPanel('/settings/cluster');
  expect(await screen.findByText(/^Copying DC1 Primary’s database/)).toBeTruthy();
  for (const alarm of [/refuses connections/, /has to be restarted/, command]) {
    expect(screen.queryByText(alarm)).toBeNull();
  }
});

test.each([
  ['open', 'Open the Overview', '/settings/cluster'],
  ['done', 'Add it to your routers', '/routers'],
] as const)('the join ends in a sentence and a button (routers: %s)', async (state, label, address) => {
  const setup = [{ name: 'routers' as const, state, sentence: '', commands: [] }];
  statusIs(() => ({ ...joiningStatus({ finished: true }, 'recovery'), setup }));
  openPanel('/settings/cluster/set-up/join');
  const button = await screen.findByRole('link', { name: label });
  expect(button.getAttribute('href')).toBe(address);
  expect(button.parentElement?.textContent).toBe(`DC2 Secondary follows DC1 Primary as a live copy.${label}`);
});

const nameIsTaken = () => refusal(400, 'INVALID_REQUEST', 'That name is taken.', { field: 'display_name' });

test('the refusal of a name is gone after the name is corrected', async () => {
  const { send } = connectionChecksAre();
  server.use(http.post('/api/cluster/setup-secondary', nameIsTaken));
  const user = await openJoin();
  await user.click(screen.getByLabelText('Cluster Secret'));
  await user.paste(secret);
  const passTestAs = async (typed: string): Promise<void> => {
    await user.type(screen.getByLabelText('Display name'), `${typed}{Enter}`);
    await send(
      connectionCheckNames.map((name) => check(name)),
      true,
    );
    await screen.findByText(/^Everything needed is in place to join/);
    await user.keyboard('{Escape}');
    await user.click(await screen.findByRole('checkbox'));
  };
  await passTestAs('DC1');
  await user.click(screen.getByRole('button', { name: 'Join Cluster' }));
  await screen.findByText('That name is taken.');
  await user.click(screen.getByRole('button', { name: 'Back' }));
  await passTestAs('b');
  expect(screen.queryByText('That name is taken.')).toBeNull();
});

test('the refusal of main’s name is gone after the name is corrected', async () => {
  statusIs(() => standaloneStatus());
  server.use(http.post('/api/cluster/setup-main', nameIsTaken));
  const user = openPanel('/settings/cluster/set-up/main');
  const field = await screen.findByLabelText('Display name');
  await user.type(field, 'DC1{Enter}');
  await screen.findAllByText('That name is taken.');
  await user.type(field, 'b');
  await waitFor(() => {
    expect(screen.queryAllByText('That name is taken.')).toEqual([]);
  });
});
