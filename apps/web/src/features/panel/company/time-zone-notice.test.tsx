import { screen, waitFor } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { afterEach, expect, test, vi } from 'vitest';
import { dashboard, me, radiusSettings } from '../../../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, signedInAs } from '../../../testing/panel.tsx';

serveInTests();
afterEach(() => {
  vi.unstubAllEnvs();
});

const NOTICE = /Nobody has chosen a time zone/;

/** Returns the changes that the server gets. */
function serveUnchosenZone(browserZone: string): unknown[] {
  vi.stubEnv('TZ', browserZone);
  const sent: unknown[] = [];
  const reply = () => HttpResponse.json({ ...radiusSettings(), needs_time_zone: sent.length === 0 });
  server.use(
    signedInAs('admin'),
    http.get('/api/dashboard', () => HttpResponse.json(dashboard())),
    http.get('/api/settings/radius', reply),
    http.patch('/api/settings/radius', async ({ request }) => {
      sent.push(await request.json());
      return reply();
    }),
  );
  return sent;
}

test.each([
  ['Use Asia/Baghdad', 'Asia/Baghdad'],
  ['Dismiss and keep UTC', 'UTC'],
])('"%s" saves the zone and ends the notice', async (name, zone) => {
  const sent = serveUnchosenZone('Asia/Baghdad');
  const user = openPanel('/');
  const button = await screen.findByRole('button', { name });
  expect(sent).toEqual([]);
  await user.click(button);
  await waitFor(() => {
    expect(screen.queryByText(NOTICE)).toBeNull();
  });
  expect(sent).toEqual([{ time_zone: zone, row_version: 0 }]);
});

test('a refused zone shows the reason, and the notice stays', async () => {
  serveUnchosenZone('Asia/Baghdad');
  const refusal = { code: 'INVALID_REQUEST', error: 'A time zone is a region and a city.' };
  server.use(http.patch('/api/settings/radius', () => HttpResponse.json(refusal, { status: 400 })));
  const user = openPanel('/');
  await user.click(await screen.findByRole('button', { name: 'Use Asia/Baghdad' }));
  await screen.findByText(refusal.error);
  expect(screen.getByText(NOTICE)).toBeDefined();
});

const readOnly = { ...me('admin'), writes: { allowed: false, sentence: 'This is a secondary.', main_url: null } };

test.each([
  ['for a viewer', 'Asia/Baghdad', me('viewer')],
  ['on a read-only server', 'Asia/Baghdad', readOnly],
  ['in a browser in UTC', 'UTC', me('admin')],
])('there is no notice %s', async (_, browserZone, person) => {
  serveUnchosenZone(browserZone);
  server.use(http.get('/api/auth/me', () => HttpResponse.json(person)));
  // This page loads the settings, so that the dashboard has them from its first moment.
  const user = openPanel('/settings/company');
  await screen.findByText('Interim interval (seconds)');
  await user.click(screen.getByRole('link', { name: 'Dashboard' }));
  await screen.findByRole('heading', { name: 'Dashboard' });
  expect(screen.queryByText(NOTICE)).toBeNull();
});
