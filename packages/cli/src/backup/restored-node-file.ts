/** Reads the node.json of a backup, and says what a restored server keeps of it (docs/safety.md#restores). */
import { firstFile } from '@proxpanel/cluster/ports/shared-node-file';
import { nodeFileSchema, type NodeFile } from '@proxpanel/cluster/ports/node-file';
import { sayRestored } from '@proxpanel/cluster/ports/restored-server';

export interface Member {
  readonly name: string;
  readonly apiUrl: string;
}

/**
 * Returns the node.json of a restored server. It is a new server, in no cluster. Since the backup, another server may
 * have become main, or an admin may have removed this one. So it gets no secret, no term and no lease of the old one.
 * It keeps only the logins for its own database, because a restored copy of the old data directory accepts them.
 *
 * @param serverId a new id, never the one of the old server.
 */
export function restoredNodeFile(old: NodeFile, serverId: string, nowMs: number): NodeFile {
  const { cluster_database, panel_database, former_logins } = old;
  return {
    // eslint-disable-next-line proxpanel/node-file-changes -- This makes a new file, and changes none.
    ...firstFile(serverId),
    cluster_database,
    panel_database,
    former_logins,
    ended_membership: { at: new Date(nowMs).toISOString(), ...sayRestored() },
  };
}

/** Returns all members of the cluster at the time of the backup, with the old server itself. */
export function membersIn({ membership }: NodeFile): Member[] {
  if (membership?.is_active !== true) return [];
  return membership.peers
    .filter(({ status }) => status !== 'removed')
    .map(({ display_name: name, api_url: apiUrl }) => ({ name, apiUrl }));
}

/** Returns the node.json in a backup; null if it is missing or of a version that this one cannot read. */
export function parseNodeFile(text: string): NodeFile | null {
  try {
    return nodeFileSchema.parse(JSON.parse(text));
  } catch {
    // Drop the parser's error: it may quote the file, which contains secrets.
    return null;
  }
}
