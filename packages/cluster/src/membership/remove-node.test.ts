import { expect, test } from 'vitest';
import { ensureSlotsOfMembers } from '../replication/ensure-slots.ts';
import { requireMembership } from '../state/membership.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { acceptFarewell } from './remove-node.ts';

test('safety.md#leavers: a removal drops a slot that was being made, before it locks the logins', async () => {
  const slots = new Set<string>();
  await using main = await aServerInMemory(
    {},
    {
      replication: { createSlot: (name: string) => slots.add(name), dropSlot: (name: string) => slots.delete(name) },
      rows: {
        listNodes: () => [{ id: 2, display_name: 'Tripoli', slot_name: 'replica_2', removed_at: null }],
        newestRotation: () => Promise.reject(new Error('stopped before the lock')),
      },
    },
  );
  const { context } = main;
  main.outside.seeDatabase('writable');
  main.takesMs['replication.createSlot'] = 1_000;
  const ensured = ensureSlotsOfMembers(context, requireMembership(context.nodeFile.get()));
  await main.clock.runFor(500);
  expect(main.calls).toContain('replication.createSlot');
  await expect(acceptFarewell(context, 2, 2)).rejects.toThrow('stopped before the lock');
  await ensured;
  expect([...slots]).toEqual([]);
});
