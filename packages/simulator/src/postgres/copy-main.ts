import type { StandbySource } from '@proxpanel/cluster/ports/postgres-ports';
import type { Server, World } from '../world/world.ts';
import { takesWrites } from './traffic.ts';

/** What rejoin.sh does: replaces all data by a copy of main's. Returns false if main cannot be reached. */
export function copyMain(world: World, { id, postgres }: Server, source: StandbySource | null): boolean {
  const main = world.servers.find(({ address }) => address === source?.host);
  if (main === undefined || !takesWrites(main) || !world.network.isConnected(id, main.id)) return false;
  postgres.kill();
  // A copy has no slots. So a standby that still had this server as its source cannot go on from the new data.
  postgres.slots.clear();
  Object.assign(postgres, { end: main.postgres.end, standbySignal: true, source, copiedMs: world.time.nowMs });
  postgres.walDisk.oldestLsn = main.postgres.walDisk.oldestLsn;
  postgres.start();
  return true;
}
