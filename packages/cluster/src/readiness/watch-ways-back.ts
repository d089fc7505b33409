/** On main: finds the secondaries whose PostgreSQL runs, but cannot be reached from here. No decision uses the result. */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { senderOf } from '../observing/observe-replication.ts';
import type { BootMs } from '../ports/clocks.ts';
import type { Ports } from '../ports/ports.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { ReadinessContext } from './context.ts';
import { tryWayBack } from './try-way-back.ts';

type Context = ReadinessContext & Pick<Ports, 'portProbes'>;

/** Longer than a secondary needs to find out that its own PostgreSQL takes no connections. */
const LASTING_MS = 30_000;

export async function watchWaysBack(context: Context): Promise<void> {
  const { waysBack } = context.memory;
  const tried = followers(context);
  for (const nodeId of waysBack.keys()) if (!tried.some((peer) => peer.node_id === nodeId)) waysBack.delete(nodeId);
  await Promise.all(
    tried.map(async (peer) => {
      const askedMs = bootMs(context);
      const result = await tryWayBack(context, peer);
      const before = waysBack.get(peer.node_id);
      const failingSinceMs = result.works ? null : (before?.failingSinceMs ?? askedMs);
      const counts = failingSinceMs === null || hasLasted(context, peer, failingSinceMs);
      waysBack.set(peer.node_id, { ...before, ...(counts ? { result } : {}), failingSinceMs });
    }),
  );
}

/** A secondary that gets no WAL, or refuses its own panel, has a condition that names the real cause. */
function followers({ nodeFile, memory: { positions, readiness } }: Context): Peer[] {
  const { membership } = nodeFile.get();
  if (membership?.is_active !== true || configuredRole(membership) !== 'main' || positions === null) return [];
  return otherPeers(membership).filter(({ node_id: nodeId }) => {
    const checks = readiness.peers.get(nodeId)?.report?.checks ?? [];
    const isConnectable = !checks.some(({ name, ok }) => name === 'connection' && ok === false);
    return isConnectable && senderOf(positions, nodeId)?.state === 'streaming';
  });
}

/** Counts only up to the last answer of its panel, because the WAL sender of a dead machine lives on for a while. */
function hasLasted({ memory }: Context, peer: Peer, sinceMs: BootMs): boolean {
  return (memory.readiness.peers.get(peer.node_id)?.askedMs ?? sinceMs) - sinceMs >= LASTING_MS;
}
