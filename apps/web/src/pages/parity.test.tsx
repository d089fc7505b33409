import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openPanel, serveInTests, statusIs } from '../testing/panel.tsx';
import { sameOnBoth } from '../testing/parity-fixtures.ts';
import { mainStatus, secondaryStatus, standaloneStatus } from '../testing/status-fixtures.ts';

serveInTests();

const label = 'DC2 Secondary compared with main';

test('while all is the same, one calm line says so and names what was compared', async () => {
  statusIs(() => mainStatus());
  openPanel('/settings/cluster/servers/2');
  const region = await screen.findByRole('region', { name: 'Not replicated' });
  const [line, ...more] = within(within(region).getByRole('list', { name: label })).getAllByRole('listitem');
  expect(more).toEqual([]);
  expect(line?.textContent).toBe(
    'same: Identical. Uploads, environment, TLS certificate, clock, panel version, PostgreSQL version.',
  );
});

test('Settings links to the comparison', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/configure#not-replicated');
  await user.click(await screen.findByRole('link', { name: label }));
  expect(await screen.findByRole('list', { name: label })).toBeTruthy();
});

test('every line is there when somebody asks', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/servers/2');
  await user.click(await screen.findByRole('button', { name: 'Details' }));
  expect(within(screen.getByRole('list', { name: label })).getAllByRole('listitem')).toHaveLength(6);
});

test('what differs, and what nobody can tell now, stands there alone with its sentence', async () => {
  const differing = sameOnBoth(2, [
    { name: 'environment', state: 'differs', sentence: 'PANEL_ENCRYPTION_KEY differs.' },
    { name: 'clock', state: 'unknown', sentence: 'The clocks are not known now.' },
  ]);
  statusIs(() => secondaryStatus({ parity: [differing] }));
  openPanel('/settings/cluster/servers/2');
  const list = await screen.findByRole('list', { name: label });
  expect(
    within(list)
      .getAllByRole('listitem')
      .map(({ textContent }) => textContent),
  ).toEqual(['differs: Environment. PANEL_ENCRYPTION_KEY differs.', 'unknown: Clock. The clocks are not known now.']);
});

test('a server that stands alone is compared with nobody', async () => {
  statusIs(() => standaloneStatus());
  openPanel('/settings/cluster');
  await screen.findByRole('button', { name: 'Configure as Main Server' });
  expect(screen.queryByRole('region', { name: 'Not replicated' })).toBeNull();
});
