/** Tests that each message of a switchover counts as a sign of life (docs/glossary.md#failure-detection). */
import { expect, test } from 'vitest';
import { contactWith } from '../state/peer-contact.ts';
import { twoServersInMemory, type Server } from '../testing/two-servers.ts';
import { answerDiscard } from './answer-discard.ts';
import { answerGrant } from './answer-grant.ts';
import { askToDiscard, askToPrepare } from './ask-candidate.ts';

const operation = { id: 'a3f0c1de-0000-4000-8000-000000000009', actor: 'rania', reason: null };
const order = { stage: 'rehearse', kind: 'switchover', last_lsn: null, last_is_checkpoint: false } as const;
const question = { operation_id: operation.id, candidate_node_id: 2, term: 1, received_lsn: '0/0' };

const hasJustHeard = ({ context, outside }: Server, nodeId: number) =>
  outside.bootMs - (contactWith(context, nodeId).heardMs ?? 0) < 1_000;

test.each([
  ['prepare', ({ context }: Server) => askToPrepare(context, operation, 2, order, { timeoutMs: 5_000 })],
  ['discard', ({ context }: Server) => askToDiscard(context, operation.id, 2)],
])('safety.md#silence: after "%s", neither main nor its candidate takes the other one for silent', async (_, ask) => {
  await using two = await twoServersInMemory();
  two.main.clock.pass(5_000);
  await ask(two.main);
  expect([hasJustHeard(two.main, 2), hasJustHeard(two.second, 1)]).toEqual([true, true]);
});

test('safety.md#silence: a candidate that asks for the grant is not silent, even if main refuses', async () => {
  await using two = await twoServersInMemory();
  expect(await answerGrant(two.main.context, question, 2)).toMatchObject({ granted: false });
  expect(hasJustHeard(two.main, 2)).toBe(true);
});

test('a caller that is no member is not remembered as one', async () => {
  await using two = await twoServersInMemory();
  const { context } = two.second;
  await expect(answerDiscard(context, { operation_id: operation.id }, null)).rejects.toMatchObject({
    code: 'BAD_TOKEN',
  });
  expect([...context.memory.peerContacts.keys()]).toEqual([1]);
});
