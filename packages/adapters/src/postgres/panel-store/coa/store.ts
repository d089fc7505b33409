/** What the routes of Disconnect and CoA read and write. */
import { Fault } from '@proxpanel/contracts/fault';
import {
  MAX_LISTED_HELD,
  type CoaAnswer,
  type CoaStatus,
  type CoaTest,
  type SettleHeldBody,
} from '@proxpanel/contracts/radius/coa';
import type { CoaStore, RouterTarget } from '@proxpanel/panel/coa-ports';
import { unlessTableMissing } from '../../connections/before-migration.ts';
import type { DatabasePool } from '../../connections/pool.ts';
import { onlyRow } from '../../connections/session.ts';
import { requireRow, withPatientAuditRow } from '../audit.ts';
import { recordTarget } from './record-answers.ts';
import { describeSessions, IS_WANTED, QUEUE, withAnyBinding, type Binding } from './session-sql.ts';
import { disconnectSubscriber, readSubscriberSessions, rowsOf } from './subscriber-sessions.ts';
import { LOCK_QUEUE } from './transaction.ts';

const NO_STATUS: CoaStatus = {
  targets: [],
  queued: { disconnects: 0, speed_changes: 0 },
  held: { count: 0, until: null, rows: [] },
};

/**
 * The rows `target` with their `router`, without those that the router's settings no longer lead to. A network's silent address counts
 * only while it has a session, because a router that has moved to another address never answers there again.
 */
export const FROM_TARGETS = `
  FROM cluster_coa_targets AS target JOIN nas_devices AS router ON router.id = router_id
   AND port = coa_port AND target.address <<= coalesce(coa_address, router.address::inet)
   AND (silent_since IS NULL OR target.address = coalesce(coa_address, router.address::inet)
     OR target.address IN (SELECT DISTINCT coalesce(source_address, nasipaddress) FROM radacct WHERE acctstoptime IS NULL)
        AND NOT EXISTS (SELECT FROM nas_devices WHERE address::inet << router.address::inet AND target.address <<= address::inet))`;

const TARGETS_SQL = `
  SELECT router_id, host(target.address) AS address, port, answered_at, silent_since ${FROM_TARGETS}
   ORDER BY router_id, target.address`;

const QUEUED_SQL = `
  SELECT count(*) FILTER (WHERE task = 'disconnect') AS disconnects, count(*) FILTER (WHERE task = 'speed') AS speed_changes
    FROM ${QUEUE} WHERE due_at IS NOT NULL`;

/** The CTE `held`, without those that the present state no longer calls for. */
export const describeHeld = (binding?: Binding): string => `
  ${describeSessions(`SELECT radacctid FROM ${QUEUE} WHERE task = 'disconnect' AND hold IS NOT NULL`, binding)},
  held AS (
    SELECT radacctid, acctsessionid, task, username, reason, hold, ordered_at, held_at
      FROM sessions JOIN ${QUEUE} USING (radacctid, acctsessionid) WHERE task = 'disconnect' AND hold IS NOT NULL AND ${IS_WANTED})`;

const heldSql = (binding: Binding): string => `
  WITH ${describeHeld(binding)}
  SELECT username, reason, hold, ordered_at, count(*) OVER () AS count, max(held_at) OVER () AS until
    FROM held ORDER BY ordered_at, username LIMIT ${String(MAX_LISTED_HELD)}`;

/** The decision restarts a disconnect's age, and takes it out of the count of a burst. */
const SETTLE_SQL = `
  WITH ${describeHeld()}
  UPDATE ${QUEUE} SET hold = NULL, held_at = NULL, counted_at = NULL, ordered_at = now(), due_at = CASE WHEN $1 THEN now() END,
         turn = turn + 1, tries = 0, outcome = NULL, error_cause = NULL, sent_at = NULL
   WHERE (radacctid, acctsessionid, task) IN (SELECT radacctid, acctsessionid, task FROM held WHERE held_at <= $2)
  RETURNING 1`;

/** For a network, the newest session tells an address that no narrower entry has. */
const TARGET_SQL = `
  SELECT id AS "routerId", coa_port AS port, secret_sealed AS "sealedSecret", host(coalesce(
           coa_address,
           CASE WHEN address::inet = host(address::inet)::inet THEN address::inet END,
           (SELECT source FROM (
              SELECT coalesce(source_address, nasipaddress) AS source, max(acctstarttime) AS newest
                FROM radacct WHERE acctstoptime IS NULL GROUP BY 1) AS heard
             WHERE source <<= router.address::inet
               AND NOT EXISTS (SELECT FROM nas_devices WHERE address::inet << router.address::inet AND source <<= address::inet)
             ORDER BY newest DESC LIMIT 1))) AS address
    FROM nas_devices AS router WHERE id = $1`;

export function createCoaStore(panel: DatabasePool): CoaStore {
  return {
    status: () => unlessTableMissing(readStatus(panel), NO_STATUS),
    settleHeld: (body, actor) => settleHeld(panel, body, actor),
    sessions: (id, owner) => readSubscriberSessions(panel, id, owner),
    disconnect: (id, owner, actor) => disconnectSubscriber(panel, id, owner, actor),
    async targetOf(routerId) {
      const rows = await panel.query<Omit<RouterTarget, 'address'> & { address: string | null }>(TARGET_SQL, [
        routerId,
      ]);
      const { address, ...router } = requireRow(rows[0], 'NAS device');
      if (address !== null) return { ...router, address };
      throw new Fault(
        'INVALID_REQUEST',
        'This entry is a network, and none of its routers has an open session. Test it when a subscriber is online.',
      );
    },
    recordTest: (target, answer, actor) => recordTest(panel, target, answer, actor),
  };
}

async function readStatus(panel: DatabasePool): Promise<CoaStatus> {
  const held = await withAnyBinding((binding) =>
    panel.query<CoaStatus['held']['rows'][number] & { count: number; until: string }>(heldSql(binding)),
  );
  return {
    targets: await panel.query(TARGETS_SQL),
    queued: onlyRow(await panel.query<CoaStatus['queued']>(QUEUED_SQL)),
    held: {
      count: held[0]?.count ?? 0,
      until: held[0]?.until ?? null,
      rows: held.map(({ count: _count, until: _until, ...row }) => row),
    },
  };
}

function settleHeld(panel: DatabasePool, { action, until }: SettleHeldBody, actor: string): Promise<{ count: number }> {
  return withPatientAuditRow(panel, async (db, audit) => {
    await rowsOf(db, LOCK_QUEUE, []);
    const { length: count } = await rowsOf(db, SETTLE_SQL, [action === 'send', new Date(until).toISOString()]);
    if (count > 0) await audit({ actor, action, entity: 'held_disconnects', entityId: count, changes: { count } });
    return { count };
  });
}

function recordTest(panel: DatabasePool, target: RouterTarget, answer: CoaAnswer, actor: string): Promise<CoaTest> {
  return withPatientAuditRow(panel, async (db, audit) => {
    await rowsOf(db, LOCK_QUEUE, []);
    await recordTarget({ query: (text, values = []) => rowsOf(db, text, values) }, target, [answer]);
    const { routerId, address, port } = target;
    await audit({ actor, action: 'test', entity: 'nas', entityId: routerId, changes: { address, port } });
    return { address, port, ...answer };
  });
}
