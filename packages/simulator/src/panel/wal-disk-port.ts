/** What the panel asks and changes about the disk with its server's WAL. */
import type { ReplicationPort } from '@proxpanel/cluster/ports/postgres-ports';
import { checkRelease } from '../check-slots.ts';
import { reachPostgres } from '../postgres/traffic.ts';
import type { Server, World } from '../world/world.ts';

export function createWalDiskPort(
  world: World,
  server: Server,
  ask: <Answer>(answer: () => Answer) => Promise<Answer>,
): Pick<ReplicationPort, 'releaseSlot' | 'walRetention' | 'diskUsage' | 'receiverError' | 'endStuckReceiver'> {
  const { postgres, id } = server;
  const { walDisk } = postgres;
  return {
    releaseSlot: (name) =>
      ask(() => {
        checkRelease(world, server, name);
        return walDisk.release(name);
      }),
    walRetention: () => ask(() => walDisk.retention()),
    diskUsage: () => ask(() => ({ data: null, wal: walDisk.usage() })),
    receiverError: () =>
      ask(() => {
        const upstream = reachPostgres(world, id, postgres.source?.host ?? '');
        const isRemoved = typeof upstream !== 'string' && postgres.end.lsn < upstream.postgres.walDisk.oldestLsn;
        return isRemoved ? { kind: 'slot_lost' } : null;
      }),
    // A connection is made or fails at once here.
    endStuckReceiver: () => Promise.resolve(false),
  };
}
