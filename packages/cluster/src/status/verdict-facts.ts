/**
 * Collects the facts for the verdict, the headline of the page (docs/verdict.md): what the panel's loop last saw and
 * decided, and the reasons against a failover. Reads only what is in memory and in node.json.
 */
import { inTurn } from '@proxpanel/contracts/messages/say';
import { pausesEndMs } from '@proxpanel/failover/blockers/off-or-paused';
import { silenceOf } from '@proxpanel/failover/decision/silence';
import type {
  ArbiterVerdictFacts,
  ChecklistFacts,
  MainLossFacts,
  OperationFacts,
  SilentMainFacts,
  StandingFacts,
  TakeOverFacts,
  VerdictFacts,
} from '@proxpanel/failover/health/facts';
import { isSignOfLife } from '@proxpanel/failover/blockers/find-blockers';
import { sayLines } from '../checklist/lines.ts';
import { isCutOff } from '../copy-wait/cut-off-facts.ts';
import { awaitsOtherPaths } from '../observing/isolation-facts.ts';
import { findOffOrPaused, pausesOf } from '../observing/off-or-paused.ts';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import { receiverStreams } from '../observing/observe-replication.ts';
import type { Fence } from '../ports/fence-schema.ts';
import type { Membership } from '../ports/node-file.ts';
import { fenceFaultOf } from '../peers/fence-database.ts';
import { evaluateLeave } from '../membership/leave-cluster.ts';
import { evaluateOwnPromotion } from '../promotion/evaluate-promotion.ts';
import { readEnd } from '../peers/end-membership.ts';
import { answerOfSilentMain } from '../peers/watch-silent-main.ts';
import { commandsOfMember } from '../ports/host-commands.ts';
import { formerMainOf } from '../state/absences.ts';
import { bootMs, lastSignOfLifeAtMs } from '../state/peer-contact.ts';
import { readinessFacts, readinessObstacles } from '../readiness/read-readiness.ts';
import { backupFacts } from './backup-facts.ts';
import type { StatusContext } from './context.ts';
import { configuredRole, isMainRemoved, mainPeer, otherPeers, peerById } from '../state/membership.ts';
import { isShutTwin, reasonOf } from '../state/change-membership.ts';
import { readArbiterStatus, readDurability } from './status-failover.ts';
import { arbiterNeighbour } from './component-facts.ts';
import { currentOperation, mergedChange } from './read-change.ts';
import { rebootingNodeId } from './status-reboot.ts';
import { takeOverOutlook } from './take-over-outlook.ts';
import { readCutLink } from './status-isolation.ts';
import { takesWrites } from './status-nodes.ts';
import { inFuture, nameOf, readCopies } from './verdict-copies.ts';
import { openListFacts, ownMissingRows } from './missing-rows.ts';
import { isAutoRejoining } from '../replication/auto-rejoin.ts';

/** @param restart set if changed settings wait for a restart of PostgreSQL. Contains the command for this restart. */
export function readVerdictFacts(context: StatusContext, restart: VerdictFacts['restart']): VerdictFacts {
  const { membership } = context.nodeFile.get();
  const ended = readEnd(context);
  const database = context.database.view();
  const { state } = database;
  const { commands } = context.own;
  const redis = context.redis.view();
  const general = {
    databaseState: state,
    databaseFault: state === 'down' && !database.refused ? inTurn(database) : undefined,
    startCommand: state === 'down' ? `${commands.restart_postgres}; ${commands.postgres_log}` : null,
    redis: {
      isDown: redis.state === 'down' && redis.isUnasked !== true,
      fault: redis.isRunning === true ? inTurn(redis) : undefined,
      alert: redis.alert,
      start: commands.restart_redis,
    },
    restart,
    ended: ended === null ? null : { ...ended, mayLeave: evaluateLeave(membership).length === 0 },
    ...backupFacts(context.memory, context.nodeFile.get().membership, context.clock.nowMs()),
  };
  if (membership === null || configuredRole(membership) === 'standalone') {
    return { ...alone(membership?.display_name ?? 'This server'), ...general, mainsDatabase: state };
  }
  const role = configuredRole(membership);
  const copies = readCopies(context, membership);
  const { decision } = context.memory;
  const durability = readDurability(context, membership);
  return {
    ...general,
    role,
    self: membership.display_name,
    main: nameOf(membership, membership.main_node_id),
    nodeIds: { self: membership.node_id, main: membership.main_node_id },
    isStarting: decision === null || state === 'starting',
    mainsDatabase: role === 'main' ? state : mainsDatabaseAsHeard(context, membership),
    mainTakesWrites: takesWrites(context, membership, membership.main_node_id),
    silentMain: silentMainFacts(context, membership),
    decision: decision ?? '',
    standing: standingFacts(context, membership, copies[0]?.joining === 'copying'),
    operation: operationFacts(context, membership),
    checklist: checklistFacts(context, membership),
    rehearsal: rehearsalFacts(context),
    loss: role === 'main' || mainPeer(membership) === null ? null : lossFacts(context, membership),
    cutLink: readCutLink(context, membership),
    isCutOff: isCutOff(context),
    rebootingNodeId: rebootingNodeId(context, membership),
    isFormerMainOff: context.arbiter.configured ? undefined : formerMainOf(membership)?.is_off,
    copies,
    openLists: openListFacts(context, membership),
    readiness: readinessFacts(context, membership.main_node_id),
    takeOver: takeOverFacts(context, membership),
    arbiter: arbiterFacts(context, membership),
    durability: durability.state,
    areSalesSafe: durability.state === 'async' && durability.confirmed_writes_safe === true,
    lateAfterMs: membership.settings.late_after_ms,
    offlineAfterMs: membership.settings.offline_after_ms,
  };
}

function alone(self: string): VerdictFacts {
  return {
    role: 'standalone',
    self,
    main: self,
    isStarting: false,
    databaseState: 'writable',
    mainsDatabase: null,
    decision: '',
    operation: null,
    checklist: null,
    rehearsal: null,
    loss: null,
    copies: [],
    arbiter: null,
    restart: null,
    ended: null,
    standing: withoutFaults,
    mainTakesWrites: null,
    takeOver: { blockers: [], afterMs: 0, isOn: false, hold: null, isFlapping: false },
    durability: 'async',
    redis: { isDown: false, alert: null },
    lateAfterMs: 0,
    offlineAfterMs: 0,
  };
}

/**
 * Returns the state of main's database from the last probe, which may be half a minute old. WAL that arrives proves that this
 * database runs, but not that it takes writes: a read-only main sends WAL too.
 */
function mainsDatabaseAsHeard({ memory }: StatusContext, membership: Membership): VerdictFacts['mainsDatabase'] {
  const probe = memory.probes.get(membership.main_node_id);
  if (probe?.reply?.role !== 'main' || probe.lastFailedAtMs !== null) return null;
  const { database_state: state } = probe.reply;
  return receiverStreams(memory.positions) && state !== 'recovery' ? null : state;
}

function silentMainFacts(context: StatusContext, { main_node_id: mainId }: Membership): SilentMainFacts | undefined {
  const probe = context.memory.probes.get(mainId);
  if (probe?.lastFailedAtMs == null) return undefined;
  const sinceMs = answerOfSilentMain(context, mainId)?.readOnlySinceMs;
  if (sinceMs === undefined) return undefined;
  const commands = commandsOfMember(probe.reply?.installation) ?? context.own.commands;
  return { readOnlyMs: sinceMs === null ? null : bootMs(context) - sinceMs, startCommand: commands.restart_panel };
}

const withoutFaults: StandingFacts = {
  divergence: null,
  fence: null,
  unproved: null,
  promotedOutside: false,
  isMainRemoved: false,
  fenceFault: null,
};

function standingFacts(context: StatusContext, membership: Membership, isRepaired: boolean): StandingFacts {
  const { divergence, fence, unproved } = membership;
  const { join_script: script } = context.nodeFile.get();
  const promotedOutside =
    configuredRole(membership) === 'secondary' &&
    context.database.view().state === 'writable' &&
    (script === null || script.finished) &&
    context.lock.running() === null &&
    fence === null;
  // While this server is repaired, only the progress matters.
  if (isRepaired || isAutoRejoining(context)) return withoutFaults;
  const missing = ownMissingRows(context, membership);
  return {
    divergence:
      divergence === null
        ? null
        : { at: divergence.at, bytes: divergence.bytes_past_fork, waits: context.memory.autoRejoin, missing },
    fence:
      fence === null ? null : { at: fence.at, kind: fenceKind(context, membership, fence), reason: reasonOf(fence) },
    unproved: unproved === null || fence !== null ? null : { at: unproved.since, reason: reasonOf(unproved) },
    promotedOutside,
    isMainRemoved: isMainRemoved(membership),
    isMainUnknown: mainPeer(membership) === null,
    fenceFault: fenceFaultOf(context),
  };
}

/**
 * Two mains of one term are both shut only until an admin has chosen. After that, the chosen one supersedes the other. The
 * other main may also take writes in the same term: it has the lease, or an older version of the panel did not shut it.
 */
function fenceKind(context: StatusContext, membership: Membership, { kind }: Fence): Fence['kind'] {
  const isReplaced = !isShutTwin(membership) || mainsDatabaseAsHeard(context, membership) === 'writable';
  return kind === 'equal_term' && isReplaced ? 'superseded' : kind;
}

function operationFacts(context: StatusContext, membership: Membership): OperationFacts | null {
  const operation = currentOperation(context);
  if (operation === null) return null;
  const {
    kind,
    state,
    outcome,
    outcome_said: said,
    started_at: startedAt,
    finished_at: finishedAt,
    to_node_id: toNodeId,
  } = operation;
  const nowMs = context.clock.nowMs();
  const change = mergedChange(context, operation);
  const shutMs = change?.writesShutMs ?? null;
  return {
    kind,
    state,
    outcome: outcome === null ? null : { sentence: outcome, said },
    startedAt,
    granted: change?.granted ?? operation.granted,
    candidate: toNodeId === null ? null : nameOf(membership, toNodeId),
    waitedMs: shutMs === null ? null : Math.max(0, (change?.writesOpenMs ?? nowMs) - shutMs),
    endedAgoMs: finishedAt === null ? null : nowMs - Date.parse(finishedAt),
  };
}

/** Returns what is left to do after the last failover; null if nothing is left. */
function checklistFacts({ memory }: StatusContext, membership: Membership): ChecklistFacts | null {
  const list = memory.newestChecklist;
  if (list === null || list.closed_at !== null || list.lines.length === 0) return null;
  const { takeover, lines, promotion_id: promotionId } = list;
  if (takeover.to_node_id !== membership.main_node_id) return null;
  const { heard_at: heardAt, writing_at: at } = takeover;
  const isRemoved =
    takeover.from_node_id !== null && (peerById(membership, takeover.from_node_id)?.status ?? 'removed') === 'removed';
  // A new server has taken the old main's place, so the failover is history.
  if (isRemoved && memory.nodeRows.some(({ joined_at: joinedAt }) => Date.parse(joinedAt) > Date.parse(at)))
    return null;
  const open = lines.filter(({ state }) => state === 'open');
  const oldMain = lines.find(({ kind }) => kind === 'old_main');
  const heardMs = memory.probes.get(takeover.from_node_id ?? 0)?.lastGoodAtMs ?? 0;
  // No server probes itself.
  const isBack = takeover.from_node_id === membership.node_id || heardMs >= Date.parse(at);
  // If the checklist's line about the old main is done, the old main has followed the new main. If it becomes silent after
  // that, it counts like any other secondary.
  const isAwaited = oldMain !== undefined && oldMain.state !== 'done' && !isBack;
  return {
    promotionId,
    to: takeover.to_name,
    from: takeover.from_name,
    at: `${at.slice(0, 19)}Z`,
    withoutWritesMs: heardAt === null ? null : Math.max(0, Date.parse(at) - Date.parse(heardAt)),
    left: open.length,
    total: lines.length,
    awaitedNodeId: isAwaited ? takeover.from_node_id : null,
    tasksAfterRemoval: isRemoved ? sayLines(open.filter((line) => line !== oldMain)) : [],
  };
}

function rehearsalFacts({ clock, memory: { rehearsal } }: StatusContext): VerdictFacts['rehearsal'] {
  if (rehearsal === null) return null;
  return { agoMs: ageMs(clock.nowMs(), rehearsal.at), ok: rehearsal.ok, gapMs: rehearsal.gap_ms };
}

/**
 * Returns the facts about a lost main; null while main is heard on any path. The decision about a failover uses the same
 * facts.
 */
function lossFacts(context: StatusContext, membership: Membership): MainLossFacts | null {
  const { decision } = context.memory;
  const seen = observeForDecision(context, membership);
  const main = seen.peers.find(({ nodeId }) => nodeId === membership.main_node_id);
  if (decision === null || main?.apiSilent !== true || seen.database.walFlows) return null;
  if (seen.arbiter === null && !main.databaseSilent) return null;
  if (seen.isolation?.mainAnswersAt != null || awaitsOtherPaths(context, membership)) return null;
  const { silentMs } = silenceOf(seen, policyOf(context, membership));
  const { countdownMs, blockers } = decision;
  const obstacles = readinessObstacles(context);
  const heardAtMs = lastSignOfLifeAtMs(context, main.nodeId);
  const leftMs = countdownMs ?? (blockers.length === 0 ? 0 : null);
  return {
    silentMs,
    heardAt: heardAtMs === null ? null : inFuture(context, heardAtMs - context.clock.nowMs()),
    takesOverAt: leftMs === null || obstacles.length > 0 ? null : inFuture(context, leftMs),
    blockers: [...blockers.filter((blocker) => !isSignOfLife(blocker)), ...obstacles],
    forecast: evaluateOwnPromotion(context).forecast,
  };
}

function takeOverFacts(context: StatusContext, membership: Membership): TakeOverFacts {
  const { hold, settings } = membership;
  const { failoverAfterMs, leaseTtlMs } = policyOf(context, membership);
  const nowMs = context.clock.nowMs();
  const { blockers } = takeOverOutlook(context, membership);
  const manual = otherPeers(membership).find(
    ({ node_id: id }) => id !== membership.main_node_id && membership.placement?.manual_only_node_ids.includes(id),
  );
  const codes = findOffOrPaused(membership, nowMs).map(({ code }) => code);
  const isHeld = hold !== null && codes.includes('hold');
  const isUnseen = codes.includes('flapping');
  const resumesMs = isHeld || isUnseen ? pausesEndMs(pausesOf(membership), nowMs) : 0;
  return {
    blockers,
    manualSyncStandby: settings.durability === 'sync' ? manual?.display_name : undefined,
    afterMs: context.arbiter.configured ? leaseTtlMs : failoverAfterMs,
    isOn: !codes.includes('switched_off'),
    hold: isHeld ? { actor: hold.actor, reason: hold.reason, leftMs: Date.parse(hold.until) - nowMs } : null,
    isFlapping: isUnseen,
    resumesAt: resumesMs === 0 ? undefined : `${new Date(resumesMs).toISOString().slice(0, 19)}Z`,
  };
}

function arbiterFacts(context: StatusContext, membership: Membership): ArbiterVerdictFacts | null {
  const arbiter = readArbiterStatus(context, membership);
  if (arbiter === null) return null;
  return {
    state: arbiter.state,
    guardAlive: arbiter.guard_alive,
    beside: arbiterNeighbour(context, membership)[0] ?? null,
  };
}

/** From a minute on, returns whole minutes. So the verdict does not change with each reply while nothing happens. */
function ageMs(nowMs: number, at: string): number {
  const ms = Math.max(0, nowMs - Date.parse(at));
  return ms < 60_000 ? ms : ms - (ms % 60_000);
}
