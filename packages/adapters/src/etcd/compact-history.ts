/**
 * etcd keeps all old values of a key until somebody deletes its history ("compacts" it). By default, etcd never does this
 * itself. Main writes how far its WAL reaches with each renewal of its lease. Within half a year, these old values would
 * fill etcd's space, and no server could take the lease.
 */
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { EtcdRefusal, OUT_OF_RANGE, type EtcdClient } from './etcd-client.ts';
import { emptyReply } from './etcd-replies.ts';

/**
 * etcd keeps this many changes (revisions). One cluster makes so many in about five hours. So other programs that use the
 * same etcd can still read the old values of the last five hours.
 */
const KEPT_REVISIONS = 10_000;
/** With this many times the kept revisions (two days), nobody compacts: neither main, nor etcd itself. */
const MAX_HISTORY_FACTOR = 10;
/** A key that no cluster uses. The login of each server may use it, because it begins with `/proxpanel/`. */
export const CHECK_KEY = Buffer.from('/proxpanel/check').toString('base64');

/** Returns a function that compacts the history after enough writes. Call this function with the revision of each write. */
export function createCompaction(
  client: EtcdClient,
  log: LogPort,
  kept = KEPT_REVISIONS,
): (revision: number) => Promise<void> {
  let compacted = 0;
  return async (revision) => {
    // etcd has lost its data, and counts from 1 again.
    if (revision < compacted) compacted = 0;
    if (revision - compacted < 2 * kept) return;
    compacted = revision - kept;
    try {
      await client.call('/v3/kv/compaction', { revision: String(compacted) }, emptyReply);
    } catch (error) {
      if (!(error instanceof EtcdRefusal)) throw error;
      // A newer etcd lets only root compact. That is harmless as long as somebody else does it.
      if (error.grpcCode === OUT_OF_RANGE || !(await isUncompacted(client, kept))) return;
      log.warn(
        { reason: error.message },
        'the arbiter refuses compaction and will fill up: turn on its auto-compaction (docs/arbiter.md#compaction)',
      );
    }
  };
}

/** Says whether etcd still has a revision that should have been compacted long ago. Changes nothing. */
export async function isUncompacted(client: EtcdClient, kept = KEPT_REVISIONS): Promise<boolean> {
  const { header } = await client.call('/v3/kv/range', { key: CHECK_KEY }, emptyReply);
  const old = header.revision - MAX_HISTORY_FACTOR * kept;
  if (old < 1) return false;
  try {
    await client.call('/v3/kv/range', { key: CHECK_KEY, revision: String(old) }, emptyReply);
    return true;
  } catch (error) {
    if (error instanceof EtcdRefusal && error.grpcCode === OUT_OF_RANGE) return false;
    throw error;
  }
}
