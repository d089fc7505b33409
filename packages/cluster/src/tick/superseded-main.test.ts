/** The panel's loop has decided that this main is superseded. Then its writes must end (docs/safety.md#terms). */
import type { Decision } from '@proxpanel/failover/decision/decision';
import { expect, test, vi } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { performDecision, waitForStartedActions } from './perform-decision.ts';

interface Given {
  readonly hasArbiter: boolean;
  readonly changes?: Partial<Membership>;
  readonly state?: 'writable' | 'recovery';
  readonly said?: { readonly term: number; readonly main_node_id: number };
  /** null: the arbiter shows no lease. */
  readonly leaseTerm?: number | null;
}

/** Server 1 is main of term 1. Server 2 has begun its promotion in term 2, and still names server 1 as main. */
async function afterDecision({ hasArbiter, changes = {}, state = 'writable', said, leaseTerm = 2 }: Given) {
  await using main = await aServerInMemory(changes);
  const { context, outside } = main;
  let fences = 0;
  const fence = () => Promise.resolve(void (fences += 1));
  const view = { ...context.database.view(), state };
  Object.assign(context, {
    arbiter: { ...context.arbiter, configured: hasArbiter },
    rows: { ...context.rows, appendEvents: () => Promise.resolve() },
    database: { ...context.database, view: () => view },
    replication: { ...context.replication, fence, clearStandbySource: () => Promise.resolve(false) },
  });
  const reply = { ...outside.status, node_id: 2, term: 2, main_node_id: 1, ...said };
  context.memory.probes.set(3, { lastGoodAtMs: null, lastFailedAtMs: 1, lastFailure: null, reply: null });
  context.memory.probes.set(2, { lastGoodAtMs: 1, lastFailedAtMs: null, lastFailure: null, reply });
  const lease =
    leaseTerm === null ? null : { nodeId: 2, term: leaseTerm, ttlMs: 10_000, grantedTtlMs: 10_000, leaseId: '8' };
  if (hasArbiter) context.memory.arbiter.view = arbiterWith({}, { main: lease, term: 2 });
  const warn = vi.spyOn(context.log, 'warn');
  const error = vi.spyOn(context.log, 'error');
  const action = { kind: 'fence', cause: 'superseded', why: { sentence: 'Superseded.' } };
  performDecision(context, { actions: [action], rules: [20] } as unknown as Decision);
  await waitForStartedActions(context);
  expect([...warn.mock.calls, ...error.mock.calls].flat()).not.toContain('cluster action failed');
  return { fences, term: context.nodeFile.get().membership?.term };
}

test.each([true, false])(
  'a candidate that still names this main does not keep it open (arbiter: %s)',
  async (hasArbiter) => {
    expect(await afterDecision({ hasArbiter })).toEqual({ fences: 1, term: 2 });
  },
);

const handover = {
  operation_id: '00000000-0000-4000-8000-000000000001',
  candidate_node_id: 2,
  term: 1,
  side: 'main',
  state: 'rolled_back',
  way: 'demote',
  good_until: { boot_id: 'this-boot', boot_ms: 1 },
} as Membership['handover'];

test.each([
  ['shuts its writes if another server has the lease', { hasArbiter: true }, 1],
  ['needs no fence if it is read-only', { hasArbiter: true, state: 'recovery' }, 0],
  ['goes on without an arbiter, because the candidate may give up', { hasArbiter: false }, 0],
] as const)('a main that has taken its grant back keeps its term, and %s', async (_, given, fences) => {
  expect(await afterDecision({ ...given, changes: { handover } })).toEqual({ fences, term: 1 });
});

test.each([
  ['a reply that names another main', { said: { term: 3, main_node_id: 2 }, leaseTerm: null }, 3],
  ['the lease, if a reply has only its own term', { said: { term: 1, main_node_id: 2 } }, 2],
] as const)('main takes the higher term from %s', async (_, given, term) => {
  expect(await afterDecision({ hasArbiter: true, ...given })).toEqual({ fences: 1, term });
});

test('a main that has taken its grant back gives way when its candidate says that it is main', async () => {
  const given = { hasArbiter: false, changes: { handover }, said: { term: 2, main_node_id: 2 } };
  expect(await afterDecision(given)).toEqual({ fences: 1, term: 2 });
});

test.each([null, 1])('a main keeps its term if the arbiter shows no newer one any more (%s)', async (leaseTerm) => {
  const said = { term: 1, main_node_id: 1 };
  expect(await afterDecision({ hasArbiter: true, said, leaseTerm, state: 'recovery' })).toEqual({ fences: 0, term: 1 });
});
