import { expect, test } from 'vitest';
import type { AnnounceBody, PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { acceptAnnouncement } from './accept-announcement.ts';
import { meetEqualTerm, handleTerm } from './meet-term.ts';
import type { ArbiterView } from '../ports/arbiter-ports.ts';
import type { BootMs } from '../ports/clocks.ts';
import type { Membership } from '../ports/node-file.ts';
import type { DatabaseView, NodeFilePort } from '../ports/ports.ts';
import { withMembership } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { createRoleState } from '../state/role-state.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';

/** Creates node 1 of three, main of term 1. A test decides when its fence ends. */
async function aMain(changes: Partial<Membership> = {}, hasArbiter = false) {
  const peers = [peerOf(1), peerOf(2), peerOf(3)];
  const temporary = await temporaryNodeFile(membershipOf({ peers, ...changes }));
  const view = { state: 'writable' as DatabaseView['state'] };
  const database = {
    view: () => view as DatabaseView,
    look: () => Promise.resolve(view as DatabaseView),
    onChange: () => () => undefined,
  };
  const fences: PromiseWithResolvers<void>[] = [];
  const context = {
    log: recordingLog(),
    arbiter: { configured: hasArbiter },
    clock: testClock({ nowMs: () => 1_000 }),
    ending: new AbortController().signal,
    random: testRandom,
    memory: createClusterMemory(),
    nodeFile: temporary.file,
    database,
    roles: createRoleState(database, temporary.file),
    replication: {
      fence: () => {
        const fence = Promise.withResolvers<void>();
        fences.push(fence);
        return fence.promise;
      },
    },
  } as unknown as ClusterContext;
  const finishFence = (): void => {
    view.state = 'recovery';
    for (const fence of fences) fence.resolve();
  };
  return {
    context,
    fences,
    finishFence,
    file: temporary.file,
    [Symbol.asyncDispose]: () => temporary[Symbol.asyncDispose](),
  };
}

const membershipIn = (file: NodeFilePort): Membership | null => file.get().membership;

test.each([
  ['takes no more', () => Promise.reject(new Error('No space left on device.'))],
  ['hangs', () => new Promise<never>(() => undefined)],
])('safety.md#terms: a disk that %s does not keep the database of a superseded main open', async (_, update) => {
  await using main = await aMain();
  const context = { ...main.context, nodeFile: { ...main.file, update } };
  const met = handleTerm(context, { term: 2, mainNodeId: 2, saidBy: '"Node 2"', speakerIsMain: true });
  // That node.json cannot be written is the caller's fault to tell.
  met.catch(() => undefined);
  await expect.poll(() => main.fences.length, { timeout: 10_000 }).toBe(1);
  main.finishFence();
});

test('safety.md#terms: a late word about the former main does not make it main of the next term', async () => {
  await using secondary = await aMain({ node_id: 2, main_node_id: 3, term: 2 });
  const { context, file } = secondary;
  await Promise.all([
    handleTerm(context, { term: 3, mainNodeId: 3, saidBy: '"Node 3"', speakerIsMain: true }),
    handleTerm(context, { term: 2, mainNodeId: 1, saidBy: '"Node 1"', speakerIsMain: true }),
  ]);
  expect(membershipIn(file)).toMatchObject({ term: 3, main_node_id: 3 });
});

test('a candidate that has only claimed a term still names the old main: that one is not main of the new term', async () => {
  await using main = await aMain();
  const met = handleTerm(main.context, { term: 2, mainNodeId: 1, saidBy: '"Node 3"', speakerIsMain: false });
  await expect.poll(() => main.fences.length).toBe(1);
  main.finishFence();
  expect(await met).toBe(true);
  expect(membershipIn(main.file)).toMatchObject({ term: 2, main_node_id: 2, fence: { kind: 'superseded', term: 2 } });
  expect(membershipIn(main.file)?.main_node_id).not.toBe(1);
  expect(main.context.roles.view().writesAllowed).toBe(false);

  // A later message with the same term names the new main.
  await handleTerm(main.context, { term: 2, mainNodeId: 3, saidBy: '"Node 3"', speakerIsMain: true });
  expect(membershipIn(main.file)).toMatchObject({ term: 2, main_node_id: 3, fence: { term: 2 } });
  expect(main.context.roles.view().mainApiUrl).toBe('http://127.0.0.1');
  // Two messages change nothing: node 2 names itself as main without a promotion, and then somebody reports an older term.
  await handleTerm(main.context, { term: 2, mainNodeId: 2, saidBy: '"Node 2"', speakerIsMain: false });
  await handleTerm(main.context, { term: 1, mainNodeId: 2, saidBy: '"Node 2"', speakerIsMain: true });
  expect(membershipIn(main.file)?.main_node_id).toBe(3);
});

test('a main that gets a newer term while it shuts itself goes on: the loop may open its gate again', async () => {
  await using main = await aMain();
  // Both are under way at once: node.json gets the newer term first.
  const raised = main.file.update((file) => withMembership(file, (now) => ({ ...now, term: 3 })));
  const met = handleTerm(main.context, { term: 2, mainNodeId: 3, saidBy: '"Node 3"', speakerIsMain: true });
  await Promise.all([raised, met]);
  expect(membershipIn(main.file)).toMatchObject({ term: 3, main_node_id: 1, fence: null });
  expect(main.fences).toEqual([]);
  expect(main.context.roles.view().gateShutBy).toBe('asking');
});

test('safety.md#terms: a term that the arbiter gave to this very server, whose answer was lost, does not shut it', async () => {
  await using main = await aMain({}, true);
  expect(await handleTerm(main.context, { term: 2, mainNodeId: 1, saidBy: '"Node 2"' })).toBe(false);
  expect(main.fences).toEqual([]);
  expect(membershipIn(main.file)).toMatchObject({ term: 1, fence: null });
});

test('the gate is shut before the fence ends, and a term that is met twice at once is fenced and told once', async () => {
  await using main = await aMain();
  const met = [1, 2].map(() => handleTerm(main.context, { term: 2, mainNodeId: null, saidBy: '"Node 2"' }));
  await expect.poll(() => main.fences.length).toBe(1);
  expect(main.context.roles.view().writesAllowed).toBe(false);
  main.finishFence();
  expect(await Promise.all(met)).toEqual([true, true]);
  expect(main.fences).toHaveLength(1);
  expect(main.file.get().journal.map(({ type }) => type)).toEqual(['main_fenced']);
});

test('two servers that both took writes are reported as such; a main that was shut before the other began is not', async () => {
  await using cut = await aMain();
  const met = handleTerm(cut.context, { term: 2, mainNodeId: 2, saidBy: '"Node 2"', speakerIsMain: true });
  await expect.poll(() => cut.fences.length).toBe(1);
  cut.finishFence();
  await met;
  expect(cut.file.get().journal.map(({ type }) => type)).toEqual(['split_brain_detected', 'main_fenced']);

  await using asked = await aMain();
  asked.context.roles.shutGate('asking');
  const told = handleTerm(asked.context, { term: 2, mainNodeId: 2, saidBy: '"Node 2"', speakerIsMain: true });
  await expect.poll(() => asked.fences.length).toBe(1);
  asked.finishFence();
  await told;
  expect(asked.file.get().journal.map(({ type }) => type)).toEqual(['main_fenced']);
});

test('the same or a lower term leaves a main alone', async () => {
  await using main = await aMain({ term: 2 });
  expect(await handleTerm(main.context, { term: 2, mainNodeId: 2, saidBy: '"Node 2"', speakerIsMain: true })).toBe(
    false,
  );
  expect(await handleTerm(main.context, { term: 1, mainNodeId: 2, saidBy: '"Node 2"', speakerIsMain: true })).toBe(
    false,
  );
  expect(membershipIn(main.file)).toMatchObject({ term: 2, main_node_id: 1, fence: null });
  expect(main.context.roles.view().writesAllowed).toBe(true);
  expect(main.fences).toHaveLength(0);
});

test('safety.md#terms: a main also shuts itself if the other main of its term did so first, and tells that it was main', async () => {
  await using main = await aMain();
  const heard = (changes: object) => {
    const shut = { node_id: 2, role: 'secondary', effective_role: 'secondary', database_state: 'recovery', term: 1 };
    const reply = { ...shut, promotions: [], ...changes } as unknown as PeerStatusReply;
    main.context.memory.probes.set(2, { lastGoodAtMs: 1, lastFailedAtMs: null, lastFailure: null, reply });
  };
  // An ordinary secondary, and the other main of an earlier term: an admin has chosen this server since.
  for (const changes of [{}, { was_main: true, term: 0 }]) {
    heard(changes);
    await meetEqualTerm(main.context);
    expect(membershipIn(main.file)?.fence).toBeNull();
  }
  heard({ was_main: true });
  const met = meetEqualTerm(main.context);
  await expect.poll(() => main.fences.length).toBe(1);
  main.finishFence();
  await met;
  expect(membershipIn(main.file)).toMatchObject({ term: 1, main_node_id: 2, fence: { kind: 'equal_term', term: 1 } });
});

test('safety.md#terms: with an arbiter the lease decides between two mains of one term', async () => {
  const twin = {
    node_id: 2,
    role: 'main',
    effective_role: 'main',
    database_state: 'recovery',
    term: 1,
    promotions: [],
  };
  const aTwin = async (holder: number | null, changes: Partial<Membership> = {}) => {
    const main = await aMain(changes, true);
    const reply = twin as unknown as PeerStatusReply;
    main.context.memory.probes.set(2, { lastGoodAtMs: 1, lastFailedAtMs: null, lastFailure: null, reply });
    const lease = holder === null ? null : { nodeId: holder, term: 1, leaseId: '7', ttlMs: 10_000 };
    main.context.memory.arbiter.view = { main: lease } as unknown as ArbiterView;
    return main;
  };
  const fenceAfter = async (main: Awaited<ReturnType<typeof aMain>>) => {
    const met = meetEqualTerm(main.context);
    await expect.poll(() => main.fences.length).toBe(1);
    main.finishFence();
    await met;
    return membershipIn(main.file)?.fence;
  };
  // This server has the lease, or no server has it: what the other one says does not shut this one.
  for (const holder of [1, null]) {
    await using main = await aTwin(holder);
    await Promise.all([meetEqualTerm(main.context), meetEqualTerm(main.context, 2)]);
    expect([membershipIn(main.file)?.fence, main.fences]).toEqual([null, []]);
  }
  // The other one has it: it has replaced this one, and there is nothing to choose.
  await using replaced = await aTwin(2);
  expect(await fenceAfter(replaced)).toMatchObject({ kind: 'superseded', term: 1 });
  expect(replaced.file.get().journal.map(({ type }) => type)).toEqual(['main_fenced']);
  // An admin let this one write without a lease, and nobody has the lease.
  await using overridden = await aTwin(null, { arbiter_override: { term: 1 } });
  expect(await fenceAfter(overridden)).toMatchObject({ kind: 'equal_term', is_told: true });
});

test('safety.md#terms: of two mains of one term each shuts itself, and tells with both sides’ numbers', async () => {
  await using main = await aMain();
  const promotion_id = 'a3f0c1de-0000-4000-8000-000000000002';
  const theirs = { promotion_id, term: 1, timeline: 2, fork_lsn: '0/3000000', node_id: 2, at: '2026-01-01T00:00:00Z' };
  const reply = {
    node_id: 2,
    role: 'main',
    effective_role: 'main',
    database_state: 'writable',
    term: 1,
    promotions: [theirs],
    write_lsn: '0/4000000',
  } as unknown as PeerStatusReply;
  main.context.memory.probes.set(2, { lastGoodAtMs: 1, lastFailedAtMs: null, lastFailure: null, reply });
  const met = meetEqualTerm(main.context);
  await expect.poll(() => main.fences.length).toBe(1);
  expect(main.context.roles.view().writesAllowed).toBe(false);
  main.finishFence();
  await met;
  expect(membershipIn(main.file)).toMatchObject({ term: 1, main_node_id: 2, fence: { kind: 'equal_term', term: 1 } });
  const [split, fenced] = main.file.get().journal;
  expect([split?.type, fenced?.type]).toEqual(['split_brain_detected', 'main_fenced']);
  expect(split?.details).toMatchObject({
    own_term: 1,
    other_node_id: 2,
    other_promotion_ids: [promotion_id],
    other_fork_lsn: '0/3000000',
    other_last_lsn: '0/4000000',
  });
});

/** Creates a main that reads an old request: node 2 claims term 2. `present` is the answer of node 2 to main's question. */
async function afterLateClaim(present: () => Promise<{ body: Partial<PeerStatusReply> }>) {
  const main = await aMain();
  Object.assign(main.context, { peers: { call: present } });
  const claim: AnnounceBody = {
    term: 2,
    main: peerOf(2),
    promotion_id: null,
    promotions: [],
    timeline: null,
    forks: [],
  };
  return { main, answer: acceptAnnouncement(main.context, claim, 2) };
}

test('safety.md#terms: a main whose panel hung does not shut its writes for a candidate that has given up meanwhile', async () => {
  const { main, answer } = await afterLateClaim(async () => ({ body: { term: 1 } }));
  await using _ = main;
  await expect(answer).rejects.toMatchObject({ code: 'STALE_TERM' });
  expect(main.fences).toEqual([]);
  expect(membershipIn(main.file)).toMatchObject({ term: 1, main_node_id: 1, fence: null });
});

test('safety.md#terms: a candidate that still claims the term, or does not answer, is believed', async () => {
  const silence = async () => Promise.reject(new Error('no answer'));
  for (const present of [async () => ({ body: { term: 2, main_node_id: 1 } }), silence]) {
    const { main, answer } = await afterLateClaim(present);
    await using _ = main;
    await expect.poll(() => main.fences.length).toBe(1);
    main.finishFence();
    expect(await answer).toMatchObject({ ok: true, writes_shut: true });
    expect(membershipIn(main.file)).toMatchObject({ fence: { kind: 'superseded', term: 2 } });
    expect(main.file.get().journal.map(({ type }) => type)).toEqual(['main_fenced']);
  }
});

test('reports a split brain if the sender of a delayed claim has become main', async () => {
  const { main, answer } = await afterLateClaim(async () => ({ body: { term: 2, main_node_id: 2 } }));
  await using _ = main;
  await expect.poll(() => main.fences.length).toBe(1);
  main.finishFence();
  await answer;
  expect(main.file.get().journal.map(({ type }) => type)).toEqual(['split_brain_detected', 'main_fenced']);
});

test.each([
  ['answers one check late', { refused: false, writableAgoMs: 3_000 }, ['split_brain_detected', 'main_fenced']],
  ['has hung for a minute', { refused: false, writableAgoMs: 60_000 }, ['main_fenced']],
  ['has just stopped', { refused: true, writableAgoMs: 3_000 }, ['main_fenced']],
])('reports a split brain only if writes went on: PostgreSQL %s', async (_, { refused, writableAgoMs }, events) => {
  await using main = await aMain();
  Object.assign(main.context.database, { view: () => ({ state: 'down', refused }) });
  const askedMs = (bootMs(main.context) - writableAgoMs) as BootMs;
  main.context.memory.lastWritable = { askedMs, postmasterStart: '2026-01-01T00:00:00Z' };
  await handleTerm(main.context, { term: 2, mainNodeId: 2, saidBy: '"Node 2"', speakerIsMain: true });
  expect(main.file.get().journal.map(({ type }) => type)).toEqual(events);
});

test('the return of a read-only old main raises no alert', async () => {
  await using main = await aMain();
  main.finishFence();
  Object.assign(main.context.replication, { fence: () => Promise.resolve() });
  await handleTerm(main.context, { term: 2, mainNodeId: 2, saidBy: '"Node 2"', speakerIsMain: true });
  expect(main.file.get().journal).toMatchObject([{ type: 'main_fenced', severity: 'info', actor: 'system' }]);
});

test('the return of an old main whose database has not started yet is not critical', async () => {
  await using main = await aMain();
  Object.assign(main.context.database, { view: () => ({ state: 'down' }) });
  Object.assign(main.context.replication, { fence: () => Promise.resolve() });
  await handleTerm(main.context, { term: 2, mainNodeId: 2, saidBy: '"Node 2"', speakerIsMain: true });
  expect(main.file.get().journal).toMatchObject([{ type: 'main_fenced', severity: 'warning' }]);
});
