import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { membershipOf, peerOf, temporaryNodeFile } from '../testing/node-file.ts';
import { listInterruptedOperations } from '../tick/resume-operations.ts';
import { mayHaveShutItsDatabase } from './resume-switchover.ts';

const at = '2026-11-01T00:00:00.000Z';

function operationOf(state: Operation['state'], phases: readonly string[]): Operation {
  return {
    id: randomUUID(),
    kind: 'switchover',
    state,
    actor: 'admin',
    reason: null,
    started_at: at,
    finished_at: null,
    outcome: null,
    granted: true,
    without_arbiter: false,
    from_node_id: 1,
    to_node_id: 2,
    phases: phases.map((name) => ({ name, state: 'completed', started_at: at, finished_at: at, detail: null })),
  };
}

async function evaluate(operations: readonly Operation[]): Promise<boolean> {
  // node.json of an old main that knows the new main: it has no handover any more, and names the other server as main.
  const membership = membershipOf({ main_node_id: 2, peers: [peerOf(1), peerOf(2)] });
  await using temporary = await temporaryNodeFile(membership);
  const cutOff = await listInterruptedOperations({
    operationFiles: { list: () => Promise.resolve([...operations]), read, save: read },
  });
  return mayHaveShutItsDatabase({ nodeFile: temporary.file }, cutOff);
}

const read = () => Promise.reject(new Error('not asked for here'));
const mainsHalf = ['shut_database', 'await_grant', 'await_new_main', 'follow_new_main'];

test('an old main that was cut off before it started its database again goes on though nothing answers', async () => {
  expect(await evaluate([operationOf('running', mainsHalf)])).toBe(true);
});

test('a database that is away for another reason is waited for', async () => {
  expect(await evaluate([])).toBe(false);
  expect(await evaluate([operationOf('completed', mainsHalf)])).toBe(false);
  expect(await evaluate([operationOf('running', ['ask_grant', 'promote_database'])])).toBe(false);
});

test.each([
  ['main', 'shutting', true],
  ['main', 'rolled_back', true],
  ['candidate', 'asked', false],
] as const)(
  'only a main that gives its role away may have stopped its database (%s, %s)',
  async (side, state, isShut) => {
    const goodUntil = { boot_id: 'this-boot', boot_ms: 1 };
    const handover = { operation_id: randomUUID(), candidate_node_id: 2, term: 1, side, state, good_until: goodUntil };
    const mains = side === 'main' ? { own_timeline: 1, way: 'stop' } : {};
    const membership = membershipOf({ peers: [peerOf(1), peerOf(2)], handover: { ...handover, ...mains } as never });
    await using temporary = await temporaryNodeFile(membership);
    expect(mayHaveShutItsDatabase({ nodeFile: temporary.file }, [])).toBe(isShut);
  },
);
