import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import type { OpenPanel } from './panel.ts';
import { runPromote } from './promote.ts';
import type { Terminal } from '../terminal.ts';
import { wellSecondary } from '../testing/test-status.ts';

test('safety.md#promotion: an emergency names the main that the admin saw, and a refusal is not tried again', async () => {
  const status = wellSecondary({ promote: { ...wellSecondary().promote, mode: 'emergency', replaces_node_id: 1 } });
  const refusal = new Fault('BLOCKED', 'Another server has become main.');
  const requests: unknown[] = [];
  const call = async (route: string, request: unknown) => {
    if (route === 'clusterStatus') return status;
    requests.push(request);
    throw refusal;
  };
  const panel = { runs: true, act: () => undefined, api: { call } } as unknown as OpenPanel;
  const terminal = { say: () => undefined } as unknown as Terminal;
  await expect(runPromote(panel, terminal, { yes: true })).rejects.toBe(refusal);
  expect(requests).toEqual([{ body: { mode: 'emergency', node_id: 2, replaces_node_id: 1 } }]);
});

test('--emergency beside a living main names that main before it asks', async () => {
  const status = wellSecondary({ promote: { ...wellSecondary().promote, mode: 'switchover', replaces_node_id: 1 } });
  const panel = { runs: true, api: { call: () => Promise.resolve(status) } } as unknown as OpenPanel;
  const lines: string[] = [];
  const say = (line: string) => void lines.push(line);
  const terminal: Terminal = { interactive: true, say, print: say, ask: () => Promise.resolve('no') };
  await expect(runPromote(panel, terminal, { emergency: true })).rejects.toThrow('Nothing was done.');
  expect(lines.at(-1)).toMatch(/^Warning: "DC1" is main and takes writes/);
});
