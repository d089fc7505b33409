/**
 * Tests a panel that was killed while the file of its operation was behind node.json. node.json decides then
 * (docs/safety.md#grant).
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { stepNames } from '@proxpanel/failover/operations/plans';
import { expect, test } from 'vitest';
import type { Handover } from '../ports/handover-schema.ts';
import { changeMembership } from '../state/change-membership.ts';
import { lastOperation, twoServersInMemory, type Server } from '../testing/two-servers.ts';
import { resumeCandidatesHalf, resumeMainsHalf } from './resume-switchover.ts';

const id = 'a3f0c1de-0000-4000-8000-000000000009';
const [BEGAN, ENDED] = ['2026-01-01T00:00:00.000Z', '2026-01-01T00:00:01.000Z'];
const change = { operation_id: id, candidate_node_id: 2, term: 1 };
const mains = { ...change, side: 'main', way: 'stop', own_timeline: 1, good_until: null } as const;

/** Returns an operation whose first steps have these states. The others have not begun. */
function recordOf(plan: 'switchover_main' | 'switchover_candidate', ...states: string[]): Operation {
  const phases = stepNames(plan).map((name, index) => {
    const state = states[index] ?? 'pending';
    const times = { started_at: BEGAN, finished_at: state === 'completed' ? ENDED : null };
    return { name, state, detail: null, ...times };
  });
  const about = { id, kind: 'switchover', actor: 'rania', reason: null, started_at: BEGAN, from_node_id: 1 };
  return { ...about, state: 'running', granted: false, phases } as Operation;
}

const keep = ({ context }: Server, handover: Handover) => changeMembership(context, (now) => ({ ...now, handover }));

test('safety.md#grant: main rolls a change back that node.json knows, although its record has not reached it', async () => {
  await using two = await twoServersInMemory();
  const { main } = two;
  await keep(main, { ...mains, state: 'shutting' });
  await resumeMainsHalf(main.context, recordOf('switchover_main', 'running'));
  await main.clock.runFor(1_000);
  expect([lastOperation(main)?.state, main.context.nodeFile.get().membership?.handover]).toEqual(['rolled_back', null]);
});

test('safety.md#grant: a main that has given the grant repeats no earlier step, and its record says so', async () => {
  await using two = await twoServersInMemory();
  const { main } = two;
  await keep(main, { ...mains, state: 'granted', good_until: { boot_id: 'this-boot', boot_ms: 900_000 } });
  await resumeMainsHalf(main.context, recordOf('switchover_main', 'completed', 'completed', 'skipped', 'running'));
  await main.clock.runFor(1_000);
  expect(two.said).toEqual([]);
  expect(lastOperation(main)?.granted).toBe(true);
  expect(lastOperation(main)?.phases.map(({ state, finished_at: at }) => [state, at])).toEqual([
    ['completed', ENDED],
    ['completed', ENDED],
    ['skipped', null],
    ['completed', BEGAN],
    ['completed', BEGAN],
    ['running', null],
    ['pending', null],
  ]);
});

test.each([
  ['was promoted by its grant, which has ended since', 'granted', 'writable', -1, 'completed'],
  ['takes writes without a grant', 'asked', 'writable', -1, 'failed'],
  ['has more than a second of its grant left', 'granted', 'recovery', 1_001, 'completed'],
  ['has only a second left', 'granted', 'recovery', 1_000, 'failed'],
] as const)('safety.md#grant: a restarted candidate that %s', async (_, state, database, leftMs, end) => {
  await using two = await twoServersInMemory();
  const { context, outside, clock } = two.second;
  two.main.outside.seeDatabase('recovery');
  // The write of node.json takes 10 ms.
  const good_until = { boot_id: 'this-boot', boot_ms: outside.bootMs + 10 + leftMs };
  await keep(two.second, { ...change, side: 'candidate', state, good_until });
  outside.seeDatabase(database);
  await resumeCandidatesHalf(context, recordOf('switchover_candidate', 'skipped', 'completed', 'completed', 'running'));
  await clock.runFor(5_000);
  expect(lastOperation(two.second)?.state).toBe(end);
  expect(context.nodeFile.get().membership?.main_node_id).toBe(end === 'completed' ? 2 : 1);
});
