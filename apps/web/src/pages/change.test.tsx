import type { ShownOperation } from '@proxpanel/contracts/cluster/operations';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { goodPaths } from '../testing/figure-fixtures.ts';
import { mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { openPanel, server, statusIs, serveInTests } from '../testing/panel.tsx';
import { promotion, switchover } from '../testing/operation-fixtures.ts';
import { mainStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

const { id } = switchover('grant');

/** Returns the steps as a screen reader reads them. */
async function stepTexts(): Promise<string[]> {
  const list = await screen.findByRole('list', { name: 'Steps of Planned switchover' });
  return within(list)
    .getAllByRole('listitem')
    .map((line) => line.textContent);
}

test('a running change shows the steps of both servers, and on which side of the point of no return it is', async () => {
  let operation = switchover('grant');
  statusIs(() => mainStatus({ poll_after_ms: 500, operation }));
  openPanel('/settings/cluster');
  await screen.findByRole('region', { name: 'Step 4 of 10: asking DC1 Primary for permission' });
  expect(screen.getByText('the last step that can be rolled back')).toBeTruthy();
  const steps = await stepTexts();
  expect(steps).toHaveLength(10);
  expect(steps[1]).toBe('Shut DC1 Primary’s writes done0.09 s');
  expect(steps[4]).toBe('point of no returnPromote DC2 Secondary’s database not yetabout 0.10 s');
  expect(steps[9]).toBe('DC1 Primary follows as secondary not yetabout 0.60 s');
  operation = switchover('promote');
  await screen.findByRole('region', { name: 'Step 5 of 10: promoting DC2 Secondary’s database' });
  expect(screen.getByText('past the point of no return')).toBeTruthy();
});

/** Returns what the topology says about the paths between the two servers, without what their ends say. */
async function pathTexts(label: string): Promise<(string | undefined)[]> {
  const paths = await screen.findByRole('list', { name: `Paths between ${label}` });
  return within(paths)
    .getAllByRole('listitem')
    .map((path) => path.querySelector('p')?.textContent);
}

test('while main changes, each path says what is true at this step, and not what was measured before', async () => {
  const both = 'DC1 Primary and DC2 Secondary';
  let operation = switchover('check');
  statusIs(() => mainStatus({ poll_after_ms: 500, operation }));
  openPanel('/settings/cluster');
  expect(await pathTexts(both)).toEqual(['APIconnected', 'WALstreaming', 'Redislinked']);
  operation = switchover('receive');
  await screen.findByText('the last writes arrive');
  operation = switchover('grant');
  await screen.findByText('waits for the role change');
  expect(await pathTexts(both)).toEqual([
    'APIconnected',
    'WALwaits for the role change',
    'Redisreverses after the promotion',
  ]);
});

test('after the promotion the paths wait until the old main follows', async () => {
  const oldMain = mainNode({ is_main: false, role: 'secondary', takes_writes: false });
  const nodes = [oldMain, secondaryNode({ is_main: true, role: 'main' })];
  const paths = goodPaths().map((path) => ({ ...path, node_id: 1, state: 'dead' as const }));
  statusIs(() => mainStatus({ operation: switchover('announce'), nodes, paths }));
  openPanel('/settings/cluster');
  const [, ...others] = await pathTexts('DC2 Secondary and DC1 Primary');
  expect(others).toEqual(['WALwaits until DC1 Primary follows', 'Rediswaits until DC1 Primary follows']);
});

test('in an emergency main’s paths are as dead as they were measured', async () => {
  const paths = goodPaths().map((path) => ({ ...path, state: 'dead' as const }));
  statusIs(() => mainStatus({ operation: promotion(), paths }));
  openPanel('/settings/cluster');
  expect(await pathTexts('DC1 Primary and DC2 Secondary')).toEqual([
    'APIno answer',
    'WALnothing flows',
    'Redislink down',
  ]);
});

test('what the other server does not tell is said to be unknown', async () => {
  const operation = switchover(null);
  const steps = operation.change?.steps.map((step) => (step.name === 'redis' ? { ...step, ...unknown } : step)) ?? [];
  const change = operation.change === undefined ? undefined : { ...operation.change, steps };
  statusIs(() => mainStatus({ operation: { ...operation, change } }));
  openPanel(`/settings/cluster/change/${id}`);
  expect((await stepTexts())[7]).toBe('Turn Redis round not known');
});

const unknown = { state: 'unknown', took_ms: null } as const;

test('an ended change keeps its page: how long it took, who began it and why', async () => {
  const outcome = 'DC2 Secondary is the main server.';
  statusIs(() => mainStatus());
  server.use(http.get('/api/cluster/operations/:id', () => HttpResponse.json(switchover(null, { outcome }))));
  openPanel(`/settings/cluster/change/${id}`);
  const card = within(await screen.findByRole('region', { name: 'Planned switchover' }));
  expect(card.getByText('Took 2.7 s; nobody could write for 0.32 s.')).toBeTruthy();
  expect(card.getByText(/^Started by rania at .*: “UPS work”$/)).toBeTruthy();
  expect(card.getByText(outcome)).toBeTruthy();
  expect(card.getByRole('link', { name: 'Export' }).getAttribute('download')).toMatch(/^change-of-main-.*\.json$/);
});

test('a change that nobody knows is said to be unknown', async () => {
  statusIs(() => mainStatus());
  const error = 'No server of this cluster knows an operation with this id.';
  server.use(
    http.get('/api/cluster/operations/:id', () => HttpResponse.json({ error, code: 'NOT_FOUND' }, { status: 404 })),
  );
  openPanel(`/settings/cluster/change/${id}`);
  expect(await screen.findByText(error)).toBeTruthy();
});

function endedAgo(ms: number, changes: Partial<ShownOperation> = {}): ShownOperation {
  const outcome = 'DC2 Secondary did not take over; DC1 Primary is main as before.';
  const operation = switchover(null, { state: 'rolled_back', outcome, ...changes });
  const change = operation.change === undefined ? undefined : { ...operation.change, state: 'rolled_back' as const };
  return { ...operation, change, finished_at: new Date(Date.now() - ms).toISOString() };
}

test('how a change ended stays on the Overview until it is put away, and then over a reload', async () => {
  const operation = endedAgo(3_600_000);
  statusIs(() => mainStatus({ operation }));
  const user = openPanel('/settings/cluster');
  const card = within(await screen.findByRole('region', { name: 'Planned switchover' }));
  expect(card.getByText('rolled back')).toBeTruthy();
  expect(card.getByText(operation.outcome ?? '')).toBeTruthy();
  await user.click(card.getByRole('button', { name: 'Dismiss' }));
  expect(screen.queryByText(operation.outcome ?? '')).toBeNull();
  expect(window.localStorage.getItem('proxpanel.dismissed_operation')).toBe(operation.id);
});

test('the report of an earlier change does not stand above something that needs a person now', async () => {
  const commitsWait = verdict({ code: 'commits_wait', level: 'act_now', sentence: 'Commits wait.' });
  statusIs(() => mainStatus({ operation: endedAgo(60_000), verdict: commitsWait }));
  openPanel('/settings/cluster');
  await screen.findByText('Commits wait.');
  expect(screen.queryByRole('region', { name: 'Planned switchover' })).toBeNull();
});

test('after a day the report leaves the Overview by itself', async () => {
  statusIs(() => mainStatus({ operation: endedAgo(86_500_000) }));
  openPanel('/settings/cluster');
  await screen.findByRole('article', { name: 'DC2 Secondary' });
  expect(screen.queryByRole('region', { name: 'Planned switchover' })).toBeNull();
});
