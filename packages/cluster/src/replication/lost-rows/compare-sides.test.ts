/** Node 2, whose outside world is in memory, compares its rows with node 1's (docs/failover.md#rows-of-both-sides). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { expect, test } from 'vitest';
import type { ReadRowsOptions } from '../../ports/lost-row-ports.ts';
import type { Membership } from '../../ports/node-file.ts';
import type { VerifiedPeer } from '../../ports/peer-ports.ts';
import { untilAborted } from '../../ports/shared/until-aborted.ts';
import { anOldMain, AT, divergence, foundRow, promotion } from '../../testing/old-main-in-memory.ts';
import { answerListOwnRows, compareSides } from './compare-sides.ts';
import { findParting } from './find-parting.ts';
import { takeComparedRows } from './take-lost-rows.ts';

const FORK = '0/3000000';
const asMain = { main_node_id: 2, divergence: null, fence: null };
const asTwin = { divergence: null, fence: { kind: 'equal_term', at: AT, reason: 'Two.', term: 2 } } as const;
const caller = { nodeId: 1, usedPreviousSecret: false } as VerifiedPeer;

/** @param reply what node 1 has answered to a probe. null: nothing yet. */
async function aSide(changes: Partial<Membership>, reply: Partial<PeerStatusReply> | null = {}) {
  const old = await anOldMain(changes);
  const { context, server, world } = old;
  const seen = { compared: [] as LostRowList[], asked: [] as unknown[], read: [] as ReadRowsOptions[] };
  const wal = { currentLsn: null as bigint | null };
  const nothing = () => Promise.resolve();
  const finish = (list: LostRowList) => Promise.resolve(void seen.compared.unshift(list));
  Object.assign(context, { comparedRowFiles: { list: () => seen.compared, begin: nothing, append: nothing, finish } });
  Object.assign(context.replication, {
    positions: () => Promise.resolve(wal),
    endOfWal: () => Promise.resolve(0x300_0100n),
  });
  const { read } = context.lostRows;
  context.lostRows.read = (options) => (seen.read.push(options), read(options));
  const answers = server.members.get(1)?.answers ?? {};
  answers['takeComparedRows'] = (body: BodyOf<'takeComparedRows'>) => ({ versions: body.rows.map(world.versionOf) });
  answers['listOwnRows'] = (body: unknown) => void seen.asked.push(body);
  const whole = { promotions: [promotion], write_lsn: null, version: context.own.version, ...reply };
  if (reply !== null) context.memory.probes.set(1, { reply: whole } as never);
  return { ...old, ...seen, wal, answers };
}

test('an old main asks main for its rows, and makes no second list of its own', async () => {
  await using side = await aSide({});
  await compareSides(side.context);
  expect([side.asked, side.compared]).toEqual([[{ fork_lsn: FORK }], []]);
});

test('main lists its rows up to now, apart from the lists that a repair needs', async () => {
  await using side = await aSide(asMain, { fork_lsn: FORK });
  side.wal.currentLsn = 0x300_0200n;
  await compareSides(side.context);
  expect(side.compared).toMatchObject([{ node_id: 2, fork_lsn: FORK, last_lsn: '0/3000200', bytes: 512, gaps: [] }]);
  expect([side.asked, side.world.lists, side.world.sent]).toEqual([[], [], []]);
});

test.each([null, divergence])(
  'after a split, both servers list their rows, also one that has diverged (%#)',
  async (found) => {
    await using side = await aSide({ ...asTwin, divergence: found, unproved: null });
    await compareSides(side.context);
    expect([side.asked, side.compared]).toMatchObject([
      [{ fork_lsn: FORK }],
      [{ fork_lsn: FORK, last_lsn: '0/3000100' }],
    ]);
  },
);

test.each([
  [{}, []],
  [{ accountingVanished: 1 }, []],
  [{ vanished: 1 }, ['changed_again']],
])('a list covers all WAL since the fork, and with %o it names the gaps %o', async (missing, codes) => {
  await using side = await aSide(asMain);
  side.wal.currentLsn = 0x300_0000n + 5_000_000_000n;
  side.world.missing = { ...side.world.missing, ...missing, structure: 1 };
  await answerListOwnRows(side.context, FORK, caller);
  expect(side.read).toMatchObject([{ fork: 0x300_0000n, end: side.wal.currentLsn }]);
  expect(side.compared[0]?.gaps.map(({ code }) => code)).toEqual([...codes, 'structure']);
  expect(side.compared[0]?.bytes).toBe(5_000_000_000);
});

test('two admins get one list, another fork has to wait, and each later call gets a new list', async () => {
  await using side = await aSide(asMain);
  const ask = (fork = FORK) => answerListOwnRows(side.context, fork, caller);
  await Promise.all([ask(), ask(), expect(ask('0/1')).rejects.toMatchObject({ code: 'BUSY' })]);
  expect(side.compared).toHaveLength(1);
  side.world.fault = new Fault('HOST_FAULT', 'pg_waldump is missing.');
  await expect(ask()).rejects.toMatchObject({ code: 'HOST_FAULT' });
  side.world.fault = null;
  await ask();
  expect(side.compared).toHaveLength(2);
});

test('a list that takes too long is given up', async () => {
  await using side = await aSide(asMain);
  side.context.clock.timeout = () => AbortSignal.abort(new Error('The time is over.'));
  side.context.lostRows.read = ({ signal }) => untilAborted(signal, new Promise<never>(() => undefined));
  await expect(answerListOwnRows(side.context, FORK, caller)).rejects.toThrow(/could not be listed within 2 min/);
});

test('only a member with the present secret gets rows, and each member takes them', async () => {
  await using side = await aSide(asTwin);
  for (const other of [{ nodeId: 9 }, { usedPreviousSecret: true }]) {
    await expect(answerListOwnRows(side.context, FORK, { ...caller, ...other })).rejects.toMatchObject({
      code: 'NODE_UNKNOWN',
    });
  }
  side.context.lostRows.compare = (rows) => Promise.resolve(rows.flatMap((row) => side.world.versionOf(row) ?? []));
  const list = { id: 'a', node_id: 1 } as LostRowList;
  await takeComparedRows(side.context, { list_id: 'a', is_first: true, next_xid: 1, rows: [foundRow], list }, caller);
  expect([side.compared, side.world.lists]).toMatchObject([[list], []]);
});

test.each([
  ['BAD_REPLY', { version: '2.0.0-older' }, 'VERSION_MISMATCH'],
  ['BAD_REPLY', null, 'VERSION_MISMATCH'],
  ['BAD_REPLY', {}, 'BAD_REPLY'],
  ['DATABASE_DOWN', { version: '2.0.0-older' }, 'DATABASE_DOWN'],
] as const)('%s of a panel that says %o is told as %s', async (code, reply, told) => {
  await using side = await aSide({}, reply);
  side.answers['listOwnRows'] = () => Promise.reject(new Fault(code, 'No.'));
  await expect(compareSides(side.context)).rejects.toMatchObject({ code: told });
});

test.each([
  ['main, and nobody has diverged', asMain, {}],
  ['a secondary that follows', { divergence: null, fence: null }, {}],
  ['diverged at an unknown place', { divergence: { ...divergence, fork_lsn: null } }, {}],
  ['diverged from an unknown main', { main_node_id: 9 }, {}],
  ['one of two mains, and has not heard the other one', asTwin, null],
])('there is nothing to compare on a server that is %s', async (_, changes, reply) => {
  await using side = await aSide(changes, reply);
  expect(findParting(side.context)).toBeNull();
  await expect(compareSides(side.context)).rejects.toMatchObject({ code: 'NOT_AVAILABLE' });
});

test('the page gets the newest list of each side at this fork, and the kept one of a server that has diverged', async () => {
  const listOf = (id: string, nodeId: number, fork = FORK) =>
    ({ id, node_id: nodeId, fork_lsn: fork, gaps: [] as LostRowList['gaps'] }) as LostRowList;
  const partingOf = async (
    changes: Partial<Membership>,
    reply: Partial<PeerStatusReply> | null,
    currentLsn?: bigint,
  ) => {
    await using side = await aSide(changes, reply);
    side.context.memory.positions = currentLsn === undefined ? null : ({ currentLsn } as never);
    side.compared.push(listOf('earlier', 1, '0/1'), listOf('of 1', 1), listOf('older', 1), listOf('of 2', 2));
    side.world.lists.push(listOf('kept of 2', 2), listOf('kept of 1', 1));
    const parting = findParting(side.context);
    return [parting?.at, parting?.mains_bytes, parting?.other_node_id, parting?.lists.map(({ id }) => id).join()];
  };
  const reply = { write_lsn: '0/3000010', fork_lsn: FORK };
  expect(await partingOf({}, reply, 1n)).toEqual([AT, 16, 1, 'kept of 2,of 1']);
  expect(await partingOf({}, null)).toEqual([null, null, 1, 'kept of 2,of 1']);
  expect(await partingOf(asMain, reply, 0x300_0020n)).toEqual([AT, 32, 1, 'of 2,kept of 1']);
  expect(await partingOf(asMain, { fork_lsn: '0/2' })).toEqual([null, null, 1, '']);
  expect(await partingOf(asTwin, reply)).toEqual([AT, null, 1, 'of 2,of 1']);
});

test('main finds the server that has diverged among those that follow it', async () => {
  await using side = await aSide(asMain);
  side.context.memory.probes.set(3, { reply: { fork_lsn: FORK, promotions: [] } } as never);
  expect(findParting(side.context)?.other_node_id).toBe(3);
});

test('a server without a cluster has no parting', async () => {
  await using side = await aSide({});
  await side.context.nodeFile.update((file) => ({ ...file, membership: null }));
  expect(findParting(side.context)).toBeNull();
});

test('the other server took over when its own record says so, and not at its last restart', async () => {
  const restart = { ...promotion, promotion_id: 'restart', timeline: 3, at: '2026-02-02T00:00:00.000Z' };
  await using side = await aSide({}, { promotions: [promotion, restart] });
  expect(findParting(side.context)?.promoted).toEqual([{ node_id: 1, at: AT }]);
});
