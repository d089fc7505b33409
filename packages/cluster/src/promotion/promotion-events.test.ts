/** Tests what History says of a promotion. */
import { expect, test } from 'vitest';
import { beginOperation, type OperationInput } from '../operations/operation-record.ts';
import { requireMembership } from '../state/membership.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { promoteAndSave } from './promote-database.ts';
import { eventsOf } from './promotion-events.ts';

/** Returns the events of a promotion of node 2. */
async function eventsAfter(input: Pick<OperationInput, 'kind'> & Partial<OperationInput>) {
  await using server = await aServerInMemory({ node_id: 2, term: 2 });
  const { context } = server;
  const operation = await beginOperation(context, { actor: 'admin', reason: null, phases: [], ...input });
  const promotion = await promoteAndSave(context);
  return eventsOf(context, requireMembership(context.nodeFile.get()), promotion, operation, false);
}

test.each([
  [true, true],
  [false, undefined],
])('both events of a switchover say whether it goes back: %s', async (goesBack, said) => {
  const events = await eventsAfter({ kind: 'switchover', goesBack });
  expect(events.map(({ details }) => details['goes_back'])).toEqual([said, said]);
});

test.each([
  ['the former main', 1, [1]],
  ['never itself', 2, []],
])('a promoted server reports as lost: %s', async (_, from, lost) => {
  const events = await eventsAfter({ kind: 'emergency_promotion', between: [from, 2] });
  expect(events.filter(({ type }) => type === 'node_offline').map((event) => event.node_id)).toEqual(lost);
});

test.each([
  ['automatic_failover', ['ask_grant'], true],
  ['automatic_failover', ['promote'], undefined],
  ['switchover', ['ask_grant'], undefined],
] as const)('whether main has handed over in a %s with the steps %j', async (kind, phases, wasHandedOver) => {
  const events = await eventsAfter({ kind, phases });
  expect(events.at(-1)?.details['was_handed_over']).toBe(wasHandedOver);
});
