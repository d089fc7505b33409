/** The checklist after a failover, as an admin goes through it. */
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { checklist, PROMOTION_ID, router } from '../testing/checklist-fixtures.ts';
import { openPanel, refusal, serveInTests, server, shownAddress, statusIs } from '../testing/panel.tsx';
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

const lineOf = (name: string | RegExp) => screen.findByRole('listitem', { name });

test('the Overview says that a server took over, and leads to the list', async () => {
  listIs();
  const user = openPanel('/settings/cluster');
  const verdict = await screen.findByRole('region', { name: 'State of the cluster' });
  expect(verdict.textContent).toContain('DC2 Secondary took over from DC1 Primary');
  await user.click(within(verdict).getByRole('link', { name: 'Open checklist' }));
  await screen.findByRole('heading', { name: 'DC2 Secondary took over from DC1 Primary' });
  expect(shownAddress()).toBe(address);
});

test('what happened stands in one row, and each line says how it is known', async () => {
  listIs();
  openPanel(address);
  const facts = await screen.findByRole('region', { name: 'DC2 Secondary took over from DC1 Primary' });
  expect(facts.textContent).toContain('Outage2 min 2 sabout');
  expect(facts.textContent).toContain('Lost184 kB');
  const writes = await lineOf('Accept writes');
  expect(writes.textContent).toMatch(/done.*The database took a write at/);
  expect(within(writes).queryByRole('button')).toBeNull();
  const old = await lineOf('Rejoin DC1 Primary');
  expect(old.textContent).toMatch(/not yet.*Silent since/);
  expect(within(old).queryByRole('button', { name: /^Done/ }), 'the server itself sees when this is done').toBeNull();
  expect((await lineOf('Resume backups')).textContent).toMatch(/rania skipped this at .*: The nightly one runs/);
  const tower = await lineOf('Check router Tower 3');
  expect(tower.textContent).toContain('/radius set [find] address=10.0.0.2');
  expect(within(tower).getByRole('button', { name: /Copy.*the line for Tower 3/ })).toHaveProperty('disabled', false);
});

test('a person ticks a line off, and takes that back', async () => {
  const { sent } = listIs();
  const user = openPanel(address);
  await user.click(await screen.findByRole('button', { name: 'Done Notify your team' }));
  await screen.findByText(/admin ticked this off/);
  await user.click(screen.getByRole('button', { name: 'Reopen Notify your team' }));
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
  await user.click(await screen.findByRole('button', { name: 'Skip… Rejoin DC1 Primary' }));
  const dialog = await screen.findByRole('dialog', { name: 'Skip this task?' });
  expect(within(dialog).getByRole('button', { name: 'Skip' })).toHaveProperty('disabled', true);
  await user.type(within(dialog).getByLabelText('Reason'), 'Its disk is dead');
  await user.click(within(dialog).getByRole('button', { name: 'Skip' }));
  await waitFor(() => {
    expect(screen.queryByRole('dialog')).toBeNull();
  });
  expect(sent).toEqual([{ keys: ['old_main'], state: 'waived', reason: 'Its disk is dead' }]);
  expect((await lineOf('Rejoin DC1 Primary')).textContent).toContain('admin skipped this');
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
  await user.click(await screen.findByRole('button', { name: 'Change the name…' }));
  const field = screen.getByLabelText('Name of the panel');
  await user.clear(field);
  await user.type(field, 'https://x');
  await user.click(screen.getByRole('button', { name: 'Look it up' }));
  expect(await screen.findByText('Type only the name, such as panel.example.net.')).toBeTruthy();
  expect(field.getAttribute('aria-invalid')).toBe('true');
});

test('what stands in a field stays there when the page gets news, also if a program has filled it in', async () => {
  const lines = checklist().lines.map((line) => (line.kind === 'dns' ? { ...line, name: null } : line));
  listIs(checklist({ panel_name: null, lines }));
  const user = openPanel(address);
  const field = await screen.findByLabelText<HTMLInputElement>('Name of the panel');
  field.value = 'panel.example.net';
  await user.click(screen.getByRole('button', { name: 'Done Notify your team' }));
  await screen.findByText(/admin ticked this off/);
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
  const part = await screen.findByRole('region', { name: 'Resume automatic failover' });
  expect(part.textContent).toContain('Automatic failover is paused until');
  await user.click(within(part).getByRole('button', { name: 'Resume' }));
  await waitFor(() => {
    expect(acknowledged).toBe(true);
  });
});

test.each([
  [{}, 'LostNothing'],
  [{ subscribers: 3, invoices: 1 }, 'Lost3 subscribers, 1 invoice'],
])('the loss is told in rows once they are known: %j', async (rows, text) => {
  listIs(checklist({ takeover: { ...checklist().takeover, proved_lost_bytes: 56, missing_rows: rows } }));
  openPanel(address);
  const facts = await screen.findByRole('region', { name: 'DC2 Secondary took over from DC1 Primary' });
  // Only this fact: the times beside it may have any digits.
  const loss = within(facts).getByText('Lost').parentElement?.textContent;
  expect(loss).toContain(text);
  expect(loss).not.toContain('56');
});

test('the address of the repair shows the same tasks', async () => {
  listIs();
  const user = openPanel('/settings/cluster/repair');
  expect(await screen.findByRole('button', { name: 'Done Update DNS for panel.north.example' })).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Recovery' }).getAttribute('aria-current')).toBe('page');
  await user.click(screen.getByRole('button', { name: 'Skip… Rejoin DC1 Primary' }));
  expect(await screen.findByRole('dialog', { name: 'Skip this task?' })).toBeTruthy();
});

test('many routers have a card of their own, and one click for all', async () => {
  const routers = Array.from({ length: 12 }, (_none, index) => router(index + 1, `Tower ${String(index + 1)}`));
  const { sent } = listIs(
    checklist({ lines: [...checklist().lines.filter(({ kind }) => kind !== 'router'), ...routers] }),
  );
  const user = openPanel(address);
  const card = await screen.findByRole('region', { name: 'Routers' });
  expect(card.textContent).toContain('12 tasks open');
  await user.click(within(card).getByRole('button', { name: 'All 12 are done' }));
  await within(card).findByText('all done');
  expect(sent).toEqual([{ keys: routers.map(({ key }) => key), state: 'done' }]);
});

test('a list that is not there is said to be so', async () => {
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
  openPanel(address);
  await screen.findByText(/its tasks no longer apply/);
  expect(screen.getByRole('heading', { name: 'DC2 Secondary took over from DC1 Primary' })).toBeTruthy();
  expect(screen.queryByText(/radius set/)).toBeNull();
});
