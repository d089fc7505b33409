/**
 * Kills the panel of main or of the candidate in each phase of a planned change, and starts it again, while clients write.
 * In the end one server is a writable main, there were never two, and no row is lost (docs/safety.md#grant). All rounds use
 * the same two servers.
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fileForm } from '@proxpanel/cluster/ports/file-form';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { findOverlap } from '@proxpanel/testbed/ha/evaluate';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import type { Writers } from '@proxpanel/testbed/ha/writers';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { readNodeFile } from '../support/panel-status.ts';
import { readOperationFiles } from '../support/promotions.ts';
import { askToSwitch, expectNothingLost, setControl, startClients, waitForOperation } from '../support/switchovers.ts';
import { sharedPair } from '../support/shared-pair.ts';

let pair: Pair;
let writers: Writers;

beforeAll(async () => {
  pair = await sharedPair();
  await setControl(pair, true);
  writers = startClients(pair);
});

afterAll(async () => {
  await writers.stop();
});

const phasesOfMain = [
  'check',
  'shut_gate',
  'shut_database',
  'hand_over',
  'await_grant',
  'await_new_main',
  'follow_new_main',
];
const phasesOfCandidate = [
  'prepare_candidate',
  'reach_end',
  'ask_grant',
  'take_lease',
  'promote_database',
  'record_promotion',
  'announce',
];

const isAt = ({ phases }: Operation, phase: string): boolean =>
  phases.some(({ name, state }) => name === phase && state !== 'pending');

/**
 * Kills the panel as soon as the operation has reached the phase, and starts it again. On a busy machine the kill may come a
 * little later, even after the end of the operation.
 */
async function killAt(server: TestServer, phase: string): Promise<void> {
  const earlier = new Set(readOperationFiles(server).map(({ id }) => id));
  await waitFor(() => readOperationFiles(server), {
    describe: `${phase} on ${server.name}`,
    intervalMs: 1,
    deadlineMs: 45_000,
    until: (operations) => operations.some((operation) => !earlier.has(operation.id) && isAt(operation, phase)),
  });
  await server.bff.kill();
  await forgetReignBefore(server);
  await server.bff.start();
  await server.bff.waitUntilReady();
}

/**
 * Removes the last promotion of the other server from node.json, as if no announcement and no probe had told of it. The row
 * that replication brought into the database must count all the same (docs/safety.md#promotions).
 */
async function forgetReignBefore(server: TestServer): Promise<void> {
  const file = readNodeFile(server);
  const { membership } = file;
  if (membership === null) return;
  const before = membership.promotions.findLast(({ node_id: nodeId }) => nodeId !== membership.node_id);
  const promotions = membership.promotions.filter((each) => each !== before);
  await writeFile(
    join(server.stateDirectory, 'node.json'),
    JSON.stringify(fileForm({ ...file, membership: { ...membership, promotions } })),
  );
}

const kills = [
  ...phasesOfMain.map((phase) => ['main', phase] as const),
  ...phasesOfCandidate.map((phase) => ['secondary', phase] as const),
];
/** One kill before the grant, and one after it. The others run in the long tier. */
const usualPhases = ['shut_database', 'promote_database'];

for (const [side, phase] of kills) {
  const tags = usualPhases.includes(phase) ? [] : 'long';
  test(
    `safety.md#grant: the panel of the ${side} is killed in ${phase}: one main, nothing lost`,
    { tags },
    async () => {
      const before = await waitUntilSettled(pair);
      const beganMs = monotonicMs();
      const killed = killAt(before[side], phase);
      const id = await askToSwitch(pair, before.main);
      await killed;

      const operation = await waitForOperation(pair, before.main, id);
      expect(['completed', 'rolled_back', 'failed']).toContain(operation.state);
      const after = await waitUntilSettled(pair);
      expect(after.main === before.secondary, JSON.stringify(operation)).toBe(operation.state === 'completed');
      await writers.waitForAck(monotonicMs(), { server: after.main.name });
      const acks = writers.acks.filter(({ heardMs }) => heardMs > beganMs);
      expect(findOverlap(acks, beganMs)).toEqual({ seconds: 0, overlapMs: 0, rows: 0 });
      await expectNothingLost(after.main, writers);
    },
  );
}
