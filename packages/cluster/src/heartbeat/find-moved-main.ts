/** Main tells its URL in its replies to heartbeats. After a change of its port or scheme, no heartbeat arrives there. */
import { Fault } from '@proxpanel/contracts/fault';
import { receiverStreams } from '../observing/observe-replication.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withMainsUrl } from '../state/member-list.ts';
import type { HeartbeatContext } from './context.ts';

/** Takes main's URL from its replicated row. Only while WAL arrives, because an old row would never be corrected. */
export async function findMovedMain(context: HeartbeatContext): Promise<void> {
  if (!receiverStreams(context.memory.positions)) return;
  try {
    const rows = await context.rows.listNodes();
    await changeMembership(context, (now) => withMainsUrl(now, rows));
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
  }
}
