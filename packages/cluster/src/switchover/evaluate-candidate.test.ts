/** Tests what the candidate of a planned change checks and prepares before main shuts anything (docs/failover.md#switchover). */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { changeMembership } from '../state/change-membership.ts';
import { peerOf } from '../testing/node-file.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { acceptPrepare } from './accept-prepare.ts';
import { answerDiscard } from './answer-discard.ts';

const order = {
  operation_id: 'a3f0c1de-0000-4000-8000-000000000009',
  candidate_node_id: 2,
  term: 1,
  kind: 'switchover',
  actor: 'rania',
  reason: null,
  last_lsn: null,
  last_is_checkpoint: false,
} as const;
const limits = { max_connections: 100, max_worker_processes: 8, max_wal_senders: 10 };

type Pair = Awaited<ReturnType<typeof twoServersInMemory>>;

const ask = ({ second }: Pair, stage: 'rehearse' | 'check') => acceptPrepare(second.context, { ...order, stage }, 1);
const undone = ({ second }: Pair) => second.calls.includes('replication.restoreDelays');

test('safety.md#promotion: a candidate prepares itself when the change begins, and not in a rehearsal', async () => {
  await using two = await twoServersInMemory();
  const { second } = two;
  expect(await ask(two, 'rehearse')).toEqual({ ready: true, reasons: [], replay_lsn: '0/3000028' });
  expect(second.context.memory.handover.preparedId).toBeNull();
  expect(await ask(two, 'check')).toEqual({ ready: true, reasons: [], replay_lsn: '0/3000028' });
  expect(second.context.memory.handover.preparedId).toBe(order.operation_id);
  const prepared = ['replication.createSlot', 'replication.writeHbaBlock', 'replication.prepareCandidate'];
  expect(second.calls.filter((name) => prepared.includes(name))).toEqual(prepared);
});

test('a candidate that is never told to take over lets queries delay its replay again after 2 min', async () => {
  await using two = await twoServersInMemory();
  const { second } = two;
  await ask(two, 'check');
  await second.clock.runFor(119_000);
  expect(undone(two)).toBe(false);
  await second.clock.runFor(2_000);
  expect(undone(two)).toBe(true);
  expect(second.context.memory.handover.preparedId).toBeNull();
});

test('a candidate stays prepared while main still runs the switchover', async () => {
  await using two = await twoServersInMemory();
  const { second } = two;
  const operation = { state: 'running' };
  await ask(two, 'check');
  Object.assign(second.context.peers, { call: () => Promise.resolve({ body: { operation } }) });
  await second.clock.runFor(500_000);
  expect(undone(two)).toBe(false);
  operation.state = 'failed';
  await second.clock.runFor(121_000);
  expect(undone(two)).toBe(true);
});

test('a candidate ends its preparation if the question to main is aborted', async () => {
  await using two = await twoServersInMemory();
  const { second } = two;
  await ask(two, 'check');
  Object.assign(second.context.peers, { call: () => Promise.reject(new DOMException('Aborted.', 'AbortError')) });
  await second.clock.runFor(121_000);
  expect(undone(two)).toBe(true);
});

test('the end of an old preparation disturbs neither a newer one nor a promotion that runs', async () => {
  await using newer = await twoServersInMemory();
  await ask(newer, 'check');
  newer.second.context.memory.handover.preparedId = 'a newer one';
  await using busy = await twoServersInMemory();
  await ask(busy, 'check');
  const end = Promise.withResolvers<void>();
  const running = busy.second.context.lock.run({ sentence: 'a promotion' }, () => end.promise);
  for (const two of [newer, busy]) {
    await two.second.clock.runFor(130_000);
    expect(undone(two)).toBe(false);
  }
  end.resolve();
  await running;
});

test.each<[string, RegExp, object]>([
  ['has a lower limit: it could not follow', /^max_connections is 100 .* and 50 on main/, { max_connections: 50 }],
  ['has a higher limit', /^$/, { max_connections: 200 }],
])('safety.md#replay: the limits of both servers count: main %s', async (_, reason, mains) => {
  await using two = await twoServersInMemory();
  const preflight = () => ({ version: '1.0.0', limits: { ...limits, ...mains } });
  Object.assign(two.second.members.get(0)?.answers ?? {}, { preflight });
  const { ready, reasons } = await ask(two, 'check');
  expect([ready, reasons.join()]).toEqual([reason.test(''), expect.stringMatching(reason)]);
  expect(two.second.calls.includes('replication.prepareCandidate')).toBe(ready);
});

test('a candidate refuses a main with an incompatible version, and one that does not answer in 5 s', async () => {
  await using two = await twoServersInMemory();
  const { second } = two;
  const answers = second.members.get(0)?.answers ?? {};
  const asked: object[] = [];
  const preflight = (body: object) => (asked.push(body), { version: '2.0.0', limits });
  Object.assign(answers, { preflight });
  expect((await ask(two, 'rehearse')).reasons).toEqual([expect.stringMatching(/2\.0\.0 on main, 1\.0\.0 on/)]);
  const { server_id } = second.context.nodeFile.get();
  expect(asked).toEqual([{ server_id, version: '1.0.0', postgres_version_num: 170_000 }]);
  Object.assign(answers, { preflight: () => new Promise(() => undefined) });
  const fromMs = second.outside.bootMs;
  expect((await ask(two, 'rehearse')).reasons).toEqual([expect.stringMatching(/does not reach main/)]);
  expect(second.outside.bootMs - fromMs).toBeLessThan(6_000);
  Object.assign(answers, { preflight: () => Promise.reject(new TypeError('It is undefined.')) });
  await expect(ask(two, 'rehearse')).rejects.toBeInstanceOf(TypeError);
});

test('safety.md#preflight: what PostgreSQL of the candidate forbids is told as such', async () => {
  const refusals = [{ code: 'PREPARED', sentence: 'A transaction is prepared.' }];
  await using two = await twoServersInMemory({ second: { checkForShutdown: () => ({ refusals }) } });
  expect((await ask(two, 'rehearse')).reasons).toEqual(['On the candidate: A transaction is prepared.']);
});

test('safety.md#terms: a candidate learns from main itself that main has a new term', async () => {
  await using two = await twoServersInMemory();
  const { context } = two.second;
  expect(await acceptPrepare(context, { ...order, term: 4, stage: 'rehearse' }, 1)).toMatchObject({ ready: true });
  expect(context.nodeFile.get().membership?.term).toBe(4);
  const nonMember = acceptPrepare(context, { ...order, term: 9, stage: 'rehearse' }, 3);
  await expect(nonMember).rejects.toMatchObject({ code: 'BAD_TOKEN' });
  expect(context.nodeFile.get().membership?.term).toBe(4);
});

const takeOver = { ...order, stage: 'take_over', last_lsn: '0/3000000', last_is_checkpoint: true } as const;

test('safety.md#grant: a repeated order begins nothing twice, and tells how the first one ended', async () => {
  await using two = await twoServersInMemory();
  const { second, main } = two;
  second.takesMs['grant 1'] = 1_000;
  Object.assign(second.members.get(1)?.answers ?? {}, {
    grant: async () => {
      await main.clock.runFor(500);
      throw new Fault('BLOCKED', 'Main has changed its mind.');
    },
  });
  expect(await acceptPrepare(second.context, takeOver, 1)).toMatchObject({ ready: true });
  expect(await acceptPrepare(second.context, takeOver, 1)).toMatchObject({ ready: true });
  expect(second.operations.size).toBe(1);
  await second.clock.runFor(5_000);
  const late = await acceptPrepare(second.context, takeOver, 1);
  expect(late).toMatchObject({ ready: false, reasons: [expect.stringContaining('Main has changed its mind.')] });
});

test('a candidate with a reason of its own takes no order, but missing WAL is none: main has shut its PostgreSQL', async () => {
  await using two = await twoServersInMemory();
  const { second } = two;
  second.outside.positions = { ...second.outside.positions, receiver: null };
  second.context.memory.positions = second.outside.positions;
  expect(await acceptPrepare(second.context, takeOver, 1)).toMatchObject({ ready: true });
  await using paused = await twoServersInMemory({ membership: { hold: null } });
  const { context, outside } = paused.second;
  outside.positions = { ...outside.positions, replay: { state: 'paused_by_hand', lowerSettings: [] } };
  context.memory.positions = outside.positions;
  expect(await acceptPrepare(context, takeOver, 1)).toMatchObject({ ready: false });
  expect(paused.second.operations.size).toBe(0);
});

test('a full disk forbids a planned change, but a server with a full disk is better than a dead main', async () => {
  for (const kind of ['switchover', 'automatic_failover'] as const) {
    await using two = await twoServersInMemory();
    two.main.outside.seeDatabase('down');
    const { context } = two.second;
    context.memory.disks = [{ name: 'data', usedPercent: 100, freeBytes: 0, lastsMs: null }];
    const { ready } = await acceptPrepare(context, { ...takeOver, kind }, 1);
    expect(ready).toBe(kind === 'automatic_failover');
  }
});

test('a candidate that is busy with another operation says so before main shuts anything', async () => {
  await using two = await twoServersInMemory();
  const { reasons } = await two.second.context.lock.run({ sentence: 'a repair' }, () => ask(two, 'check'));
  expect(reasons).toEqual([expect.stringContaining('a repair')]);
});

test('a preparation that main has rolled back is not undone a second time', async () => {
  await using two = await twoServersInMemory();
  const { context, calls, clock } = two.second;
  await ask(two, 'check');
  await answerDiscard(context, { operation_id: order.operation_id }, 1);
  calls.length = 0;
  await clock.runFor(130_000);
  expect(undone(two)).toBe(false);
});

test('a candidate that has no address of main answers with a refusal', async () => {
  await using two = await twoServersInMemory();
  const { context } = two.second;
  await changeMembership(context, (now) => ({ ...now, peers: [peerOf(2)] }));
  expect(await ask(two, 'check')).toMatchObject({ ready: false });
  expect(await acceptPrepare(context, { ...takeOver, kind: 'automatic_failover' }, 1)).toMatchObject({ ready: false });
});
