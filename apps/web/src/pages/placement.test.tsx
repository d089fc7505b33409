import { defaultPlacement } from '@proxpanel/contracts/cluster/placement';
import { screen, waitFor } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { openPanel, server, serveInTests, settingRow, statusIs } from '../testing/panel.tsx';
import { secondaryStatus } from '../testing/status-fixtures.ts';

serveInTests();

test('on a secondary, an admin sees why a return waits, and changes the choices', async () => {
  const placement = {
    ...defaultPlacement,
    return_node_id: 2,
    manual_only_node_ids: [1],
    waiting: { sentence: 'The window is closed.' },
  };
  const sent: unknown[] = [];
  statusIs(() => secondaryStatus({ placement }));
  server.use(
    http.patch('/api/cluster/placement', async ({ request }) => {
      sent.push(await request.json());
      return HttpResponse.json({ placement });
    }),
  );
  const user = openPanel('/settings/cluster/configure');
  expect((await screen.findByRole('region', { name: 'Servers' })).textContent).toContain('The window is closed.');
  await user.click(screen.getByRole('button', { name: 'Allow automatic promotion' }));
  await user.click(screen.getByRole('button', { name: 'Cancel return' }));
  await user.click((await settingRow('Preferred main')).getByRole('button', { name: 'Change…' }));
  await user.selectOptions(screen.getByLabelText('Server'), '2');
  await user.click(screen.getByLabelText('Only in a daily window'));
  await user.click(screen.getByRole('button', { name: 'Save' }));
  await waitFor(() => {
    expect(sent).toMatchObject([
      { auto_promote: { node_id: 1, allowed: true } },
      { preferred_node_id: null },
      { preferred_node_id: 2, healthy_for_ms: 600_000, window: { from: '02:00', to: '04:00' } },
    ]);
  });
});
