/** The checklist after a failover, as an admin goes through it. */
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { checklist, line as task, PROMOTION_ID, router } from '../testing/checklist-fixtures.ts';
import { openPanel, refusal, serveInTests, server, shownAddress, statusIs } from '../testing/panel.tsx';
import { openStep, press, stepLines, unfold } from '../testing/recovery-page.ts';
import { tookOver } from '../testing/scenes.ts';

serveInTests();

const address = `/settings/cluster/after/${PROMOTION_ID}`;
const path = `/api/cluster/checklists/${PROMOTION_ID}`;

/** Simulates the server's list. `sent` has the bodies of all changes. */
function listIs(list: Checklist = checklist()): { sent: unknown[] } {
  const sent: unknown[] = [];
  let now = list;
  // Made together with the list, because the page matches the two by their times.
  const status = tookOver();
  statusIs(() => status);
  server.use(
    http.get(path, () => HttpResponse.json(now)),
    http.patch(path, async ({ request }) => {
      const body = (await request.json()) as { keys: string[]; state: 'done' | 'waived' | 'open'; reason?: string };
      sent.push(body);
      const settled = { at: now.opened_at, by: 'admin', node_id: 2, reason: body.reason ?? null };
      const { keys, state } = body;
      const change = { state, settled: state === 'open' ? null : settled };
      now = { ...now, lines: now.lines.map((line) => (keys.includes(line.key) ? { ...line, ...change } : line)) };
      return HttpResponse.json(now);
    }),
  );
  return { sent };
}

const stepText = (): string => screen.getByRole('region', { name: 'Recovery' }).textContent;

test('the Overview says that a server took over, and leads to the list', async () => {
  listIs();
  const user = openPanel('/settings/cluster');
  const verdict = await screen.findByRole('region', { name: 'State of the cluster' });
  expect(verdict.textContent).toContain('DC2 Secondary took over from DC1 Primary');
  await user.click(within(verdict).getByRole('link', { name: 'Open Recovery' }));
  await screen.findByRole('heading', { name: 'Update DNS for panel.north.example' });
  expect(shownAddress()).toBe(address);
});

test('shows the facts, and a step for each task that needs a person', async () => {
  listIs();
  const user = openPanel(address);
  await unfold(user, 'About the failover');
  const facts = await screen.findByRole('region', { name: 'DC2 Secondary took over from DC1 Primary' });
  expect(facts.textContent).toContain('Outage2 min 2 san estimate');
  expect(facts.textContent).toContain('Lost184 kB');
  expect(stepLines()).toEqual([
    'Update DNS for panel.north.example (not yet)',
    'Check the routers (not yet)',
    'Resume backups (skipped)',
    'Notify your team (not yet)',
    'Rejoin DC1 Primary (not yet)',
    'Resume automatic failover (not yet)',
  ]);
  await openStep(user, 'Rejoin DC1 Primary');
  expect(stepText()).toContain('Silent since');
  expect(screen.queryByRole('button', { name: /^Done/ }), 'the server itself sees when this is done').toBeNull();
  await openStep(user, 'Resume backups');
  expect(stepText()).toMatch(/rania skipped this at .*: The nightly one runs/);
  await openStep(user, 'Check the routers');
  expect(stepText()).toContain('/radius set [find] address=10.0.0.2');
});

test.each([
  ['redis', 'Promote Redis'],
  ['kept_rows', 'Review the rows that only DC1 Primary had'],
])('shows the task %s if nothing else would end it', async (kind, name) => {
  listIs(checklist({ lines: [task({ kind, name: 'DC1 Primary', sentence: 'Not yet.' })] }));
  statusIs(() => tookOver({ failover: null }));
  openPanel(address);
  await screen.findByRole('heading', { name });
  expect(screen.getByRole('button', { name: 'Skip…' })).toBeTruthy();
});

test('a person ticks a line off, and takes that back', async () => {
  const { sent } = listIs();
  const user = openPanel(address);
  await openStep(user, 'Notify your team');
  await press(user, 'Done');
  // The step that the admin has passed over comes last.
  await screen.findByRole('heading', { name: 'Check the routers' });
  await openStep(user, 'Notify your team');
  await screen.findByText(/admin ticked this off/);
  await press(user, 'Reopen');
  await waitFor(() => {
    expect(sent).toEqual([
      { keys: ['tell'], state: 'done' },
      { keys: ['tell'], state: 'open' },
    ]);
  });
});

test('a line is left out with a reason only', async () => {
  const { sent } = listIs();
  const user = openPanel(address);
  await openStep(user, 'Rejoin DC1 Primary');
  await press(user, 'Skip…');
  const dialog = await screen.findByRole('dialog', { name: 'Skip this task?' });
  expect(within(dialog).getByRole('button', { name: 'Skip' })).toHaveProperty('disabled', true);
  await user.type(within(dialog).getByLabelText('Reason'), 'Its disk is dead');
  await user.click(within(dialog).getByRole('button', { name: 'Skip' }));
  await waitFor(() => {
    expect(screen.queryByRole('dialog')).toBeNull();
  });
  expect(sent).toEqual([{ keys: ['old_main'], state: 'waived', reason: 'Its disk is dead' }]);
  expect(stepLines()).toContain('Rejoin DC1 Primary (skipped)');
  expect(shownAddress()).toBe(address);
});

test('the name of the panel is asked for, and a wrong one is refused beside its field', async () => {
  listIs();
  server.use(
    http.put(`${path}/panel-name`, () =>
      refusal(400, 'INVALID_REQUEST', 'Type only the name, such as panel.example.net.', { field: 'name' }),
    ),
  );
  const user = openPanel(address);
  await press(user, 'Change the name…');
  const field = screen.getByLabelText('Name of the panel');
  await user.clear(field);
  await user.type(field, 'https://x');
  await press(user, 'Look it up');
  expect(await screen.findByText('Type only the name, such as panel.example.net.')).toBeTruthy();
  expect(field.getAttribute('aria-invalid')).toBe('true');
});

test('a poll that brings an earlier step leaves the admin in the field', async () => {
  const lines = checklist().lines.map((line) => (line.kind === 'dns' ? { ...line, name: null } : line));
  listIs(checklist({ panel_name: null, lines }));
  let status = tookOver({ poll_after_ms: 500 });
  statusIs(() => status);
  const user = openPanel(address);
  const field = await screen.findByLabelText<HTMLInputElement>('Name of the panel');
  await user.click(field);
  // As a password manager does it.
  field.value = 'panel.example.net';
  status = { ...status, nodes: status.nodes.map((node) => (node.is_self ? node : { ...node, status: 'diverged' })) };
  await screen.findByText('Choose the main server');
  expect(document.activeElement).toBe(field);
  expect(field.value).toBe('panel.example.net');
});

test('Resume acknowledges the failover', async () => {
  listIs();
  let acknowledged = false;
  server.use(
    http.post('/api/cluster/failover/acknowledge', () => {
      acknowledged = true;
      return HttpResponse.json({ ok: true });
    }),
  );
  const user = openPanel(address);
  await openStep(user, 'Resume automatic failover');
  expect(stepText()).toContain('Automatic failover is paused until');
  await press(user, 'Resume');
  await waitFor(() => {
    expect(acknowledged).toBe(true);
  });
});

test.each([
  [{}, 'LostNothing'],
  [{ subscribers: 3, invoices: 1 }, 'Lost3 new subscribers and 1 invoice'],
])('the loss is told in rows once they are known: %j', async (rows, text) => {
  listIs(checklist({ takeover: { ...checklist().takeover, proved_lost_bytes: 56, missing_rows: rows } }));
  const user = openPanel(address);
  await unfold(user, 'About the failover');
  const facts = await screen.findByRole('region', { name: 'DC2 Secondary took over from DC1 Primary' });
  // Only this fact: the times beside it may have any digits.
  const loss = within(facts).getByText('Lost').parentElement?.textContent;
  expect(loss).toContain(text);
  expect(loss).not.toContain('56');
});

test('the address of the repair shows the same tasks', async () => {
  listIs();
  const user = openPanel('/settings/cluster/repair');
  expect(await screen.findByRole('heading', { name: 'Update DNS for panel.north.example' })).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Recovery' }).getAttribute('aria-current')).toBe('page');
  await openStep(user, 'Rejoin DC1 Primary');
  await press(user, 'Skip…');
  expect(await screen.findByRole('dialog', { name: 'Skip this task?' })).toBeTruthy();
});

test('many routers are one step, with one click for all', async () => {
  const routers = Array.from({ length: 12 }, (_none, index) => router(index + 1, `Tower ${String(index + 1)}`));
  const { sent } = listIs(
    checklist({ lines: [...checklist().lines.filter(({ kind }) => kind !== 'router'), ...routers] }),
  );
  const user = openPanel(address);
  await openStep(user, 'Check the routers');
  await press(user, 'Done Check router Tower 1');
  await press(user, 'All 11 are done');
  await expect.poll(stepLines).toContain('Check the routers (done)');
  expect(sent).toEqual([
    { keys: ['router:1'], state: 'done' },
    { keys: routers.slice(1).map(({ key }) => key), state: 'done' },
  ]);
});

test('shows the routers’ command once, and a note for another make in its row', async () => {
  const cisco = router(3, 'Core', { command: '# Core is no MikroTik router' });
  listIs(checklist({ lines: [router(1, 'Tower 1'), router(2, 'Tower 2'), cisco] }));
  await openStep(openPanel(address), 'Check the routers');
  expect((await screen.findByRole('list', { name: 'Check the routers' })).textContent).toContain(cisco.command);
  expect(screen.getAllByRole('button', { name: /^Copy/ })).toHaveLength(1);
});

test('shows the 404 of an unknown checklist', async () => {
  statusIs(() => tookOver());
  server.use(http.get(path, () => refusal(404, 'NOT_FOUND', 'There is no checklist of such a failover.')));
  openPanel(address);
  expect(await screen.findByText('There is no checklist of such a failover.')).toBeTruthy();
});

test('Recovery says why it cannot show the open list', async () => {
  statusIs(() => tookOver());
  server.use(http.get(path, () => refusal(503, 'DATABASE_DOWN', 'PostgreSQL did not answer in time.')));
  openPanel('/settings/cluster/repair');
  expect(await screen.findByText('PostgreSQL did not answer in time.')).toBeTruthy();
});

test('an obsolete list keeps its facts, and offers no task or router command', async () => {
  listIs(checklist({ is_obsolete: true }));
  const user = openPanel(address);
  await unfold(user, 'About the failover');
  await screen.findByText(/its tasks no longer apply/);
  expect(await screen.findByRole('heading', { name: 'DC2 Secondary took over from DC1 Primary' })).toBeTruthy();
  expect(screen.queryByText(/radius set/)).toBeNull();
});
