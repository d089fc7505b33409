import { fireEvent, screen, within, type BoundFunctions, type queries } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { setBusinessZone, zoneToName } from '../stores/time-zone.ts';
import { invoice, service, subscriber } from '../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, signedInAs } from '../testing/panel.tsx';

serveInTests();

/** 1 February, 00:30:45 in Beirut. */
const EXPIRY = '2027-01-31T22:30:45.123Z';
const NAMED = 'Times are in the time zone Asia/Beirut.';
let bodies: unknown[] = [];

beforeEach(() => {
  vi.stubEnv('TZ', 'America/New_York');
  bodies = [];
  server.use(
    signedInAs('reseller', { time_zone: 'Asia/Beirut' }),
    http.get('/api/services', () => HttpResponse.json({ services: [service()] })),
    http.get('/api/subscribers/1', () => HttpResponse.json(subscriber({ expires_at: EXPIRY, note: 'Rana\r\n03 123' }))),
    http.get('/api/subscribers/1/usage', () => HttpResponse.json({ days: [] })),
    http.get('/api/invoices/9', () => HttpResponse.json(invoice({ due_at: EXPIRY }))),
    http.patch('/api/subscribers/1', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json(subscriber());
    }),
  );
});
afterEach(() => {
  vi.unstubAllEnvs();
});

async function openEditor(): Promise<{ user: UserEvent; dialog: BoundFunctions<typeof queries> }> {
  const user = openPanel('/subscribers/1');
  await user.click(await screen.findByRole('button', { name: 'Edit' }));
  return { user, dialog: within(screen.getByRole('dialog')) };
}

async function saveExpiry(day: string, time: string): Promise<void> {
  const { user, dialog } = await openEditor();
  fireEvent.change(dialog.getByLabelText('Expires'), { target: { value: day } });
  fireEvent.change(dialog.getByLabelText('Time of day (optional)'), { target: { value: time } });
  await user.click(dialog.getByRole('button', { name: 'Save' }));
}

test('a reseller sees and edits an expiry in the business time zone, which is named', async () => {
  const { dialog } = await openEditor();
  screen.getByText('1 Feb 2027, 00:30:45');
  screen.getByText(NAMED);
  expect(dialog.getByLabelText('Expires')).toHaveProperty('value', '2027-02-01');
  expect(dialog.getByLabelText('Time of day (optional)')).toHaveProperty('value', '00:30');
  dialog.getByText(/means the start of that day\. Times are in the time zone Asia\/Beirut\./);
});

test.each([
  ['a day alone', '2027-02-05', '', '2027-02-04T22:00:00.000Z'],
  ['a day and a time', '2027-07-05', '18:00', '2027-07-05T15:00:00.000Z'],
  ['a day whose midnight is skipped', '2027-03-28', '', '2027-03-27T22:00:00.000Z'],
  ['the day after a repeated hour', '2027-10-31', '', '2027-10-30T22:00:00.000Z'],
  ['a repeated time, as the later one', '2027-10-30', '23:30', '2027-10-30T21:30:00.000Z'],
  ['no day and no time', '', '', null],
])('saves %s', async (_what, day, time, expiresAt) => {
  await saveExpiry(day, time);
  await expect.poll(() => bodies).toEqual([{ row_version: 4, expires_at: expiresAt }]);
});

test.each([
  ['', '00:30', 'Type a day, or empty the time too.'],
  ['0027-02-05', '', 'Type the year with four digits.'],
])('refuses the day "%s" with the time "%s"', async (day, time, message) => {
  await saveExpiry(day, time);
  await screen.findByText(message);
  expect(bodies).toEqual([]);
});

test('an expiry and a note that were only visited are not sent', async () => {
  const { user, dialog } = await openEditor();
  for (const label of ['Expires', 'Time of day (optional)', 'Note', 'Active'])
    await user.click(dialog.getByLabelText(label));
  await user.click(dialog.getByRole('button', { name: 'Save' }));
  await expect.poll(() => bodies).toEqual([{ row_version: 4, is_active: false }]);
});

test('an edited note keeps its lines', async () => {
  const { user, dialog } = await openEditor();
  await user.type(dialog.getByLabelText('Note'), ' 456');
  await user.click(dialog.getByRole('button', { name: 'Save' }));
  await expect.poll(() => bodies).toEqual([{ row_version: 4, note: 'Rana\n03 123 456' }]);
});

test('an open page follows a change of the zone, and does not name the browser’s own', async () => {
  server.use(signedInAs('admin', { time_zone: 'Asia/Beirut' }));
  openPanel('/invoices/9');
  await screen.findByText('1 Feb 2027');
  server.use(signedInAs('admin', { time_zone: 'America/New_York' }));
  document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
  await screen.findByText('31 Jan 2027');
  expect(screen.queryByText(/Times are in/)).toBeNull();
});

test.each([
  ['/audit-log', 'Asia/Beirut'],
  ['/settings/cluster', 'America/New_York'],
  ['/settings/cluster/history', 'America/New_York'],
  ['/settings/cluster/repair', 'Asia/Beirut'],
  ['/settings/cluster/after/7', 'Asia/Beirut'],
])('the times of %s are in %s', (path, zone) => {
  setBusinessZone('Asia/Beirut');
  expect(zoneToName(path)).toBe(zone);
});
