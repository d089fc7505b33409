/** The notices of a server that takes no writes because of its own standing (docs/safety.md#standings). */
import { panelCommand } from '@proxpanel/contracts/host-commands';
import type { Notice } from '@proxpanel/contracts/status';
import { inTurn, say, type Phrase } from '@proxpanel/failover/say';
import type { StatusContext } from './context.ts';
import { scriptCommand } from '../scripts/join-script.ts';
import { isRejoinScript } from '../state/script-progress.ts';
import { configuredRole, isMainRemoved } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { isComingBack } from '../replication/come-back.ts';
import { judgeRejoin } from '../replication/rejoin-node.ts';
import { isShutTwin, reasonOf } from '../state/change-membership.ts';
import { readPromote } from './status-promote.ts';

export type Tell = (code: string, severity: Notice['severity'], notice: Phrase, command?: string | null) => void;

/** Says why this server takes no writes, and what an admin can do about that. */
export function sayOfStanding(context: StatusContext, membership: Membership, tell: Tell): void {
  const { divergence, fence, unproved } = membership;
  const left = divergence ?? fence;
  if (left !== null && isMainRemoved(membership)) {
    tell(divergence === null ? 'fenced' : 'diverged', 'critical', inTurn(reasonOf(left), ...judgeRejoin(context)));
  } else if (divergence !== null) {
    const script = context.nodeFile.get().join_script;
    const command = script !== null && isRejoinScript(script) ? scriptCommand(context.own, script.script_path) : null;
    const cure = say('It stays read-only and keeps its rows until you have it repaired with Rejoin.');
    if (isComingBack(context)) tell('diverged', 'warning', inTurn(reasonOf(divergence), context.memory.comesBack));
    else tell('diverged', 'critical', inTurn(reasonOf(divergence), context.memory.comesBack, cure), command);
  } else if (unproved !== null) {
    const cure = say('It is compared with main as soon as main answers. Until then it does not take over by itself.');
    tell('unproved', 'critical', inTurn(reasonOf(unproved), cure));
  } else if (fence !== null && isShutTwin(membership)) {
    const cure = say('Say on one of the two servers that it is the only main; the other one is then repaired.');
    tell('fenced', 'critical', inTurn(reasonOf(fence), cure));
  } else if (fence?.kind === 'ordered') {
    tell('fenced', 'critical', reasonOf(fence));
  } else if (fence !== null) {
    const cure = say('It follows the new main by itself as soon as that one is heard and its history allows.');
    tell('fenced', 'critical', inTurn(reasonOf(fence), cure));
  }
  if (divergence !== null || fence !== null || unproved !== null) offerToWrite(context, membership, tell);
  const { operation } = context.memory;
  const isShut = configuredRole(membership) === 'main' && context.database.view().state === 'recovery';
  // An admin who has shut this main also opens it again: it does not do that by itself.
  if (!isShut || fence?.kind === 'ordered' || operation?.state === 'running') return;
  const notice = say(
    'This server is main, and its database came up read-only, as it does after every restart; it promotes itself again when it is certain that it is still main.',
  );
  tell('main_waiting', 'critical', inTurn(notice, context.memory.decision));
}

/**
 * Offers to promote this server if main does not answer. A server never takes over by itself if it is fenced (read-only,
 * because another server is main), has other rows than main, or was not compared with main yet. So the admin must know that
 * they can promote it by hand.
 */
function offerToWrite(context: StatusContext, membership: Membership, tell: Tell): void {
  const isSilent = context.memory.probes.get(membership.main_node_id)?.lastFailedAtMs != null;
  const { allowed, mode, reasons } = readPromote(context);
  // An admin may promote this server without the arbiter, with a separate confirmation (docs/safety.md#arbiter-away).
  const needsOption = !allowed && reasons.every(({ code }) => code === 'arbiter_away');
  if (!isSilent || !(allowed || needsOption) || mode !== 'emergency') return;
  const offer = say(
    'Main does not answer. If it is lost and no other server takes writes, make this server main: press "Promote to Main", or run this command.',
  );
  const command = panelCommand(context.own.commands, 'promote --emergency');
  tell('promote_offered', 'critical', offer, needsOption ? `${command} --without-arbiter` : command);
}
