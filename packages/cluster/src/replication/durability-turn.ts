/**
 * Lets only one task at a time change the standbys for which commits wait (docs/safety.md#durability). Each change has several steps,
 * and one of them waits for the disk. A late step of an old change could otherwise remove the standbys that a newer one has recorded.
 */
import { untilAborted } from '../ports/shared/until-aborted.ts';
import type { ReplicationContext } from './context.ts';

/**
 * Runs `change` when every earlier change has ended. If none runs, it begins at once.
 *
 * @throws the reason of `ending` if the panel ends during the wait. `change` does not run then.
 */
export async function inDurabilityTurn<Result>(
  { memory, ending }: Pick<ReplicationContext, 'memory' | 'ending'>,
  change: () => Promise<Result>,
): Promise<Result> {
  while (memory.durabilityTurn !== null) await untilAborted(ending, memory.durabilityTurn);
  const { promise, resolve } = Promise.withResolvers<void>();
  memory.durabilityTurn = promise;
  try {
    return await change();
  } finally {
    memory.durabilityTurn = null;
    resolve();
  }
}
