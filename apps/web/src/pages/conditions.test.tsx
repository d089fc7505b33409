import type { Condition } from '@proxpanel/contracts/health/conditions';
import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openPanel, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

const slot = (name: string) =>
  ({
    ...verdict({ sentence: `Nobody reads ${name}.`, consequence: '', act: null }),
    code: 'foreign_slot',
    level: 'at_risk',
    severity: 'warning',
    node_id: 1,
    subject: name,
    command: null,
    notice: 'foreign_slot',
    suppressed_by: null,
  }) satisfies Condition;

test('the Overview shows each condition once, and no suppressed one', async () => {
  const also = ['b', 'c', 'd', 'e'].map(slot);
  const shown: Condition[] = [slot('a'), ...also, { ...slot('hint'), level: null, severity: 'info' }];
  const suppressed: Condition = { ...slot('hidden'), suppressed_by: 'disk_full' };
  statusIs(() => mainStatus({ verdict: { ...slot('a'), also }, conditions: [...shown, suppressed] }));
  openPanel('/settings/cluster');
  await screen.findByText('Nobody reads hint.');
  expect(shown.map(({ sentence }) => screen.getAllByText(sentence).length)).toEqual([1, 1, 1, 1, 1, 1]);
  expect(screen.queryByText(suppressed.sentence)).toBeNull();
});

test('a finding that the headline quotes is not listed below it', async () => {
  const headline = { ...slot('a'), sentence: 'Nobody takes over. Nobody reads b.' };
  statusIs(() => mainStatus({ verdict: { ...headline, also: [slot('b'), slot('c')] } }));
  openPanel('/settings/cluster');
  expect((await screen.findByRole('list', { name: 'Also' })).textContent).toBe('At risk: Nobody reads c.');
});
