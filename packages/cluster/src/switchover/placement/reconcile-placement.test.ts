import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { answerPeerStatus } from '../../peers/answer-peer-status.ts';
import { probePeers } from '../../peers/probe-peers.ts';
import { twoServersInMemory, type Server } from '../../testing/two-servers.ts';
import { setHold } from '../../promotion/set-hold.ts';
import { switchOver } from '../switch-over.ts';
import { changePlacement } from './change-placement.ts';
import { reconcilePlacement } from './reconcile-placement.ts';

const prefer = { preferred_node_id: 2, healthy_for_ms: 15_000 };
const stateOf = ({ context }: Server) => context.nodeFile.get().membership;

/** One round takes 10 s. */
async function run({ context, clock }: Server, rounds: number): Promise<void> {
  for (let round = 0; round < rounds; round += 1) {
    await probePeers(context, context.ending);
    await reconcilePlacement(context, () => null);
    await clock.runFor(10_000);
  }
}

test('a return waits for the reboot and then for the healthy time, and acknowledges no failover', async () => {
  const last = { at: '2020-01-01T00:00:00.000Z', term: 1, acknowledged: false };
  await using two = await twoServersInMemory({ membership: { last_failover: last } });
  const { main, second } = two;
  second.context.memory.placement.isRebootPending = true;
  await changePlacement(main.context, prefer, 'ann');
  await run(main, 4);
  expect(main.context.memory.placement.waiting?.sentence).toContain('needs a reboot');
  second.context.memory.placement.isRebootPending = false;
  await run(main, 2);
  expect(main.operations.size).toBe(0);
  await run(main, 1);
  await run(second, 1);
  expect(stateOf(second)).toMatchObject({
    main_node_id: 2,
    last_failover: last,
    placement: { preferred_node_id: 2, return_node_id: null, failure: null },
  });
});

test("a return waits for an admin's pause, but not for the setting or the pause after a failover", async () => {
  await using two = await twoServersInMemory();
  const { main, second } = two;
  const nowMs = main.context.clock.nowMs();
  await main.context.nodeFile.update((file) => ({
    ...file,
    membership: file.membership && {
      ...file.membership,
      settings: { ...file.membership.settings, auto_failover: false },
      last_failover: { at: new Date(nowMs).toISOString(), term: 1, acknowledged: false },
    },
  }));
  await setHold(main.context, { until: new Date(nowMs + 60_000).toISOString(), reason: 'work' }, 'ann');
  await changePlacement(main.context, prefer, 'ann');
  await run(main, 4);
  expect(main.context.memory.placement.waiting?.sentence).toContain('Automatic failover is paused.');
  expect(main.operations.size).toBe(0);
  await run(main, 6);
  expect(stateOf(second)?.main_node_id).toBe(2);
});

test('a failed return is reported, and a restart does not repeat it', async () => {
  const writeStandbySignal = () => {
    throw new Fault('HOST_FAULT', 'The disk is full.');
  };
  await using two = await twoServersInMemory({ main: { writeStandbySignal } });
  const { main } = two;
  await changePlacement(main.context, prefer, 'ann');
  await run(main, 5);
  expect(stateOf(main)?.placement?.failure?.sentence).toMatch(/failed\..*The disk is full/);
  await two.restart(main);
  await run(main, 5);
  expect(main.operations.size).toBe(1);
});

test.each<[string, (main: Server) => Promise<unknown>]>([
  ['cancels it', ({ context }) => changePlacement(context, { scheduled: null }, 'ann')],
  [
    'sets a hold',
    ({ context }) =>
      setHold(context, { until: new Date(context.clock.nowMs() + 60_000).toISOString(), reason: 'work' }, 'ann'),
  ],
])('a scheduled switchover does not begin if an admin %s during its checks', async (_, act) => {
  await using two = await twoServersInMemory();
  const { main } = two;
  const at = new Date(main.context.clock.nowMs() + 5_000).toISOString();
  await changePlacement(main.context, { scheduled: { at, node_id: 2 } }, 'ann');
  const answers = main.members.get(2)?.answers ?? {};
  const { prepare } = answers;
  answers['prepare'] = async (body: never) => {
    await act(main);
    return prepare?.(body);
  };
  await main.clock.runFor(10_000);
  await expect(run(main, 1)).rejects.toMatchObject({ code: 'BUSY' });
  expect(main.operations.size).toBe(0);
  expect(stateOf(main)?.placement).toMatchObject({ attempt: null, failure: null });
});

test("an admin's switchover cancels the scheduled one, and is not undone", async () => {
  await using two = await twoServersInMemory();
  const { main, second } = two;
  const scheduled = { at: '2999-01-01T00:00:00Z', node_id: 2 };
  await changePlacement(main.context, { preferred_node_id: 1, scheduled }, 'ann');
  await switchOver(main.context, { mode: 'switchover' }, 'ann');
  await main.clock.runFor(10_000);
  await run(second, 1);
  expect(stateOf(second)?.placement).toMatchObject({ preferred_node_id: 1, return_node_id: null, scheduled: null });
  expect(two.copied.events.at(-1)?.message).toContain('is cancelled');
});

test.each([
  [{ preferred_node_id: 9 }, 'no node 9'],
  [{ window: { from: '02:00', to: '02:00', time_zone: 'UTC' } }, 'must not end'],
  [{ window: { from: '02:00', to: '03:00', time_zone: 'Mars' } }, 'no time zone'],
  [{ scheduled: { at: '1960-01-01T00:00:00Z', node_id: 2 } }, 'has passed'],
  [{ scheduled: { at: '2999-01-01T00:00:00Z', node_id: 1 } }, 'main already'],
  [{ preferred_node_id: 2, auto_promote: { node_id: 2, allowed: false } }, 'needs automatic promotion'],
])('%j is refused', async (patch, why) => {
  await using two = await twoServersInMemory();
  await expect(changePlacement(two.main.context, patch, 'ann')).rejects.toThrow(why);
  expect(stateOf(two.main)?.placement).toBeUndefined();
});

test('an older member cannot be excluded from automatic promotion', async () => {
  await using two = await twoServersInMemory();
  const peerStatus = () => ({ ...answerPeerStatus(two.second.context), placement: undefined });
  Object.assign(two.main.members.get(2)?.answers ?? {}, { peerStatus });
  const patch = { auto_promote: { node_id: 2, allowed: false } };
  await expect(changePlacement(two.main.context, patch, 'ann')).rejects.toThrow('would ignore this');
});

test.each([
  ['this cluster', {}, 1],
  ['an earlier cluster', { started_at: '1960-01-01T00:00:00.000Z', finished_at: '1960-01-01T00:00:01.000Z' }, null],
])('after unattended updates in %s (%j), the role returns to %s', async (_, times, expected) => {
  await using two = await twoServersInMemory();
  const { main, second } = two;
  const { id } = await switchOver(main.context, { mode: 'switchover', reason: "Debian's unattended updates" }, 'root');
  await main.clock.runFor(10_000);
  Object.assign(second.operations.get(id) ?? {}, times);
  await run(second, 1);
  expect(stateOf(second)?.placement?.return_node_id ?? null).toBe(expected);
});
