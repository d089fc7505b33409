/**
 * Tests the order in which the panel performs a decision: what it must not forget is on the disk before it touches the
 * database.
 */
import { expect, test } from 'vitest';
import type { Action, Decision } from '@proxpanel/failover/decision/decision';
import { emptyMemory } from '@proxpanel/failover/decision/observation';
import { inTurn } from '@proxpanel/contracts/messages/say';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import type { Membership } from '../ports/node-file.ts';
import { fenceFaultOf } from '../peers/fence-database.ts';
import { performDecision, waitForStartedActions } from './perform-decision.ts';
import type { NodeFilePort } from '../ports/ports.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';

/** Creates server 2 and lets it fence its database. `seen` gets the membership that node.json had at that moment. */
async function aServer(
  changes: Partial<Membership>,
  file?: (real: NodeFilePort) => NodeFilePort,
  database: { state: string; fault?: Error; mayWrite?: boolean } = { state: 'recovery' },
) {
  const peers = [peerOf(1), peerOf(2)];
  const temporary = await temporaryNodeFile(membershipOf({ node_id: 2, peers, ...changes }));
  const nodeFile = file?.(temporary.file) ?? temporary.file;
  const seen: (Membership | null)[] = [];
  const context = {
    log: recordingLog(),
    clock: testClock({ nowMs: () => 1_000 }),
    random: testRandom,
    memory: createClusterMemory(),
    nodeFile,
    database: { look: () => Promise.resolve(), view: () => database },
    roles: { shutGate: () => undefined, view: () => ({ writesAllowed: database.mayWrite === true }) },
    replication: {
      fence: () => {
        seen.push(nodeFile.get().membership);
        return database.fault === undefined ? Promise.resolve() : Promise.reject(database.fault);
      },
    },
  } as unknown as ClusterContext;
  const why = { sentence: 'Writes are shut.' };
  const action: Action = { kind: 'fence', cause: 'lease', why };
  const decision: Decision = {
    actions: [action],
    memory: emptyMemory,
    rules: [59],
    blockers: [],
    countdownMs: null,
    deadlineMs: null,
    ...why,
  };
  performDecision(context, decision);
  await waitForStartedActions(context);
  return { seen, context, [Symbol.asyncDispose]: () => temporary[Symbol.asyncDispose]() };
}

test('safety.md#standings: that a secondary took writes is in node.json before its database is shut', async () => {
  await using secondary = await aServer({ main_node_id: 1 });
  expect(secondary.seen).toHaveLength(1);
  expect(secondary.seen[0]?.unproved).toMatchObject({ took_writes: true });
});

test('a main that is shut because its lease ends has nothing to prove', async () => {
  await using main = await aServer({ main_node_id: 2 });
  expect(main.seen[0]).toMatchObject({ unproved: null });
});

test.each([
  ['takes no more', () => Promise.reject(new Error('No space left on device.'))],
  ['hangs', () => new Promise<never>(() => undefined)],
])('safety.md#standings: a disk that %s does not keep the database of a secondary open', async (_, update) => {
  await using secondary = await aServer({ main_node_id: 1 }, (real) => ({ ...real, update }));
  expect(secondary.seen).toHaveLength(1);
});

test('writes that could not be stopped are told, until PostgreSQL is read-only', async () => {
  const database = { state: 'writable', fault: new Error('restart_after_crash is off.'), mayWrite: false };
  await using secondary = await aServer({ main_node_id: 1 }, undefined, database);
  expect(inTurn(fenceFaultOf(secondary.context)).sentence).toMatch(/still takes writes.*restart_after_crash is off\./);
  database.state = 'recovery';
  expect(fenceFaultOf(secondary.context)).toBeNull();
  // It is main again, and takes writes rightly.
  Object.assign(database, { state: 'writable', mayWrite: true });
  expect(fenceFaultOf(secondary.context)).toBeNull();
});
