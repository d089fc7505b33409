/** What the dashboard shows to an admin and to a reseller. */
import { screen } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { dashboard } from '../testing/panel-fixtures.ts';
import { PROMOTION_ID } from '../testing/checklist-fixtures.ts';
import { openPanel, refusal, server, serveInTests, signedInAs, statusIs } from '../testing/panel.tsx';
import { tookOver } from '../testing/scenes.ts';

serveInTests();

test('the dashboard counts, says how old the counts are, and each count leads to whom it counts', async () => {
  server.use(
    signedInAs('admin'),
    http.get('/api/dashboard', () => HttpResponse.json(dashboard())),
  );
  openPanel('/');
  const expiring = await screen.findByRole('link', { name: /Expiring in 7 days\s*78/ });
  expect(expiring.getAttribute('href')).toBe('/subscribers?state=expiring');
  expect(screen.getByRole('link', { name: /^Online\s*7,310/ }).getAttribute('href')).toBe('/subscribers?state=online');
  expect(screen.getByText(/^Counted 1\d s ago$/)).toBeTruthy();
  expect(screen.getByRole('meter', { name: 'CPU' }).getAttribute('aria-valuetext')).toBe('21 %');
  // An unknown value is shown as "unknown", not as 0.
  expect(screen.getByText('unknown')).toBeTruthy();
  expect(screen.queryByRole('meter', { name: 'Disk' })).toBeNull();
});

test('after a failover, the dashboard leads to what is left to do', async () => {
  statusIs(() => tookOver());
  server.use(http.get('/api/dashboard', () => HttpResponse.json(dashboard())));
  openPanel('/dashboard');
  const link = await screen.findByRole('link', { name: 'Open Recovery' });
  expect(link.getAttribute('href')).toBe(`/settings/cluster/after/${PROMOTION_ID}`);
  expect(link.parentElement?.textContent).toMatch(/^DC2 Secondary took over from DC1 Primary at/);
});

test.each([
  ['at_risk', true],
  ['protected', false],
] as const)('open tasks at the level %s make the dashboard amber: %s', async (level, isAmber) => {
  statusIs(() => tookOver({ verdict: { ...tookOver().verdict, level } }));
  server.use(http.get('/api/dashboard', () => HttpResponse.json(dashboard())));
  openPanel('/dashboard');
  const link = await screen.findByRole('link', { name: 'Open Recovery' });
  expect(link.closest('.bg-warn-soft') !== null).toBe(isAmber);
});

test('a reseller’s dashboard has no figures of the server', async () => {
  server.use(
    signedInAs('reseller'),
    http.get('/api/dashboard', () => HttpResponse.json(dashboard({ server: null, source: 'database' }))),
  );
  openPanel('/');
  await screen.findByRole('link', { name: /^Subscribers\s*12,480/ });
  expect(screen.queryByRole('region', { name: 'This server' })).toBeNull();
});

test('a session from before the join is led to a new sign-in', async () => {
  const reasons = [{ code: 'session_before_join', sentence: 'Sign in again.' }];
  server.use(
    signedInAs('admin'),
    http.get('/api/dashboard', () => refusal(403, 'ADMIN_ONLY', 'Sign in again.', { reasons })),
    http.post('/api/auth/logout', () => {
      server.use(http.all('/api/*', () => refusal(401, 'NOT_SIGNED_IN', 'Sign in first.')));
      return HttpResponse.json({ ok: true });
    }),
  );
  const user = openPanel('/dashboard');
  const button = await screen.findByRole('button', { name: 'Sign in again' });
  expect(screen.queryByRole('button', { name: 'Try again' })).toBeNull();
  await user.click(button);
  expect(await screen.findByRole('dialog', { name: 'Sign in again' })).toBeTruthy();
});
