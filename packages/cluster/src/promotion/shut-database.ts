/**
 * Ends all writes of main's database for a planned change (docs/safety.md#stop, docs/safety.md#demote,
 * docs/safety.md#limits). PostgreSQL cannot cancel a fast stop, because it has already ended its clients and refuses new ones.
 * So the stop has a time limit. This file decides what happens when the limit is over.
 */
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { PromotionContext } from './context.ts';
import type { ShutGate } from '../state/context.ts';
import { requireHandover } from '../state/handover.ts';
import type { ShutdownRecord } from '../ports/postgres-ports.ts';
import type { MainsHandover } from '../ports/handover-schema.ts';
import { deliverWal } from './deliver-wal.ts';
import { shutWithoutRoom } from './shut-without-room.ts';
import type { RunStep } from '../operations/run-plan.ts';

const DEMOTE_LIMIT_MS = 60_000;
/** Time limit for reading PostgreSQL's control file. The panel may have to start a container for it, which may be slow. */
const READ_LIMIT_MS = 10_000;

export const shutDatabase: RunStep<PromotionContext> = async (context, operation, signal) => {
  const shut = await shutBy(context, requireHandover(context, 'main', operation.id), signal);
  const lastLsn = formatLsn(shut.lsn);
  const { isCheckpoint, isProvenEnd } = shut;
  const isEndOfWal = isProvenEnd === true || context.memory.handover.withoutRoomId !== operation.id;
  context.memory.handover.end = { operationId: operation.id, lastLsn, isCheckpoint, isProvenEnd, isEndOfWal };
  return { detail: inTurn(shut, say('Its WAL ends at {last_lsn}.', { last_lsn: lastLsn })) };
};

interface Shut extends Sentence {
  readonly lsn: bigint;
  readonly isCheckpoint: boolean;
  readonly isProvenEnd?: true;
}

async function shutBy(context: PromotionContext, handover: MainsHandover, signal: AbortSignal): Promise<Shut> {
  if (context.memory.handover.withoutRoomId === handover.operation_id)
    return { ...(await shutWithoutRoom(context, handover.candidate_node_id, signal)), isCheckpoint: false };
  // A shutdown may have begun since the way was chosen.
  if (handover.way === 'stop' && context.memory.shutdown === null) return stop(context, handover.operation_id, signal);
  return demote(context, handover.candidate_node_id, signal);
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

async function demote(context: PromotionContext, candidateNodeId: number, signal: AbortSignal): Promise<Shut> {
  const { replication, clock, memory } = context;
  const limit = AbortSignal.any([signal, clock.timeout(DEMOTE_LIMIT_MS)]);
  if (memory.shutdown === null) await replication.demote(limit);
  else {
    // The machine may be off before the recovery ends, and a plain stop would have delivered every row.
    await replication.withoutClients(async () => {
      // A client that is told to end may still finish its commit, so deliver twice.
      await deliverWal(context, candidateNodeId, limit);
      await deliverWal(context, candidateNodeId, limit);
      await replication.demote(limit);
    });
  }
  return { lsn: await replication.endOfWal(signal), isCheckpoint: false, ...say('PostgreSQL is in recovery.') };
}
