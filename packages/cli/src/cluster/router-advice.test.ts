import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { expect, test, vi } from 'vitest';
import type { OpenPanel } from './panel.ts';
import { runJoin } from './join.ts';
import { runLeave } from './leave.ts';
import type { Terminal } from '../terminal.ts';
import { wellSecondary } from '../testing/test-status.ts';

async function outputOf(status: ClusterStatus, run: (panel: OpenPanel, terminal: Terminal) => Promise<void>) {
  const lines: string[] = [];
  const say = (line: string): void => void lines.push(line);
  const panel = {
    runs: true,
    api: { call: (name: string) => Promise.resolve(name === 'clusterStatus' ? status : { sentence: 'Done.' }) },
    clock: { steadyMs: () => 0 },
    pollUntil: (isSo: () => Promise<boolean>) => isSo(),
  };
  await run(panel as unknown as OpenPanel, { interactive: false, say, print: say, ask: vi.fn() });
  return lines.join('\n');
}

test('a join prints the recipe with both servers, and still ends with its result', async () => {
  const status = wellSecondary();
  status.setup = [{ name: 'notifications', state: 'open', sentence: 'Nobody would be told.', commands: [] }];
  const output = await outputOf(status, (panel, terminal) => runJoin(panel, terminal, '10.0.0.1', { setupList: true }));
  expect(output).toContain(':local server1 "10.0.0.1"\n:local server2 "10.0.0.2"\n');
  expect(output).toContain('/settings/cluster/configure#notifications');
  expect(output).toMatch(/This server follows main: streaming\.$/);
});

test('a leave warns, and prints the line that deletes this server from a router', async () => {
  const status = wellSecondary();
  status.server.address = '10.0.0.2';
  status.actions.leave = { allowed: true, reasons: [] };
  const output = await outputOf(status, (panel, terminal) => runLeave(panel, terminal, { yes: true }));
  expect(output).toContain('would reject new subscribers and swallow accounting');
  expect(output).toContain('stops until you run: proxpanel-cluster radius --on');
  expect(output).toContain('/radius remove [find where address="10.0.0.2"]');
});
