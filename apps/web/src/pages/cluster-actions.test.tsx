import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { openPanel, server, statusIs, serveInTests, shownAddress } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus, standaloneStatus } from '../testing/status-fixtures.ts';

serveInTests();

const secret = '0123456789abcdef'.repeat(4);

test('remove asks first, removes only then, and shows the new secret', async () => {
  const removed: string[] = [];
  statusIs(() => mainStatus());
  server.use(
    http.delete('/api/cluster/nodes/:id', ({ params }) => {
      removed.push(String(params['id']));
      return HttpResponse.json({ ok: true, sentence: 'DC2 Secondary was removed.', cluster_secret: secret });
    }),
  );
  const user = openPanel('/settings/cluster/configure');
  await user.click(await screen.findByRole('button', { name: 'Remove DC2 Secondary' }));
  const dialog = await screen.findByRole('dialog', { name: 'Remove DC2 Secondary?' });
  expect(removed).toEqual([]);
  expect(dialog.textContent).toContain('No secondary will be left');
  await user.click(within(dialog).getByRole('button', { name: 'Remove' }));
  await waitFor(() => {
    expect(removed).toEqual(['2']);
  });
  const shown = await screen.findByRole('dialog', { name: 'Save this secret now' });
  expect(within(shown).getByText('DC2 Secondary was removed.')).toBeTruthy();
  expect(within(shown).getByLabelText('Cluster Secret')).toHaveProperty('value', secret);
});

test('leave asks what becomes of the database and says it to the server', async () => {
  const bodies: unknown[] = [];
  statusIs(() => secondaryStatus());
  server.use(
    http.post('/api/cluster/leave', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json({ ok: true, told_main: false, sentence: 'This server stands alone.' });
    }),
  );
  const user = openPanel('/settings/cluster/configure');
  await user.click(await screen.findByRole('button', { name: 'Leave Cluster' }));
  const confirm = within(await screen.findByRole('dialog')).getByRole('button', { name: 'Leave Cluster' });
  expect(confirm).toHaveProperty('disabled', true);
  await user.click(screen.getByRole('radio', { name: 'Keep it read-only' }));
  await user.click(confirm);
  await screen.findByText('This server stands alone.');
  expect(bodies).toEqual([{ promote_database: false }]);
  await user.click(screen.getByRole('button', { name: 'Close' }));
  await expect.poll(shownAddress).toBe('/settings/cluster');
});

test('disband without a secondary does not warn about secondaries', async () => {
  statusIs(() => mainStatus({ nodes: mainStatus().nodes.filter((node) => node.is_self) }));
  openPanel('/settings/cluster/configure/disband');
  const { textContent } = await screen.findByRole('dialog');
  expect(textContent).toContain('No other server copies this one.');
  expect(textContent).not.toContain('go on copying');
});

test('a standalone server keeps only the notification settings', async () => {
  statusIs(() => standaloneStatus());
  openPanel('/settings/cluster/configure');
  await screen.findByRole('button', { name: 'Add channel' });
  expect(screen.queryByRole('button', { name: /Leave|Disband|Switch/ })).toBeNull();
});

test('disband lists the slots that are left with the command that drops each', async () => {
  const drop = `psql -c "SELECT pg_drop_replication_slot('replica_2')"`;
  let status = mainStatus();
  statusIs(() => status);
  server.use(
    http.post('/api/cluster/disband', () => {
      status = standaloneStatus();
      const slots = [{ slot_name: 'replica_2', drop_command: drop }];
      return HttpResponse.json({ ok: true, sentence: 'Disbanded.', slots });
    }),
  );
  const user = openPanel('/settings/cluster/configure');
  await user.click(await screen.findByRole('button', { name: 'Disband Cluster' }));
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Disband Cluster' }));
  expect(await screen.findByText(drop)).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Close' }));
  expect(await screen.findByRole('button', { name: 'Configure as Main Server' })).toBeTruthy();
  expect(screen.queryByText(/\bterm\b|Cluster id/i)).toBeNull();
});
