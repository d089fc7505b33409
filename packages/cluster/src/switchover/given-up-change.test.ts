/**
 * Tests switchovers in which something fails. Either main takes writes again, or the candidate does, never both
 * (docs/safety.md#grant).
 */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { lastOperation, LAST_LSN, twoServersInMemory } from '../testing/two-servers.ts';
import { switchOver } from './switch-over.ts';

type Pair = Awaited<ReturnType<typeof twoServersInMemory>>;

/** Begins a planned change, lets `interfere` disturb it after `afterMs`, and waits until it has ended. */
async function change(two: Pair, afterMs = 0, interfere: () => unknown = () => undefined) {
  const { main } = two;
  const { id } = await switchOver(main.context, { mode: 'switchover' }, 'rania');
  await main.clock.runFor(afterMs);
  await interfere();
  await main.clock.runFor(60_000);
  expect(two.everBothWrote).toBe(false);
  return id;
}

const lastEventOf = ({ copied }: Pair) => copied.events.at(-1);
const writesOf = ({ main, second }: Pair) =>
  [main, second].map(
    ({ context, outside }) => outside.database.state === 'writable' && context.roles.view().writesAllowed,
  );

test('a candidate that is not ready any more shuts nothing', async () => {
  await using two = await twoServersInMemory();
  const { main, second } = two;
  const id = await change(two, 0, () => (second.outside.positions = { ...second.outside.positions, receiver: null }));
  expect(
    lastOperation(main)
      ?.phases.map(({ state }) => state)
      .slice(0, 2),
  ).toEqual(['failed', 'pending']);
  expect(main.calls).not.toContain('stop');
  expect(writesOf(two)).toEqual([true, false]);
  const details = { operation_id: id, step: 'check' };
  expect(lastEventOf(two)).toMatchObject({ type: 'switchover_failed', actor: 'rania', severity: 'warning', details });
  expect(lastEventOf(two)?.details).not.toHaveProperty('without_writes_ms');
});

test('a main whose PostgreSQL does not stop takes writes again, and the candidate may delay its replay again', async () => {
  await using two = await twoServersInMemory();
  const { main, second } = two;
  const stop = () => Promise.reject(new Fault('HOST_FAULT', 'It does not stop.'));
  Object.assign(main.context.postgresControl, { stop });
  const id = await change(two);
  expect(writesOf(two)).toEqual([true, false]);
  // PostgreSQL was never shut, so nothing is promoted. But its next start must be read-only again.
  expect(main.calls).not.toContain('replication.promote');
  expect(main.calls.filter((name) => name === 'replication.writeStandbySignal')).toHaveLength(2);
  const undone = second.calls.filter((name) => name.startsWith('replication')).slice(-2);
  expect(undone).toEqual(['replication.restoreDelays', 'replication.setStandbySource']);
  expect(lastEventOf(two)).toMatchObject({
    details: { operation_id: id, step: 'shut_database', without_writes_ms: 70 },
  });
});

test('safety.md#end-of-wal: a candidate without main’s last record gives up, and main takes writes again', async () => {
  await using two = await twoServersInMemory();
  const { main, second, said } = two;
  // The checkpoint of main's stop begins here: the candidate has all WAL before it.
  const id = await change(two, 165, () => {
    second.outside.positions = { ...second.outside.positions, replayLsn: LAST_LSN };
    // So the test need not look at it two thousand times.
    second.takesMs['replication.positions'] = 1_000;
  });
  const reason = "Not all of main's WAL was replayed in time.";
  expect(lastOperation(second)?.phases[1]).toMatchObject({ name: 'reach_end', state: 'failed', detail: reason });
  expect(said.map(({ name }) => name)).not.toContain('grant');
  expect(said.find(({ name }) => name === 'discard')?.body).toEqual({ operation_id: id, reason });
  expect(lastOperation(main)).toMatchObject({ state: 'rolled_back', outcome: expect.stringContaining(reason) });
  expect(writesOf(two)).toEqual([true, false]);
  expect(main.calls.slice(main.calls.indexOf('endStop'))).toEqual(
    expect.arrayContaining(['start', 'replication.promote']),
  );
  expect(two.copied.events.filter(({ type }) => type === 'switchover_completed')).toEqual([]);
});

test.each([false, true])(
  'safety.md#grant: a promotion that takes too long makes nobody main but the old one (arbiter: %s)',
  async (hasArbiter) => {
    await using two = await twoServersInMemory();
    const { main, second } = two;
    if (hasArbiter) {
      main.outside.arbiter = arbiterWith({});
      const lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: main.outside.bootMs, lost: false };
      main.context.memory.lease = lease;
    }
    second.takesMs['replication.promote'] = 11_000;
    const id = await change(two);
    expect(writesOf(two)).toEqual([true, false]);
    expect(second.outside.database.state).toBe('recovery');
    // The candidate has used term 2.
    expect(main.context.nodeFile.get().membership?.term).toBe(hasArbiter ? 3 : 2);
    expect(main.outside.arbiter?.main?.nodeId).toBe(hasArbiter ? 1 : undefined);
    expect(second.context.nodeFile.get().membership?.fence?.kind).toBe('superseded');
    expect(second.context.nodeFile.get().journal).toMatchObject([
      { type: 'switchover_failed', severity: 'warning', details: { operation_id: id, step: 'promote_database' } },
    ]);
    expect(lastEventOf(two)).toMatchObject({ details: { operation_id: id, step: 'await_new_main' } });
  },
);

test('safety.md#grant: a main that hears nothing after the grant takes no writes, and follows as soon as it hears', async () => {
  await using two = await twoServersInMemory();
  const { main, second } = two;
  const members = [main.members.get(2), second.members.get(1)];
  await change(two, 245, async () => {
    for (const member of members) Object.assign(member ?? {}, { askMs: Infinity });
    await main.clock.runFor(30_000);
    expect(writesOf(two)).toEqual([false, true]);
    expect(main.outside.database.state).toBe('down');
    for (const member of members) Object.assign(member ?? {}, { askMs: 10 });
  });
  expect(lastOperation(main)).toMatchObject({ state: 'completed' });
  expect(main.outside.positions.receiver?.status).toBe('streaming');
});
