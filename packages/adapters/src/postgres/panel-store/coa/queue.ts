/** The queue of Disconnect and CoA requests, as its sender uses it. */
import type { Backlog, CoaQueue, Planned } from '@proxpanel/panel/coa-ports';
import type { DatabasePool } from '../../connections/pool.ts';
import { onlyRow, type Session } from '../../connections/session.ts';
import { DATABASE_ID } from '../../migrations/coa.ts';
import { planDisconnects } from './plan-disconnects.ts';
import { FINGERPRINT, planSpeeds } from './plan-speeds.ts';
import { recordAnswers } from './record-answers.ts';
import {
  ACCEPT_MARGIN,
  BEGAN_AT,
  CHANGES,
  describeRoutes,
  describeSessions,
  IS_WANTED,
  ORDER_KINDS,
  QUEUE,
  sessionIdsOf,
} from './session-sql.ts';
import { takeRequests } from './take-requests.ts';
import { inQueueTransaction } from './transaction.ts';

const PLANNED_PER_KIND = 1_000;
const KINDS = `ARRAY[${ORDER_KINDS}, 'manual', 'speed', 'session']`;
const IS_ON = 'EXISTS (SELECT FROM nas_devices WHERE coa_enabled)';
const IS_RESTORED = `database_id <> ${DATABASE_ID}`;
const DAY_AGO = "now() - interval '24 hours'";
const IS_DUE = 'NOT is_planned AND due_at <= now()';

const BACKLOG_SQL = `
  SELECT ${IS_ON} AS "isOn", EXISTS (SELECT FROM ${QUEUE} WHERE due_at <= now()) AS "hasDue",
         ${IS_RESTORED} OR EXISTS (SELECT FROM ${CHANGES} WHERE kind = ANY (${KINDS}) AND ${IS_DUE})
           OR CASE WHEN ${IS_ON} THEN scanned_name IS NOT NULL OR fingerprint IS DISTINCT FROM ${FINGERPRINT}
                                       OR forks IS DISTINCT FROM panel_count_forks()
                   ELSE fingerprint IS NOT NULL END AS "needsPlan"
    FROM cluster_coa_state`;

/** A silent router has an alert of its own. */
const OVERDUE_SQL = `
  WITH ${describeRoutes(`SELECT source, count(*) FROM ${QUEUE} WHERE due_at < now() - interval '1 minute' GROUP BY source`)}
  SELECT coalesce(sum(count), 0)::integer AS count FROM routes WHERE NOT EXISTS (
    SELECT FROM cluster_coa_targets
     WHERE (router_id, address, port) = (routes.router_id, routes.address, routes.port) AND silent_since IS NOT NULL)`;

const EMPTY_SQL = `
  DELETE FROM ${CHANGES}; DELETE FROM ${QUEUE};
  DELETE FROM cluster_coa_targets WHERE (SELECT ${IS_RESTORED} FROM cluster_coa_state);
  UPDATE cluster_coa_state SET database_id = ${DATABASE_ID}, fingerprint = NULL, changed_at = NULL, scanned_name = NULL`;

/** A speed's time becomes that of this step, because its transaction may have committed long after the trigger ran. */
const MARK_SQL = `
  UPDATE ${CHANGES} SET is_planned = true, due_at = CASE kind WHEN 'speed' THEN clock_timestamp() ELSE due_at END
   WHERE id = ANY (ARRAY(
     SELECT id FROM unnest(${KINDS}) AS wanted, LATERAL (
       SELECT id FROM ${CHANGES} WHERE kind = wanted AND ${IS_DUE} ORDER BY due_at LIMIT $1) AS next))
  RETURNING id`;

/**
 * Planned changes, a router's answers and sessions that an interim may reopen stay for a day. Of a subscriber's coming expiries, the newest
 * stays while it has a session. A session's Stop may be stored before the answer to its disconnect.
 */
const PRUNE_SQL = `
  DELETE FROM ${CHANGES} WHERE is_planned AND due_at < ${DAY_AGO};
  DELETE FROM ${CHANGES} AS change WHERE kind = 'expired' AND NOT is_planned AND due_at > now()
     AND (EXISTS (SELECT FROM ${CHANGES} WHERE username = change.username AND subscriber_id = change.subscriber_id
                     AND kind = 'expired' AND at > change.at)
       OR at < ${DAY_AGO} AND NOT EXISTS (
            SELECT FROM radacct WHERE radacctid = ANY (ARRAY(${sessionIdsOf('change.subscriber_id', 'change.username')}))
               AND acctstoptime IS NULL AND ${BEGAN_AT} <= change.at + ${ACCEPT_MARGIN}));
  DELETE FROM ${QUEUE} AS queued
   WHERE (task = 'speed' OR coalesce(sent_at < ${DAY_AGO}, ordered_at < now() - interval '1 minute'))
     AND NOT EXISTS (SELECT FROM radacct WHERE radacctid = queued.radacctid AND acctsessionid = queued.acctsessionid
                        AND (acctstoptime IS NULL OR queued.task = 'speed' AND acctterminatecause = 'Stale-Session' AND received_at > ${DAY_AGO}));
  WITH ${describeSessions(`SELECT radacctid FROM ${QUEUE} WHERE task = 'disconnect' AND hold IS NOT NULL`)}
  DELETE FROM ${QUEUE} AS queued USING sessions
   WHERE queued.radacctid = sessions.radacctid AND task = 'disconnect' AND hold IS NOT NULL AND NOT ${IS_WANTED};
  DELETE FROM cluster_coa_targets WHERE tried_at < now() - interval '168 hours'`;

export function createCoaQueue(panel: DatabasePool): CoaQueue {
  return {
    backlog: async () => onlyRow(await panel.query<Backlog>(BACKLOG_SQL, [], { name: 'coa-backlog' })),
    plan: () => inQueueTransaction(panel, plan),
    take: (running) => inQueueTransaction(panel, (session) => takeRequests(session, running)),
    record: (batches) => inQueueTransaction(panel, (session) => recordAnswers(session, batches)),
    countOverdue: async () => onlyRow(await panel.query<{ count: number }>(OVERDUE_SQL)).count,
    async prune() {
      await inQueueTransaction(panel, (session) => session.query(`SET LOCAL enable_seqscan = on; ${PRUNE_SQL}`));
    },
  };
}

async function plan(session: Session): Promise<Planned> {
  const obsolete = await session.query(`SELECT FROM cluster_coa_state WHERE ${IS_RESTORED} OR NOT ${IS_ON}`);
  if (obsolete.length > 0) {
    await session.query(EMPTY_SQL);
    return { heldCount: 0, hasMore: false };
  }
  const ids = (await session.query<{ id: string }>(MARK_SQL, [PLANNED_PER_KIND])).map(({ id }) => id);
  await planSpeeds(session, ids);
  const heldCount = await planDisconnects(session, ids);
  // A later Start is matched only with the changes of a whole subscriber.
  await session.query(`DELETE FROM ${CHANGES} WHERE id = ANY ($1) AND radacctid IS NOT NULL`, [ids]);
  return { heldCount, hasMore: ids.length >= PLANNED_PER_KIND };
}
