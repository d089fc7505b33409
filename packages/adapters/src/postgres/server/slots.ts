/** Creates and drops physical replication slots, `replica_<node_id>` (docs/glossary.md#data, docs/joining.md#join). */
import { Fault } from '@proxpanel/contracts/fault';
import { pollUntil } from '../../poll-until.ts';
import { sqlState } from '../connections/faults.ts';
import type { DatabasePool } from '../connections/pool.ts';
import type { Session } from '../connections/session.ts';

const DROP_LIMIT_MS = 10_000;
/** Far below a standby's pause between two connections (50 or 200 ms): the slot is free only during that pause. */
const RETRY_MS = 5;

interface SlotRow {
  slot_type: string;
  active_pid: number | null;
  wal_status: string | null;
}

/**
 * Creates the slot, which keeps WAL from now on. Does nothing when the slot exists. Replaces a slot that is lost or
 * released, because it keeps no WAL. Works on a standby too: the candidate (the secondary that becomes main)
 * creates the slots of all other servers (docs/safety.md#slots).
 *
 * @throws Fault PREFLIGHT_FAILED when all of max_replication_slots are taken, DUPLICATE for a logical slot of that name.
 */
export async function createSlot(pool: DatabasePool, name: string): Promise<void> {
  await pool.session(async (session) => {
    const slot = await readSlot(session, name);
    if (slot?.slot_type === 'logical') {
      throw new Fault('DUPLICATE', `There is a logical replication slot "${name}", which is not ours to replace.`);
    }
    if (slot !== null && (slot.active_pid !== null || (slot.wal_status ?? 'lost') !== 'lost')) return;
    if (slot !== null) await session.query('SELECT pg_drop_replication_slot($1)', [name]);
    try {
      await session.query('SELECT pg_create_physical_replication_slot($1, true)', [name]);
    } catch (error) {
      // Another connection created the slot at the same moment.
      if (sqlState(error) === '42710') return;
      if (sqlState(error) !== '53400' && sqlState(error) !== '55000') throw error;
      const sentence = 'PostgreSQL cannot make another replication slot: raise max_replication_slots and restart it.';
      throw new Fault('PREFLIGHT_FAILED', sentence, { cause: error });
    }
  });
}

/**
 * Drops the slot, after it has ended the walsender that uses it. Does nothing when the slot does not exist. The standby
 * reconnects every 200 ms, so this may need several attempts.
 *
 * @throws Fault BUSY when the slot is still in use after `limitMs` (10 s).
 */
export async function dropSlot(pool: DatabasePool, name: string, limitMs = DROP_LIMIT_MS): Promise<void> {
  if (await pollUntil(pool.clock, () => tryToDrop(pool, name), { limitMs, pauseMs: RETRY_MS })) return;
  throw new Fault('BUSY', `The replication slot "${name}" is still in use; stop the server that uses it.`);
}

/**
 * Replaces an inactive slot by one that reserves no WAL. The name stays, so no version of the panel makes the slot again, and
 * a clone can use it. Returns false if the slot is active, logical or missing.
 */
export function releaseSlot(pool: DatabasePool, name: string): Promise<boolean> {
  return pool.session(async (session) => {
    const slot = await readSlot(session, name);
    if (slot?.slot_type !== 'physical' || slot.active_pid !== null) return false;
    if (slot.wal_status === null) return true;
    try {
      await session.query('SELECT pg_drop_replication_slot($1), pg_create_physical_replication_slot($1, false)', [
        name,
      ]);
      return true;
    } catch (error) {
      // The standby has just connected, or another connection has dropped or made the slot.
      if (['55006', '42704', '42710'].includes(sqlState(error) ?? '')) return false;
      throw error;
    }
  });
}

/** Returns true when the slot no longer exists. */
async function tryToDrop(pool: DatabasePool, name: string): Promise<boolean> {
  return pool.session(async (session) => {
    const slot = await readSlot(session, name);
    if (slot === null) return true;
    if (slot.active_pid !== null) {
      // PostgreSQL's own wait for the end takes 100 ms, which is enough for the standby to reconnect.
      await session.query('SELECT pg_terminate_backend($1)', [slot.active_pid]);
      return false;
    }
    try {
      await session.query('SELECT pg_drop_replication_slot($1)', [name]);
      return true;
    } catch (error) {
      if (sqlState(error) === '42704') return true;
      if (sqlState(error) === '55006') return false;
      throw error;
    }
  });
}

async function readSlot(session: Session, name: string): Promise<SlotRow | null> {
  const [row] = await session.query<SlotRow>(
    'SELECT slot_type, active_pid, wal_status FROM pg_replication_slots WHERE slot_name = $1',
    [name],
  );
  return row ?? null;
}
