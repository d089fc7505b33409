/**
 * Repairs a former main, so that it follows the new one (docs/safety.md#rejoin, docs/failover.md#the-old-main-returns). An
 * admin starts the repair (POST /api/cluster/rejoin). Once it is certain that this server's data are a copy of main's, its
 * fence (the stop of its writes) and its "diverged" mark are removed.
 */
import { summarizeList } from '@proxpanel/contracts/cluster/lost-row-kinds';
import { tallyOfList } from '@proxpanel/contracts/cluster/row-tally';
import { sayRows } from '@proxpanel/failover/health/missing-rows';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { SetupSecondaryReply } from '@proxpanel/contracts/cluster/membership';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { ReplicationContext } from './context.ts';
import { askMain } from './attach-to-main.ts';
import { keepLostRows, listOf } from './lost-rows/keep-lost-rows.ts';
import { sayWhyOutdated, whyListIsOutdated } from './lost-rows/outdated-list.ts';
import { makeRejoinScript } from '../scripts/make-rejoin-script.ts';
import { isGoingBack } from '../state/handover.ts';
import { isAttached, isMainRemoved, mainPeer, withMembership } from '../state/membership.ts';
import { isWalRemoved } from '../observing/watch-receiver.ts';
import { compareWithMain, readOwnHistory } from '../observing/own-standing.ts';
import { idsOf, mainsPromotionsOf } from '../observing/promotions.ts';
import type { Membership } from '../ports/node-file.ts';
import { receiverStreams } from '../observing/observe-replication.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import { recordEvent } from '../state/record-event.ts';
import { reasonOf, withRepairedData } from '../state/change-membership.ts';
import { refuseWhileScriptRuns, startScript } from '../scripts/join-script.ts';
import { isRejoinScript, leavesDataIncomplete, withScriptFinished } from '../state/script-progress.ts';
import type { WalPositions } from '../ports/postgres-ports.ts';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';

/** The admin waits for this. A longer list is made in the background, and the admin may try again. */
const LIST_LIMIT_MS = 25_000;

/**
 * Returns why this server cannot be repaired now; empty if the repair may start. The page shows these reasons beside its
 * disabled button.
 */
export function evaluateRejoin(context: ReplicationContext): Reason[] {
  const { membership, damage } = context.nodeFile.get();
  const follows = membership !== null && membership.node_id !== membership.main_node_id && !needsRepair(membership);
  if (!follows || (isAttached(membership) && isWalRemoved(context.memory))) return whyDataMustStay(context);
  const { state } = context.database.view();
  const why =
    damage !== undefined || state === 'down' || state === 'starting'
      ? say('This server has not parted from main. To replace its data, clone it again: {command}', {
          command: panelCommand(context.own.commands, 'clone-again'),
        })
      : say('This server has not parted from main: there is nothing to repair.');
  return [{ code: 'not_diverged', ...why }];
}

/** Returns why no script may replace this server's data now. */
export function whyDataMustStay(context: ReplicationContext): Reason[] {
  const { membership } = context.nodeFile.get();
  if (membership === null) return [{ code: 'not_configured', ...say('This server belongs to no cluster.') }];
  if (membership.node_id === membership.main_node_id) {
    return [{ code: 'is_main', ...say('This server is main; the others follow it.') }];
  }
  if (isGoingBack(context)) {
    return [{ code: 'going_back', ...say('This server is about to become main again. Wait until that has ended.') }];
  }
  if (isMainRemoved(membership)) {
    const why = say('This server had removed the new main from the cluster. Leave the cluster, and join again.');
    return [{ code: 'main_removed', ...why }];
  }
  if (mainPeer(membership) === null) {
    return [{ code: 'main_unknown', ...say('This server does not know yet where the new main is.') }];
  }
  // The repair removes this server's own rows from its database. So the repair must not run while this server may still take
  // writes.
  const { state } = context.database.view();
  if (state === 'writable') {
    return [
      { code: 'writable', ...say('This PostgreSQL still accepts writes: it must be read-only before its repair.') },
    ];
  }
  return [];
}

/**
 * Writes rejoin.sh with new tokens, and runs it when RUN_SCRIPTS is set. The caller may repeat the call: only the tokens of
 * the newest script are valid.
 *
 * @throws Fault BLOCKED with the reasons; PREFLIGHT_FAILED when POSTGRES_CONTROL is not set; CONFIRMATION_NEEDED when the rows that
 *   only this server has are in no list yet, unless the caller says that none is needed.
 */
export function rejoinNode(
  context: ReplicationContext,
  { without_list: withoutList }: BodyOf<'rejoin'>,
): Promise<SetupSecondaryReply> {
  return context.lock.run(say('a rejoin'), async () => {
    requireRepairable(context);
    await requireMainsHistory(context);
    if (!withoutList) await requireKeptRows(context);
    const reply = await makeRejoinScript(context);
    if (context.own.runScripts) startScript(context, reply.script_path);
    return reply;
  });
}

/**
 * Begins the repair without an admin. The caller has checked that this is allowed (see `decideAutoRejoin`).
 *
 * @param attempt 1 for the first repair since this server diverged.
 * @throws Fault as `rejoinNode`.
 */
export function beginRejoin(context: ReplicationContext, attempt: number): Promise<void> {
  return context.lock.run(say('a rejoin'), async () => {
    requireRepairable(context);
    const { databaseSinceMs } = context.memory;
    const { script_path: path } = await makeRejoinScript(context, { attempt });
    // The disk may be slow. If somebody has promoted this PostgreSQL meanwhile, it has rows that are in no list.
    if (context.memory.databaseSinceMs !== databaseSinceMs) {
      throw new Fault('BUSY', 'PostgreSQL has changed its state, so the repair was not begun.');
    }
    startScript(context, path);
  });
}

function requireRepairable(context: ReplicationContext): void {
  refuseWhileScriptRuns(context);
  const reasons = evaluateRejoin(context);
  const [first] = reasons;
  if (first !== undefined) throw new Fault('BLOCKED', first.sentence, { reasons });
}

/**
 * A server that only lacks WAL gets no list of its rows. So compare it with main now: it may have been promoted while it was
 * away (docs/safety.md#absent-members).
 */
async function requireMainsHistory(context: ReplicationContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership === null || needsRepair(membership)) return;
  const mains = await askMain(context, membership, context.ending);
  if ((await isOnMainsHistory(context, mains)) !== true) throw unprovedFault();
}

/** Returns null if the two servers cannot be compared. */
export async function isOnMainsHistory(
  context: ReplicationContext,
  mains: readonly Promotion[] | null,
): Promise<boolean | null> {
  const history = await readOwnHistory(context);
  const end = endOf(await context.replication.positions());
  if (mains === null || history === null || end === null) return null;
  return compareWithMain(context, mains, end, history).mayFollow;
}

/** After a restart, PostgreSQL may have replayed more than it has received. */
export function endOf({ receiveLsn, replayLsn }: WalPositions): bigint | null {
  return (replayLsn ?? 0n) > (receiveLsn ?? 0n) ? replayLsn : receiveLsn;
}

export function unprovedFault(): Fault {
  const why = say('This server may hold writes that main does not have. Try again when it was compared with main.');
  return new Fault('BLOCKED', why, { reasons: [{ code: 'unproved', ...why }] });
}

/** The repair removes the rows that only this server has. So they must be in a list first. */
export async function requireKeptRows(context: ReplicationContext): Promise<void> {
  const signal = AbortSignal.any([context.ending, context.clock.timeout(LIST_LIMIT_MS)]);
  try {
    // The attempt goes on if the admin does not wait any longer.
    await untilAborted(signal, keepLostRows(context, context.ending));
    const { unproved = null } = context.nodeFile.get().membership ?? {};
    // It may have rows of its own, and was not compared with main yet. A list from before this doubt may lack them.
    if (unproved !== null) throw new Fault('NOT_AVAILABLE', reasonOf(unproved));
    // A repair that was interrupted may have replaced some of the data already. Their WAL says nothing about the list.
    const { join_script: script } = context.nodeFile.get();
    const isHalfRepaired = script?.finished === false && leavesDataIncomplete(script);
    const why = isHalfRepaired ? null : whyListIsOutdated(context);
    if (why !== null) throw new Fault('NOT_AVAILABLE', sayWhyOutdated(why));
  } catch (error) {
    if (!(error instanceof Fault) && !signal.aborted) throw error;
    const sentence = say('The rows that only this server has could not be kept in a list: {fault}', {
      fault: messageOf(error),
    });
    throw new Fault('CONFIRMATION_NEEDED', sentence, { cause: error, reasons: [{ code: 'no_list', ...sentence }] });
  }
}

/** Returns whether this server waits for its repair. */
export function needsRepair(membership: Membership): boolean {
  return membership.fence !== null || membership.divergence !== null;
}

/**
 * Completes the repair if WAL arrives from main: this shows that rejoin.sh has ended. The panel calls this regularly,
 * because it may not have been running when the script reported its end.
 */
export async function completeRejoinWhenStreaming(context: ReplicationContext): Promise<void> {
  const { join_script: script } = context.nodeFile.get();
  if (script === null || !isRejoinScript(script) || !receiverStreams(context.memory.positions)) return;
  await completeRejoin(context);
}

/**
 * Marks this server as repaired, so that it follows main again. Does nothing on a server that needs no repair. The caller
 * may repeat the call.
 *
 * @throws Fault BLOCKED while main's promotions are missing in this database. WAL that streams is no proof: a diverged
 * server can stream too (docs/safety.md#rejoin). Also throws the faults of the database.
 */
export async function completeRejoin(context: ReplicationContext): Promise<void> {
  const before = context.nodeFile.get().membership;
  if (before === null || !needsRepair(before)) return;
  const rows = await context.rows.listPromotions();
  if (context.database.view().state !== 'recovery' || !(await areMains(context, before, rows))) {
    throw new Fault(
      'BLOCKED',
      "This server's data do not hold main's promotion (yet), so it is not taken for main's replica.",
    );
  }
  // Equivalent mutant (BooleanLiteral 1): node.json always calls the change, which sets it.
  let isFirst = false;
  await context.nodeFile.update((file) => {
    isFirst = file.membership !== null && needsRepair(file.membership);
    return isFirst ? withMembership(withScriptFinished(file), (now) => withRepairedData(now, rows)) : file;
  });
  if (!isFirst) return;
  if (context.nodeFile.get().membership?.fence === null) context.roles.openGate('fence');
  context.memory.standingFaults.delete('fence');
  context.memory.autoRejoin = null;
  await tellEnd(context, before);
}

async function tellEnd(context: ReplicationContext, before: Membership): Promise<void> {
  const { display_name: name, divergence } = before;
  const main = mainPeer(before)?.display_name ?? 'main';
  const isByItself = context.nodeFile.get().join_script?.attempt !== undefined && divergence !== null;
  const list = divergence === null ? undefined : listOf(context, before.node_id, divergence);
  const tookMs = isByItself ? context.clock.nowMs() - Date.parse(divergence.at) : null;
  await recordEvent(context, {
    type: 'rejoin_completed',
    actor: 'system',
    nodeId: before.node_id,
    message:
      tookMs === null
        ? say(
            '"{name}" rejoined, and follows "{main}" again. Any rows that were not replicated remain in its old data directory.',
            { name, main },
          )
        : sayReturn({ name, main, took_ms: tookMs }, list),
    details: {
      bytes_past_fork: divergence?.bytes_past_fork ?? null,
      fork_lsn: divergence?.fork_lsn ?? null,
      ...(tookMs === null ? {} : { took_ms: tookMs, list_id: list?.id ?? null }),
    },
  });
}

function sayReturn(names: { name: string; main: string; took_ms: number }, list: LostRowList | undefined): Sentence {
  const rejoined = say('"{name}" rejoined by itself in {took_ms}, and follows "{main}" again.', names);
  if (list === undefined) return rejoined;
  // Main has merged the rows of a harmless list.
  if (summarizeList(list).isHarmless) return inTurn(rejoined, say('Nothing was lost.'));
  const rows = sayRows(tallyOfList(list));
  return inTurn(rejoined, rows.length === 0 ? null : say('Saved in a list: {rows}.', { rows }));
}

/**
 * Returns whether this database holds main's data. Each new main first writes a row about its promotion. So only data that
 * came from main contain this row.
 *
 * Compares this database with main's own list of promotions. Until main has sent that list, uses the list that this server
 * saved when it diverged. If main was never promoted, compares the timeline histories of PostgreSQL instead.
 */
async function areMains(
  context: ReplicationContext,
  membership: Membership,
  rows: readonly Promotion[],
): Promise<boolean> {
  const said = mainsPromotionsOf(context, membership);
  const wanted = said === null ? (membership.divergence?.main_promotion_ids ?? []) : idsOf(said);
  const held = idsOf(rows);
  if (held.length !== wanted.length || !wanted.every((id) => held.includes(id))) return false;
  if (wanted.length > 0) return true;
  if (said === null || context.memory.mainsPromotions?.timeline == null) return false;
  return compareWithMain(context, said, 0n, await context.replication.receivedHistory(), rows).mayFollow;
}
