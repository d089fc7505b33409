/** Going back to a diverged old main, with a kill at each step (docs/safety.md#going-back). */
import { describe, expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import { stepNames } from '@proxpanel/failover/operations/plans';
import { checkWriters } from './invariants.ts';
import { checkRowsAreKept } from './panel/lost-rows-ports.ts';
import { takesWrites } from './postgres/traffic.ts';
import type { PlannedFault } from './schedule/fault.ts';
import { at, trap } from './schedule/plot.ts';
import { GO_BACK_MS, oldMainReturns } from './schedule/plots-of-going-back.ts';
import { runFaults } from './simulate.ts';
import { membershipOf, nodeIdOf } from './world/read-membership.ts';
import type { Server, World } from './world/world.ts';
import { configOf } from './write-transcript.ts';

const isPaused = (server: Server): boolean => isInForce(membershipOf(server)?.hold ?? null, server.machine.wallMs());

const writersOf = ({ servers }: World): string[] => servers.filter(takesWrites).map(({ name }) => name);

function operationsOf({ disk }: Server): Operation[] {
  return [...disk.operations.values()].map((text) => JSON.parse(text) as Operation).filter((each) => each.goes_back);
}

/** Server 1 is the old main, and server 2 the present one. No admin helps after the click. */
async function goBack(hasArbiter: boolean, more: readonly PlannedFault[], nodes: 2 | 3 = 2) {
  const settings = { auto_failover: hasArbiter, auto_rejoin: 'off' } as const;
  const config = { ...configOf({ nodes, hasArbiter, settings }), canStart: true, isNew: false };
  const faults = [...oldMainReturns(nodes), at(GO_BACK_MS, { kind: 'pressed', button: 'go_back' }), ...more];
  const world = await runFaults(1, { config, faults, peaceMs: GO_BACK_MS }, () => undefined);
  const [old, main] = world.servers as [Server, Server];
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
