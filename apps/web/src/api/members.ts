/** Reads facts about the cluster's servers from the status. Several parts of the page use these functions. */
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus, Indicator } from '@proxpanel/contracts/health/status';

/** Returns the servers of the cluster in the order of joining. So they do not change places after a poll. */
export function membersOf({ nodes }: Pick<ClusterStatus, 'nodes'>): StatusNode[] {
  return nodes.filter((node) => node.status !== 'removed').sort((a, b) => a.id - b.id);
}

/** Says whether members run different versions of the panel. An unknown version does not count. */
export function haveVersionsThatDiffer(status: Pick<ClusterStatus, 'nodes'>): boolean {
  const known = membersOf(status).flatMap(({ version }) => (version === 'unknown' ? [] : [version]));
  return new Set(known).size > 1;
}

/** Returns the checks that matter if this secondary becomes main. Leaves out the checks of the other secondaries. */
export function checksFor(nodeId: number | null, { nodes, indicators }: ClusterStatus): Indicator[] {
  const others = new Set(nodes.filter((node) => !node.is_main && node.id !== nodeId).map(({ id }) => id));
  return indicators.filter(({ node_id: id }) => id === null || !others.has(id));
}

/**
 * Returns the address of this server that a person types on a new server. It contains the port, unless that is the standard
 * port of http or https. The new server tries only these two by itself.
 */
export function joinAddress({ api_url: url }: ClusterStatus['server']): string {
  return new URL(url).host;
}

/** Says whether the server was main when it was last seen, and has been replaced since. */
export function wasReplaced({ id, last_seen_at: seenAt }: StatusNode, { operation }: ClusterStatus): boolean {
  const isLost = operation?.kind === 'automatic_failover' || operation?.kind === 'emergency_promotion';
  if (!isLost || operation.from_node_id !== id || seenAt === null) return false;
  return Date.parse(seenAt) <= Date.parse(operation.started_at);
}

/** Says whether the server's panel answers, and its PostgreSQL does not. */
export function isDatabaseAway({ database_state: state }: StatusNode): boolean {
  return state === 'down' || state === 'starting';
}
