/** Selects subscribers on the list, and applies a bulk action to them. */
import { cleanup, screen, waitFor, within } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { call } from '../../../../api/client.ts';
import { bulkReply, serveMassChange } from '../../../../testing/mass-change-fixtures.ts';
import { closedWrites, reseller, service, subscriber, subscriberPage } from '../../../../testing/panel-fixtures.ts';
import { openPanel, refusal, server, serveInTests, signedInAs } from '../../../../testing/panel.tsx';

serveInTests();

const BULK = '/api/subscribers/bulk';
const PROGRESS = '/api/subscriber-changes/progress';
const changesTwo = (): Response => HttpResponse.json(bulkReply({ changed: 2 }));
const cutOff = (): Response => new HttpResponse('<h1>504 Gateway Time-out</h1>', { status: 504 });

let listReads = 0;

beforeEach(() => {
  listReads = 0;
  server.use(
    signedInAs('admin'),
    http.get('/api/services', () => HttpResponse.json({ services: [service()] })),
    http.get('/api/resellers', () => HttpResponse.json({ resellers: [reseller()] })),
    http.get('/api/subscribers', ({ request }) => {
      listReads += 1;
      return HttpResponse.json(
        new URL(request.url).searchParams.has('cursor')
          ? subscriberPage([subscriber({ id: 3, username: 'carim' })])
          : subscriberPage([subscriber(), subscriber({ id: 2, username: 'bilal' })], { next: 'second' }),
      );
    }),
  );
});

const press = async (user: UserEvent, name: string): Promise<void> =>
  user.click(await screen.findByRole('button', { name }));
const tick = async (user: UserEvent, name: string): Promise<void> =>
  user.click(await screen.findByRole('checkbox', { name }));

function reasonOf(name: string): string | undefined {
  const id = screen.getByRole('button', { name }).getAttribute('aria-describedby') ?? '';
  return document.getElementById(id)?.textContent;
}

async function openDialog(): Promise<UserEvent> {
  const user = openPanel('/subscribers');
  await tick(user, 'Select all on this page');
  await press(user, 'Bulk action…');
  return user;
}

async function previewTwoDays(): Promise<UserEvent> {
  const user = await openDialog();
  await user.type(screen.getByLabelText('Days'), '2{Enter}');
  await screen.findByText('Adds 2 days to 2 subscribers.');
  return user;
}

test('previews the ticks of several pages, saves them, and offers the undo', async () => {
  const before = {
    service_name: 'Silver',
    reseller_name: null,
    expires_at: '2027-03-01T12:00:00.000Z',
    is_active: true,
  };
  const example = { id: 1, username: 'amina', before, after: { ...before, expires_at: '2027-03-03T12:00:00.000Z' } };
  const reply = bulkReply({ changed: 1, never_expires: 1 }, [example]);
  const { previews, saves } = serveMassChange(BULK, () => HttpResponse.json(reply));
  const user = openPanel('/subscribers');
  await tick(user, 'Select amina');
  await press(user, 'Next');
  await tick(user, 'Select carim');
  expect(screen.getByText('2 selected, 1 not on this page')).toBeTruthy();
  await press(user, 'Bulk action…');
  await user.type(screen.getByLabelText('Days'), '2');
  await press(user, 'Preview');
  await screen.findByText('Adds 2 days to 1 subscriber.');
  expect(screen.getByText('Left alone because they never expire: 1')).toBeTruthy();
  expect(screen.getByRole('row', { name: /^amina 1 Mar 2027.* 3 Mar 2027/ })).toBeTruthy();
  const readsBefore = listReads;
  await press(user, 'Add days');
  await screen.findByText('Added 2 days to 1 subscriber');
  expect(saves.map(({ body }) => body)).toEqual([{ action: 'add_days', days: 2, ids: [1, 3] }]);
  expect(previews.map(({ body }) => body)).toEqual([{ ...saves[0]?.body, preview: true }]);
  expect(saves[0]?.key).not.toBe(previews[0]?.key);
  expect(screen.getByRole('link', { name: 'Undo a change' }).getAttribute('href')).toBe('/subscribers/changes');
  await press(user, 'Close');
  expect(reasonOf('Bulk action…')).toBe('Select subscribers first.');
  await waitFor(() => expect(listReads).toBeGreaterThan(readsBefore));
});

test('selects all that match the filters, except those unticked afterwards', async () => {
  const { previews } = serveMassChange(BULK, changesTwo);
  server.use(
    http.get('/api/subscriber-ids', ({ request }) =>
      HttpResponse.json({ ids: new URL(request.url).search === '?state=expired' ? [1, 2, 9] : [] }),
    ),
  );
  const user = openPanel('/subscribers?state=expired');
  await press(user, 'Select all that match');
  await screen.findByText('3 selected, 1 not on this page');
  await tick(user, 'Select bilal');
  await press(user, 'Bulk action…');
  await user.selectOptions(screen.getByLabelText('Action'), 'Remove');
  await press(user, 'Preview');
  await screen.findByText('Removes 2 subscribers.');
  expect(previews[0]?.body).toEqual({ action: 'delete', ids: [1, 9], preview: true });
});

test('says why too many matches cannot be selected', async () => {
  server.use(http.get('/api/subscriber-ids', () => refusal(400, 'INVALID_REQUEST', 'Choose fewer.')));
  await press(openPanel('/subscribers'), 'Select all that match');
  expect(await screen.findByText('Choose fewer.')).toBeTruthy();
});

test('another filter empties the selection, and the old rows cannot be ticked', async () => {
  const user = openPanel('/subscribers');
  await tick(user, 'Select amina');
  const list = Promise.withResolvers<Response>();
  server.use(http.get('/api/subscribers', () => list.promise, { once: true }));
  await user.selectOptions(screen.getByLabelText('State'), 'Expired');
  expect(screen.getByRole('checkbox', { name: 'Select amina' })).toMatchObject({ checked: false, disabled: true });
  list.resolve(HttpResponse.json(subscriberPage([])));
  await screen.findByText('Nobody matches.');
  await user.selectOptions(screen.getByLabelText('State'), 'Every state');
  expect(await screen.findByRole('checkbox', { name: 'Select amina' })).toMatchObject({ checked: false });
});

test('drops the matches of an earlier filter that arrive late', async () => {
  const late = Promise.withResolvers<Response>();
  server.use(http.get('/api/subscriber-ids', () => late.promise));
  const user = openPanel('/subscribers');
  await press(user, 'Select all that match');
  await user.selectOptions(screen.getByLabelText('State'), 'Expired');
  late.resolve(HttpResponse.json({ ids: [7, 8, 9] }));
  await press(user, 'Next');
  await tick(user, 'Select carim');
  expect(screen.getByText('1 selected')).toBeTruthy();
});

test.each([
  ['Change service', 'New service', 'Silver', { service_id: 1 }, 'Moves 2 subscribers to the service Silver.'],
  ['Change reseller', 'New reseller', 'north', { reseller_id: 5 }, 'Moves 2 subscribers to the reseller north.'],
  ['Change reseller', 'New reseller', 'none', { reseller_id: null }, 'Leaves 2 subscribers without a reseller.'],
])('%s needs a choice in %s, such as %s', async (action, field, option, values, text) => {
  const { previews } = serveMassChange(BULK, changesTwo);
  const user = await openDialog();
  await user.selectOptions(screen.getByLabelText('Action'), action);
  await press(user, 'Preview');
  expect(screen.getByLabelText(field).getAttribute('aria-invalid')).toBe('true');
  await user.selectOptions(screen.getByLabelText(field), option);
  await press(user, 'Preview');
  await screen.findByText(text);
  expect(previews).toMatchObject([{ body: values }]);
});

test.each(['0', '1.5', '3651', 'two'])('refuses %s days', async (days) => {
  const user = await openDialog();
  await user.type(screen.getByLabelText('Days'), `${days}{Enter}`);
  expect(screen.getByText('Type a whole number from 1 to 3,650.')).toBeTruthy();
});

test('another value needs another preview, and hides the old one', async () => {
  const second = Promise.withResolvers<Response>();
  const { saves } = serveMassChange(BULK, ({ body }) => (body['days'] === 2 ? changesTwo() : second.promise));
  const user = await previewTwoDays();
  await user.type(screen.getByLabelText('Days'), '0');
  expect(screen.queryByRole('button', { name: 'Add days' })).toBeNull();
  await user.keyboard('{Enter}{Enter}');
  expect(reasonOf('Add days')).toBe('There is no preview yet.');
  expect(screen.queryByText(/^Adds \d+ days/)).toBeNull();
  second.resolve(HttpResponse.json(bulkReply({ never_expires: 2 })));
  await waitFor(() => expect(reasonOf('Add days')).toBe('Nothing would change.'));
  expect(saves).toEqual([]);
});

test('a double click saves once, and a later action gets a new key', async () => {
  const { saves } = serveMassChange(BULK, changesTwo);
  const user = await previewTwoDays();
  await user.dblClick(screen.getByRole('button', { name: 'Add days' }));
  await press(user, 'Close');
  await tick(user, 'Select all on this page');
  await press(user, 'Bulk action…');
  await user.type(screen.getByLabelText('Days'), '2{Enter}');
  await screen.findByText('Adds 2 days to 2 subscribers.');
  await press(user, 'Add days');
  await screen.findByText('Added 2 days to 2 subscribers');
  expect(saves).toHaveLength(2);
  expect(saves[1]?.key).not.toBe(saves[0]?.key);
});

test('after a cut-off reply, shows progress until the end and then repeats with the same key', async () => {
  const { saves } = serveMassChange(BULK, changesTwo, (_, attempt) => (attempt === 1 ? cutOff() : changesTwo()));
  const user = await previewTwoDays();
  server.use(http.get(PROGRESS, () => HttpResponse.json({ running: { done: 1_000, total: 4_000 } })));
  await press(user, 'Add days');
  await screen.findByText('1,000 of 4,000');
  await user.keyboard('{Escape}');
  expect(saves).toHaveLength(1);
  server.use(
    http.get(PROGRESS, () => HttpResponse.error(), { once: true }),
    http.get(PROGRESS, () => HttpResponse.json({ running: null })),
  );
  await screen.findByText('Added 2 days to 2 subscribers');
  expect(saves).toEqual([saves[0], saves[0]]);
});

test('keeps the key if the page is left and something else is saved meanwhile', async () => {
  const first = Promise.withResolvers<Response>();
  const { saves } = serveMassChange(BULK, changesTwo, (_, attempt) => (attempt === 1 ? first.promise : changesTwo()));
  server.use(http.patch('/api/subscribers/1', () => HttpResponse.json(subscriber())));
  await press(await previewTwoDays(), 'Add days');
  cleanup();
  await call('changeSubscriber', { params: { id: 1 }, body: { row_version: 4, note: 'moved' } });
  first.resolve(cutOff());
  await waitFor(() => expect(saves).toEqual([saves[0], saves[0]]));
});

test.each([
  ['every reply is cut off', 3, (): Response => HttpResponse.json({ running: null })],
  ['the server is silent', 1, (): Response => HttpResponse.error()],
])('if %s, locks the values and lets the person repeat with the same key', async (_, tries, progress) => {
  const { saves } = serveMassChange(BULK, changesTwo, (__, attempt) => (attempt <= tries ? cutOff() : changesTwo()));
  server.use(http.get(PROGRESS, progress));
  const user = await previewTwoDays();
  await press(user, 'Add days');
  await screen.findByText(/This may have been saved/);
  expect(screen.getByLabelText('Days')).toMatchObject({ disabled: true });
  await press(user, 'Add days');
  await screen.findByText('Added 2 days to 2 subscribers');
  expect(saves).toEqual(Array.from({ length: tries + 1 }, () => saves[0]));
});

test('waits longer than a secondary waits for main', async () => {
  const timeout = vi.spyOn(AbortSignal, 'timeout');
  onTestFinished(() => timeout.mockRestore());
  serveMassChange(BULK, changesTwo);
  await call('bulkAction', { body: { action: 'renew', ids: [1] } });
  expect(timeout.mock.lastCall?.[0]).toBeGreaterThan(30 * 60_000);
});

test.each([
  ['a busy server', (): Response => refusal(409, 'BUSY', 'Other imports are running.'), /^Other imports/],
  ['an older main', (): Response => refusal(405, 'METHOD_NOT_ALLOWED', 'This address takes GET.'), /older version/],
  ['a proxy', cutOff, /Nothing was saved/],
])('explains a preview that fails because of %s', async (_, reply, text) => {
  serveMassChange(BULK, reply);
  const user = await openDialog();
  await user.type(screen.getByLabelText('Days'), '2{Enter}');
  expect((await within(screen.getByRole('dialog')).findByRole('alert')).textContent).toMatch(text);
  serveMassChange(BULK, changesTwo);
  await press(user, 'Try again');
  await screen.findByText('Adds 2 days to 2 subscribers.');
});

test('a reseller can neither change the reseller nor undo', async () => {
  server.use(signedInAs('reseller'));
  serveMassChange(BULK, changesTwo);
  const user = await previewTwoDays();
  expect(screen.queryByRole('option', { name: 'Change reseller' })).toBeNull();
  await press(user, 'Add days');
  await screen.findByText('Added 2 days to 2 subscribers');
  expect(screen.queryByText('Undo a change')).toBeNull();
});

test('a viewer sees no ticks', async () => {
  server.use(signedInAs('viewer'));
  openPanel('/subscribers');
  await screen.findByRole('link', { name: 'amina' });
  expect(screen.queryByRole('checkbox')).toBeNull();
  expect(screen.queryByText('Bulk action…')).toBeNull();
});

test('on a read-only server the button says why', async () => {
  server.use(signedInAs('admin', { writes: closedWrites }));
  await tick(openPanel('/subscribers'), 'Select amina');
  expect(reasonOf('Bulk action…')).toBe(closedWrites.sentence);
});
