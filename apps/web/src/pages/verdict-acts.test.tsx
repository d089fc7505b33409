/** What the verdict offers to do, and that the rest of the Overview does not offer or say it again. */
import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { arbiterAnswers, asyncDurability, failoverReady } from '../testing/change-fixtures.ts';
import { agoIso, allowed, mainNode, refused, secondaryNode } from '../testing/node-fixtures.ts';
import { switchover } from '../testing/operation-fixtures.ts';
import { openPanel, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

const stateOfCluster = async () => within(await screen.findByRole('region', { name: 'State of the cluster' }));

const urgent = (changes: Partial<Verdict>) =>
  verdict({ level: 'act_now', since: agoIso(41_000), sentence: 'Something is wrong.', ...changes });

/** A secondary whose main is silent, and that does not take over for the first of these reasons. */
function stuck(code: string, act: Verdict['act'], changes: Partial<ClusterStatus> = {}): ClusterStatus {
  const blockers = [
    { code: 'hold', sentence: 'karim holds automatic failover: new disks' },
    { code: 'main_not_silent_long_enough', sentence: 'Main has been silent for 41 s.' },
    { code: 'version_unknown', sentence: 'The version of main is unknown.' },
  ];
  const base = secondaryStatus();
  return secondaryStatus({
    verdict: urgent({ code, act, params: { blocker: 'hold' } }),
    nodes: [mainNode({ is_self: false, status: 'offline', takes_writes: null }), secondaryNode({ is_self: true })],
    actions: { ...base.actions, end_hold: allowed },
    failover: failoverReady({ blockers }),
    ...changes,
  });
}

test('where a hold keeps a server from taking over, it can be ended, and nobody is told to hold again', async () => {
  statusIs(() => stuck('main_lost_by_hand', { code: 'end_hold' }));
  openPanel('/settings/cluster');
  const state = await stateOfCluster();
  const names = state.getAllByRole('button').map(({ textContent }) => textContent);
  expect(names).toEqual(['Promote to Main', 'Resume…']);
  expect(screen.getByText('If it still serves customers, do not take over')).toBeTruthy();
  // The verdict has said the first reason, and main's card the second.
  const others = within(screen.getByRole('region', { name: 'Other reasons why it does not take over' }));
  expect(others.getAllByRole('listitem').map(({ textContent }) => textContent)).toEqual([
    'The version of main is unknown.',
  ]);
});

test.each([
  ['main_lost_by_hand', 'end_hold', ['hold'], []],
  ['main_lost_by_hand', 'promote', ['switched_off', 'hold'], []],
  ['main_lost_blocked', 'promote', ['stale', 'hold'], []],
  ['main_lost_by_hand', 'promote', ['switched_off'], ['Promote to Main']],
] as const)('%s with the act %s and the blockers %j has the primary buttons %j', async (code, act, codes, primary) => {
  const failover = failoverReady({ blockers: codes.map((each) => ({ code: each, sentence: 'No.' })) });
  statusIs(() => stuck(code, { code: act }, { failover }));
  openPanel('/settings/cluster');
  const buttons = (await stateOfCluster()).getAllByRole('button');
  expect(buttons[0]?.textContent).toBe('Promote to Main');
  const filled = buttons.filter(({ className }) => className.includes('bg-ink'));
  expect(filled.map(({ textContent }) => textContent)).toEqual(primary);
});

test('if another secondary goes first, the page does not advise to promote this one, and offers a hold', async () => {
  const params = { blocker: 'other_is_ahead' };
  const waits = urgent({ code: 'main_lost_blocked', act: { code: 'promote' }, params });
  statusIs(() => stuck('main_lost_blocked', null, { verdict: waits, failover: failoverReady() }));
  openPanel('/settings/cluster');
  const state = await stateOfCluster();
  expect(state.getByRole('button', { name: 'Promote to Main' }).className).not.toContain('bg-ink');
  expect(state.getByRole('button', { name: 'Pause failover…' })).toBeTruthy();
});

test('during a countdown the first button pauses failover with one click, and no card repeats the advice', async () => {
  const params = { takes_over_at: agoIso(-79_000) };
  const counts = urgent({ code: 'main_lost_counting', act: { code: 'pause' }, params });
  statusIs(() => stuck('main_lost_counting', null, { verdict: counts, failover: failoverReady({ armed: true }) }));
  const bodies: { until: string }[] = [];
  server.use(
    http.post<never, { until: string }>('/api/cluster/hold', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json({ hold: null });
    }),
  );
  const user = openPanel('/settings/cluster');
  const state = await stateOfCluster();
  expect(state.getAllByRole('button').map(({ textContent }) => textContent)).toEqual([
    'Pause failover',
    'Promote to Main',
  ]);
  expect(screen.queryByText(/still serves customers/)).toBeNull();
  await user.click(state.getByRole('button', { name: 'Pause failover' }));
  await screen.findByText('Automatic failover is paused for 8 hours.');
  expect(bodies.map((body) => Object.keys(body))).toEqual([['until']]);
  expect(Date.parse(bodies[0]?.until ?? '') - Date.parse(agoIso(0))).toBeGreaterThan(7.9 * 3_600_000);
});

test('with an arbiter, the page does not say that two servers decide alone', async () => {
  statusIs(() => stuck('main_lost_blocked', null, { arbiter: arbiterAnswers() }));
  openPanel('/settings/cluster');
  expect(await screen.findByText(/^The arbiter only knows whether main renews its lease\./)).toBeTruthy();
  expect(screen.queryByText(/Two servers cannot tell/)).toBeNull();
});

test('a command has a button that says what it copies, and stands on the page once', async () => {
  const command = 'psql -U postgres -c "SELECT pg_wal_replay_resume()"';
  const notice = {
    code: 'replay_paused',
    severity: 'critical',
    sentence: 'Main’s WAL is not replayed.',
    command,
  } as const;
  const act = { code: 'copy_command' } as const;
  const paused = urgent({ code: 'main_lost_blocked', act, params: { command, blocker: 'replay_paused' } });
  statusIs(() => stuck('main_lost_blocked', act, { verdict: paused, notices: [notice] }));
  openPanel('/settings/cluster');
  const state = await stateOfCluster();
  expect(state.getByRole('button', { name: 'Copy the command' })).toBeTruthy();
  expect(screen.getAllByText(command)).toHaveLength(1);
});

test('a command of a finding below the headline stands there with what it does, and not in a notice, too', async () => {
  const command = 'redis-cli SET cluster:dataset 1';
  const consequence = 'A command lets them copy this one.';
  const alert = verdict({ code: 'redis_alert', consequence, act: { code: 'copy_command' }, params: { command } });
  const sentence = 'The login of Redis replication could not be kept: Redis has lost its data.';
  statusIs(() =>
    mainStatus({
      verdict: urgent({ code: 'wal_fills_disk', act: null, also: [alert] }),
      notices: [{ code: 'redis_replication', severity: 'warning', sentence, command: null }],
    }),
  );
  openPanel('/settings/cluster');
  const also = within((await stateOfCluster()).getByRole('list', { name: 'Also' }));
  expect([also.getByText(command), also.getByText(consequence)]).toHaveLength(2);
  expect(screen.queryByText(sentence)).toBeNull();
});

test.each([
  ['main_waiting', 'claim_main', 'I am the only main…'],
  ['commits_wait', 'allow_async', 'Allow async…'],
  ['membership_ended', 'leave', 'Leave Cluster'],
] as const)('%s: its button is on the page once', async (code, act, name) => {
  const base = mainStatus();
  statusIs(() =>
    mainStatus({
      verdict: urgent({ code, act: { code: act } }),
      database: { ...base.database, state: 'recovery' },
      writes: { allowed: false, sentence: 'This main waits.' },
      actions: { ...base.actions, claim_main: allowed, allow_async: allowed, leave: allowed },
      durability: { ...asyncDurability, wanted: 'sync', state: act === 'allow_async' ? 'stalled' : 'sync' },
    }),
  );
  openPanel('/settings/cluster');
  await stateOfCluster();
  expect(screen.getAllByRole('button', { name })).toHaveLength(1);
});

test('where an admin has shut the writes, the way back is called so', async () => {
  const shut = urgent({ code: 'demoted_by_admin', act: { code: 'claim_main' } });
  statusIs(() => mainStatus({ verdict: shut, actions: { ...mainStatus().actions, claim_main: allowed } }));
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('button', { name: 'Open writes again…' }));
  expect(await screen.findByRole('dialog', { name: 'Open writes again' })).toBeTruthy();
});

test('a main that is cut off can be shut before another server takes over', async () => {
  const alone = verdict({ code: 'main_alone_cut_off', level: 'at_risk', act: { code: 'look_at_server' } });
  statusIs(() => mainStatus({ verdict: alone, actions: { ...mainStatus().actions, demote: allowed } }));
  const bodies: unknown[] = [];
  server.use(
    http.post('/api/cluster/demote', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json({ ok: true });
    }),
  );
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('button', { name: 'Shut writes here…' }));
  const dialog = within(await screen.findByRole('dialog', { name: 'Shut writes here' }));
  const shut = dialog.getByRole('button', { name: 'Shut writes here' });
  expect(shut).toHaveProperty('disabled', true);
  await user.type(dialog.getByLabelText(/^Type the display name/), 'DC1 Primary');
  await user.type(dialog.getByLabelText('Reason (optional)'), 'the link is cut');
  await user.click(shut);
  await waitFor(() => {
    expect(screen.queryByRole('dialog')).toBeNull();
  });
  expect(bodies).toEqual([{ confirm: 'DC1 Primary', reason: 'the link is cut' }]);
});

test('where no WAL arrives, the page of that server has the likely causes, each with a command', async () => {
  const wal = { ...secondaryNode().wal, state: 'none', sent_lsn: null } as const;
  const noWal = verdict({ code: 'no_wal', level: 'at_risk', act: { code: 'look_at_server' }, params: { node_id: 2 } });
  // The two servers are installed in different ways.
  const commands = {
    ...usualCommands,
    in_postgres: 'docker exec -it proxpanel-db ',
    postgres_log: 'docker logs --tail 30 proxpanel-db',
  };
  let status = mainStatus({ verdict: noWal, nodes: [mainNode(), secondaryNode({ wal, commands })] });
  statusIs(() => status);
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('link', { name: 'Show the likely causes' }));
  const causes = within(await screen.findByRole('region', { name: 'Why no WAL may arrive' }));
  expect(causes.getAllByRole('listitem')).toHaveLength(4);
  expect(causes.getByText('docker exec -it proxpanel-db pg_isready -h 10.0.0.1 -p 5432')).toBeTruthy();
  expect(causes.getByText('docker logs --tail 30 proxpanel-db')).toBeTruthy();
  expect(
    causes.getByText(/^env -C \/ runuser -u postgres -- psql --cluster 15\/main -c "SELECT slot_name/),
  ).toBeTruthy();
  status = mainStatus({ poll_after_ms: 500 });
  await waitFor(() => {
    expect(screen.queryByRole('region', { name: 'Why no WAL may arrive' })).toBeNull();
  });
});

test('a reason beside a button names a server as the verdict does: without quotation marks', async () => {
  const said = [{ text: '"{name}" does not answer; run: {command}', values: { name: 'DC2', command: 'a "b"' } }];
  const reason = { code: 'candidate_silent', sentence: '"DC2" does not answer; run: a "b"', said };
  const promote = { ...mainStatus().promote, ...refused('', ''), reasons: [reason] };
  statusIs(() => mainStatus({ promote }));
  openPanel('/settings/cluster');
  expect((await stateOfCluster()).getByText('DC2 does not answer; run: a "b"')).toBeTruthy();
});

test.each(['wal_fills_disk', 'catching_up'])('%s: the figures that prove it are shown', async (code) => {
  statusIs(() => mainStatus({ verdict: urgent({ code, act: null }) }));
  openPanel('/settings/cluster');
  expect(await screen.findByRole('group', { name: 'WAL kept' })).toBeTruthy();
  expect(screen.queryByRole('region', { name: 'Recent' })).toBeNull();
});

test('a secondary that takes writes beside main is not called read-only', async () => {
  const outside = secondaryNode({ is_self: true, status: 'fenced', takes_writes: true });
  statusIs(() =>
    secondaryStatus({
      verdict: urgent({ code: 'promoted_outside', act: null }),
      nodes: [mainNode({ is_self: false }), outside],
    }),
  );
  openPanel('/settings/cluster');
  const card = within(await screen.findByRole('article', { name: 'DC2 Secondary' }));
  expect(card.getByText('Takes writes, but must not')).toBeTruthy();
  expect(card.queryByText('Read-only')).toBeNull();
});

test('a main whose commits hang is not said to take writes', async () => {
  statusIs(() => secondaryStatus({ verdict: urgent({ code: 'commits_hang', act: null }) }));
  openPanel('/settings/cluster');
  expect(await screen.findByText('Commits hang')).toBeTruthy();
  expect(screen.queryByText('Takes writes')).toBeNull();
});

test('the large figure of a running change says what it counts', async () => {
  const running = verdict({ code: 'switching', level: 'changing', act: null });
  statusIs(() => mainStatus({ verdict: running, operation: switchover('grant') }));
  openPanel('/settings/cluster');
  expect((await stateOfCluster()).getByText('so far; last time 2.9 s in all')).toBeTruthy();
});

test('a command that two findings share is shown once', async () => {
  const remedy = { act: { code: 'copy_command' }, params: { command: 'resume-replay' } } as const;
  statusIs(() => mainStatus({ verdict: urgent({ ...remedy, also: [urgent({ ...remedy, code: 'replay_paused' })] }) }));
  openPanel('/settings/cluster');
  expect((await stateOfCluster()).getAllByText('resume-replay')).toHaveLength(1);
});
