/** Asks all members for a name's refused sign-ins (docs/radius.md#the-reject-log). */
import { Fault } from '@proxpanel/contracts/fault';
import {
  MAX_REJECTS,
  type FoundRejects,
  type RejectSearch,
  type SubscriberRejects,
} from '@proxpanel/contracts/radius/rejects';
import type { SearchRejectLog } from '../ports/radius-ports.ts';
import { otherPeers, targetOf } from '../state/membership.ts';
import type { RadiusContext } from './context.ts';
import { readRadiusServers } from './read-radius.ts';

const SEARCH_TIMEOUT_MS = 3_000;

export function searchOwnRejectLog(searchLog: SearchRejectLog, search: RejectSearch): Promise<FoundRejects> {
  return searchLog(search, AbortSignal.timeout(SEARCH_TIMEOUT_MS));
}

/** A server that fails has its reason in `servers`. */
export async function searchRejectLogs(
  context: RadiusContext,
  searchLog: SearchRejectLog,
  search: RejectSearch,
): Promise<SubscriberRejects> {
  const answers = await Promise.all(
    readRadiusServers(context).map(async ({ status: { node_id: nodeId, name, is_self: isSelf } }) => ({
      server: { node_id: nodeId, name },
      ...(await (isSelf ? searchOwnRejectLog(searchLog, search) : askMember(context, nodeId, search))),
    })),
  );
  return {
    rejects: answers
      .flatMap(({ server, rejects }) => rejects.map((reject) => ({ ...reject, server })))
      .sort((one, other) => Date.parse(other.at) - Date.parse(one.at))
      .slice(0, MAX_REJECTS),
    servers: answers.map(({ server, state }) => ({ ...server, state })),
  };
}

async function askMember(context: RadiusContext, nodeId: number | null, search: RejectSearch): Promise<FoundRejects> {
  const { membership } = context.nodeFile.get();
  const peer = membership === null ? undefined : otherPeers(membership).find((each) => each.node_id === nodeId);
  if (membership === null || peer === undefined) return { state: 'no_answer', rejects: [] };
  try {
    const options = { timeoutMs: SEARCH_TIMEOUT_MS };
    return (await context.peers.call('searchRejectLog', targetOf(membership, peer), search, options)).body;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    // Release 2.2.0 lacks the route, and does not sign that answer.
    const lacksRoute = error.cause instanceof Fault && error.cause.code === 'NOT_FOUND';
    return { state: lacksRoute ? 'outdated' : 'no_answer', rejects: [] };
  }
}
