/** An admin replaces the data of this secondary by a new clone of main, with rejoin.sh (docs/safety.md#clone-again). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import type { SetupSecondaryReply } from '@proxpanel/contracts/cluster/membership';
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { say } from '@proxpanel/contracts/messages/say';
import type { Reason } from '@proxpanel/contracts/primitives';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import type { Membership } from '../ports/node-file.ts';
import { refuseWhileScriptRuns, startScript } from '../scripts/join-script.ts';
import { makeRejoinScript } from '../scripts/make-rejoin-script.ts';
import { isAttached, requireMembership } from '../state/membership.ts';
import { recordEvent } from '../state/record-event.ts';
import { askMain } from './attach-to-main.ts';
import type { ReplicationContext } from './context.ts';
import {
  endOf,
  isOnMainsHistory,
  needsRepair,
  requireKeptRows,
  unprovedFault,
  whyDataMustStay,
} from './rejoin-node.ts';

type Consents = Omit<BodyOf<'cloneAgain'>, 'confirm'>;

/** Main reads the end of its WAL more often than this. */
const MAINS_END_AGE_MS = 1_500;
/** A main whose panel has just started reads its promotions within this time. */
const MAINS_LIST_LIMIT_MS = 11_000;

const NO_LIST: Reason = {
  code: 'no_list',
  ...say(
    'This server cannot be compared with main. Any rows that only it has stay in its old data directory, and are in no list.',
  ),
};
const COMMITS_WAIT: Reason = {
  code: 'commits_wait',
  ...say('Main waits for this server at each commit, so nobody can save until the clone has ended. Allow async first.'),
};

/** Uses only what is known already. `cloneAgain` asks main, and may find more. */
export function evaluateClone(context: ReplicationContext): NonNullable<ClusterStatus['clone_again']> {
  const { membership } = context.nodeFile.get();
  const reasons = whyNoClone(context);
  if (membership === null || reasons.length > 0) return { allowed: false, reasons, warnings: [] };
  const isComparable = context.database.view().state === 'recovery' && membership.unproved === null;
  const warnings = [
    ...(wouldCommitsWait(context, membership) ? [COMMITS_WAIT] : []),
    ...(isComparable || membership.divergence !== null ? [] : [NO_LIST]),
  ];
  return { allowed: true, reasons, warnings };
}

/**
 * Writes rejoin.sh for a whole clone, and runs it when RUN_SCRIPTS is set. A repeated call makes the earlier script invalid.
 *
 * @throws Fault BLOCKED; BUSY; CONFIRMATION_NEEDED for the name, or with the reason `no_list` or `commits_wait`.
 */
export function cloneAgain(
  context: ReplicationContext,
  { confirm, ...consents }: BodyOf<'cloneAgain'>,
  actor: string,
): Promise<SetupSecondaryReply> {
  return context.lock.run(say('a rejoin'), async () => {
    refuseWhileScriptRuns(context);
    refuse(whyDataMustStay(context));
    const membership = requireMembership(context.nodeFile.get());
    const { display_name: name, term, node_id: nodeId } = membership;
    if (!isSameName(confirm, name)) {
      const sentence = `Type the name of this server, "${name}": a new clone of main replaces its data.`;
      throw new Fault('CONFIRMATION_NEEDED', sentence, { field: 'confirm' });
    }
    await requireSafeClone(context, membership, consents);
    const order = { asked_at: new Date(context.clock.nowMs()).toISOString(), term, ...consents };
    // For a diverged or fenced server this is an ordinary rejoin, and `completeRejoin` ends it.
    const reply = await makeRejoinScript(context, {
      mustClone: true,
      cloneAgain: needsRepair(membership) ? undefined : order,
    });
    const message = say('{actor} asked to clone "{name}" again.', { actor, name });
    await recordEvent(context, { type: 'clone_requested', actor, nodeId, message, details: consents });
    if (context.own.runScripts) startScript(context, reply.script_path);
    return reply;
  });
}

/**
 * Checks again when the script asks for its login, because an admin may run it a quarter of an hour later. Does nothing for
 * other scripts.
 *
 * @throws Fault as `cloneAgain`.
 */
export async function confirmClone(context: ReplicationContext): Promise<void> {
  const order = context.nodeFile.get().join_script?.clone_again;
  if (order === undefined) return;
  await context.lock.run(say('a rejoin'), async () => {
    await requireSafeClone(context, requireMembership(context.nodeFile.get()), order);
    const now = requireMembership(context.nodeFile.get());
    const hasNewDoubt = now.unproved !== null && now.unproved.since > order.asked_at;
    if (now.term === order.term && !needsRepair(now) && !hasNewDoubt) return;
    throw new Fault('BLOCKED', 'The cluster has changed since this script was made. Ask for the clone again.');
  });
}

async function requireSafeClone(
  context: ReplicationContext,
  membership: Membership,
  consents: Consents,
): Promise<void> {
  const [mains] = await Promise.all([awaitMainsPromotions(context, membership), context.database.look()]);
  refuse(whyNoClone(context));
  if (!consents.let_commits_wait && wouldCommitsWait(context, membership)) throw consentFault(COMMITS_WAIT);
  if (membership.divergence !== null) return consents.without_list ? undefined : requireKeptRows(context);
  const isCopy = membership.unproved === null ? await hasOnlyMainsWal(context, membership, mains) : null;
  // It is about to be marked as diverged, and then gets a list.
  if (isCopy === false && isAttached(membership)) throw unprovedFault();
  if (isCopy !== true && !consents.without_list) throw consentFault(NO_LIST);
}

async function awaitMainsPromotions(
  context: ReplicationContext,
  membership: Membership,
): Promise<readonly Promotion[] | null> {
  const deadlineMs = context.clock.steadyMs() + MAINS_LIST_LIMIT_MS;
  for (;;) {
    const mains = await askMain(context, membership, context.ending);
    if (mains !== null || whyNoClone(context).length > 0 || context.clock.steadyMs() > deadlineMs) return mains;
    await context.clock.sleep(MAINS_END_AGE_MS, context.ending);
    context.ending.throwIfAborted();
  }
}

/** Returns false if the histories differ, and null if nothing is proved. */
async function hasOnlyMainsWal(
  context: ReplicationContext,
  membership: Membership,
  mains: readonly Promotion[] | null,
): Promise<boolean | null> {
  if (context.database.view().state !== 'recovery') return null;
  try {
    const isOnHistory = await isOnMainsHistory(context, mains);
    if (isOnHistory !== true) return isOnHistory;
    return (await hasMainReachedOwnEnd(context, membership)) ? true : null;
  } catch (error) {
    // The damage may be in the tables that the comparison reads.
    if (!(error instanceof Fault)) throw error;
    return null;
  }
}

/** A main that was set back to a snapshot has the same history, but less of it. */
async function hasMainReachedOwnEnd(context: ReplicationContext, membership: Membership): Promise<boolean> {
  const ownEnd = endOf(await context.replication.positions());
  const isReached = (): boolean => {
    const mainsEnd = context.memory.probes.get(membership.main_node_id)?.reply?.write_lsn;
    return ownEnd !== null && mainsEnd != null && parseLsn(mainsEnd) >= ownEnd;
  };
  if (isReached()) return true;
  await context.clock.sleep(MAINS_END_AGE_MS, context.ending);
  await askMain(context, membership, context.ending);
  return isReached();
}

function whyNoClone(context: ReplicationContext): Reason[] {
  const { membership } = context.nodeFile.get();
  if (membership?.awaits_copy === true) {
    return [{ code: 'cloning', ...say("The copy of main's database is not complete.") }];
  }
  const reasons = whyDataMustStay(context);
  if (membership === null || reasons.length > 0) return reasons;
  const probe = context.memory.probes.get(membership.main_node_id);
  const main = membership.is_active && probe?.lastFailedAtMs === null ? probe.reply : null;
  if (main?.role !== 'main' || main.database_state !== 'writable' || !main.gate_open) {
    const why = say('Main does not answer or takes no writes, so this server may have the only copy of the data.');
    return [{ code: 'main_away', ...why }];
  }
  if (main.damage === undefined) return [];
  return [{ code: 'main_damaged', ...say("Main's data are damaged, and a clone would copy the damage.") }];
}

/** With an arbiter, main stops waiting by itself. */
function wouldCommitsWait({ arbiter, memory }: ReplicationContext, membership: Membership): boolean {
  if (arbiter.configured || membership.settings.durability !== 'sync') return false;
  const main = memory.probes.get(membership.main_node_id)?.reply;
  const awaited = main?.sync_node_ids ?? [membership.node_id];
  const others = (main?.sees?.members ?? []).filter(({ node_id: id }) => id !== membership.node_id);
  return awaited.length > 0 && !others.some(({ node_id: id, wal }) => wal === true && awaited.includes(id));
}

function refuse(reasons: Reason[]): void {
  const [first] = reasons;
  if (first !== undefined) throw new Fault('BLOCKED', first.sentence, { reasons });
}

function consentFault(reason: Reason): Fault {
  return new Fault('CONFIRMATION_NEEDED', reason.sentence, { reasons: [reason] });
}
