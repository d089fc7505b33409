/** The statements of a bulk action (docs/mass-changes.md#bulk-actions). */
import pg from 'pg';
import { Fault } from '@proxpanel/contracts/fault';
import type { BulkActionBody, BulkCounts, BulkExample } from '@proxpanel/contracts/panel/bulk-actions';
import type { Acting, BulkTransaction } from '@proxpanel/panel/mass-change-ports';
import { isoTimeSql } from '../../journal/compare-journals.ts';
import { addPeriodSql } from '../business-calendar.ts';
import type { OwnerId } from '../subscriber-queries.ts';
import { removeSubscribers, type MassTransaction, type Query } from './transaction.ts';

interface Assignment {
  readonly column: string;
  /** SQL about the subscriber `stored` and its `services`. */
  readonly value: string;
  /** `WHEN … THEN outcome` for the rows that are left alone. */
  readonly exceptions?: string;
}

/** Other systems write "never" as a day in 9999, and the API cannot show a later year. */
const NEVER_EXPIRES = "WHEN stored.expires_at IS NULL OR value >= '10000-01-01Z' THEN 'never_expires'";

/** The schema has checked that the numbers are integers. */
function assignmentOf(body: BulkActionBody, timeZone: string): Assignment {
  const zone = pg.escapeLiteral(timeZone);
  switch (body.action) {
    case 'add_days': {
      const value = addPeriodSql('stored.expires_at', String(body.days), "'day'", zone);
      return { column: 'expires_at', value, exceptions: NEVER_EXPIRES };
    }
    case 'renew': {
      const value = addPeriodSql('greatest(stored.expires_at, now())', 'expiry_value', 'expiry_unit', zone);
      const exceptions = `${NEVER_EXPIRES} WHEN stored.service_id IS NULL THEN 'without_service'`;
      return { column: 'expires_at', value, exceptions };
    }
    case 'enable':
    case 'disable':
      return { column: 'is_active', value: String(body.action === 'enable') };
    case 'set_service':
      return { column: 'service_id', value: String(body.service_id) };
    case 'set_reseller':
      return { column: 'reseller_id', value: `${String(body.reseller_id)}::integer` };
    case 'delete':
      return { column: 'id', value: 'NULL::integer' };
  }
}

const IS_CHOSEN = 'stored.id = ANY ($1::integer[]) AND ($2::integer IS NULL OR stored.reseller_id = $2)';

const plannedSql = ({ column, value, exceptions = '' }: Assignment): string => `
  SELECT stored.id, value, CASE ${exceptions} WHEN value IS NOT DISTINCT FROM stored.${column} THEN 'unchanged' ELSE 'changed' END AS outcome
    FROM subscribers AS stored LEFT JOIN services ON services.id = stored.service_id, LATERAL (SELECT ${value} AS value OFFSET 0) AS computed
   WHERE ${IS_CHOSEN}`;

const COUNT_SQL = 'SELECT outcome, count(*) AS count FROM planned GROUP BY 1';

const saveSql = (assignment: Assignment): string => `
  WITH planned AS (${plannedSql(assignment)}), saved AS (
    UPDATE subscribers SET ${assignment.column} = value, row_version = row_version + 1, updated_at = now()
      FROM planned WHERE subscribers.id = planned.id AND outcome = 'changed')
  ${COUNT_SQL}`;

const valuesSql = (valueOf: (column: string) => string): string => `json_build_object(
  'service_name', (SELECT name FROM services WHERE id = ${valueOf('service_id')}),
  'reseller_name', (SELECT username FROM users WHERE id = ${valueOf('reseller_id')}),
  'expires_at', ${isoTimeSql(valueOf('expires_at'))}, 'is_active', ${valueOf('is_active')})`;

function examplesSql(assignment: Assignment, isDeletion: boolean): string {
  const before = (column: string): string => `subscribers.${column}`;
  const after = (column: string): string => (column === assignment.column ? 'planned.value' : before(column));
  return `
    SELECT id, username, ${valuesSql(before)} AS before, ${isDeletion ? 'NULL' : valuesSql(after)} AS after
      FROM (${plannedSql(assignment)}) AS planned JOIN subscribers USING (id) WHERE outcome = 'changed' ORDER BY id LIMIT $3`;
}

/** Returns what the audit log says about the action. Fault: INVALID_REQUEST. */
async function describeAction(query: Query, body: BulkActionBody): Promise<Record<string, unknown>> {
  const nameOf = async (what: 'service' | 'reseller', sql: string, id: number): Promise<string> => {
    const [row] = await query<{ name: string }>(sql, [id]);
    if (row === undefined) throw new Fault('INVALID_REQUEST', `There is no such ${what}.`, { field: `${what}_id` });
    return row.name;
  };
  if (body.action === 'add_days') return { days: body.days };
  if (body.action === 'set_service')
    return { service_name: await nameOf('service', 'SELECT name FROM services WHERE id = $1', body.service_id) };
  if (body.action !== 'set_reseller') return {};
  const sql = "SELECT username AS name FROM users WHERE id = $1 AND role = 'reseller'";
  return { reseller_name: body.reseller_id === null ? null : await nameOf('reseller', sql, body.reseller_id) };
}

export interface BulkSetting extends Acting {
  readonly ownerId: OwnerId;
  readonly timeZone: string;
}

export async function openBulk(
  transaction: MassTransaction,
  body: BulkActionBody,
  { actor, isPreview, ownerId, timeZone }: BulkSetting,
): Promise<BulkTransaction> {
  const { query, audit } = transaction;
  const details = await describeAction(query, body);
  const assignment = assignmentOf(body, timeZone);
  const isDeletion = body.action === 'delete';
  const count = async (sql: string, ids: readonly number[]): Promise<Partial<BulkCounts>> => {
    const rows = await query<{ outcome: string; count: number }>(sql, [ids, ownerId]);
    return Object.fromEntries(rows.map((row) => [row.outcome, row.count]));
  };
  const lockSql = `SELECT id FROM subscribers AS stored WHERE ${IS_CHOSEN} ORDER BY id FOR ${isDeletion ? '' : 'NO KEY'} UPDATE`;
  return {
    async apply(ids) {
      if (isPreview) return count(`WITH planned AS (${plannedSql(assignment)}) ${COUNT_SQL}`, ids);
      // A statement of its own, so that the next one sees what was committed during the wait, such as a renewal or another service.
      const locked = (await query<{ id: number }>(lockSql, [ids, ownerId])).map(({ id }) => id);
      if (!isDeletion) return count(saveSql(assignment), locked);
      await removeSubscribers(transaction, actor, locked);
      return { changed: locked.length };
    },
    findExamples: (ids, limit) => query<BulkExample>(examplesSql(assignment, isDeletion), [ids, ownerId, limit]),
    audit(changed) {
      const changes = { action: body.action, ...details, changed };
      return audit({ actor, action: 'bulk', entity: 'subscriber', entityId: 'bulk', changes });
    },
  };
}
