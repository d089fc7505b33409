import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { messageOf } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { aSecondaryInMemory } from '../testing/secondary-in-memory.ts';
import { candidateRun } from './switchover-candidate.ts';

test('a candidate that lacks the end of the WAL says so in words: the verdict shows its sentence', async () => {
  await using second = await aSecondaryInMemory({ attached: { main_node_id: 1, term: 1 } });
  const { reach_end: reachEnd } = candidateRun({ lastLsn: '0/5000000', lastIsCheckpoint: false }).steps;
  const reached = reachEnd?.(second.context, {} as Operation, AbortSignal.abort());
  const error = await reached?.catch((fault: unknown) => fault);
  expect(messageOf(error)).toBe("Not all of main's WAL was replayed in time.");
});
