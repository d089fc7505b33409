/** Going back to a diverged old main, with a kill at each step (docs/safety.md#going-back). */
import { describe, expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import { stepNames } from '@proxpanel/failover/operations/plans';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import type { MissingRows } from '@proxpanel/cluster/ports/lost-row-ports';
import { endHold } from '@proxpanel/cluster/promotion/set-hold';
import { evaluateRejoin, rejoinNode } from '@proxpanel/cluster/replication/rejoin-node';
import { readVerdict } from '@proxpanel/cluster/status/status-verdict';
import { checkGoBack } from '@proxpanel/cluster/switchover/go-back/check-go-back';
import { checkWriters } from './invariants.ts';
import { checkRowsAreKept } from './panel/lost-rows-ports.ts';
import { takesWrites } from './postgres/traffic.ts';
import type { PlannedFault } from './schedule/fault.ts';
import { at, trap } from './schedule/scenario.ts';
import { GO_BACK_MS, oldMainReturns } from './schedule/scenarios-of-going-back.ts';
import { runFaults } from './simulate.ts';
import { membershipOf, nodeIdOf } from './world/read-membership.ts';
import type { Server, World } from './world/world.ts';
import { configOf } from './write-transcript.ts';

const isPaused = (server: Server): boolean => isInForce(membershipOf(server)?.hold ?? null, server.machine.wallMs());

const writersOf = ({ servers }: World): string[] => servers.filter(takesWrites).map(({ name }) => name);

function operationsOf({ disk }: Server): Operation[] {
  return [...disk.operations.values()].map((text) => JSON.parse(text) as Operation).filter((each) => each.goes_back);
}

/** Runs until the admin chooses. Server 1 is the old main, and server 2 the present one. */
async function diverge(hasArbiter: boolean, more: readonly PlannedFault[] = [], nodes: 2 | 3 = 2) {
  const settings = { auto_failover: hasArbiter, auto_rejoin: 'off' } as const;
  const config = { ...configOf({ nodes, hasArbiter, settings }), canStart: true, isNew: false };
  const faults = [...oldMainReturns(nodes), ...more];
  const world = await runFaults(1, { config, faults, peaceMs: GO_BACK_MS }, () => undefined);
  const [old, main] = world.servers as [Server, Server];
  return { world, old, main };
}

async function goBack(hasArbiter: boolean, more: readonly PlannedFault[], nodes: 2 | 3 = 2) {
  return press(await diverge(hasArbiter, more, nodes));
}

/** No admin helps after the click. */
async function press({ world, old, main }: Awaited<ReturnType<typeof diverge>>) {
  world.strike({ kind: 'pressed', button: 'go_back' });
  const hasEnded = (): boolean =>
    operationsOf(main).length > 0 &&
    [old, main].every((server) => server.panel !== null && operationsOf(server).every((o) => o.state !== 'running')) &&
    world.servers.some((server) => server.panel?.context.roles.view().writesAllowed === true && takesWrites(server));
  while (!hasEnded() && world.time.nowMs < GO_BACK_MS + 120_000) await goOn(world, 1_000);
  await goOn(world, 4_000);
  expect(world.violation).toBeNull();
  return { world, old, main };
}

function goOn(world: World, forMs: number): Promise<void> {
  return world.time.runUntil(world.time.nowMs + forMs, () => {
    checkWriters(world);
    return false;
  });
}

/** One server writes. The other one has diverged, and both keep its rows, and only these, as lost. */
function expectOneSide(world: World, stays: Server, yields: Server): void {
  expect(writersOf(world)).toEqual([stays.name]);
  expect(membershipOf(yields)?.divergence).not.toBeNull();
  checkRowsAreKept(world, yields);
  expect(world.violation).toBeNull();
  for (const { disk } of [stays, yields]) {
    expect(new Set(disk.lostRowLists.map(({ node_id: id }) => id))).toEqual(new Set([nodeIdOf(yields)]));
  }
}

describe.each([
  ['without an arbiter', false],
  ['with an arbiter', true],
])('%s', (_, hasArbiter) => {
  test('the end is the mirror image, under a new term and a pause', async () => {
    const { world, old, main } = await goBack(hasArbiter, []);
    expectOneSide(world, old, main);
    const [operation] = operationsOf(main);
    expect(operation?.phases.filter(({ state }) => state !== 'completed')).toEqual([]);
    for (const { disk } of [old, main]) expect(disk.lostRowLists.map(({ id }) => id)).toEqual([operation?.id]);
    const [former, present] = [membershipOf(main), membershipOf(old)];
    expect(present?.term).toBeGreaterThan(former?.promotions.at(-1)?.term ?? Infinity);
    expect([former?.fence?.kind, present?.fence, present?.divergence]).toEqual(['superseded', null, null]);
    expect([old, main].map(isPaused)).toEqual([true, true]);
  });

  test('a third server is paused, and compared again', async () => {
    const { world, old } = await goBack(hasArbiter, [], 3);
    const third = world.servers[2] as Server;
    expect(membershipOf(third)).toMatchObject({ main_node_id: nodeIdOf(old), divergence: { main_node_id: 1 } });
    expect([isPaused(third), third.postgres.receiver]).toEqual([true, null]);
  });

  const steps = [
    ...stepNames('go_back_main').map((step) => ({ node: 2, step })),
    ...stepNames('go_back_candidate').map((step) => ({ node: 1, step })),
  ];
  describe.each(['panel_killed', 'power_cut'] as const)('%s', (kill) => {
    test.each(steps)('on server $node in $step: one side stays, and the rows of the other are kept', async (hit) => {
      const { world, old, main } = await goBack(hasArbiter, [trap(GO_BACK_MS - 1, hit.node, hit.step, kill, 3_000)]);
      expect(world.servers.map((server) => server.trap)).toEqual([null, null]);
      const hasGoneBack = operationsOf(main)[0]?.state === 'completed';
      if (hasGoneBack) expectOneSide(world, old, main);
      else expectOneSide(world, main, old);
      expect([old, main].map(isPaused)).toEqual([hasGoneBack, hasGoneBack]);
    });
  });

  test('main reopens if the old main dies for good while main is shut', async () => {
    const { world, main } = await goBack(hasArbiter, [trap(GO_BACK_MS - 1, 1, 'reach_end', 'power_cut', 3_600_000)]);
    expect([writersOf(world), operationsOf(main)[0]?.state]).toEqual([[main.name], 'rolled_back']);
  });
});

function contextOf({ panel }: Server): ClusterContext {
  if (panel === null) throw new Error('The panel does not run.');
  return panel.context;
}

/** Lets the world go on while a panel works. */
async function within<Result>(world: World, work: Promise<Result>): Promise<Result> {
  await goOn(world, 5_000);
  return work;
}

describe('main refuses, with the reason', () => {
  const reasonsOf = async (world: World, main: Server): Promise<string[]> => {
    const reasons = await within(world, checkGoBack(contextOf(main), main.disk.lostRowLists[0]?.id ?? '', 'admin'));
    return reasons.map(({ code }) => code);
  };

  test.each([
    ['member_silent', { kind: 'panel_killed', node: 1, forMs: 60_000 }],
    ['member_silent', { kind: 'power_cut', node: 3, forMs: 60_000 }],
    ['versions_differ', { kind: 'updated', node: 3, version: '1.0.0~1' }],
    ['members_changed', { kind: 'removed', node: 3 }],
    ['rows_added', { kind: 'pressed', button: 'add_rows' }],
  ] as const)('%s after %j', async (code, fault) => {
    const { world, main } = await diverge(false, [], 3);
    expect(await reasonsOf(world, main)).toEqual([]);
    world.strike(fault);
    await goOn(world, 12_000);
    expect(await reasonsOf(world, main)).toEqual([code]);
  });

  test('rejoin_begun, also while its script waits for the admin', async () => {
    const { world, old, main } = await diverge(false);
    await within(world, rejoinNode(contextOf(old), { without_list: false }));
    expect(await reasonsOf(world, main)).toEqual(['rejoin_begun']);
  });
});

/** Makes a step slow. No real time passes. */
function inSimulatedTime({ time }: World, takesMs: number): Promise<void> {
  return new Promise((resolve) => void time.after(takesMs, resolve));
}

/** Calls `change` when main reads its rows: 1 is the trial, and 2 the last list. */
function atList(main: Server, number: 1 | 2, change: () => Promise<Partial<MissingRows>>): void {
  const { lostRows } = contextOf(main);
  const read = lostRows.read.bind(lostRows);
  let count = 0;
  lostRows.read = async (options) => {
    count += 1;
    const more = count === number ? await change() : {};
    const found = await read(options);
    return { ...found, missing: { ...found.missing, ...more } };
  };
}

test.each([
  [1, { structure: 1 }, 'failed', 'pending'],
  [1, { vanished: 1 }, 'completed', 'completed'],
  [2, { vanished: 1 }, 'rolled_back', 'completed'],
] as const)('list %i with the gap %j: the operation has %s', async (number, gap, state, shut) => {
  const sides = await diverge(false);
  atList(sides.main, number, () => Promise.resolve(gap));
  const { world, old, main } = await press(sides);
  const [operation] = operationsOf(main);
  expect([operation?.state, operation?.phases.find(({ name }) => name === 'shut_gate')?.state]).toEqual([state, shut]);
  if (state === 'completed') return;
  expect(operation?.outcome).toContain('not complete');
  expectOneSide(world, main, old);
  expect([isPaused(main), isPaused(old), evaluateRejoin(contextOf(old))]).toEqual([false, false, []]);
});

test('no rejoin begins from the trial on', async () => {
  const sides = await diverge(false);
  let refusal: unknown = null;
  atList(sides.main, 1, async () => {
    refusal = await rejoinNode(contextOf(sides.old), { without_list: true }).catch((error: unknown) => error);
    return {};
  });
  const { world, old, main } = await press(sides);
  expect(refusal).toMatchObject({ code: 'BLOCKED', message: expect.stringContaining('main again') as string });
  expectOneSide(world, old, main);
});

test("the old main may rejoin again although main's message of the failure was lost", async () => {
  const sides = await diverge(false);
  atList(sides.main, 1, () => {
    sides.world.strike({ kind: 'cut', from: 1, to: 2, oneWay: false, forMs: 40_000 });
    return Promise.resolve({});
  });
  const { world, old, main } = await press(sides);
  expect([operationsOf(main)[0]?.state, evaluateRejoin(contextOf(old))[0]?.code]).toEqual(['failed', 'going_back']);
  await goOn(world, 20_000);
  expect(evaluateRejoin(contextOf(old))).toEqual([]);
});

test('main reopens if the old main dies after main has listed for minutes', async () => {
  const sides = await diverge(false);
  atList(sides.main, 2, async () => {
    await inSimulatedTime(sides.world, 70_000);
    sides.world.strike({ kind: 'power_cut', node: 1, forMs: 3_600_000 });
    return {};
  });
  const { world, main } = await press(sides);
  expect([writersOf(world), operationsOf(main)[0]?.state]).toEqual([[main.name], 'rolled_back']);
});

test.each([1, 2] as const)('during list %i, both servers say that main is changing', async (number) => {
  const sides = await diverge(false);
  let codes: string[] = [];
  atList(sides.main, number, async () => {
    await inSimulatedTime(sides.world, 7_000);
    codes = [sides.old, sides.main].map((server) => readVerdict(contextOf(server)).code);
    return {};
  });
  await press(sides);
  expect(codes).toEqual(['switching', 'switching']);
});

test('main gives no grant after somebody has resumed automatic failover', async () => {
  const sides = await diverge(false);
  atList(sides.main, 2, () => endHold(contextOf(sides.main), 'admin').then(() => ({})));
  const { world, old, main } = await press(sides);
  expect(operationsOf(main)[0]?.outcome).toContain('resumed meanwhile');
  expectOneSide(world, main, old);
});

test("an admin's short pause is extended, and a failure does not end it", async () => {
  const sides = await diverge(false, [at(GO_BACK_MS - 1_000, { kind: 'hold', node: 2, forMs: 2_000 })]);
  atList(sides.main, 2, () => Promise.resolve({ vanished: 1 }));
  const { old, main } = await press(sides);
  expect([isPaused(old), isPaused(main), membershipOf(main)?.hold?.reason]).toEqual([true, true, 'a trial']);
});
