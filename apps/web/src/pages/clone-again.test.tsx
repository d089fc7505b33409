import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { agoIso, mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { openPanel, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus } from '../testing/status-fixtures.ts';

serveInTests();

test("main's page shows a secondary's damage and log, and no advice about firewalls", async () => {
  const node = secondaryNode({ database_state: 'down', damage: { at: agoIso(1_000), message: 'invalid page' } });
  statusIs(() => mainStatus({ nodes: [mainNode(), { ...node, wal: { ...node.wal, state: 'none' } }] }));
  openPanel('/settings/cluster/servers/2');
  const card = await screen.findByRole('region', { name: /^Data on/ });
  expect(card.textContent).toMatch(/invalid page.*Its log says why.*proxpanel-cluster clone-again/);
  expect(screen.queryByText(/firewall/)).toBeNull();
});

test('"Clone again" offers async first, and sends only the consents that were ticked', async () => {
  const warnings = [{ code: 'commits_wait', sentence: 'Commits wait.' }];
  const status = secondaryStatus({ clone_again: { allowed: true, reasons: [], warnings } });
  const confirm = status.server.display_name ?? '';
  const bodies: unknown[] = [];
  statusIs(() => status);
  server.use(
    http.post('/api/cluster/clone-again', async ({ request }) => {
      bodies.push(await request.json());
      const reasons = [{ code: 'no_list', sentence: 'Not compared.' }];
      return HttpResponse.json({ error: 'Not compared.', code: 'CONFIRMATION_NEEDED', reasons }, { status: 409 });
    }),
  );
  const user = openPanel('/settings/cluster/clone-again');
  const dialog = within(await screen.findByRole('dialog'));
  const press = (): Promise<void> => user.click(dialog.getByRole('button', { name: 'Clone again' }));
  expect(dialog.getByRole('link', { name: 'Allow async…' }).getAttribute('href')).toContain('settings?to=async');
  await user.type(dialog.getByRole('textbox'), confirm);
  await press();
  await user.click(dialog.getByRole('checkbox'));
  await press();
  await user.click(await dialog.findByRole('checkbox', { name: 'Clone even without a list' }));
  await press();
  await expect
    .poll(() => bodies)
    .toEqual([false, true].map((isTicked) => ({ confirm, without_list: isTicked, let_commits_wait: true })));
});
