import { expect, test } from 'vitest';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { membershipOf, peerOf, temporaryNodeFile } from '../testing/node-file.ts';
import { claimMain, evaluateClaim } from './claim-main.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import type { Membership } from '../ports/node-file.ts';
import type { DatabaseView, NodeFilePort } from '../ports/ports.ts';
import type { ProbeMemory } from '../state/context.ts';
import { arbiterWith, aSecondaryInMemory } from '../testing/secondary-in-memory.ts';

const fence = { kind: 'superseded', at: '2026-01-01T00:00:00.000Z', reason: 'Two mains.', term: 1 } as const;

/** Creates node 1 of two. Returns the codes of the reasons why an admin cannot say that node 1 is the only main. */
async function evaluated(
  changes: Partial<Membership>,
  state: DatabaseView['state'] = 'recovery',
  other: Partial<PeerStatusReply> = {},
  probe: Partial<ProbeMemory> = {},
): Promise<string[]> {
  const peers = [peerOf(1), peerOf(2)];
  await using temporary = await temporaryNodeFile(membershipOf({ peers, ...changes }));
  const memory = createClusterMemory();
  const reply = { role: 'secondary', effective_role: 'secondary', database_state: 'recovery', term: 1, ...other };
  memory.probes.set(2, {
    lastGoodAtMs: 1,
    lastFailedAtMs: null,
    lastFailure: null,
    reply: reply as unknown as PeerStatusReply,
    ...probe,
  });
  const context = {
    memory,
    nodeFile: temporary.file,
    lock: { running: () => null },
    database: { view: () => ({ state, sentence: '' }) as DatabaseView },
  } as unknown as ClusterContext;
  return evaluateClaim(context).map(({ code }) => code);
}

test('safety.md#only-main: may be said by a main that waits, and by one of two that were shut', async () => {
  expect(await evaluated({})).toEqual([]);
  const twin = { main_node_id: 2 };
  expect(await evaluated({ ...twin, fence: { ...fence, kind: 'equal_term' } })).toEqual([]);
});

test('safety.md#only-main: is no way past a higher term, another writing main, or a main that was superseded', async () => {
  const twin = { main_node_id: 2 };
  expect(await evaluated({}, 'writable')).toEqual(['is_main']);
  expect(await evaluated({ ...twin, term: 2, fence: { ...fence, term: 2 } })).toEqual(['not_main']);
  // This server was first fenced together with another main of the same term. Later a main of a higher term replaced both.
  expect(await evaluated({ ...twin, term: 2, fence: { ...fence, kind: 'equal_term' } })).toEqual(['not_main']);
  expect(await evaluated(twin)).toEqual(['not_main']);
  expect(await evaluated({}, 'down')).toEqual(['database_down']);
  expect(await evaluated({}, 'recovery', { term: 2 })).toEqual(['newer_main']);
  const writing = { role: 'main', effective_role: 'main', database_state: 'writable' } as const;
  expect(await evaluated({}, 'recovery', writing)).toEqual(['other_main']);
  expect(await evaluated({ is_active: false })).toEqual(['not_configured']);
  // A secondary that somebody has promoted by hand.
  expect(await evaluated(twin, 'writable')).toEqual(['not_main']);
});

test.each([
  ['only believes that it is main', { role: 'main', effective_role: 'secondary', database_state: 'recovery' }],
  ['is main, and takes no writes', { role: 'main', effective_role: 'main', database_state: 'down' }],
  ['takes writes, and is not main', { role: 'secondary', effective_role: 'main', database_state: 'writable' }],
] as const)('safety.md#only-main: another server is no obstacle if it %s', async (_, other) => {
  expect(await evaluated({}, 'recovery', other)).toEqual([]);
});

test('safety.md#only-main: what another server said before it died is no obstacle', async () => {
  const died = { lastFailedAtMs: 2 };
  expect(await evaluated({}, 'recovery', { term: 2 }, died)).toEqual([]);
  expect(await evaluated({}, 'recovery', {}, { ...died, reply: null })).toEqual([]);
  expect(await evaluated({}, 'recovery', {}, { reply: null })).toEqual([]);
});

/**
 * Creates node 2, which was shut together with another main of term 1. The arbiter gives it the lease of term 2. Its
 * promotion always fails with "begun". `written` gets each membership that node.json had.
 */
async function aShutTwin(whileAsking: (file: NodeFilePort) => Promise<unknown> = () => Promise.resolve()) {
  const server = await aSecondaryInMemory({ display_name: 'b', fence: { ...fence, kind: 'equal_term' } });
  const { nodeFile: file, database } = server.context;
  const written: (Membership | null)[] = [];
  const released: string[] = [];
  const update: NodeFilePort['update'] = async (change) => {
    const next = await file.update(change);
    written.push(file.get().membership);
    return next;
  };
  const context = {
    ...server.context,
    nodeFile: { ...file, update },
    database: { ...database, look: () => Promise.resolve(database.view()) },
    lock: { running: () => null, run: () => Promise.reject(new Error('begun')) },
    peers: { call: () => Promise.reject(new Error('No answer.')) },
    arbiter: {
      configured: true,
      read: () => Promise.resolve(arbiterWith({}, { main: null })),
      takeLease: async () => {
        await whileAsking(file);
        return { taken: true, leaseId: '7', term: 2, startedMs: 100_000, ttlMs: 10_000 };
      },
      releaseLease: (leaseId: string) => Promise.resolve(void released.push(leaseId)),
    },
  } as unknown as ClusterContext;
  return { context, written, released, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}

test('safety.md#terms: the lease and the choice between two mains are one write, so no crash can part them', async () => {
  await using twin = await aShutTwin();
  await expect(claimMain(twin.context, { confirm: 'b' }, 'admin')).rejects.toThrow('begun');
  // safety.md#cut-off: after the admin's word, main sells even without a network.
  expect(twin.context.memory.cutOff.overriddenMs).not.toBeNull();
  const [first] = twin.written;
  expect(first).toMatchObject({ term: 2, main_node_id: 2, lease: { term: 2 }, fence: null });
});

test('safety.md#terms: a server that meets a newer main while it is chosen does not become main beside it', async () => {
  const newer = { main_node_id: 1, fence: { ...fence, term: 2 } };
  await using twin = await aShutTwin((file) =>
    file.update((now) => ({ ...now, membership: now.membership === null ? null : { ...now.membership, ...newer } })),
  );
  const claimed = claimMain(twin.context, { confirm: 'b' }, 'admin');
  await expect(claimed).rejects.toMatchObject({ code: 'BLOCKED', details: { reasons: [{ code: 'newer_main' }] } });
  expect(twin.released).toEqual(['7']);
  expect(twin.context.nodeFile.get().membership).toMatchObject({ ...newer, lease: null });
});
