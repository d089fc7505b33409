/** Main finds the reasons against going back to a diverged old main (docs/safety.md#going-back). Changes nothing. */
import type { GoBackGap } from '@proxpanel/contracts/cluster/go-back';
import { acceptableGaps } from '@proxpanel/contracts/cluster/lost-row-kinds';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, quoteServer, say } from '@proxpanel/contracts/messages/say';
import type { Reason } from '@proxpanel/contracts/primitives';
import { probePeers } from '../../peers/probe-peers.ts';
import { replyOf } from '../../replication/lost-rows/find-parting.ts';
import { requireList } from '../../replication/lost-rows/read-lost-rows.ts';
import { configuredRole, otherPeers, requireMembership } from '../../state/membership.ts';
import { askToGoBack } from '../ask-candidate.ts';
import { ownReasons, panelReasons, sayVersions } from '../choose-candidate.ts';
import type { SwitchoverContext } from '../context.ts';
import { checkForShutdown } from '../check-for-shutdown.ts';

/** A little longer than one probe may take. */
export const PROBE_LIMIT_MS = 4_000;
const ASK_TIMEOUT_MS = 15_000;

/**
 * Asks every member, and returns the reasons. Empty: main may begin with its trial list.
 *
 * @param listId the old main's list of rows.
 * @throws Fault NOT_FOUND; NOT_MAIN; the faults of the database.
 */
export async function checkGoBack(context: SwitchoverContext, listId: string, actor: string): Promise<Reason[]> {
  const list = requireList(context, listId);
  await Promise.all([context.database.look(), probePeers(context, context.clock.timeout(PROBE_LIMIT_MS))]);
  const membership = requireMembership(context.nodeFile.get());
  if (configuredRole(membership) !== 'main') throw new Fault('NOT_MAIN', 'This server is not main.');
  const peers = otherPeers(membership);
  const early = [...ownReasons(context, membership), ...peers.flatMap((peer) => memberReasons(context, peer))];
  if (early.length > 0) return early;
  const oldMain = peers.find(({ node_id: nodeId }) => nodeId === list.node_id);
  if (oldMain === undefined || replyOf(context, oldMain)?.fork_lsn !== list.fork_lsn) {
    const why = say('"{name}" has changed since this list was made.', { name: list.node_name });
    return [{ code: 'not_diverged', ...why }];
  }
  const [added, { refusals }, said] = await Promise.all([
    findAddedRows(context, list),
    checkForShutdown(context),
    askOldMain(context, oldMain, actor),
  ]);
  return [...added, ...said, ...refusals];
}

/** Returns what an admin must accept, as far as main's last comparison or trial has shown it. Faults: NOT_FOUND. */
export function findGap(context: SwitchoverContext, listId: string): GoBackGap | undefined {
  const { fork_lsn: fork } = requireList(context, listId);
  const { node_id: self, display_name: name } = requireMembership(context.nodeFile.get());
  const own = context.comparedRowFiles.list().find((each) => each.node_id === self && each.fork_lsn === fork);
  if (own === undefined || acceptableGaps(own).length === 0) return undefined;
  const sentence = say(
    '"{name}" lacks a part of its WAL. Its subscribers, invoices, payments, services and routers can all be added afterwards. Sessions, staff accounts and settings may stay behind in its old data directory.',
    { name },
  );
  return { name, ...sentence };
}

/** @throws Fault BLOCKED if there is a reason. */
export function refuse(reasons: readonly Reason[]): void {
  const [first] = reasons;
  if (first !== undefined) throw new Fault('BLOCKED', first, { reasons: [...reasons] });
}

/** Every member has to pause failover, and to compare itself with the new main. */
function memberReasons(context: SwitchoverContext, peer: Peer): Reason[] {
  const silent = panelReasons(context, peer).find(({ code }) => code === 'candidate_silent');
  if (silent !== undefined) return [{ ...silent, code: 'member_silent' }];
  const version = replyOf(context, peer)?.version ?? '';
  if (version === context.own.version) return [];
  const why = inTurn(sayVersions(context, peer.display_name, version), say('Install the same version first.'));
  return [{ code: 'versions_differ', ...why }];
}

async function askOldMain(context: SwitchoverContext, peer: Peer, actor: string): Promise<Reason[]> {
  const question = { id: context.random.uuid(), actor, reason: null };
  const order = { stage: 'rehearse', last_lsn: null } as const;
  const name = peer.display_name;
  try {
    const reasons = await askToGoBack(context, question, peer.node_id, order, { timeoutMs: ASK_TIMEOUT_MS });
    return reasons.map((reason) => ({ code: reason.code, ...quoteServer(name, reason) }));
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    const why = inTurn(say('The panel of "{name}" does not answer:', { name }), error.message);
    return [{ code: 'member_silent', ...why }];
  }
}

/** An added row may have another key on main. It would be in main's list then, and come back as a second copy. */
export async function findAddedRows(
  { lostRowFiles, addedRows }: SwitchoverContext,
  { fork_lsn: fork }: Pick<LostRowList, 'fork_lsn'>,
): Promise<Reason[]> {
  for (const { id, node_name: name } of lostRowFiles.list().filter((list) => list.fork_lsn === fork)) {
    for await (const row of addedRows.list(id)) {
      if (row.was_there === true) continue;
      const why = say('Rows of "{name}" were added to main already. Add the others too, and rejoin it.', { name });
      return [{ code: 'rows_added', ...why }];
    }
  }
  return [];
}
