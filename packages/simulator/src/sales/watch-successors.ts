/** Records whether a secondary could take over from a main, as far as that main can know it (docs/safety.md#cut-off). */
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { otherPeers } from '@proxpanel/cluster/state/membership';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { isWorking } from '../check-fence.ts';
import { HOUR_MS, MINUTE_MS } from '../schedule/example.ts';
import { streamsFrom } from '../truth.ts';
import { serverOf, type Panel, type Server, type World } from '../world/world.ts';
import { heardOf } from './heard.ts';

/** From docs/safety.md. */
const STREAMED_WITHIN_MS = 15 * MINUTE_MS;
/** Main counts that time from the end of the WAL sender to the last answer of a witness. */
const ABSENCE_MARGIN_MS = MINUTE_MS;
/** Main has noticed a change by then, and saved it. The loop that does so may wait for a silent address. */
const SAVED_AFTER_MS = 5_000;

/** `unsure`: something has only just changed, so main may decide either way. */
export type Answer = 'yes' | 'no' | 'unsure';

/** What a main knows of one member. It outlasts main's panel, as node.json does. */
interface Member {
  hasConnected: boolean;
  /** It has streamed for so long that main must have saved that. */
  isKnown: boolean;
  streamsSinceMs: number;
  /** For how long it has not streamed while main had a network: in all, and since this panel's start. */
  absentMs: number;
  absentForPanelMs: number;
  reply: PeerStatusReply | null;
  /** By main's wall clock. Infinity: it does not take over by itself at all. */
  pausedUntilMs: number;
  /** Since when that has stayed the same, while main could write node.json. */
  steadySinceMs: number;
  /** Main's panel has ended before it could save the last change. */
  mayBeForgotten: boolean;
}

interface Reign {
  readonly members: Map<number, Member>;
  term: number;
  panel: Panel;
  watchedMs: number;
}

const REIGNS = new WeakMap<Server, Reign>();

export function forgetSuccessors(server: Server): void {
  REIGNS.delete(server);
}

/**
 * Returns whether a secondary could take over now.
 *
 * @param hasNetwork the time since the last call counts towards the absence of a member.
 */
export function watchSuccessors(
  world: World,
  server: Server,
  { panel, membership, hasNetwork }: { panel: Panel; membership: Membership; hasNetwork: boolean },
): Answer {
  const { nowMs } = world.time;
  const { term } = membership;
  const reign = REIGNS.getOrInsertComputed(server, () => ({ members: new Map(), term, panel, watchedMs: nowMs }));
  const answers = otherPeers(membership).map(({ node_id: nodeId }) => {
    const member = reign.members.getOrInsertComputed(nodeId, () => createMember(nowMs));
    if (reign.panel !== panel) {
      member.mayBeForgotten ||= reign.watchedMs - member.steadySinceMs < SAVED_AFTER_MS || server.wasSetBack === true;
      Object.assign(member, { absentForPanelMs: 0, streamsSinceMs: Infinity });
    }
    const other = serverOf(world, nodeId);
    const isSaving = isWorking(world, server) && reign.term === term;
    noteStream(member, nowMs, isSaving && streamsFrom(other, server));
    if (server.postgres.standbys.has(nodeId))
      Object.assign(member, { hasConnected: true, absentMs: 0, absentForPanelMs: 0 });
    else if (hasNetwork) {
      member.absentMs += nowMs - reign.watchedMs;
      member.absentForPanelMs += nowMs - reign.watchedMs;
    }
    const { answeredProbe } = heardOf(panel.process, other.id);
    member.reply = answeredProbe?.reply ?? member.reply;
    const untilMs = pausedUntilMs(membership, nodeId, member.reply);
    if (untilMs !== member.pausedUntilMs || !isSaving) member.steadySinceMs = nowMs;
    member.pausedUntilMs = untilMs;
    if (answeredProbe !== null && nowMs - member.streamsSinceMs > SAVED_AFTER_MS) member.mayBeForgotten = false;
    return couldTakeOver(member, server.machine.wallMs());
  });
  Object.assign(reign, { term, panel, watchedMs: nowMs });
  return (['yes', 'unsure'] as const).find((answer) => answers.includes(answer)) ?? 'no';
}

function createMember(nowMs: number): Member {
  return {
    hasConnected: false,
    isKnown: false,
    streamsSinceMs: Infinity,
    absentMs: 0,
    absentForPanelMs: 0,
    reply: null,
    pausedUntilMs: -Infinity,
    steadySinceMs: nowMs,
    mayBeForgotten: false,
  };
}

function noteStream(member: Member, nowMs: number, streams: boolean): void {
  member.streamsSinceMs = streams ? Math.min(member.streamsSinceMs, nowMs) : Infinity;
  member.isKnown ||= nowMs - member.streamsSinceMs > SAVED_AFTER_MS;
}

function couldTakeOver(member: Member, wallMs: number): Answer {
  if (member.mayBeForgotten) return 'unsure';
  const isGone = member.absentForPanelMs > STREAMED_WITHIN_MS + ABSENCE_MARGIN_MS;
  if (!member.hasConnected || isGone || member.pausedUntilMs > wallMs) return 'no';
  const isRecent = member.absentMs < STREAMED_WITHIN_MS - ABSENCE_MARGIN_MS;
  return member.isKnown && member.reply?.blocks !== undefined && isRecent ? 'yes' : 'unsure';
}

/** A switch or a pause counts only if main has it on its disk, and the member has told of it too. */
function pausedUntilMs(membership: Membership, nodeId: number, reply: PeerStatusReply | null): number {
  if (reply?.is_staying_up === false) return Infinity;
  const isOffHere = !membership.settings.auto_failover || membership.placement?.manual_only_node_ids.includes(nodeId);
  const hereMs = isOffHere === true ? Infinity : endOfPausesMs(membership);
  if (reply?.blocks === undefined) return -Infinity;
  const isOffThere = reply.blocks.automatic.some(({ code }) => code === 'switched_off' || code === 'manual_only');
  return Math.min(hereMs, isOffThere ? Infinity : endOfPausesMs(reply));
}

function endOfPausesMs({ hold, last_failover: last }: Pick<Membership, 'hold' | 'last_failover'>): number {
  return Math.max(
    hold === null ? -Infinity : Date.parse(hold.until),
    last?.acknowledged === false ? Date.parse(last.at) + HOUR_MS : -Infinity,
  );
}
