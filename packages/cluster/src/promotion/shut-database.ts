/**
 * Ends all writes of main's database for a planned change, and checks first whether PostgreSQL would stop in time
 * (docs/safety.md#stop, docs/safety.md#demote, docs/safety.md#limits). PostgreSQL cannot cancel a fast stop, because it has
 * already ended its clients and refuses new ones. So the stop has a time limit. This file decides what happens when the
 * limit is over.
 */
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Reason } from '@proxpanel/contracts/primitives';
import { MAX_LAG_BYTES } from '@proxpanel/failover/operations/plans';
import type { PromotionContext } from './context.ts';
import type { ShutGate } from '../state/context.ts';
import { requireHandover } from '../state/handover.ts';
import type { ShutdownRecord, ArchiverFacts, SenderFacts, StopHindrances } from '../ports/postgres-ports.ts';
import type { MainsHandover } from '../ports/handover-schema.ts';
import { shutWithoutRoom } from './shut-without-room.ts';
import type { RunStep } from '../operations/run-plan.ts';

/**
 * A healthy archiver takes each WAL file at once. If the oldest file has waited for longer than this, the archiver is
 * behind, and a stop would wait for about the same time.
 */
const ARCHIVED_WITHIN_MS = 15_000;
/**
 * PostgreSQL repeats a failed archive_command after a minute. So a failure that is younger than this limit means that the
 * command still fails.
 */
const FAILED_LATELY_MS = 150_000;

interface Evaluation {
  readonly refusals: readonly Reason[];
  readonly warnings: readonly Reason[];
}

const none: Evaluation = { refusals: [], warnings: [] };

/**
 * Checks what a fast stop of main's PostgreSQL would wait for or interrupt (docs/safety.md#limits). A switchover
 * does this before it ends any writes. A demotion does not need this check: it also kills the archiver and the WAL
 * senders.
 */
export function evaluateStop({ archiver, senders }: StopHindrances): Evaluation {
  const { refusals, warnings } = archiver === null ? none : evaluateArchiver(archiver);
  return { refusals: [...refusals, ...senders.flatMap(evaluateSender)], warnings };
}

/**
 * Returns a warning if the archiver's command fails: during a stop, the archiver then gives up after some tries. Returns a
 * refusal if the archiver hangs or has much to do: PostgreSQL would wait for it and not end.
 */
function evaluateArchiver({ waiting, oldestMs, lastSuccessMs, lastFailureMs }: ArchiverFacts): Evaluation {
  // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, which is below the limit.
  if (oldestMs === null || oldestMs <= ARCHIVED_WITHIN_MS) return none;
  const state = inTurn(
    say(
      waiting === 1
        ? "One WAL file waits for PostgreSQL's archiver, the oldest for {oldest_ms}."
        : "{waiting} WAL files wait for PostgreSQL's archiver, the oldest for {oldest_ms}.",
      { waiting, oldest_ms: oldestMs },
    ),
    lastSuccessMs === null
      ? say('None was archived yet.')
      : say('The last success was {ago_ms} ago.', { ago_ms: lastSuccessMs }),
  );
  const fails =
    lastFailureMs !== null && lastFailureMs < FAILED_LATELY_MS && lastFailureMs < (lastSuccessMs ?? Infinity);
  if (fails) {
    const why = say('Its command fails; a stop tries it some times more, and writes are shut for longer.');
    return { refusals: [], warnings: [{ code: 'ARCHIVER_FAILS', ...inTurn(state, why) }] };
  }
  const why = say('A stop would wait for all of them. Repair archive_command, or wait until it has caught up.');
  return { refusals: [{ code: 'ARCHIVER_BEHIND', ...inTurn(state, why) }], warnings: [] };
}

function evaluateSender({ name, address, state, sinceMs, behindBytes }: SenderFacts): Reason[] {
  if (state === 'backup') {
    const values = { name, since_ms: sinceMs };
    const who =
      address === null
        ? say('"{name}" has been taking a backup of PostgreSQL for {since_ms}.', values)
        : say('"{name}" at {address} has been taking a backup of PostgreSQL for {since_ms}.', { ...values, address });
    const why = say('A stop would break it off: wait until it has ended.');
    return [{ code: 'BACKUP_RUNS', ...inTurn(who, why) }];
  }
  // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, which is below the limit.
  if (behindBytes === null || behindBytes <= MAX_LAG_BYTES) return [];
  const values = { name, behind_bytes: behindBytes };
  const who =
    address === null
      ? say('"{name}" receives WAL and is {behind_bytes} behind.', values)
      : say('"{name}" at {address} receives WAL and is {behind_bytes} behind.', { ...values, address });
  const why = say('A stop would wait for it: end it, or wait until it has caught up.');
  return [{ code: 'WAL_SENDER_BEHIND', ...inTurn(who, why) }];
}

const DEMOTE_LIMIT_MS = 60_000;
/** Time limit for reading PostgreSQL's control file. The panel may have to start a container for it, which may be slow. */
const READ_LIMIT_MS = 10_000;

export const shutDatabase: RunStep<PromotionContext> = async (context, operation, signal) => {
  const shut = await shutBy(context, requireHandover(context, 'main', operation.id), signal);
  const lastLsn = formatLsn(shut.lsn);
  context.memory.handover.end = { operationId: operation.id, lastLsn, isCheckpoint: shut.isCheckpoint };
  return { detail: inTurn(shut, say('Its WAL ends at {last_lsn}.', { last_lsn: lastLsn })) };
};

interface Shut extends Sentence {
  readonly lsn: bigint;
  readonly isCheckpoint: boolean;
}

async function shutBy(context: PromotionContext, handover: MainsHandover, signal: AbortSignal): Promise<Shut> {
  if (context.memory.handover.withoutRoomId !== handover.operation_id)
    return handover.way === 'stop' ? stop(context, handover.operation_id, signal) : demote(context, signal);
  return { ...(await shutWithoutRoom(context, handover.candidate_node_id, signal)), isCheckpoint: false };
}

/**
 * Stops PostgreSQL. Disconnects all clients. PostgreSQL writes its last checkpoint after that, when no client can write any
 * more (docs/safety.md#clients).
 */
async function stop(context: PromotionContext, operationId: string, signal: AbortSignal): Promise<Shut> {
  const { postgresControl: control, replication } = context;
  const stopped = say('PostgreSQL has stopped.');
  // `supervised`: another program starts PostgreSQL again at once, as a standby. So ask the restarted PostgreSQL where its
  // WAL ends. The panel requests the stop over a connection, and a process beside PostgreSQL watches the time limit.
  if (control.kind === 'supervised') {
    await control.stop(signal);
    return { lsn: await replication.endOfWal(signal), isCheckpoint: false, ...stopped };
  }
  const limitMs = context.own.stopLimitMs;
  const limit = AbortSignal.any([signal, context.clock.timeout(limitMs)]);
  const resumeConnections = await context.database.suspendConnections();
  try {
    await control.stop(limit);
  } catch (error) {
    if (!limit.aborted) throw error;
    return await evaluateLongStop(context, operationId, limitMs);
  } finally {
    resumeConnections();
  }
  return { lsn: await control.latestCheckpoint(signal), isCheckpoint: true, ...stopped };
}

/**
 * Evaluates a stop that has not ended in time. If PostgreSQL's control file records the shutdown, no client can write any more.
 * Then the switchover continues, although some processes have not ended. Main still grants the promotion only to a
 * candidate that has replayed this shutdown record.
 *
 * @throws Fault HOST_FAULT if the shutdown is not recorded: the caller then rolls the change back, and ends PostgreSQL at
 * once.
 */
async function evaluateLongStop(context: PromotionContext, operationId: string, limitMs: number): Promise<Shut> {
  const { shut } = context.memory.handover;
  const record = await context.postgresControl
    .shutdownRecord(context.clock.timeout(READ_LIMIT_MS))
    .catch((error: unknown) => {
      context.log.warn(errorFields(error), "reading the control file during PostgreSQL's shutdown failed");
      return null;
    });
  if (record !== null && shut?.operationId === operationId && isOfThisStop(record, shut)) {
    const isSlow = say(
      'PostgreSQL is shut down, but has not ended within {limit_ms}: it waits for its archiver or for a receiver of WAL.',
      { limit_ms: limitMs },
    );
    return { lsn: record.lsn, isCheckpoint: true, ...isSlow };
  }
  const seen = { timeline: shut?.timeline, lsn: text(shut?.lsn), system: shut?.systemIdentifier };
  const found = { timeline: record?.timeline, lsn: text(record?.lsn), system: record?.systemIdentifier };
  context.log.warn({ seen, found }, 'the control file does not say that this PostgreSQL was shut down');
  throw new Fault(
    'HOST_FAULT',
    say('PostgreSQL was not shut down within {limit_ms} of being told to stop.', { limit_ms: limitMs }),
  );
}

function text(lsn: bigint | null | undefined): string | null {
  return lsn == null ? null : formatLsn(lsn);
}

/** Returns whether the control file describes this stop, and not an earlier stop or another database. */
function isOfThisStop(record: ShutdownRecord, { lsn, timeline, systemIdentifier }: ShutGate): boolean {
  const isSameData = record.timeline === timeline && record.systemIdentifier === systemIdentifier;
  return isSameData && lsn !== null && record.lsn >= lsn;
}

async function demote({ replication, clock }: PromotionContext, signal: AbortSignal): Promise<Shut> {
  await replication.demote(AbortSignal.any([signal, clock.timeout(DEMOTE_LIMIT_MS)]));
  return { lsn: await replication.endOfWal(signal), isCheckpoint: false, ...say('PostgreSQL is in recovery.') };
}
