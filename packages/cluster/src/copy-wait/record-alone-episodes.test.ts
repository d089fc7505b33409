import type { ClusterEvent, ListEventsQuery } from '@proxpanel/contracts/cluster/events';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { membershipOf, peerOf, recordingLog } from '../testing/node-file.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';
import { changeState } from './catch-up.ts';
import { createCopyWaitMemory, type CopyWaitContext, type CopyWaits } from './context.ts';
import { CALM_MS, recordAloneEpisodes } from './record-alone-episodes.ts';

/** A main whose wall clock starts at 0. Its node.json cannot be written, so no event can go there. */
function aMain() {
  const stored: ClusterEvent[] = [];
  const membership = membershipOf({ node_id: 1, peers: [peerOf(1), peerOf(2)] });
  const world = { nowMs: 0, isFailing: false };
  let memory = createCopyWaitMemory();
  const ports = {
    clock: testClock({ nowMs: () => world.nowMs, steadyMs: () => world.nowMs + 7 }),
    random: testRandom,
    log: recordingLog(),
    nodeFile: { get: () => ({ membership }) },
    database: { view: () => ({ state: 'writable' }) },
    roles: { view: () => ({ writesAllowed: true }) },
    rows: {
      listEvents: ({ type }: ListEventsQuery) =>
        Promise.resolve({ events: stored.filter((event) => event.type === type).toReversed() }),
      appendEvents: (events: readonly ClusterEvent[]) =>
        world.isFailing ? Promise.reject(new Fault('DISK_FULL', 'Full.')) : Promise.resolve(stored.push(...events)),
    },
  };
  const tick = (afterMs = 0): Promise<void> => {
    world.nowMs += afterMs;
    return recordAloneEpisodes({ ...ports, memory } as unknown as CopyWaitContext);
  };
  const become = (state: CopyWaits['state'], afterMs = 1_000): void => {
    world.nowMs += afterMs;
    changeState(memory.copyWaits, state, ports.clock.steadyMs());
  };
  return {
    world,
    stored,
    tick,
    become,
    change: (changes: Partial<Membership>): void => void Object.assign(membership, changes),
    restart: (): void => void (memory = createCopyWaitMemory()),
    history: (): [string, number][] => stored.map(({ type, at }) => [type, Date.parse(at)]),
  };
}

test('records an episode between two ticks with its true times', async () => {
  const main = aMain();
  main.become('alone', 100);
  main.become('unproved', 100);
  main.become('safe', 400);
  await main.tick(400);
  await main.tick(1_000);
  expect(main.history()).toEqual([
    ['main_went_on_alone', 100],
    ['main_no_longer_alone', 600],
  ]);
  expect(main.stored[1]?.details).toMatchObject({ count: 1, duration_ms: 500 });
});

test('records the start at once, and no end before the state is safe', async () => {
  const main = aMain();
  main.become('alone');
  await main.tick();
  main.become('unproved');
  await main.tick(2 * CALM_MS);
  expect(main.history()).toEqual([['main_went_on_alone', 1_000]]);
});

test('a flapping link gives four events, and the last one says how often it flapped', async () => {
  const main = aMain();
  for (let round = 0; round < 50; round += 1) {
    main.become('alone', 50_000);
    await main.tick();
    main.become('safe', 10_000);
    await main.tick();
  }
  await main.tick(CALM_MS - 1);
  expect(main.stored).toHaveLength(3);
  await main.tick(1);
  expect(main.history().slice(2)).toEqual([
    ['main_went_on_alone', 110_000],
    ['main_no_longer_alone', 3_000_000],
  ]);
  expect(main.stored[3]?.message).toContain('It happened 49 times in 48 min');
  main.become('alone');
  main.become('safe');
  await main.tick();
  expect(main.stored).toHaveLength(6);
});

test.each([false, true])('ends an episode once after a restart (alone again: %s)', async (isAloneAgain) => {
  const main = aMain();
  main.become('alone');
  await main.tick();
  main.restart();
  if (isAloneAgain) main.become('alone', 0);
  await main.tick();
  main.become('safe');
  await main.tick();
  main.restart();
  main.become('safe');
  await main.tick();
  expect(main.history()).toEqual([
    ['main_went_on_alone', 1_000],
    ['main_no_longer_alone', 2_000],
  ]);
  expect(main.stored[1]?.message).toContain('before a restart or a role change');
});

test('the next main ends an episode, also if its clock is behind', async () => {
  const main = aMain();
  main.become('alone', 60_000);
  await main.tick();
  main.change({ main_node_id: 2, term: 2 });
  main.become('safe');
  await main.tick();
  expect(main.stored).toHaveLength(1);
  main.world.nowMs = 0;
  main.change({ main_node_id: 1, term: 3 });
  main.become('safe');
  await main.tick();
  expect(main.history().at(-1)).toEqual(['main_no_longer_alone', 60_001]);
});

test.each<[Partial<Membership>, string]>([
  [{ settings: { ...defaultClusterSettings, durability: 'sync' } }, 'durability is sync now'],
  [{ peers: [peerOf(1)] }, 'no secondary to wait for'],
])('ends an episode when replies no longer wait: %#', async (changes, words) => {
  const main = aMain();
  main.become('alone');
  await main.tick();
  main.change(changes);
  await main.tick(1_000);
  expect(main.stored[1]?.message).toContain(words);
});

test('keeps the events until the database takes them', async () => {
  const main = aMain();
  main.world.isFailing = true;
  main.become('alone');
  await main.tick();
  main.become('safe');
  await main.tick();
  main.world.isFailing = false;
  await main.tick(5_000);
  expect(main.history()).toEqual([
    ['main_went_on_alone', 1_000],
    ['main_no_longer_alone', 2_000],
  ]);
});
