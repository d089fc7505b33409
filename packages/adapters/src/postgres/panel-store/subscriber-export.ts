/** Reads the subscribers of an export. */
import { sql, type Expression, type RawBuilder, type SqlBool } from 'kysely';
import type { ExportedSubscriber } from '@proxpanel/panel/ports';
import type { DatabasePool } from '../connections/pool.ts';
import { columnOrNull, readColumns, type ColumnKinds } from './read-columns.ts';

const BATCH_ROWS = 1_000;
const COLUMNS: ColumnKinds<ExportedSubscriber> = {
  id: 'plain',
  username: 'plain',
  service_name: 'plain',
  reseller_name: 'plain',
  expires_at: 'time',
  is_active: 'plain',
  is_online: 'plain',
  note: 'plain',
  created_at: 'time',
  fixed_ip: 'plain',
};

/**
 * Reads by name. Each query begins after the last name of the query before. So if the caller reads slowly, no query stays open.
 */
export async function* streamSubscribers(
  panel: DatabasePool,
  whose: Expression<SqlBool>,
): AsyncGenerator<readonly ExportedSubscriber[]> {
  const fixedIp = await columnOrNull(panel, 'subscribers', 'fixed_ip');
  const rowsAfter = (name: string): RawBuilder<unknown> => sql`
    SELECT subscribers.id, subscribers.username, services.name AS service_name, users.username AS reseller_name,
           subscribers.expires_at, subscribers.is_active, subscribers.open_sessions > 0 AS is_online, subscribers.note,
           subscribers.created_at, ${fixedIp} AS fixed_ip
      FROM (SELECT * FROM subscribers WHERE username > ${name} AND ${whose} ORDER BY username LIMIT ${BATCH_ROWS}) AS subscribers
      LEFT JOIN services ON services.id = subscribers.service_id LEFT JOIN users ON users.id = subscribers.reseller_id
     ORDER BY subscribers.username`;
  let after = '';
  for (;;) {
    const rows: ExportedSubscriber[] = await readColumns(panel, rowsAfter(after), COLUMNS);
    const end = rows.at(-1);
    if (end === undefined) return;
    yield rows;
    if (rows.length < BATCH_ROWS) return;
    after = end.username;
  }
}
