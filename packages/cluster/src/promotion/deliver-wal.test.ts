import { expect, test } from 'vitest';
import { senderOfNode } from '../testing/seen-cluster.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { deliverWal } from './deliver-wal.ts';

test('safety.md#cannot-save: main waits until the candidate has flushed all of its WAL', async () => {
  await using main = await aServerInMemory();
  const { context, clock, outside } = main;
  const flush = (flushLsn: bigint): void => {
    const senders = [senderOfNode(2, { flushLsn, replayLsn: 900n })];
    outside.positions = { ...outside.positions, currentLsn: 1_000n, senders };
  };
  flush(999n);
  const delivered: bigint[] = [];
  const delivering = deliverWal(context, 2, context.ending).then((lsn) => delivered.push(lsn));
  await clock.runFor(4_000);
  expect(delivered).toEqual([]);
  flush(1_000n);
  await clock.runFor(100);
  await delivering;
  expect(delivered).toEqual([900n]);
});
