/**
 * Tests switchovers with an arbiter: the lease moves to the candidate before `pg_promote`. If the change is
 * rolled back, main gets the lease back before it takes writes.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findOverlap } from '@proxpanel/testbed/ha/evaluate';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { readNodeFile, readStatus } from '../support/panel-status.ts';
import { readOperationFile } from '../support/promotions.ts';
import { askToSwitch, expectNothingLost, setControl, startClients, waitForOperation } from '../support/switchovers.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await makePair({ writers: true });
  const arbiter = await pair.testbed.addArbiter();
  for (const { bff } of [pair.one, pair.other]) await bff.restart(arbiter.environment);
  // Until then main writes by the secondary's promise, and its first lease raises the term.
  await waitFor(() => readNodeFile(pair.one).membership?.lease != null, {
    describe: 'the first lease of main',
    deadlineMs: 60_000,
  });
}, 240_000);

afterAll(() => pair.testbed.dispose());

/** The new main takes the lease, and each taking raises the term by one. */
for (const control of [false, true]) {
  const tags = control ? 'long' : [];
  test(
    `safety.md#grant: the lease moves with a ${control ? 'stop' : 'demotion'}, and nothing is lost`,
    { tags },
    async () => {
      await setControl(pair, control);
      const before = await waitUntilSettled(pair);
      const term = readNodeFile(before.main).membership?.term ?? 0;
      const writers = startClients(pair);
      const beganMs = monotonicMs();
      try {
        await writers.waitForAcks(100);
        const operation = await waitForOperation(pair, before.main, await askToSwitch(pair, before.main));
        expect(operation.state, JSON.stringify(operation)).toBe('completed');
        await writers.waitForAck(monotonicMs(), { server: before.secondary.name });
      } finally {
        await writers.stop();
      }
      const after = await waitUntilSettled(pair);
      expect(after.main).toBe(before.secondary);
      expect(findOverlap(writers.acks, beganMs)).toEqual({ seconds: 0, overlapMs: 0, rows: 0 });
      await expectNothingLost(after.main, writers);
      const { membership } = readNodeFile(after.main);
      expect(membership?.term).toBe(term + 1);
      const { arbiter } = await readStatus(panelOf(pair, after.main));
      expect(arbiter).toMatchObject({ lease_node_id: membership?.node_id, guard_alive: true });
      expect(readNodeFile(after.secondary).membership?.lease).toBeNull();
    },
  );
}

test('safety.md#grant: with an arbiter the lease comes back before a rollback', { tags: 'long' }, async () => {
  const before = await waitUntilSettled(pair);
  const asked = askToSwitch(pair, before.main);
  await waitFor(() => readOperationFile(before.main), {
    describe: 'main to be shut',
    intervalMs: 1,
    deadlineMs: 45_000,
    until: (operation) =>
      operation?.phases.some(({ name, state }) => name === 'shut_database' && state !== 'pending') === true,
  });
  await before.secondary.bff.pause();
  try {
    const operation = await waitForOperation(pair, before.main, await asked);
    expect(operation.state, JSON.stringify(operation)).toBe('rolled_back');
    const { arbiter, writes } = await readStatus(panelOf(pair, before.main));
    expect(arbiter?.lease_node_id).toBe(readNodeFile(before.main).membership?.node_id);
    expect(writes.allowed, writes.sentence).toBe(true);
  } finally {
    before.secondary.bff.resume();
  }
  expect((await waitUntilSettled(pair)).main).toBe(before.main);
});

test(
  'safety.md#grant: a main that was restarted in the middle of it leaves the lease to the one that took over meanwhile',
  { tags: 'long' },
  async () => {
    await setControl(pair, false);
    const before = await waitUntilSettled(pair);
    const panel = panelOf(pair, before.main);
    await panel.expectOk(panel.patch('/api/cluster/settings', { auto_failover: true }));
    await waitFor(() => readNodeFile(before.secondary).membership?.settings.auto_failover, {
      describe: 'the secondary to know the setting',
    });
    const asked = askToSwitch(pair, before.main);
    await waitFor(() => readOperationFile(before.main), {
      describe: 'main to be about to be shut',
      intervalMs: 1,
      deadlineMs: 45_000,
      until: (operation) =>
        operation?.phases.some(({ name, state }) => name === 'shut_database' && state !== 'pending') === true,
    });
    await Promise.all([asked, before.main.bff.kill()]);
    // Main's panel is dead. Either its lease runs out, or the candidate already has main's permission. In both cases the
    // candidate becomes main.
    await waitFor(() => readNodeFile(before.secondary).membership, {
      describe: 'the secondary to be main',
      deadlineMs: 60_000,
      until: (membership) => membership?.main_node_id === membership?.node_id,
    });
    const taken = readNodeFile(before.secondary).membership;
    await before.main.bff.start();
    await before.main.bff.waitUntilReady();
    const after = await waitUntilSettled(pair);
    expect(after.main).toBe(before.secondary);
    expect(readNodeFile(after.main).membership?.lease).toEqual(taken?.lease);
    expect(readNodeFile(after.secondary).membership).toMatchObject({ term: taken?.term, lease: null });
  },
);
