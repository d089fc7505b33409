/** A failover skips no invoice numbers if `sync` was in force (docs/failover.md#invoice-numbers). */
import { expect, test } from 'vitest';
import { candidateView, MAINS_END } from '../testing/test-observation.ts';
import { hasEveryCommit, isSyncInForce } from './data-blockers.ts';

test.each([
  ['names this server', 'sync', [2], MAINS_END, true],
  ['names this server, but not what it has acknowledged', 'sync', [2], null, true],
  ['names this server, which has lost acknowledged WAL', 'sync', [2], MAINS_END + 1_000_000n, false],
  ['names another server', 'sync', [3], MAINS_END, false],
  ['says that main writes alone', 'async', [], MAINS_END, false],
] as const)('the arbiter’s record %s', (_, state, nodeIds, acknowledgedLsn, expected) => {
  const arbiter = { durability: { state, nodeIds }, acknowledgedLsn };
  expect(isSyncInForce(candidateView({ policy: { durability: 'sync' }, arbiter }))).toBe(expected);
});

test.each([false, true])('the last record of a silent arbiter proves nothing (silent: %s)', (silent) => {
  const arbiter = { silent, durability: { state: 'sync', nodeIds: [2] }, acknowledgedLsn: MAINS_END } as const;
  const view = candidateView({ policy: { durability: 'sync' }, arbiter });
  expect([isSyncInForce(view), hasEveryCommit(view)]).toEqual([!silent, !silent]);
});

test.each([
  ['has lost acknowledged WAL', MAINS_END + 1_000_000n],
  ['does not know what it has acknowledged', null],
])('a server that %s may lack commits', (_, acknowledgedLsn) => {
  const arbiter = { durability: { state: 'sync', nodeIds: [2] }, acknowledgedLsn } as const;
  expect(hasEveryCommit(candidateView({ policy: { durability: 'sync' }, arbiter }))).toBe(false);
});
