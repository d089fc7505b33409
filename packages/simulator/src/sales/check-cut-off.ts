/** Checks when a main stops selling, and when it resumes (docs/safety.md#cut-off). */
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { otherPeers } from '@proxpanel/cluster/state/membership';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { serverOf, type Panel, type Server, type World } from '../world/world.ts';
import { heardBy, heardOf } from './heard.ts';
import { reactionMs, SAMPLING_MS } from './margins.ts';
import { checkingMainOf, uplinkOf } from './watch-uplink.ts';

/** The WAL senders end after 10 s, the panel sees that within 1 s, and a round of silent witnesses takes 5 s. */
const STOPS_WITHIN_MS = 16_000;
/** A probe of a silent member may be under way, and the one more probe takes 3 s too. */
const RESUMES_WITHIN_MS = 7_000;
/** A round of silent witnesses may be under way. After a pause of up to 3 s, the next one may wait for a silent gateway. */
const FINDS_WITNESS_MS = 10_500;

/** Called in each round of traffic, after `watchUplink`. */
export function checkCutOff(world: World, server: Server, panel: Panel): void {
  const uplink = uplinkOf(panel.process);
  const membership = checkingMainOf(world, server, panel);
  const report = (what: string, why: string | null): void => {
    if (why !== null) world.violation ??= `${server.name} ${what}, although ${why}.`;
  };
  if (uplink.refusesSinceMs !== Infinity) {
    if (uplink.stop === null) report('stops selling', whyNoStop(world, panel));
    uplink.stop ??= { sinceMs: world.time.nowMs, backMs: Infinity };
    report('refuses sales', whyResume(world, panel));
  }
  if (membership === null) return;
  noteReturn(world, server, panel);
  if (uplink.refusesSinceMs !== Infinity || !panel.context.roles.view().writesAllowed) return;
  if (uplink.override === null) report('sells again', whyNoResume(world, panel, membership));
  uplink.stop = null;
  if (mustHaveStopped(world, panel)) report('goes on selling', 'it is cut off and a secondary could take over');
}

function mustHaveStopped(world: World, { process }: Panel): boolean {
  const { guardedSinceMs, servesSinceMs, isolatedSinceMs, streamedMs } = uplinkOf(process);
  const cutMs = Math.max(servesSinceMs, isolatedSinceMs, streamedMs, heardBy(process).signMs);
  // When a pause runs out, main knows already that it is cut off.
  return world.time.nowMs - Math.max(cutMs + STOPS_WITHIN_MS, guardedSinceMs) > reactionMs(world);
}

/** For the moment in which a stop begins. */
function whyNoStop(world: World, { process }: Panel): string | null {
  const { unguardedSinceMs, override, streamsSinceMs, servesSinceMs } = uplinkOf(process);
  const { witnessAnswersSinceMs, signMs, members } = heardBy(process);
  const hasLasted = (sinceMs: number, forMs = SAMPLING_MS): boolean => world.time.nowMs - sinceMs > forMs;
  if (hasLasted(unguardedSinceMs)) return 'it has an arbiter, no witness, or no secondary that could take over';
  if (hasLasted(witnessAnswersSinceMs)) return 'a witness has answered its last round';
  if (override?.isSure === true && signMs < override.atMs && streamsSinceMs === Infinity)
    return 'an admin has told it to sell anyway';
  if (hasLasted(Math.max(streamsSinceMs, servesSinceMs), 1_000 + reactionMs(world))) return 'a member streams';
  return members.values().some(({ answersSinceMs }) => hasLasted(answersSinceMs)) ? 'a member answers' : null;
}

function whyResume(world: World, { process }: Panel): string | null {
  const uplink = uplinkOf(process);
  const { witnessAnswersSinceMs, members } = heardBy(process);
  const dueMs = world.time.nowMs - RESUMES_WITHIN_MS - reactionMs(world);
  if (Math.max(uplink.refusesSinceMs, uplink.servesSinceMs, uplink.rivalMs) > dueMs) return null;
  if (uplink.unguardedSinceMs < dueMs) return 'no secondary could take over';
  const foundMs = Math.max(uplink.connectedSinceMs, uplink.servesSinceMs) + FINDS_WITNESS_MS;
  if (Math.min(witnessAnswersSinceMs, foundMs) < dueMs) return 'it reaches a witness, and no other main exists';
  const answering = members
    .values()
    .map(({ answersSinceMs: usual, staysBackSinceMs: other }) => Math.min(usual, other));
  const reachedMs = Math.min(uplink.streamsSinceMs + 1_000, ...answering);
  return reachedMs < dueMs ? 'it reaches a member, and no other main exists' : null;
}

function noteReturn(world: World, { postgres }: Server, { process }: Panel): void {
  const { stop, isGuarded } = uplinkOf(process);
  if (stop === null) return;
  const mayBeBack =
    isGuarded !== 'yes' || postgres.standbys.size > 0 || heardBy(process).signMs > stop.sinceMs - SAMPLING_MS;
  if (mayBeBack) stop.backMs = Math.min(stop.backMs, world.time.nowMs - SAMPLING_MS);
}

/** For the moment in which a stop ends. */
function whyNoResume(world: World, { process }: Panel, membership: Membership): string | null {
  const { stop } = uplinkOf(process);
  if (stop === null) return null;
  if (stop.backMs === Infinity) return 'it is still cut off';
  for (const { node_id: nodeId } of otherPeers(membership)) {
    const { id, name } = serverOf(world, nodeId);
    const { probe, repliedMs } = heardOf(process, id);
    if (probe === null || probe.askedMs < stop.backMs) return `it has not probed ${name} once more`;
    // A reply of the last moment may have come after the decision.
    const isKnown = world.time.nowMs - repliedMs > SAMPLING_MS / 2;
    if (isKnown && probe.reply !== null && deniesRole(probe.reply, membership))
      return `${name} has told of another main or of an operation`;
  }
  return null;
}

function deniesRole(reply: PeerStatusReply, { term, node_id: mainId }: Membership): boolean {
  if (reply.term > term || (reply.term === term && reply.main_node_id !== mainId)) return true;
  return (
    reply.standing === 'following' && reply.blocks?.automatic.some(({ code }) => code === 'operation_running') === true
  );
}
