import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { expect, test } from 'vitest';
import { contactWith } from '../state/peer-contact.ts';
import { BOOT_MS, NOW_MS, seenByMain } from '../testing/seen-cluster.ts';
import { readIndicators } from './status-indicators.ts';

const secondary = { id: 2, is_main: false, is_self: false, last_seen_at: null, clone: null, wal: {}, version: '1.0.0' };

function countFor(node: Partial<StatusNode>, { cloning = false, script = null as object | null } = {}): number {
  const { context, membership } = seenByMain();
  context.memory.heartbeats.set(2, { cloning, atWallMs: NOW_MS });
  Object.assign(context, { nodeFile: { get: () => ({ membership, join_script: script }) } });
  return readIndicators(context, [{ ...secondary, replication_lag_seconds: null, ...node } as StatusNode]).length;
}

test('a server that has joined and has no copy yet has no checks before a failover', () => {
  expect(countFor({ status: 'joining' })).toBe(0);
  expect(countFor({ status: 'syncing' }, { cloning: true })).toBe(0);
  expect(countFor({ status: 'syncing', is_self: true }, { script: { finished: false } })).toBe(0);
});

test('a server with a copy has all six, also while no WAL arrives', () => {
  expect(countFor({ status: 'syncing' })).toBe(6);
  expect(countFor({ status: 'syncing', is_self: true }, { script: { finished: true } })).toBe(6);
  expect(countFor({ status: 'offline' })).toBe(6);
});

test.each([
  ['main', 'none', [true, false]],
  ['secondary', 'unknown', [false, false]],
  ['main', 'streaming', [true, true]],
] as const)('on %s, with no answer and the WAL state %s, a recent heartbeat gives %j', (self, state, heard) => {
  const { context } = seenByMain();
  context.memory.lastHeartbeatSentOkAtMs = NOW_MS - 20_000;
  const seen = {
    status: 'online',
    last_seen_at: new Date(NOW_MS - 20_000).toISOString(),
    replication_lag_seconds: null,
  };
  const nodes = [
    { ...secondary, ...seen, id: 1, is_main: true, is_self: self === 'main' },
    { ...secondary, ...seen, is_self: self === 'secondary', wal: { state } },
  ] as StatusNode[];
  Object.assign(context, { database: { view: () => ({ state: 'recovery' }) } });
  Object.assign(contactWith(context, self === 'main' ? 2 : 1), {
    heardMs: BOOT_MS - 20_000,
    failedMs: BOOT_MS - 5_000,
  });
  expect(
    readIndicators(context, nodes)
      .slice(0, 2)
      .map(({ ok }) => ok),
  ).toEqual(heard);
});
