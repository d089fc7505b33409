import { defaultClusterSettings, type ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test, vi } from 'vitest';
import { wellSecondary } from '../testing/test-status.ts';
import { runForwardWrites } from './forward-writes.ts';
import type { OpenPanel } from './panel.ts';

function secondaryWith(changes: Partial<ClusterSettings>, answer = '') {
  const settings = { ...defaultClusterSettings, ...changes };
  const status = wellSecondary();
  const call = async (name: string, options?: { body: object }) =>
    name === 'changeSettings'
      ? { settings: Object.assign(settings, options?.body) }
      : { ...status, cluster: { ...status.cluster, settings } };
  const pollUntil = (isSo: () => Promise<boolean>) => isSo();
  const panel = { api: { call }, act: vi.fn(), pollUntil, clock: { steadyMs: () => 0 } } as unknown as OpenPanel;
  const terminal = { interactive: true, say: vi.fn(), print: vi.fn(), ask: vi.fn().mockResolvedValue(answer) };
  return { settings, panel, terminal };
}

test('"on" offers TLS, and switches on both', async () => {
  const { settings, panel, terminal } = secondaryWith({}, 'y');
  await runForwardWrites(panel, terminal, 'on', {});
  expect(settings).toMatchObject({ forward_writes: true, tls: 'on' });
});

test('nothing changes if TLS is declined', async () => {
  const { settings, panel, terminal } = secondaryWith({}, 'n');
  await expect(runForwardWrites(panel, terminal, 'on', {})).rejects.toThrow('Nothing was done.');
  expect(settings).toEqual(defaultClusterSettings);
});

test('"off" leaves TLS on', async () => {
  const { settings, panel, terminal } = secondaryWith({ forward_writes: true, tls: 'on' });
  await runForwardWrites(panel, terminal, 'off', {});
  expect(settings).toMatchObject({ forward_writes: false, tls: 'on' });
});

test('without a state, it says that forwarding waits for TLS', async () => {
  const { panel, terminal } = secondaryWith({ forward_writes: true, tls: 'starting' });
  await runForwardWrites(panel, terminal, undefined, {});
  expect(terminal.say).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('when every server uses TLS'));
});
