/** Tests that a promotion replaces only the main that it was meant for (docs/safety.md#promotion). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import { handleTerm } from '../peers/meet-term.ts';
import { requireMembership } from '../state/membership.ts';
import { readPromote } from '../status/status-promote.ts';
import { afterLossOfMain } from '../testing/lost-main.ts';
import { promoteSecondary } from './fail-over.ts';
import { promotionSteps } from './promotion-steps.ts';

const NEW_MAIN = { term: 2, mainNodeId: 3, saidBy: 'Node 3', speakerIsMain: true };
const REFUSED = { code: 'BLOCKED', message: expect.stringMatching(/^Another server has become main/) as string };
const CONFIRMED = { mode: 'emergency', confirm: 'Tripoli' } as const;

test('an emergency is refused if another server has become main since the admin read the offer', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  const { context, operations } = lost;
  const readOffer = () => ({ ...CONFIRMED, replaces_node_id: readPromote(context).replaces_node_id });
  const old = readOffer();
  await handleTerm(context, NEW_MAIN);
  await expect(promoteSecondary(context, old, 'rania')).rejects.toMatchObject(REFUSED);
  expect(operations.size).toBe(0);
  // The new main may be lost, too. An admin who has seen it can replace it.
  await expect(promoteSecondary(context, readOffer(), 'rania')).resolves.toMatchObject({ from_node_id: 3 });
});

test('an emergency is refused if its own first look finds another main', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  const peerStatus = () => ({ ...lost.outside.status, node_id: 3, main_node_id: 3, term: 2 });
  Object.assign(lost.members.get(3)?.answers ?? {}, { peerStatus });
  await expect(promoteSecondary(lost.context, CONFIRMED, 'rania')).rejects.toMatchObject(REFUSED);
});

test.each([
  ['an emergency', 'fence_main', { kind: 'emergency_promotion', without_arbiter: false }],
  ['an emergency without the arbiter', 'take_lease', { kind: 'emergency_promotion', without_arbiter: true }],
  ['an automatic failover', 'take_lease', { kind: 'automatic_failover', without_arbiter: false }],
] as const)('%s takes no term above a main that it meets just before `%s`', async (_, step, begun) => {
  await using lost = await afterLossOfMain({ hasArbiter: begun.without_arbiter });
  const { context, clock, told } = lost;
  // The news is still on its way to the disk when the step begins.
  const met = handleTerm(context, NEW_MAIN);
  const operation = { ...begun, from_node_id: 1 } as Operation;
  await expect(promotionSteps[step]?.(context, operation, clock.timeout(40_000))).rejects.toMatchObject(REFUSED);
  await met;
  expect([requireMembership(context.nodeFile.get()).term, told]).toEqual([2, []]);
});
