/** Tests which slots a server keeps. A missing slot costs a new clone, and a forgotten one fills the disk (docs/safety.md#slots). */
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { requireMembership } from '../state/membership.ts';
import { withoutMember } from '../state/shared-values.ts';
import { changeMembership } from '../state/change-membership.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { dropIdleSlots, ensureSlotsOfMembers, makeSlotsOfOthers, markSlotsOfFormerReign } from './ensure-slots.ts';

/** Creates a server whose PostgreSQL has these slots. The value says whether another server uses the slot. */
async function aServerWith(slots: Record<string, boolean>, changes: Partial<Membership> = {}) {
  const held = new Map(Object.entries(slots));
  const made: string[] = [];
  const listed = () => [...held].map(([name, active]) => ({ name, active, restartLsn: null }));
  const server = await aServerInMemory(changes, {
    replication: {
      positions: () => ({ ...server.outside.positions, slots: listed() }),
      createSlot: (name: string) => {
        made.push(name);
        held.set(name, held.get(name) ?? false);
      },
      dropSlot: (name: string) => void held.delete(name),
    },
  });
  const { context, disk, outside } = server;
  disk.receives();
  context.memory.positions = outside.positions;
  const drop = () => dropIdleSlots(context, requireMembership(context.nodeFile.get()));
  return { server, context, held, made, drop, names: () => [...held.keys()] };
}

const attached = { node_id: 2, attached: { main_node_id: 1, term: 1 } };

test('safety.md#slots: a secondary drops its unused slots after two minutes, and nobody else’s', async () => {
  const slots = { replica_1: false, replica_3: true, backup: false };
  const { server, drop, names } = await aServerWith(slots, attached);
  await using _ = server;
  await drop();
  server.clock.pass(119_000);
  await drop();
  expect(names()).toEqual(Object.keys(slots));
  server.clock.pass(2_000);
  await drop();
  expect(names()).toEqual(['replica_3', 'backup']);
});

const handover = {
  operation_id: 'a3f0c1de-0000-4000-8000-000000000009',
  candidate_node_id: 2,
  term: 1,
  side: 'candidate' as const,
  state: 'asked' as const,
  good_until: { boot_id: 'this-boot', boot_ms: 0 },
};

test.each([
  ['it may become main in a planned change', { ...attached, handover }],
  ['it does not follow main, so it may become main again', { node_id: 2 }],
])('safety.md#slots: a server keeps all slots while %s', async (_, changes) => {
  const { server, context, drop, names } = await aServerWith({ replica_1: false }, changes);
  await using _server = server;
  await markSlotsOfFormerReign(context);
  await drop();
  expect(names()).toEqual(['replica_1']);
});

test('safety.md#slots: a candidate’s slots are not dropped before the old main needs them', async () => {
  const { server, context, drop, names } = await aServerWith({ replica_1: false }, attached);
  await using _ = server;
  await markSlotsOfFormerReign(context);
  await makeSlotsOfOthers(context, requireMembership(context.nodeFile.get()));
  await drop();
  expect(names()).toEqual(['replica_1', 'replica_3']);
  // Without a role change, a slot of its time as main goes at once.
  await markSlotsOfFormerReign(context);
  await drop();
  expect(names()).toEqual([]);
});

test('safety.md#slots: a member that is removed meanwhile leaves no slot that keeps WAL for ever', async () => {
  const { server, context, made, names } = await aServerWith({ replica_2: true });
  await using _ = server;
  server.takesMs['replication.createSlot'] = 1_000;
  const ensured = ensureSlotsOfMembers(context, requireMembership(context.nodeFile.get()));
  await server.clock.runFor(500);
  await changeMembership(context, (now) => withoutMember(now, 3, 0));
  await ensured;
  expect(made).toEqual(['replica_3']);
  expect(names()).toEqual(['replica_2']);
});

test('safety.md#leavers: the slot that a removal has dropped is not made again', async () => {
  const { server, context, held, made } = await aServerWith({ replica_2: true, replica_3: true });
  await using _ = server;
  const before = requireMembership(context.nodeFile.get());
  const ensured = ensureSlotsOfMembers(context, before);
  await context.lock.run(say('the removal of a node'), async () => {
    held.delete('replica_3');
    await ensured;
    await changeMembership(context, (now) => withoutMember(now, 3, 0));
  });
  await ensureSlotsOfMembers(context, before);
  expect(made).toEqual([]);
});

test('safety.md#slots: main makes only the slots that are missing, and one that leaves its cluster keeps none', async () => {
  const { server, context, made, names } = await aServerWith({ replica_2: false, backup: false });
  await using _ = server;
  const before = requireMembership(context.nodeFile.get());
  await ensureSlotsOfMembers(context, before);
  expect(made).toEqual(['replica_3']);
  await context.replication.dropSlot('replica_3');
  await context.nodeFile.update((file) => ({ ...file, membership: null }));
  await ensureSlotsOfMembers(context, before);
  expect(names()).toEqual(['replica_2', 'backup']);
});

test('safety.md#slots: the two minutes begin anew after each use of a slot, and end exactly', async () => {
  const { server, context, held, drop, names } = await aServerWith({ replica_1: false, replica_3: false }, attached);
  await using _ = server;
  // A look at the slots takes 10 ms.
  const dropAt = (atMs: number) => {
    server.clock.pass(atMs - 10 - server.clock.steadyMs());
    return drop();
  };
  await dropAt(10_000);
  held.set('replica_1', true);
  await dropAt(110_000);
  held.set('replica_1', false);
  await dropAt(111_000);
  await dropAt(130_000);
  expect(names()).toEqual(['replica_1']);
  await dropAt(230_999);
  expect(names()).toEqual(['replica_1']);
  server.clock.pass(1_000);
  await context.lock.run(say('a join'), drop);
  expect(names()).toEqual(['replica_1']);
  await drop();
  expect(names()).toEqual([]);
  expect([...context.memory.idleSlots.keys()]).toEqual([]);
});

test('safety.md#slots: a slot is unused for exactly two minutes before it goes', async () => {
  const { server, drop, names } = await aServerWith({ replica_1: false }, attached);
  await using _ = server;
  await drop();
  server.clock.pass(120_000 - 10);
  await drop();
  expect(names()).toEqual([]);
});

test('safety.md#slots: slots of other programs are never marked as unused', async () => {
  const { server, context } = await aServerWith({ replica_1: false, backup: false }, attached);
  await using _ = server;
  await markSlotsOfFormerReign(context);
  expect([...context.memory.idleSlots]).toEqual([['replica_1', -Infinity]]);
});
