/** Tests whom a member confirms as main, after that one came back read-only (docs/safety.md#terms). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { contactWith } from '../state/peer-contact.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { answerConfirmation } from './answer-confirmation.ts';

const promotion = {
  promotion_id: 'a3f0c1de-0000-4000-8000-000000000002',
  term: 2,
  timeline: 2,
  fork_lsn: '0/1000000',
  node_id: 3,
  at: '2026-01-01T00:00:00.000Z',
};

interface Case {
  readonly changes?: Partial<Membership>;
  readonly hasArbiter?: boolean;
  readonly memory?: object;
  readonly state?: 'recovery' | 'writable';
}

/** Node 1 came back, and asks node 2: "Am I still main of term 2?" It knows these promotions. */
async function ask({ changes, hasArbiter = false, memory = {}, state = 'recovery' }: Case, knows: string[] = []) {
  await using server = await aServerInMemory({ node_id: 2, term: 2, ...changes });
  const { context, outside } = server;
  outside.arbiter = hasArbiter
    ? {
        arbiterId: 'one',
        revision: 1,
        main: null,
        term: 9,
        memberNodeIds: [],
        durability: { record: null, modRevision: 0 },
        end: null,
      }
    : null;
  outside.seeDatabase(state);
  Object.assign(context.memory, memory);
  const answer = await answerConfirmation(context, { node_id: 1, term: 2, promotion_ids: knows }, 1);
  // The question shows that main lives. So no failover begins before the full waiting time.
  expect(contactWith(context, 1).heardMs).toBe(outside.bootMs);
  return answer.still_main;
}

test.each<[string, Case, string[]?]>([
  ['nothing has happened since', {}],
  ['it knows of the promotion of this term', { changes: { promotions: [promotion] } }, [promotion.promotion_id]],
  [
    'the promotion that it does not know belongs to an earlier term',
    { changes: { promotions: [{ ...promotion, term: 1 }] } },
  ],
  ['the arbiter gave the newer term to main, whose answer was lost', { changes: { term: 3 }, hasArbiter: true }],
  [
    'this server runs another operation',
    { memory: { operation: { state: 'running', kind: 'repair' } as unknown as Operation } },
  ],
])('a main that came back is still main if %s', async (_, when, knows) => {
  expect(await ask(when, knows)).toBe(true);
});

test.each<[string, Case]>([
  ['this server is main', { changes: { main_node_id: 2 } }],
  ['a third server is main', { changes: { main_node_id: 3 } }],
  ['a newer term has begun', { changes: { term: 3 } }],
  ['this server has taken a newer term from the arbiter', { changes: { taken_term: 3 }, hasArbiter: true }],
  ['a server was promoted without it', { changes: { promotions: [promotion] } }],
  ['this server is being promoted', { memory: { operation: { state: 'running', kind: 'automatic_failover' } } }],
  ['somebody has promoted this database by hand', { state: 'writable' }],
])('safety.md#terms: a main that came back takes no writes if %s', async (_, when) => {
  expect(await ask(when)).toBe(false);
});

test('safety.md#copies: a copy of main’s disk is not confirmed while main itself takes writes', async () => {
  await using server = await aServerInMemory({ node_id: 2 }, { replication: { upstreamInRecovery: () => false } });
  server.disk.receives();
  server.context.memory.positions = server.outside.positions;
  const question = { node_id: 1, term: 1, promotion_ids: [] };
  expect(await answerConfirmation(server.context, question, 1)).toMatchObject({ still_main: false });
});

test('a server may ask only for itself, and only a member of the same cluster', async () => {
  const question = { node_id: 1, term: 1, promotion_ids: [] };
  await using server = await aServerInMemory({ node_id: 2 });
  await expect(answerConfirmation(server.context, question, 3)).rejects.toMatchObject({ code: 'BAD_TOKEN' });
  expect(contactWith(server.context, 1).heardMs).toBeNull();
  await using alone = await aServerInMemory({ node_id: 2, is_active: false });
  await expect(answerConfirmation(alone.context, question, 1)).rejects.toMatchObject({ code: 'NOT_CONFIGURED' });
});

test('safety.md#copies: main does not confirm a copy of its own disk', async () => {
  await using main = await aServerInMemory();
  const answer = await answerConfirmation(main.context, { node_id: 1, term: 1, promotion_ids: [] }, 1);
  expect(answer.still_main).toBe(false);
});

test('a server of a disbanded cluster confirms nobody, and keeps nothing of the question', async () => {
  await using server = await aServerInMemory({ node_id: 2, is_active: false });
  const answer = answerConfirmation(server.context, { node_id: 1, term: 1, promotion_ids: [] }, 1);
  await expect(answer).rejects.toMatchObject({ code: 'NOT_CONFIGURED' });
  expect(server.context.memory.peerContacts.size).toBe(0);
});
