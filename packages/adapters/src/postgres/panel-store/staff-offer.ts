/** Finds the members on which staff could not sign in. */
import type { NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { isOlderRelease } from '@proxpanel/contracts/values/release';
import type { DatabasePool } from '../connections/pool.ts';

const FIRST_WITH_STAFF = '2.3.0';

/** Returns their names, by the version of their last heartbeat. Fault: DATABASE_DOWN. */
export async function membersWithoutStaff(
  cluster: DatabasePool,
  nodeFile: Pick<NodeFilePort, 'get'>,
): Promise<string[]> {
  const { membership } = nodeFile.get();
  if (membership?.is_active !== true) return [];
  const others = await cluster.query<{ name: string; version: string }>(
    "SELECT display_name AS name, version FROM cluster_nodes WHERE status <> 'removed' AND id <> $1 ORDER BY id",
    [membership.node_id],
  );
  return others.filter(({ version }) => isOlderRelease(version, FIRST_WITH_STAFF)).map(({ name }) => name);
}
