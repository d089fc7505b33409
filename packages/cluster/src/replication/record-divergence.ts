/**
 * Records that this server has diverged: it holds writes that main does not have. Saves the terms, timelines and positions
 * of this server and of main. The server stays read-only (docs/safety.md#standings, docs/failover.md#the-old-main-returns).
 */
import type { Divergence, Promotion } from '@proxpanel/contracts/cluster/role-change';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import type { FollowVerdict } from '@proxpanel/failover/replication/promotion-history';
import { Fault } from '@proxpanel/contracts/fault';
import { inFields, say } from '@proxpanel/contracts/messages/say';
import type { ReplicationContext } from './context.ts';
import { idsOf, divergingPromotion } from '../observing/promotions.ts';
import type { Membership } from '../ports/node-file.ts';
import { recordEvent } from '../state/record-event.ts';
import { changeMembership, withDivergence } from '../state/change-membership.ts';

export interface Parting {
  readonly own: readonly Promotion[];
  readonly mains: readonly Promotion[];
  readonly ownLastLsn: bigint;
  readonly verdict: Extract<FollowVerdict, { mayFollow: false }>;
}

/**
 * Records the divergence from the main of `asked`, and tells it once. Returns false if main has changed since the comparison
 * began: then nothing is known of the new one yet.
 */
export async function recordDivergence(
  context: ReplicationContext,
  asked: Membership,
  parting: Parting,
): Promise<boolean> {
  const divergence = await describe(context, asked, parting);
  const { before, after } = await changeMembership(context, (now) => withDivergence(now, asked, divergence));
  if (before === after) return false;
  const { at, rows_since_fork: rows, reason_said: _, ...numbers } = divergence;
  // Even an idle main leaves some WAL. Only the list, which comes later, can say that no row differs.
  const hasRows = rows.some(({ rows: count }) => count > 0);
  await recordEvent(context, {
    type: 'node_diverged',
    actor: 'system',
    severity: hasRows ? 'critical' : 'warning',
    nodeId: asked.node_id,
    message: say(
      hasRows
        ? '"{name}" has rows that main lacks. It stays read-only until it rejoins.'
        : '"{name}" must rejoin before it can follow main. It stays read-only until then.',
      { name: asked.display_name },
    ),
    details: { ...numbers, rows_since_fork: rows.filter(({ rows: count }) => count > 0), seen_at: at },
  });
  return true;
}

async function describe(
  context: ReplicationContext,
  membership: Membership,
  { own, mains, ownLastLsn, verdict }: Parting,
): Promise<Divergence> {
  const parting = divergingPromotion(own, mains);
  const { bytesPastFork } = verdict;
  // Find the fork: the LSN at which this server's data and main's data parted. If nobody recorded the promotion at this
  // fork, the lists do not contain the fork, or contain only a later one. So calculate it from `bytesPastFork`.
  const forkLsn = bytesPastFork === null ? parting?.fork_lsn : formatLsn(ownLastLsn - BigInt(bytesPastFork));
  // Only a recorded promotion has a time. If a promotion is only in PostgreSQL's timeline history, the rows since that
  // promotion cannot be counted.
  const partedAt = parting !== null && parting.fork_lsn === forkLsn ? new Date(parting.at) : null;
  return {
    at: new Date(context.clock.nowMs()).toISOString(),
    code: verdict.code,
    ...inFields('reason', verdict.reason),
    repair: verdict.repair,
    own_term: own.filter((each) => each.node_id === membership.node_id).at(-1)?.term ?? own.at(-1)?.term ?? 1,
    own_timeline: context.database.view().timeline,
    own_last_lsn: formatLsn(ownLastLsn),
    own_promotion_ids: idsOf(own),
    main_node_id: membership.main_node_id,
    main_term: membership.term,
    main_promotion_ids: idsOf(mains),
    fork_lsn: forkLsn ?? null,
    bytes_past_fork: bytesPastFork,
    rows_since_fork: partedAt === null ? [] : await countRows(context, partedAt),
  };
}

/**
 * Estimates how many rows this server wrote since the fork, by their `created_at`. Only logs a failure: the caller must
 * record the divergence even if the database is slow or away.
 */
async function countRows(context: ReplicationContext, since: Date): Promise<Divergence['rows_since_fork']> {
  try {
    return [...(await context.replication.countRowsSince(since))];
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    context.log.warn({ reason: error.message }, 'the rows past the fork could not be counted');
    return [];
  }
}
