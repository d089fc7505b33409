/** Gives a main as much data as its limits allow, or as a very large provider has. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeRadiusRecord } from '@proxpanel/adapters/radius/setup/installation';
import type { LostRow, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { MAX_HEARD_ROUTERS } from '@proxpanel/contracts/radius/status';
import type { TestServer } from '@proxpanel/testbed/server';

export const LIST_ID = '1a99ae84-3906-49b0-9cbb-eafd1ee561df';
const LOST_ROWS = 200_000;
/** An export escapes each of these. */
const WORST_TEXT = `repeat(';=', 500)`;

/** The panel reads its lists at its start. */
export function writeLostRows({ stateDirectory }: TestServer): void {
  const at = new Date().toISOString();
  const columns = ['id', 'username', 'note'].map((name) => ({
    name,
    is_key: name === 'id',
    is_counted: name === 'id',
    is_generated: false,
  }));
  const counts = { created: LOST_ROWS, changed: 0, deleted: 0, newest_at: at };
  const list: LostRowList = {
    ...{ id: LIST_ID, node_id: 9, node_name: 'old', fork_lsn: '0/1', last_lsn: '0/2', made_at: at, gaps: [] },
    tables: [{ name: 'subscribers', sql_name: 'subscribers', columns, ...counts }],
  };
  const rows = Array.from({ length: LOST_ROWS }, (_, index): LostRow => {
    const old = { id: String(1e6 + index), username: `lost${index}`, note: index < 1_000 ? ';='.repeat(500) : '' };
    return { table: 'subscribers', act: 'created', at, by: 'admin', old, main: null, is_changed_on_main: false };
  });
  const path = join(stateDirectory, 'lost-rows', LIST_ID);
  writeFileSync(`${path}.rows`, rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
  writeFileSync(`${path}.json`, JSON.stringify({ format: 1, ...list }));
}

export async function fillTables({ postgres }: TestServer): Promise<void> {
  const routers = `generate_series(1, ${MAX_HEARD_ROUTERS}) AS n`;
  await postgres.query(
    `INSERT INTO subscribers (username, note) SELECT 'stored' || n, ${WORST_TEXT} FROM generate_series(1, 5000) AS n;
     INSERT INTO nas_devices (name, address, type, secret_sealed)
       SELECT 'router' || n, host('10.0.0.0'::inet + n), 'mikrotik', '' FROM ${routers};
     INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_unit, pool)
       SELECT 'service' || n, 1, 1, 0, 'month', '' FROM generate_series(1, 5000) AS n;
     INSERT INTO users (username, role, password_hash) SELECT 'shop' || n, 'reseller', '' FROM generate_series(1, 5000) AS n;
     INSERT INTO cluster_events (id, at, type, actor, severity, message, details)
       SELECT gen_random_uuid(), now() - n * interval '1 s', 'node_joined', 'admin', 'info', ${WORST_TEXT}, '{}'
         FROM generate_series(1, 5000) AS n;
     INSERT INTO added_rows (list_id, number, at, actor, new_key, missing_secrets)
       SELECT '${LIST_ID}', n, now(), 'admin', jsonb_build_object('id', n::text), '{}'
         FROM generate_series(0, ${LOST_ROWS - 1}) AS n`,
    [],
    { timeoutMs: 300_000 },
  );
}

/** Writes what FreeRADIUS leaves of each router that it has heard. It is marked as off, so the panel probes no port. */
export async function writeHeardRouters({ directory, stateDirectory }: TestServer): Promise<void> {
  const spool = join(directory, 'spool');
  mkdirSync(join(spool, 'heard'), { recursive: true });
  for (let n = 1; n <= MAX_HEARD_ROUTERS; n += 1) writeFileSync(join(spool, 'heard', `10.0.${n >> 8}.${n & 255}`), '');
  await writeRadiusRecord(stateDirectory, {
    ...{ format: 1, directory, spool_directory: spool, authentication_port: 1812, accounting_port: 1813 },
    ...{ is_on: false, membership: 'member', problem: null },
  });
}
