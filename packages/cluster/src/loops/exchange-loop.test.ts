import { Fault } from '@proxpanel/contracts/fault';
import { expect, test, vi } from 'vitest';
import { observeReplication } from '../observing/observe-replication.ts';
import type { Membership } from '../ports/node-file.ts';
import { changeMembership } from '../state/change-membership.ts';
import { recordingLog } from '../testing/node-file.ts';
import { testClock } from '../testing/test-clock.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { memberAnswers } from '../member-api/answer-member.ts';
import { createExchangeTask } from './exchange-loop.ts';
import { createTicker, startServices } from './service.ts';

/** Main after its first round. `tick` returns what the next round does. */
async function aMain(answer: () => object = () => ({ ok: true })) {
  const two = await twoServersInMemory();
  const { context, members } = two.main;
  const done: string[] = [];
  Object.assign(members.get(2)?.answers ?? {}, { noteChange: () => (done.push('notify'), answer()) });
  const ticker = createExchangeTask(context, () => void done.push('exchange'));
  const tick = async (): Promise<string[]> => {
    await ticker.tick(context.ending);
    return done.splice(0);
  };
  await tick();
  return Object.assign(two, { context, tick });
}

const hold = { set_at: '2026-01-01T00:00:00Z', until: '2026-01-01T01:00:00Z', actor: 'karim', reason: 'new disks' };

test.each<[string, (now: Membership) => Partial<Pick<Membership, 'settings' | 'hold' | 'peers' | 'is_active'>>]>([
  ['a setting', ({ settings }) => ({ settings: { ...settings, auto_failover: !settings.auto_failover } })],
  ['a hold', () => ({ hold })],
  ['a new name', ({ peers }) => ({ peers: peers.map((peer) => ({ ...peer, display_name: `${peer.display_name}a` })) })],
  ['a disbanding', () => ({ is_active: false })],
])('%s is told at once, and only once', async (_name, change) => {
  await using two = await aMain();
  await changeMembership(two.context, (now) => ({ ...now, ...change(now) }));
  expect([await two.tick(), await two.tick()]).toEqual([['exchange', 'notify'], []]);
});

test('writes are no change, but a lost WAL sender is', async () => {
  await using two = await aMain();
  const { outside } = two.main;
  outside.positions = { ...outside.positions, currentLsn: 2n ** 40n };
  await observeReplication(two.context);
  expect(await two.tick()).toEqual([]);
  outside.positions = { ...outside.positions, senders: [] };
  await observeReplication(two.context);
  expect(await two.tick()).toEqual(['exchange', 'notify']);
});

test('a notification causes one exchange, and is not echoed', async () => {
  await using two = await aMain();
  await memberAnswers.noteChange(two.context, {} as never);
  expect([await two.tick(), await two.tick()]).toEqual([['exchange'], []]);
});

test('during an operation, only a notification causes an exchange', async () => {
  await using two = await aMain();
  await two.context.lock.run({ sentence: 'a switchover' }, async () => {
    await changeMembership(two.context, (now) => ({ ...now, term: 2 }));
    expect(await two.tick()).toEqual([]);
    await memberAnswers.noteChange(two.context, {} as never);
    expect(await two.tick()).toEqual(['exchange']);
  });
});

test('after a new term, a panel that knows no notifications is asked for 15 s', async () => {
  await using two = await aMain(() => {
    throw new Fault('BAD_REPLY', 'No such route.');
  });
  await changeMembership(two.context, (now) => ({ ...now, term: 2 }));
  expect([await two.tick(), await two.tick()]).toEqual([['exchange', 'notify'], ['exchange']]);
  two.main.outside.bootMs += 15_000;
  expect(await two.tick()).toEqual([]);
});

test('a heartbeat after a failed probe causes a new probe', async () => {
  await using two = await aMain();
  const { probes, heartbeats } = two.context.memory;
  probes.set(2, { lastGoodAtMs: null, lastFailedAtMs: 1_000, lastFailure: 'No answer.', reply: null });
  expect(await two.tick()).toEqual([]);
  heartbeats.set(2, { atWallMs: 2_000, cloning: false });
  expect(await two.tick()).toEqual(['exchange']);
});

test('a loop that is woken during a tick runs once more after it', async () => {
  const log = recordingLog();
  const first = Promise.withResolvers<void>();
  const tick = vi.fn(() => first.promise);
  const loop = createTicker({ clock: testClock(), log }, { name: 'slow', intervalMs: () => 3_600_000, tick });
  const running = startServices([loop], { clock: testClock(), log });
  loop.wake();
  expect(tick).toHaveBeenCalledTimes(1);
  first.resolve();
  await expect.poll(() => tick.mock.calls.length).toBe(2);
  loop.wake();
  await expect.poll(() => tick.mock.calls.length).toBe(3);
  await running.stop();
});
