/** What has really reached a panel from its witnesses and the other members (docs/safety.md#cut-off). Times are the world's. */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import type { PanelProcess } from '../panel/panel-process.ts';

/** A panel tries the routers right after its witnesses have failed. Both calls are one round. */
const SAME_ROUND_MS = 100;
/** From docs/safety.md: the member reaches no witness either, or its failover is off or paused. */
const STAYS_BACK: ReadonlySet<string> = new Set(['no_witness', 'switched_off', 'manual_only', 'hold', 'flapping']);

export interface Probe {
  readonly askedMs: number;
  /** null: it has failed. */
  readonly reply: PeerStatusReply | null;
}

/** A time named `…SinceMs` is Infinity while its condition does not hold. */
export interface HeardOfMember {
  /** The newest probe at its usual address that has ended, and the newest one with a reply. */
  probe: Probe | null;
  answeredProbe: Probe | null;
  repliedMs: number;
  /** No call to its usual address has failed. */
  answersSinceMs: number;
  /** Each probe at its other address got the reply that it would not take over. */
  staysBackSinceMs: number;
}

export interface Heard {
  /** By server. */
  readonly members: Map<number, HeardOfMember>;
  /** When the last answer or call arrived that shows a network, and the last one of a member. */
  signMs: number;
  memberMs: number;
  /** When the last round began that a witness answered. */
  witnessedMs: number;
  /** Each call to the witnesses got an answer. */
  witnessAnswersSinceMs: number;
  /** When the last call ended in which a witness was silent. Infinity: it runs. */
  silenceEndedMs: number;
  /** The last call that no witness answered. */
  unanswered: { readonly askedMs: number; readonly endedMs: number } | null;
}

const HEARD = new WeakMap<PanelProcess, Heard>();

export function heardBy(process: PanelProcess): Heard {
  return HEARD.getOrInsertComputed(process, () => ({
    members: new Map(),
    signMs: -Infinity,
    memberMs: -Infinity,
    witnessedMs: -Infinity,
    witnessAnswersSinceMs: Infinity,
    silenceEndedMs: -Infinity,
    unanswered: null,
  }));
}

export function heardOf(process: PanelProcess, serverId: number): HeardOfMember {
  return heardBy(process).members.getOrInsertComputed(serverId, () => ({
    probe: null,
    answeredProbe: null,
    repliedMs: -Infinity,
    answersSinceMs: Infinity,
    staysBackSinceMs: Infinity,
  }));
}

export function noteWitnesses(process: PanelProcess, askedMs: number, nowMs: number, isAnswered: boolean): void {
  const heard = heardBy(process);
  if (heard.silenceEndedMs === Infinity) heard.silenceEndedMs = nowMs;
  if (!isAnswered) {
    heard.unanswered = { askedMs, endedMs: nowMs };
    heard.witnessAnswersSinceMs = Infinity;
    return;
  }
  const { unanswered } = heard;
  const isSameRound = unanswered !== null && askedMs - unanswered.endedMs < SAME_ROUND_MS;
  heard.witnessedMs = isSameRound ? unanswered.askedMs : askedMs;
  heard.witnessAnswersSinceMs = Math.min(heard.witnessAnswersSinceMs, nowMs);
  heard.signMs = nowMs;
}

/** For each call and each reply that arrives over the members' link. */
export function noteMember(process: PanelProcess, nowMs: number): void {
  heardBy(process).signMs = nowMs;
}

/** For a probe at a member's usual address. */
export function noteProbe(process: PanelProcess, serverId: number, probe: Probe, nowMs: number): void {
  const member = heardOf(process, serverId);
  const isNewerThan = (other: Probe | null): boolean => probe.askedMs >= (other?.askedMs ?? -Infinity);
  if (isNewerThan(member.probe)) member.probe = probe;
  if (probe.reply === null) {
    member.answersSinceMs = Infinity;
    return;
  }
  if (isNewerThan(member.answeredProbe)) member.answeredProbe = probe;
  member.answersSinceMs = Math.min(member.answersSinceMs, nowMs);
  member.repliedMs = nowMs;
  heardBy(process).memberMs = nowMs;
}

export function noteOtherPath(process: PanelProcess, serverId: number, { reply }: Probe, nowMs: number): void {
  const member = heardOf(process, serverId);
  const staysBack = reply?.blocks?.automatic.some(({ code }) => STAYS_BACK.has(code)) === true;
  member.staysBackSinceMs = staysBack ? Math.min(member.staysBackSinceMs, nowMs) : Infinity;
  if (staysBack) heardBy(process).signMs = nowMs;
}
