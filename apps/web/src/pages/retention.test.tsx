import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { retention } from '../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, signedInAs } from '../testing/panel.tsx';

serveInTests();

test('the card shows each size and period, and why main waits', async () => {
  const stored = retention();
  const waiting = { sentence: '"Tripoli" has not caught up yet.' };
  const reply = { ...stored, keep_days: { ...stored.keep_days, sessions: 365 }, waiting };
  server.use(
    signedInAs('admin'),
    http.get('/api/settings/retention', () => HttpResponse.json(reply)),
  );
  openPanel('/settings/company');
  const card = within(await screen.findByRole('region', { name: 'Retention' }));
  expect(card.getByRole('row', { name: /Finished sessions/ }).textContent).toMatch(/365 days.*1\.2\sGB/);
  expect(card.getByRole('row', { name: /Events/ }).textContent).toMatch(/Everything.*unknown/);
  expect(card.getByRole('status').textContent).toContain('has not caught up yet');
});

test('a period is saved only after its count is confirmed', async () => {
  const asked: string[] = [];
  const sent: unknown[] = [];
  server.use(
    signedInAs('admin'),
    http.get('/api/settings/retention/preview', ({ request }) => {
      asked.push(new URL(request.url).search);
      const rows = { sessions: 120, daily_counters: 0, audit_log: 0, events: 0 };
      return HttpResponse.json({ rows, total: 120, is_estimate: false });
    }),
    http.patch('/api/settings/retention', async ({ request }) => {
      sent.push(await request.json());
      return HttpResponse.json(retention());
    }),
  );
  const user = openPanel('/settings/company');
  await user.click(await screen.findByRole('button', { name: 'Change retention' }));
  await user.type(screen.getByLabelText('Finished sessions'), '36');
  await user.click(screen.getByRole('button', { name: 'Continue' }));
  await screen.findByText('Keep rows for 90 to 36500 days.');
  await user.type(screen.getByLabelText('Finished sessions'), '5');
  await user.click(screen.getByRole('button', { name: 'Continue' }));
  await screen.findByRole('button', { name: 'Delete 120 rows' });
  await user.click(screen.getByRole('button', { name: 'Cancel' }));
  expect([asked, sent]).toEqual([['?sessions=365'], []]);

  await user.click(await screen.findByRole('button', { name: 'Continue' }));
  await user.click(await screen.findByRole('button', { name: 'Delete 120 rows' }));
  const periods = { sessions: 365, daily_counters: null, audit_log: null, events: null };
  await expect.poll(() => sent).toEqual([{ row_version: 0, keep_days: periods, confirmed_rows: 120 }]);
  await expect.poll(() => document.activeElement?.textContent).toBe('Change retention');
});
