import { noteDamage, readDatabaseFiles } from '../observing/damage.ts';
import { findOrphans } from '../peers/orphans.ts';
import { settleClone } from '../replication/settle-clone.ts';
import type { ClusterContext } from './cluster-context.ts';

/** Notices that PostgreSQL's files are damaged, were replaced, or are held by orphans. */
export async function checkDatabaseFiles(context: ClusterContext): Promise<void> {
  const files = await readDatabaseFiles(context);
  context.memory.isProgramReplaced = files?.isProgramReplaced === true;
  await noteDamage(context, files);
  await settleClone(context, files);
  context.memory.orphans = await findOrphans(context);
}
