import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { expect, test } from 'vitest';
import { NOW_MS, seenByMain } from '../testing/seen-cluster.ts';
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
