/** Judges what the preflight has found in PostgreSQL (docs/safety.md#limits, docs/safety.md#preflight). */
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { Reason } from '@proxpanel/contracts/primitives';
import { MAX_LAG_BYTES } from '@proxpanel/failover/operations/plans';
import type { ArchiverFacts, SenderFacts, StopHindrances } from '../postgres-ports.ts';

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

/** Every switchover resets the statistics, and an admin can do nothing about it. */
export function isAvoidable({ code }: Reason): boolean {
  return code !== 'STATISTICS_RESET';
}
