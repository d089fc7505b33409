import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { cloningStatus } from '../testing/join-fixtures.ts';
import { agoIso, mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { openPanel, refusal, server, serveInTests, signedInAs, statusIs } from '../testing/panel.tsx';
import { openStep, press, stepLines, unfold } from '../testing/recovery-page.ts';
import { divergedStatus, splitStatus } from '../testing/repair-fixtures.ts';
import { mainStatus, secondaryStatus } from '../testing/status-fixtures.ts';

serveInTests();

test('a diverged server offers no choice that it cannot carry out, and takes no promotion time from its own events', async () => {
  statusIs(() => divergedStatus());
  const user = openPanel('/settings/cluster/repair');
  await unfold(user, 'All rows');
  expect(screen.getAllByText(/not compared yet/)).toHaveLength(2);
  expect((await screen.findByRole('region', { name: 'DC1 Primary' })).textContent).not.toContain('Became main');
  expect(screen.getByRole('button', { name: 'Go back to DC1 Primary…' })).toHaveProperty('disabled', true);
});

test('after a split, a third server that only follows is no side', async () => {
  const third = secondaryNode({ id: 3, display_name: 'DC3', is_main: true, status: 'fenced', takes_writes: false });
  statusIs(() => splitStatus({ nodes: [mainNode({ is_main: false }), secondaryNode(), third] }));
  openPanel('/settings/cluster/repair');
  expect((await screen.findAllByText(/^Only on/)).map(({ textContent }) => textContent)).toEqual([
    'Only on DC1 Primary: not compared yet.',
    'Only on DC3: not compared yet.',
  ]);
  expect(stepLines()).toEqual(['Choose the main server (not yet)']);
});

test('Rejoin shows the command and the steps', async () => {
  let asked = 0;
  const at = agoIso(5_000);
  const { join: cloning } = cloningStatus();
  if (cloning === null) throw new Error('The fixture has no join.');
  const join = {
    ...cloning,
    script_path: '/tmp/rejoin.sh',
    script_command: 'bash /tmp/rejoin.sh',
    phases: [
      { phase: 'preflight', state: 'completed', detail: '', at },
      { phase: 'base_backup', state: 'running', detail: '', at },
    ],
  } satisfies typeof cloning;
  statusIs(() => divergedStatus(asked === 0 ? {} : { join }));
  server.use(
    http.post('/api/cluster/rejoin', () => {
      asked += 1;
      const { node_id, slot_name, script_path, script_command } = join;
      return HttpResponse.json({ node_id, slot_name, script_path, script_command });
    }),
    http.get('/api/cluster/rejoin.sh', () => HttpResponse.text('#!/usr/bin/env bash\n# repair\n')),
  );
  const user = openPanel('/settings/cluster/repair');
  await openStep(user, 'Rejoin DC1 Primary');
  await press(user, 'Rejoin');
  expect(await screen.findByText('bash /tmp/rejoin.sh')).toBeTruthy();
  await unfold(user, 'The script and its steps');
  const steps = await screen.findByRole('list', { name: 'Steps of the repair' });
  expect(within(steps).getByText('Clone the main database').nextElementSibling?.textContent).toBe('running');
  expect(within(steps).getByText('Follow the main server').nextElementSibling?.textContent).toBe('not yet');
  // The script decides only while it runs whether it rewinds. Until it does, the page must not show this step.
  expect(within(steps).queryByText('Rewind the copy to main’s history')).toBeNull();
  expect(await screen.findByText(/# repair/)).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Download' }).getAttribute('href')).toBe('/api/cluster/rejoin.sh');
  expect(screen.queryByRole('button', { name: 'Rejoin' })).toBeNull();
});

test('a rejoin that the panel runs shows no command', async () => {
  const { join } = cloningStatus();
  if (join === null) throw new Error('The fixture has no join.');
  statusIs(() =>
    divergedStatus({
      join: { ...join, script_path: '/tmp/rejoin.sh', script_command: 'bash /tmp/rejoin.sh', runs: 'running' },
    }),
  );
  server.use(http.get('/api/cluster/rejoin.sh', () => HttpResponse.text('')));
  openPanel('/settings/cluster/rejoin');
  await screen.findByRole('link', { name: 'Recovery', current: 'page' });
  await screen.findByRole('heading', { name: 'Rejoining the main server' });
  expect(screen.queryByText('bash /tmp/rejoin.sh')).toBeNull();
});

test('waits for the list of rows before it offers the rejoin', async () => {
  statusIs(() => divergedStatus());
  await press(openPanel('/settings/cluster/repair'), 'Keep DC2 Secondary');
  await screen.findByRole('heading', { name: 'DC1 Primary has not listed its rows yet.' });
  expect(screen.queryByRole('button', { name: 'Rejoin' })).toBeNull();
});

test('Try again skips the list of rows only on the admin’s word', async () => {
  const { join } = cloningStatus();
  if (join === null) throw new Error('The fixture has no join.');
  const phases: typeof join.phases = [
    { phase: 'rolled_back', state: 'completed', detail: 'No space.', at: agoIso(5_000) },
  ];
  statusIs(() => divergedStatus({ join: { ...join, script_path: '/tmp/rejoin.sh', runs: 'offered', phases } }));
  const bodies: unknown[] = [];
  server.use(
    http.post('/api/cluster/rejoin', async ({ request }) => {
      bodies.push(await request.json());
      return refusal(409, 'CONFIRMATION_NEEDED', 'The list is outdated.');
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await screen.findByText('The rejoin has failed. The old data is back.');
  await press(user, 'Try again');
  await screen.findByText('The list is outdated.');
  await user.click(screen.getByRole('checkbox', { name: 'Rejoin even without a list' }));
  await press(user, 'Try again');
  await expect.poll(() => bodies).toEqual([{ without_list: false }, { without_list: true }]);
});

test('a third server leads to main’s page', async () => {
  const { nodes } = secondaryStatus();
  statusIs(() =>
    secondaryStatus({ nodes: [...nodes, secondaryNode({ id: 3, display_name: 'DC3', status: 'diverged' })] }),
  );
  openPanel('/settings/cluster/repair');
  expect((await screen.findByRole('link', { name: 'Open DC1 Primary' })).getAttribute('href')).toBe(
    'http://10.0.0.1/settings/cluster/repair',
  );
});

test('a viewer is told that the repair needs an admin', async () => {
  statusIs(() => divergedStatus());
  server.use(signedInAs('viewer'));
  openPanel('/settings/cluster/repair');
  await screen.findByRole('heading', { name: 'An admin must repair this' });
  expect(stepLines()).toEqual(['Repair (not yet)']);
});

test('does not announce the end while the lists cannot be read', async () => {
  statusIs(() => mainStatus());
  server.use(http.get('/api/cluster/lost-rows', () => refusal(409, 'BUSY', 'This server is busy.')));
  openPanel('/settings/cluster/repair');
  await screen.findByText('This server is busy.');
  expect(screen.queryByText('Nothing is left to do.')).toBeNull();
  server.use(http.get('/api/cluster/lost-rows', () => HttpResponse.json({ lists: [] })));
  await screen.findByText('Nothing is left to do.');
});

test('two mains of one term: this one may be kept here, the other one on its own page', async () => {
  const bodies: unknown[] = [];
  statusIs(() => splitStatus());
  server.use(
    http.post('/api/cluster/claim-main', async ({ request }) => {
      bodies.push(await request.json());
      return refusal(409, 'BLOCKED', 'DC2 Secondary takes writes.');
    }),
  );
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('link', { name: 'Repair' }));
  expect((await screen.findByRole('link', { name: 'Keep DC2 Secondary, on its page' })).getAttribute('href')).toBe(
    'http://10.0.0.2/settings/cluster/repair',
  );
  await press(user, 'Keep DC1 Primary…');
  await user.type(await screen.findByRole('textbox'), 'DC1 Primary');
  await press(user, 'I am the only main');
  expect(await screen.findByText('DC2 Secondary takes writes.')).toBeTruthy();
  await waitFor(() => {
    expect(bodies).toEqual([{ confirm: 'DC1 Primary' }]);
  });
});

test('the tab Recovery appears with the poll that brings a divergence', async () => {
  let status = mainStatus({ poll_after_ms: 500 });
  statusIs(() => status);
  openPanel('/settings/cluster');
  await screen.findByRole('navigation', { name: 'Cluster' });
  expect(screen.queryByRole('link', { name: 'Recovery' })).toBeNull();
  status = divergedStatus();
  expect(await screen.findByRole('link', { name: 'Recovery' })).toBeTruthy();
});
