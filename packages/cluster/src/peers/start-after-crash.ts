/** Starts a member's PostgreSQL that has ended (docs/safety.md#database-down). */
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { PeersContext } from './context.ts';
import { endOrphans } from './orphans.ts';

const START_LIMIT_MS = 20_000;
/** The pause after a start doubles with each start within `FORGET_START_AFTER_MS`. */
const MIN_BACKOFF_MS = 1_000;
const MAX_BACKOFF_MS = 60_000;
const FORGET_START_AFTER_MS = 600_000;

/**
 * Starts PostgreSQL, unless an operation has begun. A main with other members comes up read-only, because one of them may have
 * been promoted meanwhile.
 *
 * @throws Fault HOST_FAULT.
 */
export async function startDatabase(context: PeersContext): Promise<void> {
  const { postgresControl, nodeFile, lock, clock } = context;
  await endOrphans(context);
  const { membership } = nodeFile.get();
  // A secondary without the file was promoted by hand. With it, PostgreSQL would follow main before any comparison.
  if (membership !== null && configuredRole(membership) === 'main' && otherPeers(membership).length > 0) {
    await postgresControl.ensureStandbySignal(clock.timeout(START_LIMIT_MS));
  }
  if (lock.running() === null) await postgresControl.start(clock.timeout(START_LIMIT_MS));
}

/**
 * Starts PostgreSQL after a crash, with back-off, if this panel can start it. After a clean stop it stays down.
 *
 * @throws Fault HOST_FAULT if the control file cannot be read.
 */
export async function startAfterCrash(context: PeersContext): Promise<void> {
  const { memory, postgresControl: control } = context;
  const { join_script: script } = context.nodeFile.get();
  const view = context.database.view();
  if (view.state !== 'down' || !view.refused || memory.wasStoppedInOrder || context.lock.running() !== null) return;
  if (control.kind === null || control.kind === 'supervised' || (script !== null && !script.finished)) return;
  const nowMs = bootMs(context);
  const lately = memory.startsAfterCrash.filter((atMs) => nowMs - atMs < FORGET_START_AFTER_MS);
  const backoffMs = Math.min(MAX_BACKOFF_MS, MIN_BACKOFF_MS * 2 ** (lately.length - 1));
  if (nowMs - (lately.at(-1) ?? -Infinity) < backoffMs) return;
  const { databaseSinceMs } = memory;
  memory.startsAfterCrash = [...lately, nowMs];
  if (await wasStoppedInOrder(context)) {
    memory.startsAfterCrash = lately;
    // If somebody has started it meanwhile, this answer says nothing about its next end.
    memory.wasStoppedInOrder = memory.databaseSinceMs === databaseSinceMs;
    return;
  }
  context.log.warn({ try: lately.length + 1 }, 'PostgreSQL crashed; restarting it');
  try {
    await startDatabase(context);
  } catch (error) {
    context.log.warn(errorFields(error), 'PostgreSQL could not be started');
  }
  await context.database.look();
}

async function wasStoppedInOrder({ postgresControl, clock, log }: PeersContext): Promise<boolean> {
  try {
    await postgresControl.latestCheckpoint(clock.timeout(START_LIMIT_MS));
    return true;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    // A control file that cannot be read proves no crash: an admin may be moving or restoring the files.
    if (!error.message.includes('not shut down in order')) throw error;
    log.info({ reason: error.message }, 'the control file shows that PostgreSQL did not shut down cleanly');
    return false;
  }
}
