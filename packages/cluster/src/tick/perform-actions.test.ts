/** Tests that each action of a decision does its work, does nothing else, and is not repeated too often. */
import { Fault } from '@proxpanel/contracts/fault';
import type { Action, Decision } from '@proxpanel/failover/decision/decision';
import { emptyMemory } from '@proxpanel/failover/decision/observation';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import { afterLossOfMain } from '../testing/lost-main.ts';
import { aMain, type Server } from '../testing/main-with-standbys.ts';
import { peerOf, reasonsInLog, type recordingLog } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { performDecision, waitForStartedActions } from './perform-decision.ts';

const why = { sentence: 'So it is decided.' };

/** Performs one action, and returns the calls that it has made. */
async function perform({ context, calls }: Server, action: Action, deadlineMs: number | null = null) {
  const facts = { memory: emptyMemory, rules: [62, 41], blockers: [], countdownMs: null, deadlineMs };
  const decision: Decision = { actions: [action], ...facts, ...why };
  const before = calls.length;
  performDecision(context, decision);
  await waitForStartedActions(context);
  return calls.slice(before);
}

const journalOf = ({ context }: Server) => context.nodeFile.get().journal;

test('the loop opens the gate that it has shut, and fences nothing', async () => {
  await using main = await aServerInMemory();
  main.context.roles.shutGate('lease');
  expect(await perform(main, { kind: 'open_gate' })).toEqual([]);
  expect(main.context.roles.view().gateShutBy).toBeNull();
});

test('safety.md#fail-safe: the panel writes standby.signal, and remembers whether it is there', async () => {
  const replication = { standbySignal: () => true };
  await using main = await aServerInMemory({}, { replication });
  const written = await perform(main, { kind: 'keep_standby_signal' }, 5);
  expect(written).toEqual(['replication.writeStandbySignal', 'replication.standbySignal']);
  expect(main.context.memory.standbySignal).toBe(true);
});

test('safety.md#end-of-a-membership: only a main without other members ends its protection', async () => {
  const done = () => undefined;
  const replication = { removeStandbySignal: done, clearStandbySource: done, setSynchronousNodes: done };
  await using joined = await aServerInMemory({}, { replication });
  expect(await perform(joined, { kind: 'end_protection' })).toEqual([]);
  await using alone = await aServerInMemory({ peers: [peerOf(1)] }, { replication });
  expect(await perform(alone, { kind: 'end_protection' })).toEqual([
    'guard.stop',
    ...Object.keys(replication).map((name) => `replication.${name}`),
  ]);
});

test('safety.md#guard: the guard gets the deadline of the decision, if there is one', async () => {
  await using main = await aServerInMemory();
  expect(await perform(main, { kind: 'keep_guard' })).toEqual([]);
  expect(await perform(main, { kind: 'keep_guard' }, 105_000)).toEqual(['guard.keep']);
  expect(main.context.memory.guardDeadlineMs).toBe(105_000);
});

test('safety.md#lease: main takes a free lease, and renews it', async () => {
  await using main = await aServerInMemory();
  main.outside.arbiter = arbiterWith({}, { main: null });
  expect(await perform(main, { kind: 'take_lease' })).toEqual(['arbiter.read', 'arbiter.takeLease', 'node.json']);
  expect(await perform(main, { kind: 'renew_lease' })).toContain('arbiter.renewLease');
  expect(main.context.memory.lease).toMatchObject({ term: 2, lost: false });
});

test('safety.md#arbiter-away: main asks for promises five times in one lease, and not more often', async () => {
  await using main = await aServerInMemory();
  const { clock } = main;
  const askAt = async (atMs: number) => {
    clock.pass(atMs - clock.steadyMs());
    return perform(main, { kind: 'ask_promises' });
  };
  const both = ['promise 2', 'promise 3'];
  expect([await askAt(5_000), await askAt(6_999), await askAt(7_000)]).toEqual([both, [], both]);
});

test.each<Action>([{ kind: 'ask_promises' }, { kind: 'fence', cause: 'lease', why }])(
  'a server that has left its cluster since the decision skips $kind',
  async (action) => {
    await using server = await aServerInMemory();
    await server.context.nodeFile.update((file) => ({ ...file, membership: null }));
    expect(await perform(server, action)).toEqual([]);
    expect(reasonsInLog(server.context)).toEqual([]);
  },
);

test('safety.md#database-down: main remembers that it has tried to start PostgreSQL, also if that fails', async () => {
  await using main = await aServerInMemory();
  const start = () => Promise.reject(new Fault('HOST_FAULT', 'It does not start.'));
  Object.assign(main.context, {
    postgresControl: { endOrphans: () => Promise.resolve(), start, ensureStandbySignal: () => Promise.resolve() },
  });
  main.outside.seeDatabase('down');
  await perform(main, { kind: 'start_database' });
  expect(main.context.memory.startTried).toBe(true);
  const { lines } = main.context.log as ReturnType<typeof recordingLog>;
  expect(lines).toMatchObject([{ level: 'warn', fields: { action: 'start_database', reason: 'It does not start.' } }]);
});

test.each<Action>([{ kind: 'resume_main' }, { kind: 'hand_over', toNodeId: 2 }])(
  '$kind begins its operation, and no other',
  async (action) => {
    await using main = await aServerInMemory();
    await perform(main, action);
    expect([...main.operations.values()]).toMatchObject([{ kind: action.kind, reason: why.sentence }]);
    expect(reasonsInLog(main.context)).toEqual([]);
    expect(main.context.memory.startTried).toBe(false);
  },
);

test('safety.md#fail-safe: a main that resumes by itself asks the others first, and stays read-only without an answer', async () => {
  await using main = await aServerInMemory();
  await perform(main, { kind: 'resume_main' });
  await main.clock.runFor(30_000);
  expect(main.calls).toContain('confirmMain 2');
  expect(main.calls).not.toContain('replication.promote');
});

test('safety.md#cannot-save: main does not resume if a probe now finds its disk full, unless the decision knew that', async () => {
  await using main = await aServerInMemory(
    {},
    { replication: { findFullDisk: () => ({ disk: 'data', temporaryBytes: 0 }) } },
  );
  await perform(main, { kind: 'resume_main' });
  expect(main.operations.size).toBe(0);
  await main.clock.runFor(30_000);
  await perform(main, { kind: 'resume_main' });
  expect([...main.operations.values()]).toMatchObject([{ kind: 'resume_main' }]);
});

test('a secondary that takes over names the first rule of the decision', async () => {
  await using server = await afterLossOfMain();
  await perform(server, { kind: 'fail_over' });
  expect(journalOf(server)).toMatchObject([{ type: 'failover_started', rule: 62 }]);
});

test('a secondary that may not take over records its reasons', async () => {
  await using server = await aServerInMemory({ node_id: 2 });
  await perform(server, { kind: 'tell_blocked', reasons: [{ code: 'unproved', ...why }] });
  const details = { reasons: ['unproved'] };
  expect(journalOf(server)).toMatchObject([{ type: 'failover_blocked', message: why.sentence, rule: 62, details }]);
});

test('safety.md#durability: main stops waiting for its standby at once, and tries to wait again every 5 s', async () => {
  const { main, steps, now } = await aMain([2], [2], 'sync');
  await using _ = main;
  await perform(main, { kind: 'degrade_durability' });
  expect(steps).toEqual(['record async ', 'names ']);
  const { clock } = main;
  const triesAt = async (atMs: number): Promise<boolean> => {
    clock.pass(atMs - clock.steadyMs());
    return (await perform(main, { kind: 'restore_durability' })).length > 0;
  };
  expect(await triesAt(1_000)).toBe(true);
  expect(now.names).toEqual([2]);
  expect([await triesAt(5_999), await triesAt(6_000)]).toEqual([false, true]);
});

test('safety.md#lease: a main without a lease shuts its gate first, and has nothing to prove', async () => {
  const gates: unknown[] = [];
  const fence = (): void => {
    gates.push(main.context.roles.view().gateShutBy);
    main.outside.seeDatabase('recovery');
  };
  await using main = await aServerInMemory({}, { replication: { fence } });
  main.outside.seeDatabase('writable');
  const calls = await perform(main, { kind: 'fence', cause: 'lease', why });
  expect([gates, calls]).toEqual([['lease'], ['replication.fence', 'node.json']]);
  expect(journalOf(main)).toMatchObject([{ type: 'main_fenced', message: why.sentence }]);
});

test('a server that is fenced already is shut again without a second event', async () => {
  const fence = { kind: 'superseded', term: 2, at: '2026-01-01T00:00:00.000Z', reason: 'Node 2 is main.' } as const;
  await using server = await aServerInMemory({ term: 2, main_node_id: 2, fence });
  server.outside.seeDatabase('writable');
  expect(await perform(server, { kind: 'fence', cause: 'lease', why })).toEqual(['replication.fence']);
  expect(server.context.roles.view().gateShutBy).toBe('fence');
});

test('safety.md#terms: a main that meets another main of its term stays shut after a restart', async () => {
  await using main = await aServerInMemory();
  const reply = { ...main.outside.status, node_id: 2, main_node_id: 2 };
  main.context.memory.probes.set(2, { lastGoodAtMs: 1, lastFailedAtMs: null, lastFailure: null, reply });
  await perform(main, { kind: 'fence', cause: 'equal_term', why });
  await main.restart('panel');
  expect(main.context.nodeFile.get().membership?.fence).toMatchObject({ kind: 'equal_term' });
});

test('safety.md#leavers: a removed main does not leave while an operation runs', async () => {
  await using main = await aServerInMemory();
  const confirmMain = () => Promise.reject(new Fault('NODE_REMOVED', 'This server was removed from the cluster.'));
  for (const { answers } of main.members.values()) answers.confirmMain = confirmMain;
  void main.context.lock.run(say('a promotion'), () => main.clock.runFor(60_000));
  expect(await perform(main, { kind: 'ask_confirmation' })).not.toContain('guard.stop');
  expect(reasonsInLog(main.context).join()).not.toContain('busy');
});

test('a start after a crash does nothing while PostgreSQL runs', async () => {
  await using main = await aServerInMemory();
  expect(await perform(main, { kind: 'start_after_crash' })).toEqual([]);
  expect(reasonsInLog(main.context)).toEqual([]);
});

test.each([
  [2, '"Node 2"'],
  [9, 'node 9'],
])('the fence names node %i, which told of the newer main', async (nodeId, name) => {
  await using main = await aServerInMemory({}, { replication: { clearStandbySource: () => false } });
  const { context, outside } = main;
  const reply = { ...outside.status, node_id: nodeId, term: 2, main_node_id: 3 };
  context.memory.probes.set(nodeId, { lastGoodAtMs: 1, lastFailedAtMs: null, lastFailure: null, reply });
  await perform(main, { kind: 'fence', cause: 'superseded', why });
  expect(context.nodeFile.get().membership?.fence?.reason).toContain(name);
});
