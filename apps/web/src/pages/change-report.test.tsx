import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { agoIso } from '../testing/node-fixtures.ts';
import { changeOf, promotion } from '../testing/operation-fixtures.ts';
import { openPanel, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus } from '../testing/status-fixtures.ts';

serveInTests();

test.each([
  ['automatic_failover', 125_000, 'Writes resumed 2 min 5 s after DC1 Primary was last heard.'],
  ['emergency_promotion', 45_000, 'Writes resumed 45 s after DC1 Primary was last heard.'],
  ['hand_over', null, 'not counting the outage before them.'],
] as const)('the report of %s does not pass its steps off as the outage', async (kind, silentMs, text) => {
  const change = changeOf('one server', null);
  const recordMs = Date.parse(change.steps.find(({ name }) => name === 'record')?.started_at ?? '');
  const heardAt = silentMs === null ? null : new Date(recordMs - silentMs).toISOString();
  const replaces = { heard_at: heardAt, lost_bytes: 0, lost_known_at: null };
  const operation = promotion({ kind, state: 'completed', finished_at: agoIso(0), change, replaces });
  statusIs(() => mainStatus({ operation }));
  openPanel('/settings/cluster');
  expect(await screen.findByText(text, { exact: false })).toBeTruthy();
});
