import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { radiusSettings } from '../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, signedInAs } from '../testing/panel.tsx';

serveInTests();

test('the RADIUS form names bad values, and sends only what has changed', async () => {
  const sent: unknown[] = [];
  server.use(
    signedInAs('admin'),
    http.patch('/api/settings/radius', async ({ request }) => {
      sent.push(await request.json());
      return HttpResponse.json(radiusSettings());
    }),
  );
  const user = openPanel('/settings/company');
  await user.click(await screen.findByRole('button', { name: 'Edit' }));
  const dialog = within(screen.getByRole('dialog'));
  const interval = dialog.getByLabelText('Interim interval (seconds)');
  const logins = dialog.getByLabelText('Router logins');
  await user.type(interval, '{Backspace}');
  await user.type(logins, ' noc,ali ; omar,!');
  await user.click(dialog.getByRole('button', { name: 'Save' }));
  await dialog.findByText('The interval is 60 to 86400 seconds.');
  await dialog.findByText(/may hold only Latin letters/);
  await user.type(interval, '5');
  await user.type(logins, '{Backspace}');
  await user.click(dialog.getByRole('button', { name: 'Save' }));
  await expect
    .poll(() => sent)
    .toEqual([{ row_version: 0, interim_interval_seconds: 305, router_logins: ['noc', 'ali', 'omar'] }]);
});

test('the time zone has a card of its own', async () => {
  const sent: unknown[] = [];
  server.use(
    signedInAs('admin'),
    http.patch('/api/settings/radius', async ({ request }) => {
      sent.push(await request.json());
      return HttpResponse.json(radiusSettings());
    }),
  );
  const user = openPanel('/settings/company');
  const card = within(await screen.findByRole('region', { name: 'Time zone' }));
  card.getByText('UTC');
  await user.click(card.getByRole('button', { name: 'Change time zone' }));
  const zone = within(screen.getByRole('dialog')).getByLabelText('Time zone');
  await user.clear(zone);
  await user.type(zone, 'Asia/Beirut{Enter}');
  await expect.poll(() => sent).toEqual([{ row_version: 0, time_zone: 'Asia/Beirut' }]);
});
