import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { openPanel, server, serveInTests, settingRow, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus } from '../testing/status-fixtures.ts';

serveInTests();

const armed = {
  witnesses: [{ address: '192.0.2.1', answers: true }],
  is_isolated: false,
  may_ping: true,
  other_paths: [],
};

/** Opens Settings on main, whose secondary has reported this. */
async function openWith(secondary: object) {
  const bodies: unknown[] = [];
  const main = { node_id: 1, is_current: true, checks: armed };
  statusIs(() => ({ ...mainStatus(), isolation: [main, { ...main, node_id: 2, ...secondary }] }));
  server.use(
    http.patch('/api/cluster/settings', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json({ settings: defaultClusterSettings });
    }),
  );
  const user = openPanel('/settings/cluster/configure');
  return { user, bodies, card: within(await screen.findByRole('region', { name: 'Failover' })) };
}

test.each([
  ['armed', {}, /^Gateway and routers$/],
  ['not armed', { checks: { ...armed, witnesses: [], may_ping: false } }, /allows no ping/],
  ['not armed', { checks: null }, /A secondary has no witness/],
  ['cut off', { checks: { ...armed, is_isolated: true } }, /reaches no witness, so it does not take over/],
  ['unknown', { is_current: false }, /A secondary does not answer/],
])("the card says what the secondary's witnesses mean: %s", async (word, secondary, text) => {
  const { card } = await openWith(secondary);
  expect(card.getAllByText(word)).not.toEqual([]);
  expect(card.getByText(text)).toBeTruthy();
});

test('an admin switches both checks off', async () => {
  const { user, bodies } = await openWith({});
  await user.click((await settingRow('Isolation checks')).getByRole('button', { name: 'Switch off…' }));
  await user.click(await screen.findByRole('button', { name: 'Switch off isolation checks' }));
  await expect.poll(() => bodies).toEqual([{ isolation_checks: false }]);
});

test('an admin types witnesses, and learns what is wrong with one', async () => {
  const { user, bodies } = await openWith({});
  await user.click((await settingRow('Witnesses')).getByRole('button', { name: 'Change…' }));
  const field = await screen.findByLabelText('IP addresses');
  await user.type(field, 'router.example{Enter}');
  await screen.findByText('A witness is an IP address, such as 192.0.2.1.');
  await user.clear(field);
  await user.type(field, ' 192.000.002.009; 2001:db8::1,{Enter}');
  await expect.poll(() => bodies).toEqual([{ witness_addresses: ['192.0.2.9', '2001:db8::1'] }]);
});

test.each([
  ['link_cut', 'Answers at another address'],
  ['rebooting', 'Was shut down'],
])('%s: the Overview does not say that the other server may be dead', async (code, words) => {
  const status = mainStatus();
  const nodes = status.nodes.map((node) => (node.is_self ? node : { ...node, status: 'offline' as const }));
  const paths = status.paths.map((path) => ({ ...path, state: 'dead' as const, main: { ...path.main, works: false } }));
  const params = { node_id: nodes[1]?.id ?? 0 };
  statusIs(() => ({ ...status, nodes, paths, verdict: { ...status.verdict, code, params } }));
  openPanel('/settings/cluster');
  await screen.findByText(words);
  expect(screen.queryByText(/dead/)).toBeNull();
});

test('a main that only calls is not said to answer', async () => {
  const status = secondaryStatus();
  const nodes = status.nodes.map((node) => (node.is_self ? node : { ...node, status: 'offline' as const }));
  const paths = status.paths.map((path) => ({
    ...path,
    state: 'dead' as const,
    secondary: { ...path.secondary, works: false },
  }));
  const verdict = { ...status.verdict, code: 'link_cut', params: { is_one_way: 1 } };
  statusIs(() => ({ ...status, nodes, paths, verdict }));
  openPanel('/settings/cluster');
  await screen.findByText('Runs, but cannot be reached');
  expect(screen.queryByText('Answers at another address')).toBeNull();
});
