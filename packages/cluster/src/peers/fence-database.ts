/** Fences this server's database: puts it into recovery, so that it takes no writes (docs/safety.md#fence). */
import { errorFields } from '@proxpanel/contracts/defect';
import { sentenceOf } from '@proxpanel/contracts/fault';
import { inTurn, say, type Phrase } from '@proxpanel/contracts/messages/say';
import type { PeersContext } from './context.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import { reasonOf } from '../state/change-membership.ts';

/**
 * Time limit for the fence of the database. On a large database a fence takes seconds (docs/safety.md#fence). After this
 * time the page says that the fence failed. The panel still takes no writes.
 */
const FENCE_LIMIT_MS = 60_000;

/** How long a fence waits until PostgreSQL has forgotten its source. It is short, because writes go on meanwhile. */
const FORGET_LIMIT_MS = 200;

const FAULT_NAME = 'fence';

type FaultContext = Pick<PeersContext, 'memory' | 'database' | 'roles'>;

/** Puts the database into recovery, so that it takes no writes. If that fails, the page says why, and this throws. */
export async function fenceDatabase(context: PeersContext, signal?: AbortSignal): Promise<void> {
  const { replication, clock, memory } = context;
  await forgetSource(context);
  try {
    const limit = clock.timeout(FENCE_LIMIT_MS);
    await replication.fence(signal === undefined ? limit : AbortSignal.any([signal, limit]));
    memory.standingFaults.delete(FAULT_NAME);
  } catch (error) {
    const why = inTurn(
      say('This server still takes writes, because its PostgreSQL could not be made read-only:'),
      sentenceOf(error),
      say('If you cannot repair that at once, stop this PostgreSQL.'),
    );
    memory.standingFaults.set(FAULT_NAME, why);
    throw error;
  }
}

/**
 * Ends a promotion that came too late, or that another main has made worthless. PostgreSQL may still be busy with it, and would take
 * writes when it is done (docs/safety.md#promotion). If this fails, the fence stops these writes.
 */
export async function cancelPromotion({ replication, clock, log, database }: PeersContext): Promise<void> {
  if (database.view().state === 'writable') return;
  try {
    await replication.cancelPromotion(clock.timeout(FENCE_LIMIT_MS));
  } catch (error) {
    log.error(errorFields(error), 'cancelling the promotion failed; PostgreSQL may still complete it');
  }
  await database.look();
}

/**
 * Empties PostgreSQL's source of WAL. A secondary that somebody promoted by hand still has one, and would follow it as soon as
 * it is in recovery. PostgreSQL compares only the numbers of the timelines, and main may have the same number by now. So this
 * server must first be compared with main (docs/safety.md#histories).
 */
async function forgetSource({ replication, clock, log }: PeersContext): Promise<void> {
  try {
    const forgotten = replication.clearStandbySource();
    const waitHalf = (): Promise<unknown> => untilAborted(clock.timeout(FORGET_LIMIT_MS / 2), forgotten);
    // If this machine sleeps now, the first half ends as soon as it wakes up. PostgreSQL has had no time to answer then.
    await waitHalf().catch(waitHalf);
  } catch (error) {
    // The fence is more important.
    log.warn(errorFields(error), 'clearing primary_conninfo failed; fencing continues');
  }
}

/**
 * Returns why this server still takes writes, although the panel has tried to stop them. null: it takes none, or it may
 * take them again.
 */
export function fenceFaultOf({ memory, database, roles }: FaultContext): Phrase | null {
  const fault = memory.standingFaults.get(FAULT_NAME) ?? null;
  if (database.view().state !== 'writable') return null;
  // A main that has got its lease again takes writes rightly. The fault of the earlier fence is still in memory.
  return roles.view().writesAllowed ? null : fault;
}

/** Clients write beside another main until this has passed. */
const RECORDED_WITHIN_MS = 1_000;
const LOOK_AGAIN_MS = 200;

/**
 * Waits until the fence is in node.json. If the disk fails or hangs, puts the database into recovery without this record. The
 * other servers have a higher term, so this one does not become main again after a restart.
 */
export async function fenceWithoutRecord(context: PeersContext, recorded: Promise<unknown>): Promise<void> {
  try {
    await untilAborted(context.clock.timeout(RECORDED_WITHIN_MS), recorded);
  } catch (error) {
    context.log.error(errorFields(error), 'recording the fence in node.json failed; fencing anyway');
    await keepShutUntil(context, recorded);
  }
}

/**
 * Puts the database into recovery as often as it takes writes. A promotion that somebody began before the fence may end later, and
 * until the fence is recorded, nothing else stops these writes.
 */
async function keepShutUntil(context: PeersContext, recorded: Promise<unknown>): Promise<void> {
  const settled = new AbortController();
  const end = (): void => settled.abort();
  recorded.then(end, end);
  const signal = AbortSignal.any([settled.signal, context.ending]);
  do {
    if (context.database.view().state === 'writable') await shareFence(context, () => shutDatabase(context));
    await context.clock.sleep(LOOK_AGAIN_MS, signal);
  } while (!signal.aborted);
}

/**
 * Puts the database of a fenced server into recovery. Call this again after each restart of the panel or of PostgreSQL.
 * Concurrent callers wait for one fence: a heartbeat, a probe and an announcement may bring a new term at the same time.
 */
export function enforceFence(context: PeersContext): Promise<void> {
  return shareFence(context, () => fenceOnce(context));
}

function shareFence({ memory }: PeersContext, fence: () => Promise<void>): Promise<void> {
  memory.fencing ??= fence().finally(() => {
    memory.fencing = null;
  });
  return memory.fencing;
}

async function fenceOnce(context: PeersContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership?.fence == null) return;
  context.roles.shutGate('fence', reasonOf(membership.fence));
  const { state } = context.database.view();
  if (state === 'recovery') context.memory.standingFaults.delete(FAULT_NAME);
  // A database that is down writes nothing. When it comes up, `loops/fence-service.ts` fences it.
  if (state === 'writable') await shutDatabase(context);
}

async function shutDatabase(context: PeersContext): Promise<void> {
  try {
    await fenceDatabase(context);
  } catch (error) {
    context.log.error(errorFields(error), 'fencing PostgreSQL failed');
  }
  await context.database.look();
}
