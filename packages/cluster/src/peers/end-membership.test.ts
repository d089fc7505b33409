import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { scopeToMembership } from '../loops/membership-scope.ts';
import { membershipOf, peerOf, reasonsInLog, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { endMembership, leaveIfCopied, readEnd, stopWaitingForStandbys } from './end-membership.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';

const refusal = new Fault('COPIED_SERVER', 'This server is a copy.');

/** Creates a main with a lease. A call to main's own address fails with `answer`; null: it succeeds. */
async function aMain(answer: Fault | null, isDatabaseHere = true) {
  const peers = [peerOf(1), peerOf(2)];
  const temporary = await temporaryNodeFile(membershipOf({ peers, lease: { lease_id: '7', term: 1 } }));
  const done: string[] = [];
  const gate: string[] = [];
  const note = (what: string) => () => {
    done.push(what);
    return Promise.resolve();
  };
  const context = {
    log: recordingLog(),
    clock: testClock(),
    own: { commands: usualCommands, isDatabaseHere: () => isDatabaseHere },
    random: testRandom,
    memory: createClusterMemory(),
    nodeFile: temporary.file,
    peers: { call: () => (answer === null ? Promise.resolve({ body: {} }) : Promise.reject(answer)) },
    replication: {
      fence: note('read-only'),
      clearStandbySource: note('follows nobody'),
      setSynchronousNodes: note('waits for nobody'),
    },
    guard: { stop: note('no guard') },
    redis: { stopFollowing: note('redis follows nobody') },
    roles: { shutGate: (by: string) => void gate.push(by), openGate: () => void gate.push('open') },
    database: { look: note('looked at') },
    // There is no arbiter here, so any call to it would fail. A copy must not touch the lease, which belongs to the original
    // server.
  } as unknown as ClusterContext;
  return { context, done, gate, file: temporary.file, [Symbol.asyncDispose]: () => temporary[Symbol.asyncDispose]() };
}

test('safety.md#copies: a copy is read-only and no member, has an id of its own, and says why', async () => {
  await using copy = await aMain(refusal);
  const { server_id: originals } = copy.file.get();
  expect(await leaveIfCopied(copy.context)).toBe(true);
  const { membership, server_id: own, ended_membership: ended } = copy.file.get();
  expect(membership).toBeNull();
  expect(own).not.toBe(originals);
  expect(ended?.sentence).toMatch(/^This server is a copy\. .*pg_promote/);
  // Commits of a copy that somebody promotes later wait for no standby of the cluster.
  const steps = ['read-only', 'no guard', 'follows nobody', 'waits for nobody', 'redis follows nobody', 'looked at'];
  expect(copy.done).toEqual(steps);
});

test('safety.md#copies: a copy leaves a database alone that may be the original one', async () => {
  await using copy = await aMain(refusal, false);
  expect(await leaveIfCopied(copy.context)).toBe(true);
  expect(copy.file.get().membership).toBeNull();
  expect(copy.file.get().ended_membership?.sentence).toMatch(/left as it is/);
  expect(copy.done).toEqual(['redis follows nobody', 'looked at']);
});

test.each([
  ['its own answer', null],
  ['silence: a machine that was restored elsewhere', new Fault('MAIN_UNREACHABLE', 'Nobody answers.')],
  ['an impostor', new Fault('BAD_REPLY', 'It answers without a signature.')],
])('safety.md#copies: a server stays a member after %s', async (_what, answer) => {
  await using main = await aMain(answer);
  expect(await leaveIfCopied(main.context)).toBe(false);
  expect(main.file.get().membership?.lease).not.toBeNull();
  expect(main.done).toEqual([]);
});

test('safety.md#copies: a copy whose PostgreSQL is not up yet leaves once it is', async () => {
  await using copy = await aMain(refusal);
  const { replication } = copy.context;
  const isDown = () => Promise.reject(new Fault('DATABASE_DOWN', 'PostgreSQL is starting.'));
  const context = { ...copy.context, replication: { ...replication, fence: isDown } };
  expect(await leaveIfCopied(context)).toBe(true);
  expect(copy.file.get().membership).not.toBeNull();
  // Its panel takes no writes meanwhile.
  expect(copy.gate).toEqual(['fence']);
  const bug = () => Promise.reject(new TypeError('A bug.'));
  const broken = { ...copy.context, replication: { ...replication, fence: bug } };
  await expect(leaveIfCopied(broken)).rejects.toThrow('A bug.');
  expect(await leaveIfCopied(copy.context)).toBe(true);
  expect(await leaveIfCopied(copy.context)).toBe(false);
  expect(copy.file.get().membership).toBeNull();
});

test.each([
  ['its own address leads to itself: it goes on', null, false],
  ['its own address is silent: a copy in another network', new Fault('MAIN_UNREACHABLE', 'Nobody answers.'), true],
])('safety.md#copies: told by another member that it is a copy, and %s', async (_what, answer, leaves) => {
  await using server = await aMain(answer);
  expect(await leaveIfCopied(server.context, refusal)).toBe(leaves);
  expect(server.file.get().membership === null).toBe(leaves);
});

test('once the database takes writes, the page does not ask for pg_promote again', async () => {
  await using copy = await aMain(refusal);
  const endIn = (state: string) => {
    const database = { view: () => ({ state }) } as ClusterContext['database'];
    return readEnd({ ...copy.context, database })?.sentence;
  };
  expect([endIn('recovery'), endIn('writable')]).toEqual([undefined, undefined]);
  await leaveIfCopied(copy.context);
  expect(endIn('recovery')).toContain('pg_promote');
  expect(endIn('writable')).toBe('This server is a copy. It takes writes on its own now.');
});

test('a bug while a server asks itself is not taken for silence', async () => {
  await using main = await aMain(new TypeError('A bug.') as unknown as Fault);
  await expect(leaveIfCopied(main.context, refusal)).rejects.toThrow('A bug.');
  expect(main.file.get().membership).not.toBeNull();
});

test('safety.md#copies: a server whose cluster was disbanded does not leave it again as a copy', async () => {
  await using server = await aServerInMemory({ is_active: false });
  expect(await leaveIfCopied(server.context, refusal)).toBe(false);
  expect(server.calls).toEqual([]);
});

test('a server that has left forgets what its main has sent, and its panel takes writes again', async () => {
  await using server = await aServerInMemory({ node_id: 2 });
  const { context, outside, disk } = server;
  const { memory } = context;
  disk.receives();
  outside.seeDatabase('writable');
  context.roles.shutGate('fence');
  const kept = { mainsPromotions: {}, timelineHistory: {}, promotionRows: [], mainsEnd: {} };
  Object.assign(memory, kept);
  for (const map of [memory.probes, memory.heartbeats, memory.standingFaults])
    (map as Map<unknown, unknown>).set(1, {});
  memory.standingFaults.set('fence', 'The fence failed.');
  const stopFollowing = () => Promise.reject(new Fault('REDIS_DOWN', 'Redis is away.'));
  Object.assign(context, { redis: { stopFollowing } });
  await endMembership(scopeToMembership(context), 'It left.');
  expect(context.nodeFile.get()).toMatchObject({ membership: null, ended_membership: { sentence: 'It left.' } });
  expect(context.roles.view()).toMatchObject({ gateShutBy: null, writesAllowed: true });
  expect(readEnd(context)?.sentence).toBe('It left.');
  // The terms of the next cluster begin at 1, and would be lower than those of the old main.
  expect(memory).toMatchObject({ mainsPromotions: null, timelineHistory: null, promotionRows: null, mainsEnd: null });
  expect([memory.probes.size, memory.heartbeats.size, memory.standingFaults.has('fence')]).toEqual([0, 0, false]);
  expect(reasonsInLog(context)).toContain('Redis is away.');
});

test('a server that leaves does so even if its PostgreSQL is down, and otherwise waits for no standby', async () => {
  let isDown = false;
  const told: unknown[] = [];
  const setSynchronousNodes = (nodeIds: never) => {
    if (isDown) throw new Fault('DATABASE_DOWN', 'PostgreSQL is down.');
    told.push(nodeIds);
  };
  await using server = await aServerInMemory({}, { replication: { setSynchronousNodes } });
  await stopWaitingForStandbys(server.context);
  isDown = true;
  await stopWaitingForStandbys(server.context);
  expect(told).toEqual([[]]);
});

test('a server that has never left a cluster has no end to tell', async () => {
  await using main = await aServerInMemory();
  main.outside.seeDatabase('writable');
  expect(readEnd(main.context)).toBeNull();
});

test('the log says why commits may still wait for a standby of the cluster that this server has left', async () => {
  const setSynchronousNodes = () => Promise.reject(new Fault('DATABASE_DOWN', 'It is away.'));
  await using server = await aServerInMemory({}, { replication: { setSynchronousNodes } });
  await stopWaitingForStandbys(server.context);
  expect(reasonsInLog(server.context)).toEqual(['It is away.']);
});
