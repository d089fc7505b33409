import type { AddedRow, LostRowList, Parting } from '@proxpanel/contracts/cluster/lost-rows';
import { cleanup, fireEvent, screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { promotion } from '../testing/operation-fixtures.ts';
import { openPanel, refusal, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { openStep, press, stepLines, unfold } from '../testing/recovery-page.ts';
import { divergedStatus, lostRowList, lostRows, splitStatus } from '../testing/repair-fixtures.ts';
import { agoIso, allowed, mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { service } from '../testing/panel-fixtures.ts';
import { mainStatus } from '../testing/status-fixtures.ts';

serveInTests();

const listsAre = (...lists: ReturnType<typeof lostRowList>[]) =>
  http.get('/api/cluster/lost-rows', () => HttpResponse.json({ lists }));

const listIsOpen = () =>
  http.get('/api/cluster/lost-rows', () =>
    HttpResponse.json({ lists: [lostRowList({ node_name: 'DC0' })], open_ids: [lostRowList().id] }),
  );

test('main shows the rows that the old main had, also after its repair', async () => {
  statusIs(() => mainStatus());
  const queries: string[] = [];
  server.use(
    listsAre(lostRowList({ gaps: [{ code: 'too_many', sentence: '7 changes are missing.' }] })),
    http.get('/api/cluster/lost-rows/:id/rows', ({ request }) => {
      queries.push(new URL(request.url).search);
      return HttpResponse.json({ rows: lostRows(), next: null });
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await unfold(user, 'All rows');
  const counts = within(await screen.findByRole('region', { name: /^Rows by table \(DC1 Primary/ }));
  expect(
    counts
      .getAllByRole('cell')
      .slice(0, 4)
      .map((cell) => cell.textContent),
  ).toEqual(['SubscribersCreated: 1 · Changed: 1', '1', '1', '0']);
  expect(screen.getByText('7 changes are missing.')).toBeTruthy();
  expect(screen.getByRole('link', { name: 'SQL file' }).getAttribute('href')).toBe(
    '/api/cluster/lost-rows/44444444-4444-4444-8444-444444444444/rows.sql',
  );
  await press(user, 'Show Rows of Subscribers');
  const rows = within(await screen.findByRole('region', { name: /^Rows of Subscribers \(DC1 Primary/ }));
  expect(rows.getByText('Username: “ranya” → “rania”')).toBeTruthy();
  expect(rows.getByText('Main has changed this row too.')).toBeTruthy();
  expect(rows.getByText('Password: set')).toBeTruthy();
  expect(queries).toEqual(['?table=subscribers&after=0']);
});

test('Rejoin waits until the admin has the rows, or does not need them', async () => {
  statusIs(() => divergedStatus());
  const bodies: unknown[] = [];
  partingIs({ lists: [lostRowList()] }, [ofOther]);
  server.use(
    http.post('/api/cluster/rejoin', async ({ request }) => {
      bodies.push(await request.json());
      return refusal(409, 'BUSY', 'This server is busy.');
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await openStep(user, 'Rejoin DC1 Primary');
  await screen.findByText('Only on DC1 Primary: 1 new subscriber and 1 change.');
  const tick = await screen.findByRole('checkbox', {
    name: 'Rejoin although DC2 Secondary lacks rows',
  });
  const rejoin = screen.getByRole('button', { name: 'Rejoin' });
  expect(rejoin).toHaveProperty('disabled', true);
  await user.click(tick);
  await press(user, 'Rejoin');
  expect(await screen.findByText('This server is busy.')).toBeTruthy();
  expect(bodies).toEqual([{ without_list: false }]);
});

test('without a list, Rejoin makes it first, unless the admin wants none', async () => {
  statusIs(() => divergedStatus());
  const bodies: unknown[] = [];
  server.use(
    // The list of an earlier split does not count.
    listsAre(lostRowList({ fork_lsn: '0/1' })),
    http.post('/api/cluster/rejoin', async ({ request }) => {
      bodies.push(await request.json());
      return refusal(409, 'CONFIRMATION_NEEDED', 'The list could not be made.');
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await openStep(user, 'Rejoin DC1 Primary');
  await press(user, 'Rejoin');
  expect(await screen.findByText('The list could not be made.')).toBeTruthy();
  await user.click(screen.getByRole('checkbox', { name: 'Rejoin even without a list' }));
  await press(user, 'Rejoin');
  await expect.poll(() => bodies).toEqual([{ without_list: false }, { without_list: true }]);
});

test('an older main takes a row from All rows, and the list names its new number', async () => {
  statusIs(() => mainStatus());
  const bodies: unknown[] = [];
  const added: AddedRow[] = [];
  server.use(
    listsAre(lostRowList()),
    http.get('/api/cluster/lost-rows/:id/rows', () => HttpResponse.json({ rows: lostRows(), next: null })),
    http.get('/api/cluster/lost-rows/:id/added', () => HttpResponse.json({ added })),
    http.post('/api/cluster/lost-rows/:id/added', async ({ request }) => {
      bodies.push(await request.json());
      const at = new Date().toISOString();
      added.push({ number: 1, at, by: 'admin', new_key: { id: '57' }, missing_secrets: ['password_sealed'] });
      return HttpResponse.json(added[0]);
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await unfold(user, 'All rows');
  await press(user, 'Show Rows of Subscribers');
  await press(user, 'Add to main: omar');
  await press(user, 'Add to main');
  expect(await screen.findByText(/Its new number is 57\. Set this again: Password\./)).toBeTruthy();
  expect(bodies).toEqual([{ number: 1, with_new_key: true }]);
  await expect.poll(() => screen.queryAllByRole('button', { name: /^Add to main: / })).toHaveLength(1);
});

const ofOther = lostRowList({
  id: '55555555-5555-4555-8555-555555555555',
  node_id: 2,
  node_name: 'DC2 Secondary',
  bytes: 2_000,
  gaps: [{ code: 'too_long', sentence: 'It covers only the beginning.' }],
});

const nothingAdded = { added: {}, renumbered: 0, without_secret: 0, skipped_count: 0, skipped: [], next: null };

/** The server knows `before`, and after a comparison also `compared`. */
function partingIs(before: Partial<Parting>, compared: Parting['lists']) {
  const parting = {
    fork_lsn: '0/5A44C58',
    at: '2026-01-01T03:14:06.000Z',
    other_node_id: 2,
    mains_bytes: null,
    ...before,
  };
  const kept = before.lists ?? [];
  let lists = kept;
  server.use(
    http.get('/api/cluster/lost-rows', () =>
      HttpResponse.json({ lists: kept, open_ids: kept.map(({ id }) => id), parting: { ...parting, lists } }),
    ),
    http.get('/api/cluster/lost-rows/:id/rows', () => HttpResponse.json({ rows: lostRows(), next: null })),
    http.post('/api/cluster/lost-rows/:id/add-all', () =>
      HttpResponse.json({ ...nothingAdded, added: { subscribers: 1 } }),
    ),
    http.post('/api/cluster/lost-rows/comparison', () => {
      lists = [...kept, ...compared];
      return HttpResponse.json({ ok: true });
    }),
  );
}

const side = (name: string) => screen.getByRole('region', { name }).textContent;

test('main’s rows are listed without a click, say what they cover, and are only for reading', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList()], promoted: [{ node_id: 2, at: '2024-06-06T03:14:06.000Z' }] }, [ofOther]);
  const user = openPanel('/settings/cluster/repair');
  await unfold(user, 'All rows');
  const card = within(await screen.findByRole('region', { name: 'Rows that only “DC2 Secondary” has' }));
  expect(screen.getByText('Only on DC2 Secondary: at least 1 new subscriber and 1 change.')).toBeTruthy();
  expect(side('DC2 Secondary')).toMatch(/Became main.*2024/);
  expect(card.getByText(/^Changes after/)).toBeTruthy();
  expect(card.getByText('It covers only the beginning.')).toBeTruthy();
  await user.click(card.getByRole('button', { name: 'Show Rows of Subscribers' }));
  expect(await card.findByText('The other server has changed this row too.')).toBeTruthy();
  expect(card.queryByRole('button', { name: /^Add/ })).toBeNull();
  expect(card.getAllByRole('link').map((link) => link.textContent)).toEqual(['CSV file']);
});

test('after a split, the admin sees the rows of both servers before the choice', async () => {
  statusIs(() => splitStatus());
  partingIs({}, [lostRowList({ bytes: 1_000, tables: [] }), ofOther]);
  const user = openPanel('/settings/cluster/repair');
  await unfold(user, 'All rows');
  await screen.findByText('Recommended: keep DC2 Secondary. It has more business changes.');
  expect(side('DC2 Secondary')).toMatch(/ or later$/);
  expect(screen.getByText('Only on DC1 Primary: nothing.')).toBeTruthy();
});

test('if no row differs, main’s page says so, and one click rejoins the other server', async () => {
  statusIs(() => mainStatus({ nodes: [mainNode(), secondaryNode({ status: 'diverged' })] }));
  partingIs({ lists: [{ ...ofOther, tables: [], gaps: [] }] }, []);
  server.use(
    http.post(`/api/cluster/lost-rows/${ofOther.id}/rejoin`, () => HttpResponse.json({ script_command: null })),
  );
  const user = openPanel('/settings/cluster/history');
  await user.click(await screen.findByRole('link', { name: 'Recovery' }));
  await screen.findByText(/^Nothing was lost\./);
  await press(user, 'Rejoin');
  expect(await screen.findByText('Waiting for DC2 Secondary')).toBeTruthy();
});

test('an empty list with a gap does not say that no row differs', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList({ tables: [], gaps: ofOther.gaps })] }, []);
  const user = openPanel('/settings/cluster/repair');
  await press(user, 'Keep DC2 Secondary');
  await screen.findByText('It covers only the beginning.');
  expect(screen.getByText('Only on DC1 Primary: unknown.')).toBeTruthy();
  expect(screen.getByRole('button', { name: 'Rejoin' })).toHaveProperty('disabled', true);
});

test('Add all calls main until an older, long list is done, and names the effects', async () => {
  statusIs(() => mainStatus());
  const bodies: unknown[] = [];
  const part = { ...nothingAdded, added: { subscribers: 2 }, without_secret: 2 };
  server.use(
    listsAre(lostRowList()),
    http.post('/api/cluster/lost-rows/:id/add-all', async ({ request }) =>
      HttpResponse.json({ ...part, next: bodies.push(await request.json()) < 3 ? 7 : null }),
    ),
  );
  const user = openPanel('/settings/cluster/repair');
  await unfold(user, 'All rows');
  await press(user, 'Add all…');
  await screen.findByText(/you must set again: 2/);
  await press(user, 'Add all');
  await screen.findByText('Without a password, which you must set again: 4');
  expect(bodies).toEqual([{ preview: true }, {}, { after: 7 }]);
});

const withRows = (list: LostRowList, changes: Partial<LostRowList['tables'][number]>): LostRowList => ({
  ...list,
  gaps: [],
  tables: list.tables.map((table) => ({ ...table, ...changes })),
});

test('the side with more business changes is recommended, and going back needs its name', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList()] }, [withRows(ofOther, { name: 'radacct', created: 500 })]);
  const bodies: unknown[] = [];
  let operation = promotion({ id: ofOther.id, kind: 'switchover', goes_back: true });
  server.use(
    http.get('/api/cluster/operations/:id', () => HttpResponse.json(operation)),
    http.post(`/api/cluster/lost-rows/${lostRowList().id}/go-back`, async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json({ operation_id: ofOther.id }, { status: 202 });
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await screen.findByText('Recommended: go back to DC1 Primary. It has more business changes.');
  await press(user, 'Go back to DC1 Primary…');
  const confirm = within(await screen.findByRole('dialog')).getByRole('button', { name: 'Go back to DC1 Primary' });
  expect(confirm).toHaveProperty('disabled', true);
  await user.keyboard('DC1 Primary');
  await user.click(confirm);
  await expect.poll(() => bodies).toEqual([{ confirm: 'DC1 Primary' }]);
  // Only main knows of it so far.
  await screen.findByRole('heading', { name: 'Going back…' });
  operation = { ...operation, change: undefined, state: 'rolled_back', outcome: 'The list is incomplete.' };
  await screen.findByText(/Going back has failed.*The list is incomplete/);
});

test('the recommendation does not count settled rows', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [withRows(lostRowList(), { created: 5 })] }, [withRows(ofOther, {})]);
  server.use(
    http.get('/api/cluster/lost-rows/:id/added', () =>
      HttpResponse.json({ added: [], given_up: [], given_up_counts: { subscribers: 5 } }),
    ),
  );
  openPanel('/settings/cluster/repair');
  await screen.findByText(/^Recommended: keep DC2 Secondary/);
});

test('going back is not recommended while main would refuse it, and the button says why', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList()] }, [withRows(ofOther, { changed: 0 })]);
  const reasons = [{ code: 'rows_added', sentence: 'Rows were added already.' }];
  server.use(http.get('/api/cluster/lost-rows/:id/go-back', () => HttpResponse.json({ reasons })));
  openPanel('/settings/cluster/repair');
  await screen.findByText('Rows were added already.');
  await screen.findByText('Only on DC2 Secondary: 1 new subscriber.');
  expect(screen.getByRole('button', { name: 'Go back to DC1 Primary…' })).toHaveProperty('disabled', true);
  expect(screen.queryByText(/^Recommended/)).toBeNull();
});

test('main stays on a tie; Add all takes the changes too, and then Rejoin needs no confirmation', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList()] }, [withRows(ofOther, {})]);
  const bodies: unknown[] = [];
  server.use(
    http.get('/api/cluster/lost-rows/:id/added', () =>
      HttpResponse.json({ added: [], counts: bodies.length < 2 ? {} : { subscribers: 2 }, offers_changes: true }),
    ),
    http.post('/api/cluster/lost-rows/:id/add-all', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json({ ...nothingAdded, added: { subscribers: 1 }, changed: { subscribers: 1 } });
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await screen.findByText(/^Recommended: keep DC2 Secondary/);
  await press(user, 'Keep DC2 Secondary');
  await screen.findByText('After this, you cannot go back to DC1 Primary.');
  await press(user, 'Add all');
  await screen.findByRole('heading', { name: 'Rejoin DC1 Primary' });
  expect(screen.getByRole('button', { name: 'Rejoin' })).toHaveProperty('disabled', false);
  expect(bodies).toEqual([{ preview: true, with_changes: true }, { with_changes: true }]);
});

test('a reload before the first row is added does not ask again which server stays main', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList()] }, [ofOther]);
  server.use(http.post('/api/cluster/lost-rows/:id/add-all', () => Promise.withResolvers<never>().promise));
  const user = openPanel('/settings/cluster/repair');
  await screen.findByText(/^Recommended: keep DC2 Secondary/);
  await press(user, 'Keep DC2 Secondary');
  await screen.findByRole('button', { name: 'Add all' });
  cleanup();
  openPanel('/settings/cluster/repair');
  await screen.findByRole('button', { name: 'Add all' });
  expect(sessionStorage.getItem('proxpanel.kept_main')).toContain(lostRowList().id);
});

test('the rows differ since the oldest of them, not since the promotion', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [withRows(lostRowList(), { oldest_at: '2023-06-06T03:14:06.000Z' })] }, [ofOther]);
  const user = openPanel('/settings/cluster/repair');
  await unfold(user, 'All rows');
  expect(await screen.findByText(/^since .*2023/)).toBeTruthy();
});

test('one Resume ends both the pause after the failover and the one of going back', async () => {
  const base = mainStatus();
  const hold = { set_at: agoIso(60_000), until: agoIso(-3_600_000), actor: 'admin', reason: 'Going back' };
  const paused = { hold, last_failover: { at: agoIso(600_000), term: 2, acknowledged: false } };
  const failover = { sentence: '', armed: false, countdown_ms: null, blockers: [], ...paused };
  statusIs(() => mainStatus({ failover, actions: { ...base.actions, end_hold: allowed } }));
  const calls: string[] = [];
  server.use(
    http.post('/api/cluster/failover/acknowledge', () => HttpResponse.json({ ok: calls.push('acknowledge') > 0 })),
    http.delete('/api/cluster/hold', () => HttpResponse.json({ hold: calls.push('end') > 0 ? hold : null })),
  );
  const user = openPanel('/settings/cluster/repair');
  await press(user, 'Resume');
  await expect.poll(() => calls.toSorted()).toEqual(['acknowledge', 'end']);
});

test('an older main’s suspected duplicate is added only on the admin’s word', async () => {
  statusIs(() => mainStatus());
  const bodies: unknown[] = [];
  const [row] = lostRows();
  const reason = { code: 'SUSPECTED_DUPLICATE', sentence: 'This may be a duplicate.' };
  const skipped = [{ number: row?.number, table: 'subscribers', name: 'rania', reason }];
  server.use(
    listIsOpen(),
    http.get('/api/cluster/lost-rows/:id/rows', () => HttpResponse.json({ rows: [row], next: null })),
    http.post('/api/cluster/lost-rows/:id/add-all', () =>
      HttpResponse.json({ ...nothingAdded, skipped, skipped_count: 1 }),
    ),
    http.post('/api/cluster/lost-rows/:id/added', async ({ request }) => {
      bodies.push(await request.json());
      return refusal(409, 'BUSY', 'This server is busy.');
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await screen.findByText(reason.sentence);
  await press(user, 'The same');
  await screen.findByText('This server is busy.');
  await press(user, 'Add it anyway');
  await expect
    .poll(() => bodies)
    .toEqual(['already_there', 'add'].map((way) => ({ number: 0, with_new_key: true, if_duplicate: way })));
});

test('a suspected duplicate invoice says when to add it, and neither answer is preferred', async () => {
  statusIs(() => mainStatus());
  const list = withRows(lostRowList(), { name: 'invoices' });
  const row = { ...lostRows()[1], table: 'invoices' };
  const reason = { code: 'SUSPECTED_DUPLICATE', sentence: 'This may be a duplicate.' };
  const skipped = [{ number: row.number, table: 'invoices', name: 'omar', reason }];
  server.use(
    http.get('/api/cluster/lost-rows', () => HttpResponse.json({ lists: [list], open_ids: [list.id] })),
    http.get('/api/cluster/lost-rows/:id/rows', () => HttpResponse.json({ rows: [row], next: null })),
    http.post('/api/cluster/lost-rows/:id/add-all', () =>
      HttpResponse.json({ ...nothingAdded, skipped, skipped_count: 1 }),
    ),
  );
  openPanel('/settings/cluster/repair');
  await screen.findByText(/^This may be a duplicate\. If it was entered twice/);
  expect(screen.getByRole('button', { name: 'Paid twice' }).className).toBe(
    screen.getByRole('button', { name: 'Entered twice' }).className,
  );
});

test('Recovery has a tab while rows are missing, and the rest can be given up', async () => {
  const { verdict } = mainStatus();
  statusIs(() => mainStatus({ verdict: { ...verdict, code: 'rows_missing' } }));
  const bodies: unknown[] = [];
  server.use(
    listIsOpen(),
    http.post('/api/cluster/lost-rows/:id/add-all', () => HttpResponse.json(nothingAdded)),
    http.get('/api/cluster/lost-rows/:id/added', () =>
      HttpResponse.json({ added: [], given_up: [], given_up_counts: bodies.length === 0 ? {} : { subscribers: 2 } }),
    ),
    http.post('/api/cluster/lost-rows/:id/given-up', async ({ request }) =>
      HttpResponse.json({ given_up: { subscribers: bodies.push(await request.json()) } }),
    ),
  );
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('link', { name: 'Recovery' }));
  await press(user, 'Give up the rest…');
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Give up the rest' }));
  await expect.poll(stepLines).toEqual(['Decide the rest (skipped)']);
  await unfold(user, 'All rows');
  await screen.findByText('Given up: 2 new subscribers');
  expect([bodies, screen.queryByText('Nothing is missing')]).toEqual([[{ number: 'all' }], null]);
});

test('shows the preview of a list while the WAL is read, without Add all', async () => {
  statusIs(() => divergedStatus());
  partingIs({ preview: lostRowList({ gaps: [{ code: 'still_reading', sentence: 'Still being read.' }] }) }, []);
  openPanel('/settings/cluster/repair');
  await screen.findByText('Only on DC1 Primary: at least 1 new subscriber and 1 change.');
  await screen.findByText('Still being read.');
  expect(screen.queryByRole('button', { name: /^Add all/ })).toBeNull();
});

test("going back with a gap needs main's name too", async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList()] }, [ofOther]);
  const bodies: unknown[] = [];
  server.use(
    http.get('/api/cluster/lost-rows/:id/go-back', () =>
      HttpResponse.json({ reasons: [], gap: { name: 'DC2', sentence: 'WAL is missing.' } }),
    ),
    http.post('/api/cluster/lost-rows/:id/go-back', async ({ request }) => {
      bodies.push(await request.json());
      return refusal(409, 'BUSY', 'This server is busy.');
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await press(user, /^Go back/);
  const dialog = within(await screen.findByRole('dialog'));
  await user.type(dialog.getByLabelText(/“DC1 Primary”/), 'DC1 Primary');
  expect(dialog.getByRole('button', { name: /^Go back/ })).toHaveProperty('disabled', true);
  await user.type(dialog.getByLabelText(/“DC2”/), 'DC2');
  await press(user, /^Go back/);
  await expect.poll(() => bodies).toEqual([{ confirm: 'DC1 Primary', accept_gap: 'DC2' }]);
});

test('an older main’s namesake may have a conflict, which is shown anew if main changes meanwhile', async () => {
  statusIs(() => mainStatus());
  const bodies: unknown[] = [];
  const row = { ...lostRows()[1], earlier: { note: '' } };
  const skipped = [
    { number: row.number, table: 'subscribers', name: 'omar', reason: { code: 'DUPLICATE', sentence: 'Same name.' } },
  ];
  server.use(
    listIsOpen(),
    http.get('/api/cluster/lost-rows/:id/rows', () => HttpResponse.json({ rows: [row], next: null })),
    http.post('/api/cluster/lost-rows/:id/add-all', () =>
      HttpResponse.json({ ...nothingAdded, skipped, skipped_count: 1 }),
    ),
    http.get('/api/cluster/lost-rows/:id/conflicts', ({ request }) => {
      const id = `v${String(bodies.length)}`;
      const conflict = { id, earlier: { note: '' }, old: { note: 'own' }, main: { note: id } };
      return HttpResponse.json({ conflicts: request.url.includes('already_there') ? [conflict] : [], names: {} });
    }),
    http.post('/api/cluster/lost-rows/:id/added', async ({ request }) => {
      bodies.push(await request.json());
      return refusal(409, 'ROW_CHANGED', 'Main has changed this row again.', { field: 'keep' });
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await press(user, 'The same customer');
  await press(user, 'Keep DC0’s');
  await screen.findByText('“v2”');
  expect(bodies[1]).toMatchObject({ if_duplicate: 'already_there', keep: { v1: 'old' } });
  await press(user, 'They are not the same');
  await screen.findByText('It cannot be added: Same name.');
  expect(screen.queryByRole('button', { name: 'Add it anyway' })).toBeNull();
});

test.each([
  ['Keep DC0’s', 'Dropped for omar: Service “Home 50”.'],
  ['Keep DC1 Primary’s', 'Dropped for omar: Expires 1 Mar 2040'],
])('after “%s”, the dropped change stays named, also after a visit to another page', async (choice, reminder) => {
  statusIs(() => mainStatus({ verdict: { ...mainStatus().verdict, code: 'rows_missing' } }));
  const earlier = { service_id: '1', expires_at: '2040-02-01 12:00:00+00' };
  const row = { ...lostRows()[1], earlier };
  const [old, main] = [
    { ...earlier, expires_at: '2040-03-01 12:00:00+00' },
    { ...earlier, service_id: '2' },
  ];
  const names = { service_id: { 1: 'Home 20', 2: 'Home 50' } };
  server.use(
    listIsOpen(),
    http.get('/api/cluster/lost-rows/:id/rows', () => HttpResponse.json({ rows: [row], next: null })),
    http.post('/api/cluster/lost-rows/:id/add-all', () => HttpResponse.json(nothingAdded)),
    http.get('/api/cluster/lost-rows/:id/added', () => HttpResponse.json({ added: [], manual: [row.number] })),
    http.get('/api/cluster/lost-rows/:id/conflicts', () =>
      HttpResponse.json({ conflicts: [{ id: 'plan', earlier, old, main }], names }),
    ),
    http.post('/api/cluster/lost-rows/:id/added', () =>
      HttpResponse.json({ number: row.number, at: agoIso(0), by: 'admin', new_key: null, missing_secrets: [] }),
    ),
  );
  const user = openPanel('/settings/cluster/repair');
  await press(user, choice);
  await screen.findByText(reminder, { exact: false });
  await user.click(screen.getByRole('link', { name: 'Overview' }));
  await expect.poll(() => screen.queryByText(reminder, { exact: false })).toBeNull();
  await user.click(screen.getByRole('link', { name: 'Recovery' }));
  await screen.findByText(reminder, { exact: false });
});

test('recommends no server while main’s rows are being compared', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList()] }, [lostRowList({ id: ofOther.id, node_id: 2 })]);
  const comparison = Promise.withResolvers<undefined>();
  // Without a reply of its own, this handler passes the request on to the one above.
  server.use(http.post('/api/cluster/lost-rows/comparison', () => comparison.promise));
  openPanel('/settings/cluster/repair');
  const step = within(await screen.findByRole('region', { name: 'Recovery' }));
  await step.findByText('Comparing…');
  expect(step.getByRole('button', { name: 'Keep DC2 Secondary' }).className).not.toContain('bg-ink');
  comparison.resolve(undefined);
  await step.findByText(/^Recommended: keep DC2 Secondary/);
  expect(step.getByRole('button', { name: 'Keep DC2 Secondary' }).className).toContain('bg-ink');
});

test('the next step takes the focus, and ignores a click that comes at once', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList()] }, [ofOther]);
  const user = openPanel('/settings/cluster/repair');
  await press(user, 'Keep DC2 Secondary');
  await openStep(user, 'DC2 Secondary is main');
  fireEvent.click(screen.getByRole('button', { name: /^Add the missing rows/ }));
  const add = screen.getByRole('button', { name: 'Add all' });
  expect(add.closest('fieldset')).toHaveProperty('disabled', true);
  expect(document.activeElement?.textContent).toBe('Add the missing rows to DC2 Secondary');
  await expect.poll(() => add.closest('[disabled]')).toBeNull();
});

test('a row can wait until later, and each warns that it rules out going back', async () => {
  statusIs(() => divergedStatus());
  partingIs({ lists: [lostRowList()] }, [ofOther]);
  server.use(http.get('/api/cluster/lost-rows/:id/added', () => HttpResponse.json({ added: [], manual: [0, 1] })));
  const user = openPanel('/settings/cluster/repair');
  await openStep(user, 'Decide the rest');
  await screen.findByRole('heading', { name: 'Subscriber: rania' });
  await press(user, 'Later');
  await screen.findByRole('heading', { name: 'Subscriber: omar' });
  expect(screen.getByText('After this, you cannot go back to DC1 Primary.')).toBeTruthy();
});

test('names a new service from the list, not main’s service with the same id', async () => {
  statusIs(() => mainStatus());
  const columns = [{ name: 'service_id', is_key: false, is_counted: false, is_generated: false }];
  const tables = ['services', 'subscribers'].flatMap((name) => withRows(lostRowList(), { name, columns }).tables);
  server.use(
    listsAre(lostRowList({ tables })),
    http.get('/api/services', () => HttpResponse.json({ services: [service({ id: 5, name: 'Main’s' })] })),
    http.get('/api/cluster/lost-rows/:id/rows', ({ request }) => {
      const old = request.url.includes('services') ? { id: '5', name: 'Fibre' } : { username: 'omar', service_id: '5' };
      return HttpResponse.json({ rows: [{ ...lostRows()[1], old }], next: null });
    }),
  );
  const user = openPanel('/settings/cluster/repair');
  await unfold(user, 'All rows');
  await press(user, 'Show Rows of Subscribers');
  expect(await screen.findByText('Service: “Fibre”')).toBeTruthy();
});

test('an older main’s refusal turns into the question whether the row is the same', async () => {
  statusIs(() => mainStatus());
  server.use(
    listsAre(lostRowList()),
    http.get('/api/cluster/lost-rows/:id/rows', () => HttpResponse.json({ rows: lostRows(), next: null })),
    http.post('/api/cluster/lost-rows/:id/added', () =>
      refusal(409, 'CONFIRMATION_NEEDED', 'This may be a duplicate.', { field: 'if_duplicate' }),
    ),
  );
  const user = openPanel('/settings/cluster/repair');
  await unfold(user, 'All rows');
  await press(user, 'Show Rows of Subscribers');
  await press(user, 'Add to main: omar');
  await press(user, 'Add to main');
  await screen.findByRole('button', { name: 'The same customer' });
  expect(screen.getAllByText('This may be a duplicate.')).toHaveLength(1);
});
