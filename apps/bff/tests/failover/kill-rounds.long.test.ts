/** Kills random processes while main changes and clients write. KILL_SEED repeats a run, KILL_ROUNDS makes it longer. */
import { expect, test } from 'vitest';
import { Random } from '@proxpanel/testbed/ha/random';
import { faultsOf, runKillRound } from '@proxpanel/testbed/ha/kill-rounds';
import { makeCluster } from '@proxpanel/testbed/ha/make-cluster';
import { withLogs } from '@proxpanel/testbed/ha/scenario';

test(
  'random kills during role changes leave one writable main, one history and every acknowledged row',
  async () => {
    const seed = Number(process.env['KILL_SEED'] ?? Date.now() % 1_000_000);
    const rounds = Number(process.env['KILL_ROUNDS'] ?? 10);
    const random = new Random(seed);
    await using cluster = await makeCluster({ durability: 'sync', leaseTtlMs: 3_000, timers: 'short' });
    process.stderr.write(`KILL_SEED=${String(seed)}\n`);
    await withLogs(cluster, async () => {
      for (let number = 1; number <= rounds; number += 1) {
        const round = await runKillRound(cluster, random);
        expect(faultsOf(round), `KILL_SEED=${String(seed)}, round ${String(number)}: ${round.description}`).toEqual([]);
      }
    });
  },
  20 * 60_000,
);
