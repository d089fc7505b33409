/** Tests an admin's decision that commits go on without a standby (docs/safety.md#durability). */
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { withMembership } from '../state/membership.ts';
import { untilAwaited } from '../testing/main-with-standbys.ts';
import { senderOfNode } from '../testing/seen-cluster.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { allowAsync, evaluateAllowAsync } from './allow-async.ts';
import { inDurabilityTurn } from './durability-turn.ts';

/** Creates a main whose commits wait for node 2. `steps` has what happens, in this order. */
async function aWaitingMain() {
  const steps: string[] = [];
  const backends = { waitingBackends: 1, firstWaiting: null };
  const waiting = { names: 'ANY 1 (node_2)', nodeIds: [2], caughtUpNodeIds: [], ...backends, currentLsn: 1n };
  const main = await aServerInMemory(
    { settings: { ...defaultClusterSettings, durability: 'sync' } },
    {
      replication: {
        setSynchronousNodes: (nodeIds: number[]) => {
          // node.json must say it before (docs/safety.md#rejoin).
          const { membership } = main.context.nodeFile.get();
          steps.push(`node.json: ${String(membership?.durability?.state)}`, `names ${nodeIds.join()}`);
        },
        synchronousState: () => waiting,
      },
    },
  );
  main.context.memory.synchronous = waiting;
  const promise = () => {
    steps.push('promise');
    return { promised: true, reason: null };
  };
  Object.assign(main.members.get(3) ?? {}, { answers: { promise } });
  return { main, steps, run: (confirm: string) => allowAsync(main.context, confirm, 'admin') };
}

test('safety.md#durability: the others promise to wait before a commit goes on alone, and who is silent is named', async () => {
  const { main, steps, run } = await aWaitingMain();
  await using _ = main;
  await expect(run('DC2')).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
  expect(steps).toEqual([]);
  await run('DC1\u00a0Primary');
  expect(steps).toEqual(['promise', 'node.json: async', 'names ']);
  expect(main.context.nodeFile.get().journal).toMatchObject([{ details: { not_promised: [2] } }]);
});

test.each([true, false])(
  'safety.md#cut-off: it overrides a stop of sales only if there is one: %s',
  async (isStopped) => {
    const { main, run } = await aWaitingMain();
    await using _ = main;
    const { cutOff } = main.context.memory;
    cutOff.stop = isStopped ? { sinceMs: 0, backMs: null } : null;
    await run('DC1 Primary');
    expect([cutOff.stop, cutOff.overriddenMs !== null]).toEqual([null, isStopped]);
  },
);

test('safety.md#durability: the decision waits for a change of the standbys that runs', async () => {
  const { main, steps, run } = await aWaitingMain();
  await using _ = main;
  const { promise: hasEnded, resolve: end } = Promise.withResolvers<void>();
  void inDurabilityTurn(main.context, () => hasEnded.then(() => steps.push('the other change')));
  const allowed = run('DC1 Primary');
  await Promise.race([allowed, untilAwaited(main.context.memory)]);
  end();
  await allowed;
  expect(steps).toEqual(['promise', 'the other change', 'node.json: async', 'names ']);
});

test('safety.md#durability: nobody lets commits go on alone while a standby streams, or where the arbiter decides', async () => {
  const { main, steps, run } = await aWaitingMain();
  await using _ = main;
  const { context, outside } = main;
  outside.arbiter = arbiterWith({});
  expect(evaluateAllowAsync(context)).toMatchObject([{ code: 'has_arbiter' }]);
  outside.arbiter = null;
  const reached = { sentLsn: 1n, flushLsn: 1n, replayLsn: 1n, replyAgeMs: 0 };
  const sender = { applicationName: 'node_2', clientAddress: null, state: 'streaming', ...reached };
  context.memory.positions = { ...outside.positions, senders: [sender] };
  expect(evaluateAllowAsync(context)).toMatchObject([{ code: 'standby_streams' }]);
  await expect(run('DC1 Primary')).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(steps).toEqual([]);
});

test('safety.md#durability: if every secondary has promised to wait, nothing can be lost by a promotion', async () => {
  const { main, steps, run } = await aWaitingMain();
  await using _ = main;
  Object.assign(main.members.get(2) ?? {}, { answers: main.members.get(3)?.answers });
  main.context.memory.stalledSinceMs = 1;
  await run('DC1 Primary');
  expect(steps).toEqual(['promise', 'promise', 'node.json: async', 'names ']);
  const [event] = main.context.nodeFile.get().journal;
  expect(event).toMatchObject({ type: 'durability_degraded', severity: 'critical', details: { not_promised: [] } });
  expect(event?.message).toMatch(/^admin let writes go on .* Every secondary promised to wait 5 minutes/);
  expect(main.context.memory.stalledSinceMs).toBeNull();
});

test('safety.md#durability: the admin reads which secondaries did not promise to wait', async () => {
  const { main, run } = await aWaitingMain();
  await using _ = main;
  Object.assign(main.members.get(3) ?? {}, { answers: {} });
  await run('DC1 Primary');
  expect(main.context.nodeFile.get().journal[0]?.message).toMatch(/"Node 2", "Node 3" did not promise to wait/);
});

type Context = Awaited<ReturnType<typeof aServerInMemory>>['context'];
const changed = ({ nodeFile }: Context, changes: Partial<Membership>) =>
  nodeFile.update((file) => withMembership(file, (now) => ({ ...now, ...changes }) as Membership));

test.each([
  ['it is in no cluster', 'not_main', ({ nodeFile }) => nodeFile.update((file) => ({ ...file, membership: null }))],
  ['it is a secondary', 'not_main', (context) => changed(context, { main_node_id: 2 })],
  ['async is set', 'not_waiting', (context) => changed(context, { settings: defaultClusterSettings })],
  [
    'it writes alone already',
    'not_waiting',
    ({ memory }) => void (memory.synchronous &&= { ...memory.synchronous, nodeIds: [] }),
  ],
  ['its database is away', 'database_not_writable', ({ memory }) => void (memory.synchronous = null)],
] satisfies [string, string, (context: Context) => unknown][])(
  'safety.md#durability: there is nothing to allow: %s',
  async (_, code, change) => {
    const { main } = await aWaitingMain();
    await using _main = main;
    await change(main.context);
    expect(evaluateAllowAsync(main.context)).toMatchObject([{ code }]);
  },
);

test('safety.md#durability: one of two standbys that streams is enough, and one that only catches up is none', async () => {
  const { main } = await aWaitingMain();
  await using _ = main;
  const { context, outside } = main;
  context.memory.synchronous &&= { ...context.memory.synchronous, nodeIds: [2, 3] };
  const streams = (state: string) => {
    context.memory.positions = { ...outside.positions, senders: [senderOfNode(3, { state })] };
    return evaluateAllowAsync(context).map(({ code }) => code);
  };
  expect(streams('catchup')).toEqual([]);
  expect(streams('streaming')).toEqual(['standby_streams']);
});
