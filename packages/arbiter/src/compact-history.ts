/**
 * etcd keeps all old values of a key until somebody deletes its history ("compacts" it). By default, etcd never does this
 * itself. Main writes how far its WAL reaches with each renewal of its lease. Within half a year, these old values would
 * fill etcd's space, and no server could take the lease.
 */
import { EtcdRefusal, type EtcdClient } from './etcd-client.ts';
import { emptyReply } from './etcd-replies.ts';

/**
 * etcd keeps this many changes (revisions). One cluster makes so many in about five hours. So other programs that use the
 * same etcd can still read the old values of the last five hours.
 */
const KEPT_REVISIONS = 10_000;

/** Returns a function that compacts the history after enough writes. Call this function with the revision of each write. */
export function createCompaction(client: EtcdClient, kept = KEPT_REVISIONS): (revision: number) => Promise<void> {
  let compacted = 0;
  return async (revision) => {
    // etcd has lost its data, and counts from 1 again.
    if (revision < compacted) compacted = 0;
    if (revision - compacted < 2 * kept) return;
    compacted = revision - kept;
    await client.call('/v3/kv/compaction', { revision: String(compacted) }, emptyReply).catch((error: unknown) => {
      // Ignore a refusal: another client has already compacted more, or this account may not compact.
      if (!(error instanceof EtcdRefusal)) throw error;
    });
  };
}
