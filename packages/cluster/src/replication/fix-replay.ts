/** Repairs a secondary whose replay has stopped, before a role change needs this server (docs/safety.md#replay). */
import { sayLowerSettings, whyAndRemedy } from '@proxpanel/failover/replication/replay';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { ReplicationContext } from './context.ts';
import { isOpenHandover } from '../state/handover.ts';
import { configuredRole } from '../state/membership.ts';
import { withPostgresRestarting } from '../state/saved-facts.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { recordEvent } from '../state/record-event.ts';
import { canRaiseSettings, replayFacts } from '../observing/replay-remedy.ts';
import { waitBeforeRetry } from '../operations/run-plan.ts';
import { bootMs } from '../state/peer-contact.ts';

/** Pause between two attempts. If a restart did not help, do not repeat it at once. */
const PAUSE_MS = 60_000;
const POLL_MS = 20;
/**
 * How long to wait for the replay before a promotion. If an admin had paused the replay, hours of WAL may be left. The
 * promotion itself replays the rest.
 */
const REPLAY_LIMIT_MS = 10_000;
const FAULT = 'replay_restart';

/**
 * The panel calls this regularly. If the replay of this secondary has stopped, writes main's values into the configuration
 * of its PostgreSQL. Then restarts PostgreSQL, if this panel can do that. Does nothing on main, or while another operation
 * runs.
 */
export async function fixReplay(context: ReplicationContext): Promise<void> {
  const { memory, lock } = context;
  const isStopped = memory.positions?.replay?.state === 'stopped';
  const isInterrupted = context.nodeFile.get().restarting_postgres_since != null;
  if (!isStopped && !isInterrupted) memory.standingFaults.delete(FAULT);
  if ((!isStopped && !isInterrupted) || lock.running() !== null || !mayBeFixed(context)) return;
  const nowMs = bootMs(context);
  if (nowMs - memory.replayFixedMs < PAUSE_MS) return;
  memory.replayFixedMs = nowMs;
  try {
    await lock.run(say('a restart of PostgreSQL'), async () => {
      await startAfterInterruption(context);
      await raiseAndRestart(context);
    });
    memory.standingFaults.delete(FAULT);
  } catch (error) {
    memory.standingFaults.set(
      FAULT,
      say("The replay of main's WAL could not be fixed: {fault}", { fault: messageOf(error) }),
    );
    throw error;
  }
}

/** Returns false for a server that waits for its repair, or takes part in a role change. */
function mayBeFixed(context: ReplicationContext): boolean {
  const { membership, join_script: script } = context.nodeFile.get();
  // Equivalent mutant (ConditionalExpression 3): Without a membership, the configured role is standalone.
  if (membership === null || configuredRole(membership) !== 'secondary') return false;
  if (membership.divergence !== null || isOpenHandover(membership.handover)) return false;
  return script === null || script.finished;
}

/**
 * Raises the settings that are lower than main's, and restarts PostgreSQL. Does nothing while the replay runs. Raises the
 * settings even if this panel cannot restart PostgreSQL: otherwise PostgreSQL would not start after the next reboot.
 */
async function raiseAndRestart(context: ReplicationContext): Promise<void> {
  const replay = (await observeReplication(context))?.replay ?? null;
  if (replay?.state !== 'stopped' || replay.lowerSettings.length === 0) return;
  await context.replication.raiseSettings(replay.lowerSettings);
  if (context.postgresControl.kind === null) return;
  const settings = sayLowerSettings(replay.lowerSettings);
  context.log.warn(
    { settings: settings.sentence },
    "WAL replay stopped because settings are lower than main's; restarting PostgreSQL with main's values",
  );
  await restartStandby(context);
  await observeReplication(context);
  await recordEvent(context, {
    type: 'settings_changed',
    message: inTurn(
      say("PostgreSQL of this secondary had stopped replaying main's WAL and was restarted with main's values:"),
      settings,
    ),
    actor: 'system',
    nodeId: context.nodeFile.get().membership?.node_id ?? null,
    severity: 'warning',
  });
}

/**
 * Prepares a promotion: resumes a replay that an admin has paused, and waits up to 10 s until the received WAL is replayed.
 * This finds a setting that is too low for the replay. During pg_promote such a setting would end PostgreSQL. The caller
 * may repeat the call.
 *
 * @param signal ends the wait for the replay. It does not interrupt a restart of PostgreSQL.
 * @throws Fault BLOCKED when the replay has stopped and this panel cannot repair it. The sentence says why, and what to do.
 */
export async function finishReplay(context: ReplicationContext, signal = context.ending): Promise<void> {
  // Only a secondary needs this: a main that comes back replays the WAL that it wrote itself.
  if (configuredRole(context.nodeFile.get().membership) !== 'secondary') return;
  await startAfterInterruption(context);
  const deadlineMs = context.clock.steadyMs() + REPLAY_LIMIT_MS;
  for (let target: bigint | null = null; ;) {
    const positions = await observeReplication(context);
    if (positions?.replay == null) return;
    const { replay, receiveLsn, replayLsn } = positions;
    if (replay.state === 'stopped') {
      if (!canRaiseSettings(context)) throw new Fault('BLOCKED', reasonOf(context));
      await raiseAndRestart(context);
      if (context.memory.positions?.replay?.state === 'stopped') throw new Fault('BLOCKED', reasonOf(context));
      continue;
    }
    if (replay.state === 'paused_by_hand') {
      context.log.warn({}, 'resuming manually paused WAL replay for the promotion');
      await context.replication.resumeReplay();
    }
    // Main may still write. So wait only for the WAL that this server had received at the first look.
    target ??= receiveLsn;
    // Equivalent mutant (ConditionalExpression 6): In a comparison null counts as 0, and an LSN that was received is
    // above 0.
    if (target === null || (replayLsn !== null && replayLsn >= target) || context.clock.steadyMs() > deadlineMs) return;
    await waitBeforeRetry({ clock: context.clock, ending: signal }, POLL_MS);
  }
}

function reasonOf(context: ReplicationContext): string {
  const [why] = whyAndRemedy(replayFacts(context), 'replay_cannot_end');
  return why?.sentence ?? 'Replay has stopped.';
}

const START_POLL_MS = 50;
/**
 * Time limit for a stop, and for a start until the first connection. At its start a standby replays again all WAL since its
 * last checkpoint.
 */
const START_LIMIT_MS = 300_000;
/**
 * A PostgreSQL that is still starting answers with "starting up". If it refuses connections for this long instead, it has
 * ended again.
 */
const REFUSES_LIMIT_MS = 30_000;

/**
 * Restarts PostgreSQL; resolves once it answers again. Before it stops PostgreSQL, it writes to node.json that a restart
 * runs. If the panel dies during the restart, `startAfterInterruption` finishes it.
 *
 * @throws Fault HOST_FAULT when PostgreSQL does not start.
 */
async function restartStandby(context: ReplicationContext): Promise<void> {
  const { postgresControl: control, replication, database } = context;
  // On a standby, a checkpoint records how far it has replayed. So the stop is short, and the start has less to replay.
  await replication.checkpoint();
  await markRestart(context, new Date(context.clock.nowMs()).toISOString());
  // With `supervised` (another program starts PostgreSQL), the panel stops PostgreSQL over a connection, so connections must
  // stay possible.
  const resumeConnections = control.kind === 'supervised' ? null : await database.suspendConnections();
  try {
    await control.stop(context.clock.timeout(START_LIMIT_MS));
  } finally {
    resumeConnections?.();
  }
  await startStandby(context);
}

/** Starts PostgreSQL if a panel was killed in the middle of a restart and left it stopped. Otherwise does nothing. */
async function startAfterInterruption(context: ReplicationContext): Promise<void> {
  if (context.nodeFile.get().restarting_postgres_since == null) return;
  const { state, refused } = await context.database.look();
  // Equivalent mutant (ConditionalExpression 3): Only a database that is down refuses connections.
  if (state === 'down' && refused) return startStandby(context);
  if (state !== 'down') await markRestart(context, null);
}

async function startStandby(context: ReplicationContext): Promise<void> {
  const signal = context.clock.timeout(START_LIMIT_MS);
  await context.postgresControl.start(signal);
  const startedMs = context.clock.steadyMs();
  for (;;) {
    const { state, refused, sentence } = await context.database.look();
    if (state === 'recovery' || state === 'writable') break;
    const hasEnded = refused && context.clock.steadyMs() - startedMs > REFUSES_LIMIT_MS;
    if (hasEnded || signal.aborted)
      throw new Fault('HOST_FAULT', `PostgreSQL was started and does not answer: ${sentence}`);
    await context.clock.sleep(START_POLL_MS, signal);
  }
  await markRestart(context, null);
}

async function markRestart(context: ReplicationContext, since: string | null): Promise<void> {
  await context.nodeFile.update((file) => withPostgresRestarting(file, since));
}
