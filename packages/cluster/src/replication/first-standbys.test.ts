import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { peerOf } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { chooseFirstStandbys, setFirstStandbys } from './first-standbys.ts';

const since = '2026-01-01T00:00:00.000Z';
const recordOf = (nodeIds: number[]) => ({ state: nodeIds.length > 0 ? 'sync' : 'async', nodeIds, since }) as const;
const away = () => Promise.reject(new Fault('ARBITER_AWAY', 'No answer.'));

interface Before {
  /** The standbys for which its PostgreSQL waits. `nobody`: a name that no standby has. */
  readonly names: number[] | 'nobody';
  readonly recorded?: number[];
  readonly inNodeFile?: number[];
  readonly commitsWait?: boolean;
}

/** Node 1 of three has just been promoted. It believes in its lease, and the arbiter has stopped answering. */
async function aMainWithoutArbiter(
  { names, recorded = [], inNodeFile = [], commitsWait }: Before,
  read: () => unknown = away,
) {
  const durability = { state: recordOf(inNodeFile).state, node_ids: inNodeFile, since };
  const synchronousState = () =>
    names === 'nobody' ? { names, nodeIds: [] } : { names: names.join(), nodeIds: names };
  const replication = { synchronousState, restoreAfterPromotion: () => undefined, probeCommitWait: () => commitsWait };
  const main = await aServerInMemory({ durability }, { arbiter: { read }, replication });
  const { context, outside } = main;
  outside.arbiter = arbiterWith({}, { durability: { record: recordOf(recorded), modRevision: 3 } });
  context.memory.arbiter.view = outside.arbiter;
  context.memory.lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: outside.bootMs, lost: false };
  return main;
}

test.each<[string, Before, number[]]>([
  ['waited for nobody goes on alone', { names: [] }, []],
  ['waited for a standby goes on waiting, although node.json says "async" already', { names: [3] }, [3]],
  ['is in the record itself waits for any member', { names: 'nobody', recorded: [1, 3] }, [2, 3]],
  ['is not in the record waits for the standbys there', { names: 'nobody', recorded: [3] }, [3]],
  ['does not know the record waits for any member', { names: 'nobody' }, [2, 3]],
  ['has its own name from the former main never waits for itself', { names: [1], recorded: [1] }, [2, 3]],
])('safety.md#durability: while the arbiter is away, a main that %s', async (_, before, waitsFor) => {
  await using main = await aMainWithoutArbiter(before);
  expect(await chooseFirstStandbys(main.context)).toEqual(waitsFor);
});

test.each<[Before, string]>([
  [{ names: [3], inNodeFile: [2, 3] }, 'sync'],
  [{ names: [2, 3], inNodeFile: [3] }, 'async'],
  [{ names: [], inNodeFile: [3] }, 'async'],
])('safety.md#rejoin: node.json says "sync" only while it names each standby: %o', async (before, state) => {
  await using main = await aMainWithoutArbiter(before);
  main.context.memory.arbiter.silent = true;
  await chooseFirstStandbys(main.context);
  expect(main.context.nodeFile.get().membership?.durability?.state).toBe(state);
  // Nobody can write yet, so main does not wait for an arbiter that is known to be away.
  expect(main.calls).not.toContain('arbiter.read');
});

test('another fault than an arbiter that is away ends the step, so that it is repeated', async () => {
  const refuse = () => Promise.reject(new Fault('HOST_FAULT', 'No space.'));
  await using main = await aMainWithoutArbiter({ names: [] }, refuse);
  await expect(chooseFirstStandbys(main.context)).rejects.toThrow('No space.');
});

test('a main that has said "async" already does not write that again while nobody can write', async () => {
  await using main = await aMainWithoutArbiter({ names: [] });
  await chooseFirstStandbys(main.context);
  expect(main.calls).not.toContain('node.json');
});

test('safety.md#durability: a main without other members has no lease, and waits for nobody', async () => {
  const durability = { state: 'sync' as const, node_ids: [2], since };
  const synchronousState = () => expect.fail('No standby can be chosen.');
  await using main = await aServerInMemory({ peers: [peerOf(1)], durability }, { replication: { synchronousState } });
  main.outside.arbiter = arbiterWith({});
  expect(await chooseFirstStandbys(main.context)).toEqual([]);
});

test('safety.md#durability: a new main that cannot end a sync record opens only once commits wait', async () => {
  await using busy = await aMainWithoutArbiter({
    names: 'nobody',
    recorded: [1],
    inNodeFile: [2, 3],
    commitsWait: false,
  });
  await expect(setFirstStandbys(busy.context, false)).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(busy.context.nodeFile.get().membership?.durability?.state).toBe('async');
  await using reloaded = await aMainWithoutArbiter({ names: 'nobody', recorded: [1], commitsWait: true });
  await expect(setFirstStandbys(reloaded.context, false)).resolves.toBeUndefined();
});
