/**
 * An old main that has diverged rejoins by itself (docs/failover.md#automatic-rejoin). First both servers keep the rows
 * that only it has. Then it runs the same repair as an admin.
 */
import { summarizeList } from '@proxpanel/contracts/cluster/lost-row-kinds';
import { isListOf, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { decideAutoRejoin, type AutoRejoinFacts } from '@proxpanel/failover/decision/auto-rejoin';
import { inFields, say } from '@proxpanel/contracts/messages/say';
import { observeReplication } from '../observing/observe-replication.ts';
import { divergingPromotion, mainsPromotionsOf, ownPromotions } from '../observing/promotions.ts';
import { probePeer } from '../peers/probe-peers.ts';
import type { JoinScript, Membership } from '../ports/node-file.ts';
import { mayRunRepair } from '../ports/own-server.ts';
import { startScript } from '../scripts/join-script.ts';
import { withDivergenceOutdated } from '../state/change-membership.ts';
import { mainPeer, withMembership } from '../state/membership.ts';
import {
  isRejoinScript,
  isScriptUnderway,
  leavesDataIncomplete,
  rejoinFailureOf,
  withoutUnfinishedScript,
} from '../state/script-progress.ts';
import type { ReplicationContext } from './context.ts';
import { keepLostRows } from './lost-rows/keep-lost-rows.ts';
import { spanMsOf } from './lost-rows/lost-row.ts';
import { requestMerge } from './lost-rows/merge-harmless-list.ts';
import { whyListIsOutdated } from './lost-rows/outdated-list.ts';
import { beginRejoin } from './rejoin-node.ts';

/** After a failed repair. Main may have restarted, or a disk may have been full. */
const PAUSE_MS = 60_000;

/**
 * Does the next step of an old main that has diverged: keeps its rows, has main merge them, or begins its repair. Does nothing on every other server. Call
 * it again and again.
 *
 * @throws Fault if the rows could not be kept or merged, or if the repair could not begin. This server's data are unchanged then.
 */
export async function autoRejoin(context: ReplicationContext, signal: AbortSignal): Promise<void> {
  const { memory, nodeFile, database, lock } = context;
  const { membership, join_script: script } = nodeFile.get();
  if (membership === null || membership.divergence === null) {
    memory.autoRejoin = null;
    memory.autoRejoinLogged = null;
    return;
  }
  // During an operation or a repair, PostgreSQL may be stopped or replaced.
  if (lock.running() !== null || memory.isScriptRunning) return;
  const repair = script !== null && isRejoinScript(script) ? script : null;
  const rejoin = repair?.finished === false ? repair : null;
  if (database.view().state !== 'recovery') return goOnAfterInterruption(context, rejoin);
  const isUntouched = !isRepaired(context, membership, repair) && (rejoin === null || !leavesDataIncomplete(rejoin));
  if (isUntouched && whyListIsOutdated(context) !== null) return compareAgain(context);
  memory.autoRejoin = decideAutoRejoin(factsOf(context, membership, rejoin, null));
  const list = await keepRows(context, signal);
  const decision = decideAutoRejoin(factsOf(context, membership, rejoin, list));
  if (decision.code !== memory.autoRejoinLogged) context.log.info({ code: decision.code }, decision.sentence);
  memory.autoRejoinLogged = decision.code;
  memory.autoRejoin = decision;
  if (decision.state === 'waits' || isTooSoon(context, rejoin) || isRepaired(context, membership, repair)) return;
  if (list === null) return;
  if (decision.code === 'not_merged') return mergeRows(context, membership, list, signal);
  if (!context.arbiter.configured && !(await isConfirmedNow(context, membership, rejoin, list, signal))) return;
  await observeReplication(context);
  if (whyListIsOutdated(context) !== null) return compareAgain(context);
  context.log.info(
    { list_id: list.id, bytes: membership.divergence.bytes_past_fork },
    'starting the automatic rejoin of this former main',
  );
  await beginRejoin(context, (rejoin?.attempt ?? 0) + 1);
}

/** Asks main again: its last reply may be half a minute old. The new one may also tell of a pause, or of another main. */
async function isConfirmedNow(
  context: ReplicationContext,
  before: Membership,
  rejoin: JoinScript | null,
  list: LostRowList,
  signal: AbortSignal,
): Promise<boolean> {
  const main = mainPeer(before);
  if (main === null || !(await probePeer(context, before, main, signal))) return false;
  const { membership: now } = context.nodeFile.get();
  if (now?.divergence == null || now.term !== before.term || !isListOf(list, now.divergence)) return false;
  return decideAutoRejoin(factsOf(context, now, rejoin, list)).state === 'repairs';
}

async function mergeRows(
  context: ReplicationContext,
  membership: Membership,
  list: LostRowList,
  signal: AbortSignal,
): Promise<void> {
  try {
    await requestMerge(context, membership, list, signal);
  } catch (error) {
    const why = say('Its RADIUS rows could not be added to main yet: {fault}', { fault: messageOf(error) });
    context.memory.autoRejoin = { state: 'waits', code: 'not_merged', ...why };
    throw error;
  }
}

/** After the new comparison with main, this server gets a new list. */
async function compareAgain(context: ReplicationContext): Promise<void> {
  const reason = inFields(
    'reason',
    say("This server's data were not compared with main's since it took writes or left main's history."),
  );
  // If only main has changed, what was known of this server stays true. Otherwise only the comparison can say it for certain: somebody
  // may have repaired this server while its panel did not run.
  const code = context.nodeFile.get().membership?.divergence?.code;
  const tookWrites = code === 'own_promotion_unrecorded' && whyListIsOutdated(context) === 'main_has_less';
  const doubt = { since: new Date(context.clock.nowMs()).toISOString(), ...reason, took_writes: tookWrites };
  // Nothing is compared while a script has begun and not finished.
  await context.nodeFile.update((file) =>
    withMembership(withoutUnfinishedScript(file), (now) => withDivergenceOutdated(now, doubt)),
  );
}

/** Returns whether this server has diverged, and repairs itself now. False in the pause after a failed attempt. */
export function isAutoRejoining({ memory, nodeFile }: Pick<ReplicationContext, 'memory' | 'nodeFile'>): boolean {
  const { membership, join_script: script } = nodeFile.get();
  if (membership?.divergence == null || rejoinFailureOf(script) !== null) return false;
  return memory.autoRejoin !== null && memory.autoRejoin.state !== 'waits';
}

async function keepRows(context: ReplicationContext, signal: AbortSignal): Promise<LostRowList | null> {
  try {
    return await keepLostRows(context, signal);
  } catch (error) {
    if (error instanceof Fault && context.memory.autoRejoin?.state === 'lists') {
      const why = say('Its own rows could not be listed yet: {fault}', {
        fault: messageOf(error),
      });
      context.memory.autoRejoin = { state: 'waits', code: 'no_list', ...why };
    }
    throw error;
  }
}

function factsOf(
  context: ReplicationContext,
  membership: Membership & { readonly divergence: object },
  rejoin: JoinScript | null,
  list: LostRowList | null,
): AutoRejoinFacts {
  const { arbiter, own, memory } = context;
  const { divergence, settings } = membership;
  const holder = memory.arbiter.silent ? null : memory.arbiter.view?.main;
  return {
    setting: settings.auto_rejoin,
    hasArbiter: arbiter.configured,
    hasControl: mayRunRepair(own),
    isBegunByAdmin: rejoin !== null && rejoin.attempt === undefined,
    isHeld: membership.hold !== null && Date.parse(membership.hold.until) > context.clock.nowMs(),
    code: divergence.code,
    bytesPastFork: divergence.bytes_past_fork,
    waitedForNewMain: waitedForNewMain(context, membership),
    list: list === null ? null : factsOfList(context, membership, list),
    failedRepairs: rejoin?.attempt ?? 0,
    mainHasLease: holder?.nodeId === membership.main_node_id && holder.term === membership.term,
    mainTakesWrites: saysItTakesWrites(context, membership, divergence.own_term),
  };
}

function factsOfList({ memory }: ReplicationContext, { term }: Membership, list: LostRowList): AutoRejoinFacts['list'] {
  const { counts, isHarmless } = summarizeList(list);
  // A later main may lack what an earlier one has merged.
  const outcome = memory.merged?.listId === list.id && memory.merged.term === term ? memory.merged.outcome : 'due';
  return {
    rows: counts.business + counts.other,
    spanMs: spanMsOf(list),
    isComplete: list.gaps.length === 0,
    isHarmless,
    merge: counts.radius + counts.sign_in === 0 ? 'done' : outcome,
  };
}

/** Returns whether main has answered the last probe, as the writable main of the present term. */
function saysItTakesWrites({ memory }: ReplicationContext, membership: Membership, ownTerm: number): boolean {
  const probe = memory.probes.get(membership.main_node_id ?? 0);
  if (probe?.reply == null || probe.lastFailedAtMs !== null) return false;
  const { effective_role: role, gate_open: isOpen, database_state: state, term } = probe.reply;
  return role === 'main' && isOpen && state === 'writable' && term === membership.term && term > ownTerm;
}

/**
 * Returns whether each commit of this old main waited for the server that was promoted after it. Then no client believes that a row
 * is saved which only this server has.
 */
function waitedForNewMain(context: ReplicationContext, membership: Membership): boolean {
  const mains = mainsPromotionsOf(context, membership);
  const next = mains === null ? null : divergingPromotion(ownPromotions(context), mains);
  const { durability, fence } = membership;
  // Otherwise this server was a secondary, and `durability` is from an earlier time as main.
  const wasMain = fence?.kind === 'superseded';
  const waitedForOthers = durability?.state !== 'sync' || durability.node_ids.some((id) => id !== next?.node_id);
  return wasMain && next !== null && !waitedForOthers;
}

function isTooSoon({ clock }: ReplicationContext, rejoin: JoinScript | null): boolean {
  const last = rejoin?.phases.at(-1);
  return last !== undefined && clock.nowMs() - Date.parse(last.at) < PAUSE_MS;
}

/**
 * Returns whether the script has just repaired this server. Its data are main's then, but main's newest promotion may still be on its
 * way. Until it has arrived, the server stays marked as diverged. Another repair would copy everything again.
 */
function isRepaired({ clock }: ReplicationContext, { divergence }: Membership, repair: JoinScript | null): boolean {
  const endedMs = Date.parse(repair?.finished === true ? (repair.phases.at(-1)?.at ?? '') : '');
  return endedMs >= Date.parse(divergence?.at ?? '') && clock.nowMs() - endedMs < PAUSE_MS;
}

/**
 * A power cut may end the repair in the middle. The same script then puts the old data back and starts PostgreSQL. If the script
 * still runs, it refuses a second run.
 */
function goOnAfterInterruption(context: ReplicationContext, rejoin: JoinScript | null): void {
  if (rejoin?.attempt === undefined) return;
  if (context.database.view().state !== 'down' || !isScriptUnderway(rejoin) || isTooSoon(context, rejoin)) return;
  context.log.warn({ script: rejoin.script_path }, 'the rejoin was interrupted; running its script again');
  startScript(context, rejoin.script_path);
}
