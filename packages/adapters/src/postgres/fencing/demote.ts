/** Demotes a running main: puts it into recovery without stopping it (docs/safety.md#demote). */
import { untilAborted } from '@proxpanel/cluster/ports/shared/until-aborted';
import { Fault } from '@proxpanel/contracts/fault';
import { isAlreadyInRecovery, killOneBackend, untilInRecovery, type Psql } from './fence.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { checkpoint } from '../server/checkpoint.ts';
import { reloadConfiguration } from '../connections/reload.ts';
import { endClients, runWithoutClients } from './shutdown-clients.ts';
import { writeStandbySignal } from '../server/standby-signal.ts';

const DEMOTE_LIMIT_MS = 60_000;
const WRITERS_END_WITHIN_MS = 10_000;
const POLL_MS = 2;
/** A snapshot of PostgreSQL holds at most this number of subtransactions of one transaction (PGPROC_MAX_CACHED_SUBXIDS). */
const MAX_SUBTRANSACTIONS = 64n;
const MAX_CHECKPOINTS = 20;

/**
 * Ends all clients, waits until none of them holds a transaction id, and runs a CHECKPOINT. Then reloads the configuration,
 * writes standby.signal, and kills one backend. Resolves when PostgreSQL is in recovery, or at once if it already is. Takes
 * about 0.3 s on a small database.
 *
 * @throws Fault BLOCKED when restart_after_crash is off; BUSY when clients reconnect and write again and again, or do not
 * end; HOST_FAULT when PostgreSQL is not in recovery 60 s after the kill; the signal's reason when aborted (PostgreSQL's
 * processes may already have been killed).
 */
export async function demote(pool: DatabasePool, psql: Psql, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  if (await isAlreadyInRecovery(pool, psql)) {
    await writeStandbySignal(pool);
    return;
  }
  await runWithoutClients(pool, async () => {
    await checkpointWithoutWriters(pool, signal);
    signal.throwIfAborted();
    // Without this reload, PostgreSQL would start again with its old primary_conninfo.
    await pool.session(reloadConfiguration);
    signal.throwIfAborted();
    await killOneBackend(pool);
  });
  await untilInRecovery(pool, DEMOTE_LIMIT_MS, signal);
}

/**
 * Writes a CHECKPOINT after which the demoted server can accept connections. The CHECKPOINT contains a snapshot. If this
 * snapshot has a transaction with over 64 subtransactions, the server refuses every connection until a human acts
 * (docs/safety.md#demote). Clients may reconnect at any moment, so this function checks afterwards: during the CHECKPOINT,
 * PostgreSQL must have given out fewer transaction ids than such a transaction needs.
 */
async function checkpointWithoutWriters(pool: DatabasePool, signal: AbortSignal): Promise<void> {
  for (let attempt = 1; attempt <= MAX_CHECKPOINTS; attempt += 1) {
    const before = await untilNobodyWrites(pool, signal);
    await untilAborted(signal, checkpoint(pool));
    if ((await takeTransactionId(pool)) - before <= MAX_SUBTRANSACTIONS) return;
  }
  throw new Fault('BUSY', 'Clients of PostgreSQL kept on writing although each was ended as soon as it came.');
}

/**
 * Waits until no client holds a transaction id. Returns the id of one of our own transactions. All transactions with an
 * older id have ended.
 */
async function untilNobodyWrites(pool: DatabasePool, signal: AbortSignal): Promise<bigint> {
  const deadlineMs = pool.clock.steadyMs() + WRITERS_END_WITHIN_MS;
  for (;;) {
    signal.throwIfAborted();
    // Take our id first, then look for writers. So the look finds every transaction with an older id that still runs.
    const id = await takeTransactionId(pool);
    if ((await endClients(pool)).writers === 0) return id;
    if (pool.clock.steadyMs() > deadlineMs) {
      throw new Fault('BUSY', 'Some writing clients of PostgreSQL did not end within 10 s of being told to.');
    }
    // An abort ends this pause early. The check at the start of the loop then throws.
    await pool.clock.sleep(POLL_MS, signal);
  }
}

async function takeTransactionId(pool: DatabasePool): Promise<bigint> {
  const [row] = await pool.query<{ id: string }>('SELECT pg_current_xact_id()::text AS id');
  return BigInt(row?.id ?? 0);
}
