/** What stays when a person leaves a list or a form. */
import { screen, waitFor, within } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { beforeEach, expect, test } from 'vitest';
import { invoice, panelSettings, subscriber, subscriberPage } from '../testing/panel-fixtures.ts';
import {
  mayUnload,
  openPanel,
  pressBack,
  server,
  serveInTests,
  shownAddress,
  signedInAs,
  statusIs,
} from '../testing/panel.tsx';
import { mainStatus } from '../testing/status-fixtures.ts';

serveInTests();

const isSecondPage = (request: Request): boolean => new URL(request.url).searchParams.has('cursor');

beforeEach(() => {
  server.use(
    signedInAs('admin'),
    http.get('/api/services', () => HttpResponse.json({ services: [] })),
    http.get('/api/resellers', () => HttpResponse.json({ resellers: [] })),
    http.get('/api/reseller-transactions', () => HttpResponse.json({ rows: [], next: null })),
    http.get('/api/subscribers', ({ request }) =>
      HttpResponse.json(
        isSecondPage(request)
          ? subscriberPage([subscriber()])
          : { ...subscriberPage([subscriber({ id: 2, username: 'omar' })]), next: '2' },
      ),
    ),
    http.get('/api/subscribers/1', () => HttpResponse.json(subscriber())),
    http.get('/api/subscribers/1/usage', () => HttpResponse.json({ days: [] })),
    http.get('/api/invoices', ({ request }) =>
      HttpResponse.json(
        isSecondPage(request)
          ? { rows: [invoice()], next: null }
          : { rows: [invoice({ id: 10, number: 'INV-10' })], next: '10' },
      ),
    ),
    http.get('/api/invoices/9', () => HttpResponse.json(invoice())),
  );
});

async function expectAddress(address: string): Promise<void> {
  await waitFor(() => {
    expect(shownAddress()).toBe(address);
  });
}

const QUESTION = { name: 'Discard what you have typed?' };

async function answer(user: UserEvent, button: 'Keep editing' | 'Discard'): Promise<void> {
  await user.click(within(await screen.findByRole('dialog', QUESTION)).getByRole('button', { name: button }));
}

test.each([
  ['/subscribers?state=active', 'amina', '/subscribers/1'],
  ['/invoices', 'INV-9', '/invoices/9'],
  ['/subscribers/1', 'INV-9', '/invoices/9'],
])('Back from a record returns to the second page of %s', async (list, name, record) => {
  const user = openPanel(list);
  await user.click(await screen.findByRole('button', { name: 'Next' }));
  await user.click(await screen.findByRole('link', { name }));
  await expectAddress(record);
  await pressBack();
  await expectAddress(list);
  await screen.findByText('Page 2');
  await screen.findByRole('link', { name });
  await user.click(screen.getByRole('button', { name: 'Previous' }));
  await screen.findByText('Page 1');
});

/** Opens the company's form from another page, so that Back has somewhere to go. */
async function openCompanyForm(): Promise<{ user: UserEvent; field: HTMLInputElement }> {
  const user = openPanel('/settings/appearance');
  await user.click(await screen.findByRole('link', { name: 'Company' }));
  await user.click(await screen.findByRole('button', { name: 'Change' }));
  return { user, field: screen.getByLabelText('Support contact') };
}

test('Escape asks before it drops a typed form', async () => {
  const { user, field } = await openCompanyForm();
  await user.type(field, 'kept{Escape}');
  await answer(user, 'Keep editing');
  await waitFor(() => expect(document.activeElement).toBe(field));
  expect(field.value).toContain('kept');
  await user.keyboard('{Escape}');
  await answer(user, 'Discard');
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(mayUnload()).toBe(true);
});

test('Back asks before it drops a typed form', async () => {
  const { user, field } = await openCompanyForm();
  await user.type(field, 'kept');
  await pressBack();
  await answer(user, 'Keep editing');
  expect([shownAddress(), field.isConnected]).toEqual(['/settings/company', true]);
  await pressBack();
  await answer(user, 'Discard');
  await expectAddress('/settings/appearance');
});

test.each([
  ['is untouched', '{Escape}'],
  ['has its first values again', 'x{Backspace}{Escape}'],
  // The field is the form's last, so Cancel and Save follow.
  ['is saved', 'x{Tab}{Tab}{Enter}'],
])('a form that %s does not ask', async (_, keys) => {
  server.use(http.patch('/api/settings', () => HttpResponse.json(panelSettings())));
  const { user, field } = await openCompanyForm();
  await user.type(field, keys);
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(mayUnload()).toBe(true);
  await pressBack();
  await expectAddress('/settings/appearance');
});

test.each([
  ['main', 'Display name'],
  ['join', 'Main Server IP'],
])('a link asks before it drops the form on set-up/%s', async (way, label) => {
  const user = openPanel(`/settings/cluster/set-up/${way}`);
  const field = await screen.findByLabelText(label);
  expect(mayUnload()).toBe(true);
  await user.type(field, 'kept');
  expect(mayUnload()).toBe(false);
  await user.click(screen.getByRole('link', { name: 'Appearance' }));
  await answer(user, 'Keep editing');
  expect(field.isConnected).toBe(true);
  await user.click(screen.getByRole('link', { name: 'Appearance' }));
  await answer(user, 'Discard');
  await expectAddress('/settings/appearance');
});

test('a dialog with an address asks once for its typed reason, and not on Cancel', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/configure');
  const typeReason = async (): Promise<void> => {
    await user.click(await screen.findByRole('button', { name: /^Pause/ }));
    await user.type(await screen.findByLabelText('Reason (optional)'), 'new disk');
  };
  const expectClosed = async (): Promise<void> => {
    await expectAddress('/settings/cluster/configure');
    expect(screen.queryByRole('dialog')).toBeNull();
  };
  await typeReason();
  await user.keyboard('{Escape}');
  await answer(user, 'Discard');
  await expectClosed();
  await typeReason();
  await user.click(screen.getByRole('button', { name: 'Cancel' }));
  await expectClosed();
});
