import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { afterEach, expect, test } from 'vitest';
import { useShortcutsState } from '../stores/shortcuts.ts';
import { subscriber, subscriberPage } from '../testing/panel-fixtures.ts';
import { openPanel, refusal, server, serveInTests, shownAddress, signedInAs, statusIs } from '../testing/panel.tsx';
import { mainStatus } from '../testing/status-fixtures.ts';

serveInTests();

afterEach(() => {
  useShortcutsState.getState().setAreOn(true);
});

const overview = '/settings/cluster';

/** Opens the panel, and waits until it listens to keys. */
async function openWithKeys(path: string): Promise<UserEvent> {
  const user = openPanel(path);
  await screen.findByRole('button', { name: 'Search' });
  return user;
}

const optionNames = (): (string | null)[] => screen.getAllByRole('option').map(({ textContent }) => textContent);

test('G and a letter open a page, also while the keyboard types Arabic', async () => {
  const replies = statusIs(() => mainStatus({ poll_after_ms: 60_000 }));
  const user = await openWithKeys(overview);
  await screen.findByRole('region', { name: 'State of the cluster' });
  await user.keyboard('gc');
  await screen.findByRole('region', { name: 'Timers and limits' });
  fireEvent.keyDown(document.body, { code: 'KeyG', key: 'ل' });
  fireEvent.keyDown(document.body, { code: 'KeyP', key: 'ح' });
  await waitFor(() => {
    expect(shownAddress()).toBe(`${overview}/configure`);
  });
  const before = replies.replies();
  await user.keyboard('r');
  await waitFor(() => {
    expect(replies.replies()).toBeGreaterThan(before);
  });
});

test('letters that are typed into a field open nothing', async () => {
  statusIs(() => mainStatus());
  const user = await openWithKeys(`${overview}/configure`);
  await user.type(await screen.findByLabelText('Late after'), 'go?');
  expect(shownAddress()).toBe(`${overview}/configure`);
  expect(screen.queryByRole('dialog')).toBeNull();
});

test('the question mark lists the keys, and Appearance switches them off', async () => {
  statusIs(() => mainStatus());
  const user = await openWithKeys('/settings/appearance');
  const single = await screen.findByRole('checkbox', { name: 'Use single keys' });
  await user.keyboard('?');
  const list = await screen.findByRole('dialog', { name: 'Keys' });
  expect(within(list).getByText('Cluster: Settings').previousElementSibling?.textContent).toBe('GS');
  await user.keyboard('{Escape}');
  await user.click(single);
  await user.click(document.body);
  await user.keyboard('?');
  await user.keyboard('go');
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(shownAddress()).toBe('/settings/appearance');
});

test('the palette opens the dialog of an action, and does nothing itself', async () => {
  let changes = 0;
  statusIs(() => mainStatus());
  server.use(
    http.get('/api/subscribers', () => HttpResponse.json(subscriberPage([]))),
    http.post('/api/cluster/promote', () => {
      changes += 1;
      return HttpResponse.error();
    }),
  );
  const user = await openWithKeys('/settings/appearance');
  await screen.findByRole('checkbox', { name: 'Use single keys' });
  await user.keyboard('{Control>}k{/Control}');
  await user.type(await screen.findByRole('combobox'), 'promote');
  await waitFor(() => {
    expect(optionNames()).toEqual(['Promote to Main…']);
  });
  await user.keyboard('{Enter}');
  expect(await screen.findByRole('dialog', { name: /the main server/ })).toBeTruthy();
  expect(shownAddress()).toBe(`${overview}/switch`);
  expect(changes).toBe(0);
});

test('the palette finds subscribers by name, and shows a reseller nothing of the cluster', async () => {
  server.use(
    signedInAs('reseller'),
    http.get('/api/subscribers', ({ request }) => {
      const isFound = new URL(request.url).searchParams.get('search') === 'ami';
      return HttpResponse.json(subscriberPage(isFound ? [subscriber()] : []));
    }),
    http.get('/api/subscribers/1', () => HttpResponse.json(subscriber())),
    http.get('/api/subscribers/1/usage', () => HttpResponse.json({ days: [] })),
  );
  const user = await openWithKeys('/settings/appearance');
  await user.click(await screen.findByRole('button', { name: 'Search' }));
  const field = await screen.findByRole('combobox');
  expect(optionNames()).toEqual([
    'Dashboard',
    'Subscribers',
    'Settings',
    'Import subscribers',
    'Appearance',
    'Account',
    'Print…',
  ]);
  await user.type(field, 'ami');
  await user.click(await screen.findByRole('option', { name: 'amina' }));
  expect(await screen.findByRole('heading', { name: 'amina' })).toBeTruthy();
});

/** Signs an admin in. `answer` replies to each search for subscribers. */
async function openSearch(answer: (search: string | null) => Response | Promise<Response>): Promise<UserEvent> {
  server.use(
    signedInAs('admin'),
    http.get('/api/subscribers', ({ request }) => answer(new URL(request.url).searchParams.get('search'))),
    http.get('/api/subscribers/:id', () => HttpResponse.json(subscriber())),
    http.get('/api/subscribers/:id/usage', () => HttpResponse.json({ days: [] })),
  );
  const user = await openWithKeys('/settings/appearance');
  await user.keyboard('{Control>}k{/Control}');
  return user;
}

const named = (username: string, id: number): Response =>
  HttpResponse.json(subscriberPage([subscriber({ id, username })]));

async function expectAddress(address: string): Promise<void> {
  await waitFor(() => {
    expect(shownAddress()).toBe(address);
  });
}

test('Enter opens the first result, which is the subscriber with the typed name', async () => {
  const found = ['asara', 'sara', 'sara2'].map((username, index) => subscriber({ id: 6 + index, username }));
  const user = await openSearch(() => HttpResponse.json(subscriberPage(found)));
  await user.keyboard('sara');
  await screen.findByRole('option', { name: 'sara' });
  await user.keyboard('{Enter}');
  await expectAddress('/subscribers/7');
});

test('an Enter before the reply waits for it, and does not open a result of the previous text', async () => {
  const asked = Promise.withResolvers<void>();
  const reply = Promise.withResolvers<Response>();
  const user = await openSearch((search) => {
    if (search !== 'sara') return named('sami', 3);
    asked.resolve();
    return reply.promise;
  });
  await user.keyboard('sa');
  await screen.findByRole('option', { name: 'sami' });
  await user.keyboard('ra{Enter}');
  await asked.promise;
  expect(within(screen.getByRole('dialog')).getByRole('status').textContent).toBe('Searching…');
  reply.resolve(named('sara', 7));
  await expectAddress('/subscribers/7');
});

test('a failed search says so, and Enter repeats it', async () => {
  let isDown = true;
  const user = await openSearch(() =>
    isDown ? refusal(503, 'DATABASE_DOWN', 'The database does not answer.') : named('sara', 7),
  );
  await user.keyboard('sara');
  await screen.findByText('The search failed. Try again with Enter.');
  isDown = false;
  await user.keyboard('{Enter}');
  await expectAddress('/subscribers/7');
});

test('the palette has every page of the menu and every tab of the settings', async () => {
  await openSearch(() => HttpResponse.json(subscriberPage([])));
  const links = [...document.querySelectorAll('nav a')].map(({ textContent }) => textContent);
  expect(links).toContain('People');
  expect(optionNames()).toEqual(expect.arrayContaining([...links, 'Import subscribers', 'Notifications']));
});

test('Enter opens a tab of the settings while the search for subscribers hangs', async () => {
  const user = await openSearch(() => Promise.withResolvers<Response>().promise);
  await user.keyboard('comp{Enter}');
  await expectAddress('/settings/company');
});
