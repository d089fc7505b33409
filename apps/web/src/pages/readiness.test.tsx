import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { openPanel, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

const row = (name = 'Indicators') => screen.findByRole('region', { name });

test('the six indicators keep their places, and open to their values', async () => {
  const changes = {
    slot_active: { ok: false, sentence: 'Nobody reads from the slot.' },
    replication_lag: { ok: null },
  };
  const indicators = mainStatus().indicators.map((each) => ({
    ...each,
    ...changes[each.name as keyof typeof changes],
  }));
  statusIs(() => mainStatus({ indicators }));
  const user = openPanel('/settings/cluster');
  expect((await row()).textContent.trim()).toBe(
    'ok: Main heartbeat ok: Secondary heartbeat unknown: Lag not ok: Slot inactive ok: In recovery ok: Same version',
  );
  await user.click(screen.getByText('Slot inactive'));
  expect(await screen.findByText('Nobody reads from the slot.')).toBeTruthy();
});

test('the indicators stay while main is lost', async () => {
  statusIs(() => secondaryStatus({ verdict: verdict({ code: 'main_lost_blocked', level: 'act_now' }) }));
  openPanel('/settings/cluster');
  expect(within(await row()).getByText('Same version')).toBeTruthy();
});

test('each secondary has its own indicators', async () => {
  const nodes = [mainNode(), secondaryNode(), secondaryNode({ id: 3, display_name: 'DC3' })];
  const slot = { name: 'slot_active', node_id: 3, ok: false, sentence: 'Nobody reads from the slot.' } as const;
  statusIs(() => mainStatus({ nodes, indicators: [...mainStatus().indicators, slot] }));
  openPanel('/settings/cluster');
  expect((await row('Indicators of DC3')).textContent).toContain('Slot inactive');
  expect((await row('Indicators of DC2 Secondary')).textContent).not.toContain('Slot inactive');
});

test.each([
  ['not_ready', 'DC2: No slot is free.'],
  ['unsupported', 'DC2: no self-test result'],
  ['ready', 'DC2: self-test passed'],
] as const)('the opened indicators show a self-test that is %s', async (state, text) => {
  const checks = [{ name: 'slots', ok: state === 'ready', sentence: 'No slot is free.' }];
  statusIs(() => mainStatus({ readiness: [{ node_id: 2, name: 'DC2', state, checks }] }));
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByText('Same version'));
  expect(await screen.findByText(text)).toBeTruthy();
});
