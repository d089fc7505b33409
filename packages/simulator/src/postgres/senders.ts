/** The standbys that a source's pg_stat_replication shows. */
import { isUnreachable } from '../world/surroundings.ts';
import { serverOf, type Server, type World } from '../world/world.ts';

export interface Sender {
  readonly nodeId: number;
  readonly flushLsn: number;
}

/** A standby that ends closes its connection. Its source sees that at once, unless the network between them is down. */
export function openSenders(world: World, source: Server): Sender[] {
  const senders: Sender[] = [];
  for (const [nodeId, { flushLsn }] of source.postgres.standbys) {
    const { id, machine, postgres } = serverOf(world, nodeId);
    const isHeard =
      machine.state === 'running' && world.network.isConnected(id, source.id) && !isUnreachable(world, source);
    if (!isHeard || postgres.receiver?.fromNodeId === source.id) senders.push({ nodeId, flushLsn });
  }
  return senders;
}
