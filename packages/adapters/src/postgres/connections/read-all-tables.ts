/** Reads every row once, so that the pool meets the damage that another program has met (docs/safety.md#damage). */
import { Fault } from '@proxpanel/contracts/fault';
import { isCorruption, sqlState, unusableFileOf } from './faults.ts';
import type { DatabasePool } from './pool.ts';

/** 2 MB. A short statement holds back neither replay nor a role change. */
const BLOCKS_PER_STEP = 256;
const STEP_LIMIT_MS = 60_000;
const UNDEFINED_TABLE = '42P01';

// A standby has no files of unlogged tables.
const TABLES_SQL = `
  SELECT oid::regclass::text AS name, pg_relation_size(oid) / current_setting('block_size')::bigint AS blocks
    FROM pg_class WHERE relkind = 'r' AND relpersistence = 'p' AND pg_relation_size(oid) > 0`;

/** Ends at the first sign of damage, which the pool's `onError` gets. Needs a superuser. Throws the database's other faults. */
export async function readAllTables(pool: DatabasePool): Promise<void> {
  for (const { name, blocks } of await pool.query<{ name: string; blocks: number }>(TABLES_SQL)) {
    try {
      await readTable(pool, name, blocks);
    } catch (error) {
      const cause = error instanceof Fault ? error.cause : error;
      if (isCorruption(cause) || unusableFileOf(cause) !== null) return;
      if (sqlState(cause) !== UNDEFINED_TABLE) throw error;
    }
  }
}

async function readTable(pool: DatabasePool, quotedName: string, blocks: number): Promise<void> {
  // Turning a row into text also reads its long values, which are stored apart.
  const text = `SELECT sum(octet_length(ROW(stored.*)::text)) FROM ONLY ${quotedName} AS stored WHERE ctid >= $1 AND ctid < $2`;
  for (let first = 0; first < blocks; first += BLOCKS_PER_STEP) {
    const range = [first, first + BLOCKS_PER_STEP].map((block) => `(${String(block)},0)`);
    await pool.query(text, range, { timeoutMs: STEP_LIMIT_MS });
  }
}
