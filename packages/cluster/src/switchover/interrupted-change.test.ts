/**
 * Tests a switchover in which one of the two panels is killed and started again. Whenever that happens, exactly one
 * server takes writes at the end, and the other one follows it (docs/safety.md#grant).
 */
import { expect, test } from 'vitest';
import { lastOperation, twoServersInMemory, type Server } from '../testing/two-servers.ts';
import { switchOver } from './switch-over.ts';

const [nothing, rolledBack, done] = ['failed', 'rolled_back', 'completed'];

const stepOf = (server: Server) => lastOperation(server)?.phases.find(({ state }) => state === 'running')?.name ?? null;
const takesWrites = ({ outside, context }: Server) =>
  outside.database.state === 'writable' && context.roles.view().writesAllowed;

/** Kills a panel while it is at this step of the change, and starts it again `awayMs` later. */
async function interrupt(who: 'main' | 'second', atMs: number, awayMs: number) {
  const two = await twoServersInMemory();
  const { main, second } = two;
  await switchOver(main.context, { mode: 'switchover' }, 'rania');
  await main.clock.runFor(atMs);
  const step = stepOf(two[who]);
  main.clock.pass(awayMs);
  await two.restart(two[who]);
  await main.clock.runFor(60_000);
  return { two, step, writers: [main, second].filter(takesWrites), ends: [main, second].map(lastOperation) };
}

test.each([
  ['main', 'check', 60, 0, 1, [nothing, undefined]],
  ['main', 'shut_gate', 145, 0, 1, [rolledBack, undefined]],
  ['main', 'shut_database', 165, 0, 1, [rolledBack, 'failed']],
  ['main', 'hand_over', 205, 0, 1, [rolledBack, 'failed']],
  // The request for the grant has arrived already.
  ['main', 'await_grant', 225, 0, 2, [done, done]],
  ['main', 'await_new_main', 245, 0, 2, [done, done]],
  ['main', 'follow_new_main', 480, 0, 2, [done, done]],
  ['second', 'reach_end', 205, 0, 1, [rolledBack, 'failed']],
  ['second', 'ask_grant', 235, 0, 1, [rolledBack, 'failed']],
  ['second', 'promote_database', 255, 0, 2, [done, done]],
  ['second', 'promote_database', 255, 8_800, 2, [done, done]],
  // Too little time is left.
  ['second', 'promote_database', 255, 9_100, 1, [rolledBack, 'failed']],
  ['second', 'promote_database', 255, 11_000, 1, [rolledBack, 'failed']],
  ['second', 'record_promotion', 300, 11_000, 2, [done, done]],
  ['second', 'announce', 420, 0, 2, [done, done]],
] as const)(
  'safety.md#grant: one server takes writes after the panel of %s was killed at the step %s (%i ms, away for %i ms)',
  async (who, name, atMs, awayMs, writer, states) => {
    const { two, step, writers, ends } = await interrupt(who, atMs, awayMs);
    await using _ = two;
    expect(step).toBe(name);
    expect(writers).toEqual([writer === 1 ? two.main : two.second]);
    expect(two.everBothWrote).toBe(false);
    expect(ends.map((end) => end?.state)).toEqual(states);
    const outcome = '"Node 2" is the main server, and this one follows it.';
    if (writer === 2) expect(ends[0]?.outcome).toBe(outcome);
    const ended = ends.flatMap((end) => end?.phases.filter((phase) => phase.state === 'completed') ?? []);
    expect(ended.every((phase) => phase.finished_at !== null)).toBe(true);
    const other = writer === 1 ? two.second : two.main;
    expect(other.outside.positions.receiver?.status).toBe('streaming');
    for (const { context } of [two.main, two.second]) {
      const { handover, main_node_id: mainNodeId } = context.nodeFile.get().membership ?? {};
      expect([handover?.state ?? 'discarded', mainNodeId]).toEqual(['discarded', writer]);
    }
  },
);

test('safety.md#grant: a main that is killed before the request for the grant arrives takes writes again', async () => {
  await using two = await twoServersInMemory();
  const { main, second } = two;
  await switchOver(main.context, { mode: 'switchover' }, 'rania');
  await main.clock.runFor(185);
  Object.assign(second.members.get(1) ?? {}, { askMs: 100 });
  await main.clock.runFor(40);
  expect(stepOf(main)).toBe('await_grant');
  await two.restart(main);
  await main.clock.runFor(60_000);
  expect([main, second].map(takesWrites)).toEqual([true, false]);
  expect([main, second].map((server) => lastOperation(server)?.state)).toEqual([rolledBack, 'failed']);
  expect(two.everBothWrote).toBe(false);
});
