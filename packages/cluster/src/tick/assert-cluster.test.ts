import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { ClusterContext } from '../loops/cluster-context.ts';
import type { DatabaseView } from '../ports/ports.ts';
import { checkStillMainsCopy, compareWithMain } from '../observing/own-standing.ts';
import { changeMembership } from '../state/change-membership.ts';
import { recordingLog } from '../testing/node-file.ts';
import { seenByMain } from '../testing/seen-cluster.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { assertCluster } from './assert-cluster.ts';

/** Returns the faults after one round of checks, and what Redis was asked. Each call to the database fails with `error`. */
async function checksWhile(state: DatabaseView['state'], error: Fault) {
  const { context } = seenByMain();
  const fail = () => Promise.reject(error);
  const all = new Proxy({}, { get: () => fail });
  const asked: string[] = [];
  const ask = (name: string) => () => Promise.resolve(void asked.push(name));
  const redis = {
    view: () => ({ state: 'up', follows: null }),
    ensureReplicationUsers: ask('users'),
    openToReplicas: ask('open'),
  };
  const parts = {
    log: recordingLog(),
    lock: { running: () => null },
    database: { view: () => ({ state, sentence: 'It is not running.' }) },
    rows: all,
    redis,
  };
  await assertCluster({ ...context, ...parts, replication: all } as unknown as ClusterContext);
  return { faults: [...context.memory.standingFaults.keys()], asked };
}

test('while the database is down the checks that need it say nothing of their own', async () => {
  const down = new Fault('DATABASE_DOWN', 'PostgreSQL does not run.');
  expect((await checksWhile('down', down)).faults).toEqual([]);
  expect((await checksWhile('writable', down)).faults).toContain('members');
  expect((await checksWhile('down', new Fault('HOST_FAULT', 'The disk is full.'))).faults).toContain('members');
});

test('safety.md#redis: main opens its Redis to the other members, also if it was a secondary before', async () => {
  const { asked } = await checksWhile('writable', new Fault('DATABASE_DOWN', 'PostgreSQL does not run.'));
  expect(asked).toEqual(['users', 'open']);
});

test('safety.md#histories: a standby whose PostgreSQL has just started gets a source only after a comparison', async () => {
  const attached = { main_node_id: 1, term: 1 };
  const history = { timeline: 1, forks: [] };
  await using standby = await aServerInMemory(
    { node_id: 2, slot_name: 'replica_2', attached },
    { replication: { receivedHistory: () => history, setStandbySource: () => undefined } },
  );
  const { context, calls, clock, outside } = standby;
  outside.seeDatabase('recovery');
  await assertCluster(context);
  expect(calls).not.toContain('replication.setStandbySource');
  const { membership } = context.nodeFile.get();
  if (membership !== null) await checkStillMainsCopy(context, membership, clock.timeout(5_000));
  await assertCluster(context);
  expect(calls).toContain('replication.setStandbySource');
});

test('safety.md#promotions: the first main of a cluster notices that somebody has promoted it by hand', async () => {
  let history = { timeline: 1, forks: [] as { timeline: number; left_at_lsn: string }[] };
  const replication = { timelineHistory: () => history, receivedHistory: () => history };
  await using main = await aServerInMemory({}, { replication });
  const { context, outside } = main;
  const promoted = () => context.nodeFile.get().membership?.promotions.map(({ timeline }) => timeline);
  outside.database = { ...outside.database, timeline: 1 };
  outside.seeDatabase('writable');
  await assertCluster(context);
  expect(promoted()).toEqual([]);
  history = { timeline: 2, forks: [{ timeline: 1, left_at_lsn: '0/3000000' }] };
  outside.database = { ...outside.database, timeline: 2 };
  // It may be replaced before its next tick. The new main has left timeline 1 at the same place, also without a record.
  const forks = [...history.forks, { timeline: 2, left_at_lsn: '0/5000000' }];
  context.memory.mainsPromotions = { nodeId: 2, term: 2, promotions: [], timeline: 3, forks, askedMs: null };
  expect(compareWithMain(context, [], 0x4000000n, history)).toMatchObject({ code: 'own_promotion_unrecorded' });
  await assertCluster(context);
  expect(promoted()).toEqual([2]);
});

test.each<[string, (context: ClusterContext, round: Promise<void>) => Promise<unknown>, boolean]>([
  ['goes on while nothing changes', (_, round) => round, true],
  ['ends when an operation begins', ({ lock }, round) => lock.run(say('a join'), () => round), false],
  ['ends with the membership', ({ nodeFile }) => nodeFile.update((file) => ({ ...file, membership: null })), false],
  ['ends with the role', (context) => changeMembership(context, (now) => ({ ...now, main_node_id: 2 })), false],
])('a round of main’s repairs %s', async (_, meanwhile, goesOn) => {
  const replication = { keepTls: () => undefined, clearStandbySource: () => false };
  await using main = await aServerInMemory({}, { replication });
  main.takesMs['replication.keepTls'] = 1_000;
  main.outside.seeDatabase('writable');
  const round = assertCluster(main.context);
  await Promise.all([round, meanwhile(main.context, round)]);
  expect(main.calls).toContain('replication.keepTls');
  expect(main.calls.includes('replication.clearStandbySource')).toBe(goesOn);
});
