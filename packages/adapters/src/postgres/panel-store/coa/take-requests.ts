/** Takes the requests that are due, and checks each against the present state. */
import { MAX_DISCONNECT_AGE_MINUTES } from '@proxpanel/contracts/radius/coa';
import type { Batch } from '@proxpanel/panel/coa-ports';
import type { Session } from '../../connections/session.ts';
import { describeRoutes, describeSessions, IS_WANTED, QUEUE, RATE, SERVICE_RATES } from './session-sql.ts';

/**
 * Requests on their way to one address and port, from all its sources together. This is one second's worth, so that each starts
 * while its check is still valid, and a new disconnect soon has its turn.
 */
const MAX_PER_TARGET = 50;
const MAX_SOURCES = 100;
const MAX_TAKEN = 1_000;

interface Taken {
  readonly radacctid: number;
  readonly acctsessionid: string;
  readonly task: 'disconnect' | 'speed';
  readonly turn: number;
  readonly queued_source: string;
  /** If false, the session may be gone, and the fields below null. */
  readonly is_wanted: boolean;
  readonly username: string;
  readonly rate: string | null;
  readonly source: string;
  readonly nasipaddress: string;
  readonly framed_ip: string | null;
  readonly acctstarttime: string | null;
  readonly router_id: number;
  readonly target: string;
  readonly coa_port: number;
  readonly secret_sealed: Buffer;
}
type Holder = Pick<Taken, 'source' | 'nasipaddress' | 'framed_ip' | 'acctstarttime'>;

const HOLD_OLD_SQL = `
  UPDATE ${QUEUE} SET hold = 'too_old', held_at = now(), due_at = NULL
   WHERE task = 'disconnect' AND due_at <= now() AND ordered_at < now() - make_interval(mins => $1)`;

const DUE_SOURCES = `
  SELECT source, min(task) AS first_task, min(due_at) AS first_due_at FROM ${QUEUE}
   WHERE due_at <= now() AND source <> ALL (ARRAY(SELECT source FROM busy)) GROUP BY source`;

/** The sources of one target take turns, so that a silent one cannot use up the room of the others. */
const TAKE_SQL = `
  WITH busy AS (SELECT * FROM json_to_recordset($1) AS batch (source inet, address inet, port integer, count integer)),
  ${describeRoutes(DUE_SOURCES)},
  ranked AS (
    SELECT routes.*, ${String(MAX_PER_TARGET)} - coalesce(used, 0) AS room,
           row_number() OVER (PARTITION BY address, port ORDER BY first_task, first_due_at) AS rank
      FROM routes LEFT JOIN (SELECT address, port, sum(count) AS used FROM busy GROUP BY 1, 2) AS load USING (address, port)),
  sources AS (SELECT * FROM ranked WHERE rank <= room ORDER BY first_task, rank, first_due_at LIMIT ${String(MAX_SOURCES)}),
  candidates AS (
    SELECT next.*, room, row_number() OVER (PARTITION BY address, port ORDER BY task, place, rank) AS place_at_target
      FROM sources, LATERAL (
        SELECT *, row_number() OVER (ORDER BY task, due_at) AS place FROM (
          SELECT radacctid, acctsessionid, task, turn, reason, due_at, source AS queued_source FROM ${QUEUE}
           WHERE source = sources.source AND due_at <= now() ORDER BY task, due_at LIMIT room) AS due) AS next),
  taken AS MATERIALIZED (
    SELECT radacctid, acctsessionid, task, turn, reason, queued_source FROM candidates
     WHERE place_at_target <= room ORDER BY task, place_at_target LIMIT ${String(MAX_TAKEN)}),
  ${describeSessions('SELECT radacctid FROM taken')}, ${SERVICE_RATES}
  SELECT radacctid, acctsessionid, task, turn, queued_source, username, source, nasipaddress, host(framedipaddress) AS framed_ip,
         acctstarttime, router_id, host(target) AS target, coa_port, secret_sealed,
         CASE task WHEN 'speed' THEN ${RATE} END AS rate,
         CASE task WHEN 'speed' THEN is_reachable IS TRUE AND service_rate IS NOT NULL ELSE ${IS_WANTED} END AS is_wanted
    FROM taken LEFT JOIN sessions USING (radacctid, acctsessionid) LEFT JOIN rates USING (service_id)
   ORDER BY task, radacctid`;

/** Routers may have the same private pools, so only a session of the same router counts. */
const HOLDERS_SQL = `
  SELECT coalesce(source_address, nasipaddress) AS source, nasipaddress, host(framedipaddress) AS framed_ip, max(acctstarttime) AS acctstarttime
    FROM radacct WHERE acctstoptime IS NULL AND nasipaddress = ANY ($1::inet[]) AND framedipaddress = ANY ($2::inet[])
   GROUP BY 1, 2, 3`;

const SKIP_SQL = `
  WITH skipped AS (SELECT * FROM json_to_recordset($1) AS row (radacctid bigint, acctsessionid text, task text)),
  speeds AS (
    UPDATE ${QUEUE} SET due_at = NULL WHERE (radacctid, acctsessionid, task) IN (SELECT * FROM skipped WHERE task = 'speed'))
  DELETE FROM ${QUEUE} WHERE (radacctid, acctsessionid, task) IN (SELECT * FROM skipped WHERE task = 'disconnect')`;

export async function takeRequests(session: Session, running: readonly Batch[]): Promise<Batch[]> {
  const busy = running.map(({ source, target: { address, port }, requests }) => ({
    source,
    address,
    port,
    count: requests.length,
  }));
  await session.query(HOLD_OLD_SQL, [MAX_DISCONNECT_AGE_MINUTES]);
  const taken = await session.query<Taken>(TAKE_SQL, [JSON.stringify(busy)]);
  const wanted = await withoutReplaced(
    session,
    taken.filter((row) => row.is_wanted),
  );
  const kept = new Set(wanted);
  const skipped = taken.filter((row) => !kept.has(row));
  if (skipped.length > 0)
    await session.query(SKIP_SQL, [JSON.stringify(skipped, ['radacctid', 'acctsessionid', 'task'])]);
  const groups = Map.groupBy(wanted, (row) => `${row.queued_source} ${row.source}`);
  return [...groups.values()].flatMap((rows) => rows.slice(0, 1).map((first) => batchOf(first, rows)));
}

/** A HotSpot finds a session by its address, so it would act on the newer one. */
async function withoutReplaced(session: Session, rows: readonly Taken[]): Promise<Taken[]> {
  const addresses = rows.flatMap((row) => row.framed_ip ?? []);
  if (addresses.length === 0) return [...rows];
  const routers = [...new Set(rows.map((row) => row.nasipaddress))];
  const keyOf = (row: Holder): string => [row.source, row.nasipaddress, row.framed_ip].join(' ');
  const holders = await session.query<Holder>(HOLDERS_SQL, [routers, addresses]);
  const newest = new Map(holders.map((row) => [keyOf(row), row.acctstarttime]));
  return rows.filter((row) => (newest.get(keyOf(row)) ?? '') <= (row.acctstarttime ?? ''));
}

function batchOf(first: Taken, rows: readonly Taken[]): Batch {
  return {
    source: first.queued_source,
    target: {
      routerId: first.router_id,
      address: first.target,
      port: first.coa_port,
      sealedSecret: first.secret_sealed,
    },
    requests: rows.map(({ radacctid, turn, username, acctsessionid: sessionId, framed_ip: framedIp, rate }) => ({
      radacctid,
      turn,
      username,
      sessionId,
      framedIp,
      rate,
    })),
  };
}
