import type { RadiusState, RadiusStatus } from '@proxpanel/contracts/radius/status';
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { secondaryNode } from '../testing/node-fixtures.ts';
import { openPanel, serveInTests, shownAddress, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus } from '../testing/status-fixtures.ts';

serveInTests();

const card = async (name: string) => within(await screen.findByRole('article', { name }));

test('a card shows status, version, last seen and lag, and on main a × that removes the server', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster');
  const secondary = await card('DC2 Secondary');
  for (const text of ['online', secondaryNode().version, /^Last seen \d+ s ago$/, 'Lag 0 B']) {
    expect(secondary.getByText(text)).toBeTruthy();
  }
  await user.click(secondary.getByRole('button', { name: 'Remove DC2 Secondary' }));
  const dialog = await screen.findByRole('dialog', { name: 'Remove DC2 Secondary?' });
  await user.click(within(dialog).getByText(/^It keeps its copy of all passwords and secrets/));
  await within(dialog).findByText('proxpanel-cluster user password NAME');
  expect(shownAddress()).toBe('/settings/cluster/remove/2');
});

test('the × dialog says what the admin must know in under 120 words', async () => {
  statusIs(() => mainStatus());
  openPanel('/settings/cluster/remove/2');
  const { textContent: text } = await screen.findByRole('dialog', { name: 'Remove DC2 Secondary?' });
  expect(text).toMatch(/keeps its data.*nothing takes over.*slot.*new cluster secret.*RADIUS.*passwords and secrets/);
  expect(text.split(/[ .]+/).length).toBeLessThan(120);
});

test.each([
  ['main', mainStatus],
  ['the secondary', secondaryStatus],
])('on %s, the only Promote to Main is a plain button on the card of its target', async (_name, status) => {
  statusIs(() => status({ promote: { ...secondaryStatus().promote, mode: 'switchover', loss_forecast: null } }));
  openPanel('/settings/cluster');
  const button = (await card('DC2 Secondary')).getByRole('button', { name: 'Promote to Main' });
  expect(screen.getAllByRole('button', { name: 'Promote to Main' })).toHaveLength(1);
  expect(button.className).not.toContain('bg-ink');
  // It has the card's last row to itself.
  expect(button.closest('article')?.lastElementChild?.textContent).toBe('Promote to Main');
  expect((await card('DC1 Primary')).queryByRole('button')).toBeNull();
});

function radius(nodeId: number, state: RadiusState): RadiusStatus {
  return {
    node_id: nodeId,
    state,
    name: 'DC',
    is_self: nodeId === 1,
    sentence: 'Measured.',
    ports: null,
    spool: null,
    is_spool_late: false,
  };
}

test.each([
  ['Answering', 'Not answering', [radius(1, 'answering'), radius(2, 'silent')]],
  ['No database', 'unknown', [radius(1, 'no_database')]],
  ['Not set up', 'Not set up', []],
])('each card shows its own RADIUS: %s, %s', async (onMain, onSecondary, states) => {
  statusIs(() => mainStatus({ radius: states }));
  openPanel('/settings/cluster');
  expect((await card('DC1 Primary')).getByText(`RADIUS: ${onMain}`)).toBeTruthy();
  expect((await card('DC2 Secondary')).getByText(`RADIUS: ${onSecondary}`)).toBeTruthy();
});
