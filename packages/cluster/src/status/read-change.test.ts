import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { stepNames, type PlanKind } from '@proxpanel/failover/operations/plans';
import { type ClusterContext, createClusterMemory } from '../loops/cluster-context.ts';
import { membershipOf, peerOf } from '../testing/node-file.ts';
import { testClock } from '../testing/test-clock.ts';
import { currentOperation, readCurrentOperation, readOperation } from './read-change.ts';

const id = randomUUID();
const at = '2026-11-28T09:31:04.000Z';

function partOf(plan: PlanKind, state: Operation['state'], changes: Partial<Operation> = {}): Operation {
  const ended = state === 'running' ? null : at;
  const phase = { state: 'completed', started_at: at, finished_at: at, detail: null } as const;
  return {
    id,
    kind: 'switchover',
    state,
    actor: 'rania',
    reason: 'UPS',
    started_at: at,
    finished_at: ended,
    outcome: null,
    granted: false,
    without_arbiter: false,
    from_node_id: 1,
    to_node_id: 2,
    phases: stepNames(plan).map((name) => ({ ...phase, name })),
    ...changes,
  };
}

/** Server 1 is main, and server 2 the candidate. `own` is what this server has recorded, `told` what the other one says. */
function serverOf(nodeId: 1 | 2, own: readonly Operation[], told: () => Operation | null) {
  const memory = createClusterMemory();
  memory.operation = own[0] ?? null;
  let asked = 0;
  const membership = membershipOf({ node_id: nodeId, main_node_id: 1, peers: [peerOf(1), peerOf(2)] });
  const context = {
    memory,
    clock: testClock({ nowMs: () => Date.parse(at) }),
    ending: new AbortController().signal,
    nodeFile: { get: () => ({ membership }) },
    operationFiles: {
      read: (wanted: string) => Promise.resolve(own.find((operation) => operation.id === wanted) ?? null),
      list: () => Promise.resolve([...own]),
    },
    peers: {
      call: (_name: string, _target: unknown, _body: unknown, { params }: { params: { id: string } }) => {
        asked += 1;
        const operation = told();
        return Promise.resolve({ body: { operation: operation?.id === params.id ? operation : null } });
      },
    },
  } as unknown as ClusterContext;
  return { context, asked: () => asked };
}

test('each server shows the steps of both, and asks no more once the other one has told its end', async () => {
  const [main, candidate] = [partOf('switchover_main', 'completed'), partOf('switchover_candidate', 'completed')];
  for (const [nodeId, own, told] of [
    [1, main, candidate],
    [2, candidate, main],
  ] as const) {
    const { context, asked } = serverOf(nodeId, [own], () => told);
    const shown = await readCurrentOperation(context);
    expect(shown?.change?.steps.every(({ state }) => state === 'completed')).toBe(true);
    expect(shown?.phases).toEqual(own.phases);
    await readCurrentOperation(context);
    expect(asked()).toBe(1);
  }
});

test('the pause in writes is told only with the steps of both servers, so that both tell the same', async () => {
  const [main, candidate] = [partOf('switchover_main', 'completed'), partOf('switchover_candidate', 'completed')];
  const gapOn = async (nodeId: 1 | 2, own: Operation, told: Operation | null) =>
    (await readOperation(serverOf(nodeId, [own], () => told).context, id)).change?.writes_shut_ms;
  expect([await gapOn(1, main, candidate), await gapOn(2, candidate, main)]).toEqual([0, 0]);
  expect([await gapOn(1, main, null), await gapOn(2, candidate, null)]).toEqual([null, null]);
});

test('a candidate that had not begun its part when it was asked is asked again after the end', async () => {
  let candidate: Operation | null = null;
  const { context } = serverOf(1, [partOf('switchover_main', 'running')], () => candidate);
  let nowMs = Date.parse(at) - 500;
  Object.assign(context, { clock: testClock({ nowMs: () => nowMs, bootSeconds: () => nowMs / 1_000 }) });
  await readCurrentOperation(context);
  candidate = partOf('switchover_candidate', 'completed');
  context.memory.operation = partOf('switchover_main', 'completed');
  nowMs += 1_000;
  const shown = await readCurrentOperation(context);
  expect(shown?.change?.steps.filter(({ state }) => state === 'unknown')).toEqual([]);
});

test('an older panel does not know the question: its steps are unknown, and the page shows the rest', async () => {
  const { context } = serverOf(1, [partOf('switchover_main', 'completed')], () => {
    throw new Fault('BAD_REPLY', 'It answers NOT_FOUND.');
  });
  const shown = await readCurrentOperation(context);
  const unknown = shown?.change?.steps.flatMap(({ name, state }) => (state === 'unknown' ? [name] : []));
  expect(unknown).toEqual(['record', 'checkpoint', 'redis', 'announce']);
});

test('the candidate shows the change from its first step, before its own part begins', async () => {
  const checking = partOf('switchover_main', 'running');
  const { context } = serverOf(2, [], () => checking);
  expect(await readCurrentOperation(context)).toBeNull();
  context.memory.handover.preparedId = id;
  expect(await readCurrentOperation(context)).toMatchObject({ id, actor: 'rania', change: { state: 'running' } });
});

test('while its own change runs, a server asks nothing about the change before', async () => {
  const { context, asked } = serverOf(1, [partOf('switchover_main', 'running')], () => null);
  context.memory.handover.preparedId = randomUUID();
  await readCurrentOperation(context);
  expect(asked()).toBe(1);
});

test('once the candidate’s own part has ended, what main said of the same change does not replace it', async () => {
  const { context } = serverOf(2, [partOf('switchover_candidate', 'completed')], () =>
    partOf('switchover_main', 'running'),
  );
  context.memory.handover.preparedId = id;
  const shown = await readCurrentOperation(context);
  expect([shown?.state, shown?.change?.state]).toEqual(['completed', 'running']);
  expect(currentOperation(context)).toBe(context.memory.operation);
});

test('the last change of the same kind tells about how long each step takes', async () => {
  const later = '2026-11-28T09:31:04.420Z';
  const before = partOf('switchover_main', 'completed', { id: randomUUID() });
  const phases = before.phases.map((phase) => ({ ...phase, finished_at: later }));
  const own = [partOf('switchover_main', 'running'), { ...before, phases }];
  const { context } = serverOf(1, own, () => null);
  const shown = await readCurrentOperation(context);
  expect(shown?.change?.steps[0]).toMatchObject({ name: 'check', expected_ms: 420 });
});

test('an operation that only the other server has recorded can be read by its id', async () => {
  const { context } = serverOf(2, [], () => partOf('switchover_main', 'failed'));
  expect(await readOperation(context, id)).toMatchObject({ id, change: { state: 'failed' } });
  await expect(readOperation(context, randomUUID())).rejects.toMatchObject({ code: 'NOT_FOUND' });
});
