import { pauseBackend } from '@proxpanel/testbed/pause-backend';
import type { PostgresServer } from '@proxpanel/testbed/postgres-server';

/**
 * Runs `use` while this PostgreSQL cannot finish a checkpoint. Each base backup begins with a checkpoint, so it waits. A
 * test can then see a phase of the clone that normally lasts only a moment.
 */
export async function withCheckpointsHeld<Result>(
  postgres: PostgresServer,
  use: () => Promise<Result>,
): Promise<Result> {
  const checkpointer = await pauseBackend(postgres, 'checkpointer');
  try {
    return await use();
  } finally {
    checkpointer.resume();
  }
}
