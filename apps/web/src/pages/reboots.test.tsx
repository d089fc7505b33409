import { endpoints } from '@proxpanel/contracts/api/endpoints';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { failoverReady } from '../testing/change-fixtures.ts';
import { allowed } from '../testing/node-fixtures.ts';
import { openPanel, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus } from '../testing/status-fixtures.ts';

serveInTests();

/** Returns the requests that reach this endpoint. */
function record(name: 'endHold' | 'confirmMainOff' | 'changeSettings', reply: object): string[] {
  const bodies: string[] = [];
  server.use(
    http.all(endpoints[name].path, async ({ request }) => {
      bodies.push(await request.text());
      return HttpResponse.json(reply);
    }),
  );
  return bodies;
}

test.each(['', '/configure', '/repair'])(
  'while main is silent, Resume names the risk first (page "%s")',
  async (page) => {
    const base = secondaryStatus();
    const hold = { until: '2099-01-01T00:00:00Z', set_at: base.as_of, actor: 'ann', reason: '' };
    statusIs(() => ({
      ...base,
      verdict: { ...base.verdict, code: 'main_lost_by_hand', level: 'act_now', act: { code: 'end_hold' } },
      actions: { ...base.actions, end_hold: allowed },
      failover: failoverReady({ hold }),
    }));
    const requests = record('endHold', { hold: null });
    const user = openPanel(`/settings/cluster${page}`);
    for (const button of (await screen.findAllByRole('button', { name: 'Resume…' })).slice(-1)) {
      await expect.poll(() => button.closest('[disabled]')).toBeNull();
      await user.click(button);
    }
    const dialog = within(await screen.findByRole('dialog'));
    expect(dialog.getByText(/two mains/)).toBeTruthy();
    expect(requests).toEqual([]);
    await user.click(dialog.getByRole('button', { name: 'Resume' }));
    await expect.poll(() => requests).toHaveLength(1);
  },
);

test('after a failover, the page asks once whether the former main is off', async () => {
  const requests = record('confirmMainOff', { ok: true });
  statusIs(() => mainStatus({ failover: failoverReady({ former_main: { node_id: 2, is_off: requests.length > 0 } }) }));
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('button', { name: 'Yes, it is off…' }));
  await user.click(await screen.findByRole('button', { name: 'It is off' }));
  await expect.poll(() => screen.queryByText(/stays read-only after each/)).toBeNull();
  expect(requests).toHaveLength(1);
});

test.each([
  ['', 'listitem', /Switch it on/],
  ['/configure', 'group', /Change/],
])('an existing cluster is offered the hand-over (page "%s")', async (page, role, name) => {
  const commands = [{ node_id: 1, server: 'Beirut', command: 'proxpanel-cluster hand-over on' }];
  statusIs(() => mainStatus({ setup: [{ name: 'reboots', state: 'open', sentence: 'Off.', commands }] }));
  const requests = record('changeSettings', { settings: defaultClusterSettings });
  const user = openPanel(`/settings/cluster${page}`);
  if (page === '') await user.click(await screen.findByText('Set-up list'));
  await user.click(within(await screen.findByRole(role, { name: 'Reboots' })).getByRole('button', { name }));
  await user.click(await screen.findByRole('button', { name: 'Hand over at a shutdown' }));
  await expect.poll(() => requests).toEqual(['{"hand_over_on_shutdown":true}']);
});
