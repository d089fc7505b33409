/**
 * Decides whether this secondary may be promoted now, and which warnings the admin must see first. This file collects the
 * facts, and `evaluatePromotion` in packages/failover decides (docs/api.md#one-button-one-confirmation, docs/failover.md).
 */
import type { CandidateView } from '@proxpanel/failover/blockers/rule';
import { hasEveryCommit, isSyncInForce, whyMainMayHaveMore } from '@proxpanel/failover/blockers/data-blockers';
import { secondariesAhead } from '@proxpanel/failover/blockers/peer-blockers';
import {
  forecastLoss,
  withSalesConfirmedAlone,
  withUnseenWrites,
  type LossFacts,
  type LossForecast,
} from '@proxpanel/failover/replication/loss-forecast';
import { knownAtMs } from '@proxpanel/failover/replication/end-of-wal';
import type { ReplacedMain } from '@proxpanel/contracts/cluster/operations';
import { nameOfNode } from '@proxpanel/failover/decision/observation';
import {
  evaluatePromotion,
  type MainContact,
  type PromotionFacts,
  type PromotionEvaluation,
} from '@proxpanel/failover/blockers/promotion-blockers';
import { mainOf } from '@proxpanel/failover/decision/silence';
import { whatWarnsAdmin } from '@proxpanel/failover/blockers/find-blockers';
import { warnOfTextOrder } from '../parity/watch-text-order.ts';
import type { PromotionContext } from './context.ts';
import { mainPeer, requireMembership } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { lastMainsPosition, mainsEndOf } from '../observing/note-mains-end.ts';
import { replayFacts } from '../observing/replay-remedy.ts';
import { ownLag, receiverStreams } from '../observing/observe-replication.ts';
import { standingForDecision } from '../observing/own-standing.ts';
import { bootMs, contactWith, lastSignOfLifeAtMs } from '../state/peer-contact.ts';
import { candidateView, whatBlocksHere } from '../observing/what-blocks-here.ts';

export interface Evaluation extends PromotionEvaluation {
  readonly forecast: LossForecast;
  /** The secondary that an admin should promote instead, because it has more of main's writes. null: none is known. */
  readonly insteadNodeId: number | null;
  /** The name that the admin must type. The page, the command line and the API all ask for this one. null: none. */
  readonly confirmName: string | null;
  /**
   * The name that was asked for while main was silent, if main refuses connections now. It still confirms, because the risk has only
   * fallen since the admin typed it.
   */
  readonly earlierName: string | null;
}

/**
 * Evaluates an emergency promotion of this server.
 *
 * @param ignoreLock true if the running promotion itself calls this. It holds the lock for operations, so the lock is no
 * obstacle.
 * @throws Fault NOT_CONFIGURED if this server belongs to no cluster.
 */
export function evaluateOwnPromotion(context: PromotionContext, ignoreLock = false): Evaluation {
  const membership = requireMembership(context.nodeFile.get());
  const view = candidateView(context, membership);
  const facts = promotionFacts(context, membership, view, ignoreLock);
  const better = secondariesAhead(view).find(({ apiSilent }) => !apiSilent);
  const evaluation = evaluatePromotion(facts);
  const nameOf = ({ nameToType }: PromotionEvaluation): string | null =>
    nameToType === null ? null : ((nameToType === 'main' ? mainPeer(membership) : membership)?.display_name ?? null);
  return {
    ...evaluation,
    forecast: shownForecast(context, membership, view, facts),
    insteadNodeId: better?.nodeId ?? null,
    confirmName: nameOf(evaluation),
    earlierName:
      facts.mainContact === 'refuses' ? nameOf(evaluatePromotion({ ...facts, mainContact: 'silent' })) : null,
  };
}

/** Adds what main may have written unseen. That holds in nearly every emergency, so it adds no warning. */
function shownForecast(
  context: PromotionContext,
  membership: Membership,
  view: CandidateView,
  { lossForecast, mainContact }: PromotionFacts,
): LossForecast {
  if (receiverStreams(context.memory.positions) || hasEveryCommit(view)) return lossForecast;
  const forecast = mainContact === 'refuses' ? lossForecast : withUnseenWrites(lossForecast);
  // A main that refuses connections now may have gone on alone before it stopped.
  const mayHaveSold = mainContact !== 'answers' && !didCommitsWait(context, membership, view);
  return mayHaveSold ? withSalesConfirmedAlone(forecast) : forecast;
}

/** Without an arbiter, commits wait for as long as the setting says so. */
function didCommitsWait({ arbiter }: PromotionContext, { settings }: Membership, view: CandidateView): boolean {
  return arbiter.configured ? isSyncInForce(view) : settings.durability === 'sync';
}

/** Returns what this server knows of main when it takes over from it. The checklist after the failover shows it. */
export function describeReplacedMain(context: PromotionContext): ReplacedMain {
  const membership = requireMembership(context.nodeFile.get());
  const { lossBytes, knownAt } = evaluateOwnPromotion(context).forecast;
  // An answer is no sign of writes: after a reboot, main answers and sends WAL while it is read-only.
  const { writableMs } = contactWith(context, membership.main_node_id);
  const heardAt = writableMs === undefined ? null : instant(context.clock.nowMs() - (bootMs(context) - writableMs));
  const wasSync = didCommitsWait(context, membership, candidateView(context, membership));
  return { heard_at: heardAt, lost_bytes: lossBytes, lost_known_at: knownAt, ...(wasSync ? { was_sync: true } : {}) };
}

function mainAnsweredAtMs(context: PromotionContext, { main_node_id: mainNodeId }: Membership): number | null {
  const { memory, clock } = context;
  const probe = memory.probes.get(mainNodeId);
  const streamsAtMs = receiverStreams(memory.positions) ? clock.nowMs() : null;
  // Main's panel may be dead while its database still takes writes. So the port of the database counts, too.
  const { databaseAnsweredMs: portMs } = contactWith(context, mainNodeId);
  const isOpen = portMs !== null && memory.upstreamInRecovery !== true;
  const portAtMs = isOpen ? clock.nowMs() - (bootMs(context) - portMs) : null;
  return latest(probe?.lastGoodAtMs ?? null, memory.lastHeartbeatSentOkAtMs, streamsAtMs, portAtMs);
}

/** Returns how main reacted to the newest calls. If this is not known, returns `silent`. */
function readMainContact(context: PromotionContext, view: CandidateView): MainContact {
  const main = mainOf(view);
  if (main === undefined) return 'silent';
  const { upstreamInRecovery } = view.database;
  const panelAnswers = main.heardMs !== null && !main.apiSilent;
  const databaseAnswers = main.databaseAnsweredMs !== null && !main.databaseSilent;
  if (panelAnswers || receiverStreams(context.memory.positions)) return 'answers';
  if (databaseAnswers && upstreamInRecovery !== true) return 'answers';
  const { isRefused, isDatabaseRefused } = contactWith(context, main.nodeId);
  // A database in recovery takes no writes. Without its panel it stays so.
  return isRefused && (isDatabaseRefused || databaseAnswers) ? 'refuses' : 'silent';
}

/** Returns the date of main's last known position. If it came without one, main's last sign of writes counts. */
function positionKnownAt(context: PromotionContext, { main_node_id: mainId }: Membership): string | null {
  const end = mainsEndOf(context);
  const knownMs = end === null ? null : (knownAtMs(end) ?? contactWith(context, mainId).writableMs ?? null);
  return knownMs === null ? null : instant(context.clock.nowMs() - (bootMs(context) - knownMs));
}

function promotionFacts(
  context: PromotionContext,
  membership: Membership,
  view: CandidateView,
  ignoreLock: boolean,
): PromotionFacts {
  const { memory } = context;
  const { settings } = membership;
  const nowMs = context.clock.nowMs();
  const probe = memory.probes.get(membership.main_node_id);
  const streams = receiverStreams(memory.positions);
  const answeredAtMs = mainAnsweredAtMs(context, membership);
  const lag = ownLag(context, memory.positions);
  const end = lastMainsPosition(context);
  return {
    blockers: whatBlocksHere(context, 'emergency', ignoreLock),
    risks: [...whatWarnsAdmin(view), ...warnOfTextOrder(context, membership)],
    nodeStatus: membership.fence === null ? 'online' : 'fenced',
    standing: standingForDecision(context, membership),
    mainTakesWrites:
      probe?.lastFailedAtMs === null && probe.reply?.role === 'main' && probe.reply.database_state === 'writable',
    databaseState: context.database.view().state,
    mainAnsweredAgeMs: age(nowMs, answeredAtMs),
    lateAfterMs: settings.late_after_ms,
    offlineAfterMs: settings.offline_after_ms,
    mainContact: readMainContact(context, view),
    // An arbiter without data has never given main a lease, or has forgotten it. So main may write without one.
    hasArbiter: context.arbiter.configured && memory.arbiter.view?.term !== null,
    lossForecast: forecastLoss({
      mainWriteLsn: end?.lsn ?? null,
      mainKnownAt: positionKnownAt(context, membership),
      mainHeardAt: instant(lastSignOfLifeAtMs(context, membership.main_node_id) ?? answeredAtMs),
      receivedLsn: memory.positions?.receiveLsn ?? null,
      replayedLsn: memory.positions?.replayLsn ?? null,
      ahead: endElsewhere(view),
      doubt: whyMainMayHaveMore(view),
    }),
    mainHeartbeatAgeMs: age(nowMs, answeredAtMs),
    secondaryHeartbeatAgeMs: age(nowMs, memory.lastHeartbeatSentOkAtMs),
    replayLagSeconds: lag.seconds,
    // The slot is on main, so this server cannot look at it. But if this server receives WAL, it uses its slot.
    slotActive: streams ? true : null,
    mainVersion: probe?.reply?.version ?? null,
    secondaryVersion: context.own.version,
    replay: replayFacts(context),
  };
}

function endElsewhere(view: CandidateView): NonNullable<LossFacts['ahead']> | null {
  const [first] = secondariesAhead(view);
  return first?.receivedLsn == null ? null : { name: nameOfNode(view, first.nodeId), lsn: first.receivedLsn };
}

function age(nowMs: number, atMs: number | null): number | null {
  return atMs === null ? null : Math.max(0, nowMs - atMs);
}

/** Formats a time for the admin, without milliseconds. */
function instant(atMs: number | null): string | null {
  return atMs === null ? null : `${new Date(atMs).toISOString().slice(0, 19)}Z`;
}

function latest(...times: (number | null)[]): number | null {
  const known = times.filter((time) => time !== null);
  return known.length === 0 ? null : Math.max(...known);
}
