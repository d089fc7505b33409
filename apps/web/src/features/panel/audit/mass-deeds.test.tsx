import type { AuditEntry } from '@proxpanel/contracts/panel/records';
import { screen } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { agoIso } from '../../../testing/node-fixtures.ts';
import { auditEntry } from '../../../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, signedInAs } from '../../../testing/panel.tsx';
import { massDeedText } from './mass-deeds.ts';

serveInTests();

const whole = (action: string, changes: AuditEntry['changes']): AuditEntry =>
  auditEntry({ action, entity_id: action, entity_name: null, changes });

function openLog(role: 'admin' | 'viewer', rows: AuditEntry[]): void {
  server.use(
    signedInAs(role),
    http.get('/api/audit-log', () => HttpResponse.json({ rows, next: null })),
  );
  openPanel('/audit-log');
}

test.each([
  ['bulk', { action: 'add_days', days: 2, changed: 5_000 }, 'Added 2 days to 5,000 subscribers'],
  ['bulk', { action: 'disable', changed: 1 }, 'Disabled 1 subscriber'],
  ['bulk', { action: 'set_service', service_name: 'Gold', changed: 2 }, 'Moved 2 subscribers to the service Gold'],
  ['bulk', { action: 'set_reseller', reseller_name: null, changed: 2 }, 'Left 2 subscribers without a reseller'],
  ['bulk', { action: 'of_a_newer_server', changed: 2 }, null],
  ['undo', { reverted: 7, restored: 0, removed: 1 }, 'Undid a change of subscribers: 7 changed back, 1 removed'],
])('%s with %j reads "%s"', (action, changes, text) => {
  expect(massDeedText(whole(action, changes))).toBe(text);
});

test('shows what a large change did to one subscriber, with the old and new values', async () => {
  const expiry = ['2027-01-04T12:00:00.000Z', '2027-01-06T12:00:00.000Z'];
  openLog('viewer', [
    auditEntry({ id: 2, action: 'bulk', changes: { expires_at: expiry } }),
    auditEntry({ id: 1, action: 'import', changes: { username: 'amina' } }),
    auditEntry({
      id: 1,
      action: 'import',
      entity_id: '2',
      entity_name: 'bilal',
      changes: { username: ['bill', 'bilal'] },
    }),
  ]);
  const values = await screen.findByText(/^Expires: 4 Jan 2027.* → 6 Jan 2027/);
  expect(values.closest('details')?.open).toBe(true);
  expect([...document.querySelectorAll('td summary')].map(({ textContent }) => textContent)).toEqual([
    'Changed subscriber amina By a bulk action',
    'Created subscriber amina By an import',
    'Changed subscriber bilal By an import',
  ]);
  expect(screen.queryByText('Undo a change')).toBeNull();
});

test('leads an admin to the undo from recent large changes only', async () => {
  const recent = whole('bulk', { action: 'renew', changed: 2 });
  openLog('admin', [{ ...recent, id: 3 }, auditEntry({ id: 2 }), { ...recent, id: 1, at: agoIso(30 * 86_400_000) }]);
  expect(await screen.findAllByRole('link', { name: 'Undo a change' })).toHaveLength(1);
});
