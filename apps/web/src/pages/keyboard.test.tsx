import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { useShortcutsState } from '../stores/shortcuts.ts';
import { subscriber, subscriberPage } from '../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, shownAddress, signedInAs, statusIs } from '../testing/panel.tsx';
import { mainStatus } from '../testing/status-fixtures.ts';

serveInTests();

beforeAll(async () => {
  await import('../features/panel/keyboard/palette.tsx');
}, 120_000);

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
  expect(optionNames()).toEqual(['Dashboard', 'Subscribers', 'Settings', 'Print…']);
  await user.type(field, 'ami');
  await user.click(await screen.findByRole('option', { name: 'amina' }));
  expect(await screen.findByRole('heading', { name: 'amina' })).toBeTruthy();
});
