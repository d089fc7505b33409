/**
 * Tests planned changes in which main's permission to promote (the grant) comes late or is lost. The candidate may then
 * answer that it did not use the grant (docs/safety.md#grant).
 */
import { beforeAll, expect, test } from 'vitest';
import { findOverlap } from '@proxpanel/testbed/ha/evaluate';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { readNodeFile } from '../support/panel-status.ts';
import { askToSwitch, expectNothingLost, setControl, startClients, waitForOperation } from '../support/switchovers.ts';
import { sharedPair } from '../support/shared-pair.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await sharedPair();
  await setControl(pair, true);
});

/** Pauses main's panel as soon as the grant is on its disk. The candidate may have got the reply already, or not. */
async function holdAtGrant(main: TestServer): Promise<void> {
  await waitFor(() => readNodeFile(main).membership?.handover?.state, {
    describe: 'the grant in node.json',
    intervalMs: 1,
    deadlineMs: 45_000,
    until: (state) => state === 'granted',
  });
  await main.bff.pause();
}

/**
 * Asks for a planned change, and pauses main's panel at the grant until `until` resolves. Returns how the operation ended on
 * main.
 */
async function switchWithHang(until: (candidate: TestServer) => Promise<unknown>): Promise<string> {
  const before = await waitUntilSettled(pair);
  const writers = startClients(pair);
  const beganMs = monotonicMs();
  try {
    await writers.waitForAcks(50);
    const held = holdAtGrant(before.main);
    const id = await askToSwitch(pair, before.main);
    await held;
    try {
      await until(before.secondary);
    } finally {
      before.main.bff.resume();
    }
    const operation = await waitForOperation(pair, before.main, id);
    const after = await waitUntilSettled(pair);
    expect(after.main === before.secondary, JSON.stringify(operation)).toBe(operation.state === 'completed');
    await writers.waitForAck(monotonicMs(), { server: after.main.name });
    expect(findOverlap(writers.acks, beganMs)).toEqual({ seconds: 0, overlapMs: 0, rows: 0 });
    await expectNothingLost(after.main, writers);
    return operation.state;
  } finally {
    await writers.stop();
  }
}

test('safety.md#grant: a reply that is lost is asked for again, or given back; never two mains', async () => {
  const state = await switchWithHang((candidate) =>
    waitFor(() => readNodeFile(candidate).membership, {
      describe: 'the candidate to have asked',
      intervalMs: 20,
      until: (membership) =>
        membership?.handover?.side === 'candidate' || membership?.main_node_id === membership?.node_id,
    }),
  );
  expect(['completed', 'rolled_back']).toContain(state);
});

test(
  'safety.md#grant: main that hangs beyond the grant goes back only on a signed "discarded", or follows the new main',
  { tags: 'long' },
  async () => {
    const state = await switchWithHang((candidate) =>
      waitFor(() => readNodeFile(candidate).membership, {
        describe: 'the candidate to be main, or to have given it up',
        deadlineMs: 60_000,
        until: (membership) =>
          membership?.handover?.state === 'discarded' || membership?.main_node_id === membership?.node_id,
      }),
    );
    expect(['completed', 'rolled_back']).toContain(state);
  },
);
