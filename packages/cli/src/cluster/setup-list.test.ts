import type { SetupLine } from '@proxpanel/contracts/health/setup-list';
import { expect, test, vi } from 'vitest';
import { wellSecondary } from '../testing/test-status.ts';
import { runJoin } from './join.ts';
import type { OpenPanel } from './panel.ts';
import { runSetupList } from './setup-list.ts';

function aPanel(states: SetupLine['state'][], runs = true) {
  const setup = states.map((state) => ({ name: 'tls', state, sentence: 'A line.', commands: [] }));
  const panel = {
    runs,
    api: { call: () => Promise.resolve({ ...wellSecondary(), setup }) },
    clock: { steadyMs: () => 0 },
    pollUntil: (isSo: () => Promise<boolean>) => isSo(),
  } as unknown as OpenPanel;
  const said: string[] = [];
  const terminal = { interactive: false, say: (text: string) => void said.push(text), print: vi.fn(), ask: vi.fn() };
  return { panel, terminal, said };
}

test.each<[SetupLine['state'][], string]>([
  [['done', 'declined'], 'nothing is open'],
  [['done', 'unknown'], '1 unknown'],
  [['open', 'open', 'unknown'], '2 open, 1 unknown'],
])('lines that are %j are summed up as "%s"', async (states, summary) => {
  const { panel, terminal, said } = aPanel(states);
  await runSetupList(panel, terminal, {});
  expect(said.join().split('\n')[0]).toBe(`Set-up list: ${summary}.`);
});

test('a stopped panel has measured nothing, so no list is printed', async () => {
  const { panel, terminal, said } = aPanel(['open'], false);
  await expect(runSetupList(panel, terminal, {})).rejects.toThrow('The panel is stopped');
  expect(said).toEqual([]);
});

test('a join succeeds although the list cannot be shown', async () => {
  const { panel, terminal, said } = aPanel(['open'], false);
  await runJoin(panel, terminal, '10.0.0.1', { setupList: true });
  expect(said.slice(-2)).toEqual([expect.stringContaining('cannot be shown'), 'This server follows main: streaming.']);
});
