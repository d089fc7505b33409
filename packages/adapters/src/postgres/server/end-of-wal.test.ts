/** Tests that a read-only server does not take a position in the middle of its WAL for the end (docs/safety.md#end-of-wal). */
import { expect, test } from 'vitest';
import { movingClock } from '@proxpanel/cluster/testing/moving-clock';
import type { DatabasePool } from '../connections/pool.ts';
import { endOfWal } from './end-of-wal.ts';

const waits = { in_recovery: true, is_paused: false, waits_for: 'RecoveryWalStream' };

/** Asks a PostgreSQL that gives these answers, one after the other. */
function ask(...looks: readonly object[]): Promise<bigint> {
  const left = [...looks];
  const query = async () => [left.length > 1 ? left.shift() : left[0]];
  const clock = movingClock({ bootId: 'boot', bootMs: 0, wallMs: 0 });
  return endOfWal({ query, clock } as unknown as DatabasePool, new AbortController().signal);
}

test('safety.md#end-of-wal: the end is reached only when PostgreSQL waits for more, and two answers are equal', async () => {
  const replays = { ...waits, waits_for: null, replayed: '0/1' };
  // One more record was replayed while PostgreSQL answered.
  const last = { ...waits, replayed: '0/3' };
  expect(await ask(replays, replays, { ...waits, replayed: '0/2' }, last, last)).toBe(3n);
  expect(await ask({ ...waits, replayed: '0/2' }, replays, { ...waits, replayed: '0/2' }, last, last)).toBe(3n);
});

test('safety.md#end-of-wal: nobody waits for ever for a paused replay, or for a server that takes writes', async () => {
  await expect(ask({ ...waits, is_paused: true, replayed: '0/1' })).rejects.toMatchObject({ code: 'BLOCKED' });
  await expect(ask({ ...waits, in_recovery: false })).rejects.toMatchObject({ code: 'NOT_SECONDARY' });
});
