/**
 * Watches the database of a fenced server. Such a server must stay read-only, because another server is main, or may be. If
 * an admin restarts its PostgreSQL, the database may accept writes again. This service then makes it read-only at once, and
 * does not wait for the next regular check.
 */
import type { ClusterContext } from './cluster-context.ts';
import { enforceFence } from '../peers/fence-database.ts';
import { markTookWrites } from '../observing/own-standing.ts';
import type { Membership } from '../ports/node-file.ts';
import { recordEvent } from '../state/record-event.ts';
import { errorFields } from '@proxpanel/contracts/defect';
import { say } from '@proxpanel/contracts/messages/say';

export async function watchFence(context: ClusterContext, signal: AbortSignal): Promise<void> {
  let answered = context.database.view().state;
  const stop = context.database.onChange((view, before) => {
    const { membership } = context.nodeFile.get();
    // If PostgreSQL answers too late, it counts as down for a moment. That is no promotion.
    const wasPromoted = view.state === 'writable' && answered === 'recovery';
    if (view.state === 'writable' || view.state === 'recovery') answered = view.state;
    if (view.state !== 'writable' || membership?.fence == null) return;
    const cameUp = before.state !== 'writable';
    shutAgain(context, membership, { cameUp, wasPromoted }).catch((error: unknown) => {
      context.log.error(errorFields(error), 'fencing PostgreSQL failed');
    });
  });
  await new Promise<void>((resolve) => {
    signal.addEventListener('abort', () => resolve(), { once: true });
  });
  stop();
}

async function shutAgain(
  context: ClusterContext,
  { node_id: nodeId }: Membership,
  { cameUp, wasPromoted }: { readonly cameUp: boolean; readonly wasPromoted: boolean },
): Promise<void> {
  // PostgreSQL does not show by itself that these rows are not main's: both servers may have left a timeline at the same LSN.
  await Promise.all([wasPromoted ? markTookWrites(context) : null, enforceFence(context)]);
  // The panel has already recorded an event when it first fenced this server. Record another event only if the database was
  // restarted after that, and then accepted writes.
  if (!cameUp || context.database.view().state === 'writable') return;
  const message = say('This server must not take writes, and its PostgreSQL came up writable: it was shut again.');
  await recordEvent(context, { type: 'main_fenced', message, actor: 'system', nodeId, severity: 'critical' });
}
