import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openPanel, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus } from '../testing/status-fixtures.ts';

serveInTests();

test.each([
  ['not_ready', '', 'DC2: No slot is free.'],
  ['unsupported', '', 'DC2: no self-test result'],
  ['not_ready', '/protection', 'DC2: No slot is free.'],
  ['ready', '/protection', 'DC2: self-test passed'],
] as const)('the checks show a secondary that is %s on "%s"', async (state, page, text) => {
  const checks = [{ name: 'slots', ok: state === 'ready', sentence: 'No slot is free.' }];
  statusIs(() => mainStatus({ readiness: [{ node_id: 2, name: 'DC2', state, checks }] }));
  openPanel(`/settings/cluster${page}`);
  expect(await screen.findByText(text)).toBeTruthy();
});
