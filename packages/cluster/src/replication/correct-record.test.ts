/** Tests a main that wrote alone while the arbiter was away. The arbiter still names its standby (docs/safety.md#durability). */
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import type { DurabilityRecord } from '../ports/arbiter-ports.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { restoreDurability } from './change-durability.ts';

test.each([
  ['wait for nobody, no candidate may trust the record any more', [], ['async']],
  ['still wait for that standby, the record stays', [2], []],
])('safety.md#durability: no standby streams. If commits %s', async (_, nodeIds, states) => {
  const written: string[] = [];
  const writeDurability = (_cluster: never, _lease: never, { state }: DurabilityRecord) => written.push(state);
  await using main = await aServerInMemory(
    { settings: { ...defaultClusterSettings, durability: 'sync' } },
    { arbiter: { writeDurability }, replication: { synchronousState: () => ({ nodeIds }) } },
  );
  const { context, outside } = main;
  const record = { state: 'sync', nodeIds: [2], since: '2026-01-01T00:00:00.000Z' } as const;
  outside.arbiter = arbiterWith({}, { durability: { record, modRevision: 1 } });
  context.memory.arbiter.view = outside.arbiter;
  context.memory.lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: outside.bootMs, lost: false };
  await restoreDurability(context, 46);
  expect(written).toEqual(states);
});

test('without a standby and without such a record, main asks nobody', async () => {
  await using main = await aServerInMemory({ settings: { ...defaultClusterSettings, durability: 'sync' } });
  await restoreDurability(main.context, 46);
  expect(main.calls).toEqual([]);
});
