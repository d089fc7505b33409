/** Tests that the repair of an old main neither removes rows that are in no list, nor blocks a promotion (docs/safety.md#rejoin). */
import { Fault } from '@proxpanel/contracts/fault';
import type { ScriptPhaseBody } from '@proxpanel/contracts/cluster/script';
import { expect, test } from 'vitest';
import { observeReplication } from '../observing/observe-replication.ts';
import { whatBlocksHere } from '../observing/what-blocks-here.ts';
import type { JoinScript } from '../ports/node-file.ts';
import { changeMembership } from '../state/change-membership.ts';
import { rejoinScriptOf } from '../testing/node-file.ts';
import { anOldMain, AT, foundRow } from '../testing/old-main-in-memory.ts';
import { autoRejoin } from './auto-rejoin.ts';
import { spanMsOf } from './lost-rows/lost-row.ts';

type OldMain = Awaited<ReturnType<typeof anOldMain>>;

const noLimit = new AbortController().signal;
/** The old main's WAL ended here when it was compared with main. */
const COMPARED_LSN = 0x3001600n;
/** Only the comparison can say whether it took writes. */
const comparedAgain = { divergence: null, unproved: { took_writes: false } };

/** Returns a repair that the panel has begun, and whose last report names this phase. */
const repairIn = (phase: ScriptPhaseBody['phase'], changes: Partial<JoinScript> = {}) =>
  rejoinScriptOf({ attempt: 1, phases: [{ phase, state: 'running', detail: '', at: AT }], ...changes });

/** Returns a repair that has stopped PostgreSQL, and has reported these phases after that. */
const repairAfterStop = (...phases: ScriptPhaseBody['phase'][]) =>
  repairIn('stop', { phases: (['stop', ...phases] as const).flatMap((phase) => repairIn(phase).phases) });

const keepScript = ({ context }: OldMain, script: JoinScript | null) =>
  context.nodeFile.update((file) => ({ ...file, join_script: script }));

function endWalAt({ server: { outside } }: OldMain, replayLsn: bigint): void {
  outside.positions = { ...outside.positions, replayLsn };
}

test.each([
  ['nobody has started its repair', rejoinScriptOf(), false, false],
  ['its repair has put the old data back', repairAfterStop('move_aside', 'rolled_back'), false, false],
  ['its repair has ended', repairIn('done', { finished: true }), true, false],
  ['its repair has started, and has not reported yet', rejoinScriptOf(), true, true],
  ['its repair was interrupted before it stopped PostgreSQL', repairIn('source'), false, false],
  ['its repair was interrupted in the middle', repairAfterStop('copy'), false, true],
  ['its repair failed before it moved the old data', repairIn('failed'), false, false],
  ['its repair could not put the old data back', repairAfterStop('move_aside', 'failed'), false, true],
  ['it was never cloned', repairIn('rolled_back', { script_path: '/scripts/setup_replica.sh' }), false, true],
])(
  'safety.md#rejoin: an admin may promote a server only if its data are whole: %s',
  async (_, script, runs, blocks) => {
    await using old = await anOldMain();
    await keepScript(old, script);
    old.context.memory.isScriptRunning = runs;
    expect(whatBlocksHere(old.context, 'emergency').some(({ code }) => code === 'cloning')).toBe(blocks);
  },
);

test.each([
  ['before its first repair', null],
  ['after a repair that failed', repairIn('rolled_back')],
])('safety.md#rejoin: an old main that has written more %s is compared again before any list', async (_, script) => {
  await using old = await anOldMain();
  await keepScript(old, script);
  endWalAt(old, COMPARED_LSN + 1n);
  await observeReplication(old.context);
  await autoRejoin(old.context, noLimit);
  expect(old.context.nodeFile.get().membership).toMatchObject(comparedAgain);
  expect([old.world.lists, old.world.scripts]).toEqual([[], []]);
  // Nothing is compared while node.json has a script that has begun.
  expect(old.context.nodeFile.get().join_script).toBeNull();
});

test.each([
  ['is compared again if it wrote more while its list was made', COMPARED_LSN + 1n, comparedAgain, 0],
  ['is repaired if it wrote nothing more', COMPARED_LSN, { unproved: null }, 1],
])('safety.md#rejoin: an old main %s', async (_, endLsn, membership, repairs) => {
  await using old = await anOldMain();
  await observeReplication(old.context);
  // The panel has not looked at PostgreSQL since.
  endWalAt(old, endLsn);
  await autoRejoin(old.context, noLimit);
  expect(old.context.nodeFile.get().membership).toMatchObject(membership);
  expect([old.world.lists.length, old.world.scripts.length]).toEqual([1, repairs]);
});

test.each([
  ['its repair still runs', repairAfterStop('copy'), false],
  ['its repair has just ended', repairIn('done', { finished: true }), false],
  ['it receives WAL from main', repairIn('rolled_back'), true],
])('safety.md#rejoin: main’s WAL does not count as its own writes while %s', async (_, script, receives) => {
  await using old = await anOldMain();
  await keepScript(old, script);
  if (receives) old.server.disk.receives();
  endWalAt(old, COMPARED_LSN + 1n);
  await observeReplication(old.context);
  await autoRejoin(old.context, noLimit);
  expect(old.context.nodeFile.get().membership).toMatchObject({ divergence: { code: 'past_fork' }, unproved: null });
});

test.each([
  [180_000, 'repairs'],
  [180_001, 'too_much'],
])(
  'safety.md#rejoin: an old main that wrote for more than three minutes waits for an admin: %i ms',
  async (spanMs, code) => {
    await using old = await anOldMain();
    const rowOf = (table: string, afterMs: number | null) => ({
      ...foundRow,
      table,
      at: afterMs === null ? null : new Date(Date.parse(AT) + afterMs).toISOString(),
    });
    // The newest row comes first. The time of some commits is not known.
    old.world.found = [
      rowOf('sessions', spanMs),
      rowOf('users', 5),
      rowOf('users', 0),
      rowOf('users', null),
      rowOf('plans', null),
    ];
    await autoRejoin(old.context, noLimit);
    expect(old.context.memory.autoRejoin).toMatchObject({ code });
    expect(old.world.lists[0]?.tables.find(({ name }) => name === 'users')?.oldest_at).toBe(AT);
  },
);

test('a list without any time of a commit counts as one moment', () => {
  expect(spanMsOf({ tables: [] })).toBe(0);
});

test.each([
  ['a clone that has just ended', { script_path: '/scripts/setup_replica.sh' }, 0],
  ['a repair that had ended just before it diverged', {}, -1],
])('safety.md#rejoin: an old main does not take %s for the repair of this time', async (_, changes, afterMs) => {
  await using old = await anOldMain();
  const at = new Date(Date.parse(AT) + afterMs).toISOString();
  const phases = [{ phase: 'done', state: 'completed', detail: '', at } as const];
  await keepScript(old, rejoinScriptOf({ finished: true, attempt: 3, phases, ...changes }));
  await autoRejoin(old.context, noLimit);
  expect([old.world.scripts.length, old.context.nodeFile.get().join_script?.attempt]).toEqual([1, 1]);
});

test('safety.md#rejoin: a minute after its repair, a server that has still diverged is looked at again', async () => {
  await using old = await anOldMain();
  await keepScript(old, repairIn('done', { finished: true }));
  endWalAt(old, COMPARED_LSN + 1n);
  await observeReplication(old.context);
  old.server.outside.wallMs = Date.parse(AT) + 60_000;
  await autoRejoin(old.context, noLimit);
  expect([old.context.nodeFile.get().membership?.divergence, old.world.lists]).toEqual([null, []]);
});

test('safety.md#rejoin: no repair begins on a server that has begun to follow main while its list was made', async () => {
  await using old = await anOldMain();
  const looked = autoRejoin(old.context, noLimit);
  await changeMembership(old.context, (now) => ({ ...now, divergence: null, fence: null }));
  await expect(looked).rejects.toBeInstanceOf(Fault);
  expect(old.world.scripts).toEqual([]);
});
