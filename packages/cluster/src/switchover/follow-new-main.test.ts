/** Tests how an old main begins to follow the new one after a planned change (docs/safety.md#following-main). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { changeMembership } from '../state/change-membership.ts';
import { peerOf, reasonsInLog } from '../testing/node-file.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { followNewMain } from './await-new-main.ts';
import { switchOver } from './switch-over.ts';

const operation = { id: 'a3f0c1de-0000-4000-8000-000000000009', actor: 'rania' } as Operation;

/** Creates an old main with a stopped PostgreSQL, which node 2 has replaced. It was never compared with node 2. */
async function anOldMain(control: 'pg_ctl' | null = 'pg_ctl') {
  const two = await twoServersInMemory({ control });
  const { main } = two;
  await switchOver(main.context, { mode: 'switchover' }, 'rania');
  await main.clock.runFor(5_000);
  await changeMembership(main.context, (now) => ({ ...now, attached: null, slot_name: null }));
  await main.context.nodeFile.update((file) => ({ ...file, journal: [] }));
  main.context.memory.mainsPromotions = null;
  main.outside.positions = { ...main.outside.positions, receiver: null };
  main.outside.seeDatabase('down');
  main.calls.length = 0;
  const follow = (limitMs = 60_000) => followNewMain(main.context, operation, main.clock.timeout(limitMs));
  return { two, main, follow };
}

test('a PostgreSQL that does not start is started again every 2 s, and nothing else', async () => {
  const { two, main, follow } = await anOldMain();
  await using _ = two;
  const starts: number[] = [];
  const start = () => {
    starts.push(main.outside.bootMs);
    return Promise.reject(new Fault('HOST_FAULT', 'It does not start.'));
  };
  const endStop = async () => void main.calls.push('endStop');
  Object.assign(main.context.postgresControl, { start, endStop });
  await expect(follow(7_000)).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  expect(starts.map((atMs) => atMs - (starts[0] ?? 0))).toEqual([0, 2_000, 4_000, 6_000]);
  expect(reasonsInLog(main.context)).toContain('It does not start.');
  expect(main.calls).toEqual(starts.map(() => 'endStop'));
});

test('a PostgreSQL that the panel cannot start is waited for', async () => {
  const { two, main, follow } = await anOldMain(null);
  await using _ = two;
  const following = follow();
  await main.clock.runFor(10_000);
  expect(main.calls).toEqual([]);
  main.outside.seeDatabase('recovery');
  await following;
  expect(main.outside.positions.receiver?.status).toBe('streaming');
});

test('safety.md#following-main: an old main that has rows of its own does not follow', async () => {
  const { two, main, follow } = await anOldMain();
  await using _ = two;
  const divergence = {
    at: '2026-01-01T00:00:00.000Z',
    code: 'other_rows',
    reason: 'It has other rows.',
    repair: 'rewind',
    own_term: 1,
    own_timeline: 1,
    own_last_lsn: '0/4000000',
    own_promotion_ids: [],
    rows_since_fork: [],
    main_node_id: 2,
    main_term: 2,
    main_promotion_ids: [],
    fork_lsn: '0/3000028',
    bytes_past_fork: 1,
  };
  await changeMembership(main.context, (now) => ({ ...now, divergence }) as typeof now);
  await expect(follow()).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(main.calls).not.toContain('replication.setStandbySource');
});

test('an old main whose panel ended before PostgreSQL got its source is given it by the next panel', async () => {
  const { two, main, follow } = await anOldMain();
  await using _ = two;
  await follow();
  main.outside.positions = { ...main.outside.positions, receiver: null };
  await follow(5_000);
  expect(main.outside.positions.receiver?.status).toBe('streaming');
});

test('an old main asks the new one for its promotions, and tries it again after a fault of PostgreSQL', async () => {
  const { two, main, follow } = await anOldMain();
  await using _ = two;
  let faults = 2;
  const positions = main.context.replication.positions.bind(main.context.replication);
  const failing = () => (faults-- > 0 ? Promise.reject(new Fault('DATABASE_DOWN', 'It is away.')) : positions());
  Object.assign(main.context.replication, { positions: failing });
  await follow();
  expect(main.calls).toContain('peerStatus 2');
  expect(main.outside.positions.receiver?.status).toBe('streaming');
  const { journal } = main.context.nodeFile.get();
  expect(journal).toMatchObject([{ type: 'main_demoted', node_id: 1, actor: 'rania', details: { term: 2 } }]);
  expect(journal[0]?.message).toBe('"Node 1" handed over to "Node 2" and follows it.');
});

test('a fault of the program ends the step', async () => {
  const { two, main, follow } = await anOldMain();
  await using _ = two;
  const positions = () => Promise.reject(new TypeError('It is undefined.'));
  Object.assign(main.context.replication, { positions });
  await expect(follow()).rejects.toBeInstanceOf(TypeError);
});

test('a PostgreSQL that is starting is not ended for another start', async () => {
  const { two, main, follow } = await anOldMain();
  await using _ = two;
  main.outside.seeDatabase('starting');
  await expect(follow(3_000)).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  expect(main.calls).toEqual([]);
});

test('the source of a PostgreSQL that receives WAL is left alone', async () => {
  const { two, main, follow } = await anOldMain();
  await using _ = two;
  await follow();
  main.calls.length = 0;
  await follow();
  expect(main.calls).not.toContain('replication.setStandbySource');
});

test('an old main that has no address of the new one waits for it', async () => {
  const { two, main, follow } = await anOldMain();
  await using _ = two;
  await changeMembership(main.context, (now) => ({ ...now, peers: [peerOf(1)] }));
  await expect(follow(1_000)).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
});
