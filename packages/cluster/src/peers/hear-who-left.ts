/**
 * While this server was away, main may have removed a member. This server then still lists the removed server, and would
 * trust its requests. So after a start this server trusts no member until main, or its own database, has told it who left
 * (docs/safety.md#leavers).
 */
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import type { PeersContext } from './context.ts';
import { configuredRole, isSameMembership } from '../state/membership.ts';
import type { PeerAuthPort } from '../ports/peer-ports.ts';

/**
 * Longest wait for main's answer, if this server can read its own database. Main may be away for a long time, and this
 * database probably contains main's last removals already. Main itself waits as long for its own database.
 */
const WAITS_FOR_MAIN_MS = 1_000;
/**
 * Longest wait for main's answer, if this server cannot read its own database. After that, it trusts the list in node.json.
 */
const WAITS_FOR_ROWS_MS = 10_000;
/**
 * Longest time that a call from another server waits. A server that runs from a copy of a member's disk never gets a new
 * list of members. Without this limit, a call to such a server would wait for ever.
 */
const HOLDS_CALLS_FOR_MS = 15_000;
const LOOK_EVERY_MS = 20;

type Parts = Pick<PeersContext, 'clock' | 'memory'>;

/** Waits until this server's list of members is current, or the signal aborts. */
export async function memberListIsCurrent({ clock, memory }: Parts, signal: AbortSignal): Promise<void> {
  while (memory.isListOld && !signal.aborted) await clock.sleep(LOOK_EVERY_MS, signal);
}

/** Makes a call from another server wait until the list of members is current, for 15 s at most. */
export async function holdUntilListIsNew(context: Parts): Promise<void> {
  // Equivalent mutant (ConditionalExpression 1): With a current list, the wait ends at once.
  if (context.memory.isListOld) await memberListIsCurrent(context, context.clock.timeout(HOLDS_CALLS_FOR_MS));
}

/**
 * Waits until this server knows which members left while it was away, then marks its list of members as current. Called
 * once, when the loops start.
 */
export async function waitForMemberList(context: PeersContext, signal: AbortSignal): Promise<void> {
  const { clock, memory } = context;
  const startedMs = clock.steadyMs();
  while (!signal.aborted && !knowsWhoLeft(context, clock.steadyMs() - startedMs))
    await clock.sleep(LOOK_EVERY_MS, signal);
  if (!signal.aborted) memory.isListOld = false;
}

function knowsWhoLeft({ nodeFile, memory }: PeersContext, sinceStartMs: number): boolean {
  const role = configuredRole(nodeFile.get().membership);
  if (role === 'standalone') return true;
  // Main itself removes members. So only the last removal can be missing in main's node.json, and main finds it in its
  // database.
  if (role === 'main') return memory.rotationRead || sinceStartMs >= WAITS_FOR_MAIN_MS;
  return memory.mainAnswered || sinceStartMs >= (memory.rowsRead ? WAITS_FOR_MAIN_MS : WAITS_FOR_ROWS_MS);
}

/**
 * Returns `auth` with a wait: it checks a caller only when the list of members is current. Only a request for this server's
 * status does not wait. Such a request changes nothing here, and a server asks itself for its status before its loops start.
 */
export function withCurrentMemberList(
  auth: PeerAuthPort,
  context: Parts & Pick<PeersContext, 'nodeFile'>,
): PeerAuthPort {
  return {
    ...auth,
    async verify(request) {
      if (request.path === endpoints.peerStatus.path) return auth.verify(request);
      await holdUntilListIsNew(context);
      if (context.memory.isListOld) throw new Fault('STARTING', 'This server does not know yet who is a member.');
      const { membership } = context.nodeFile.get();
      const caller = await auth.verify(request);
      // The check may wait for node.json.
      if (isSameMembership(context.nodeFile.get().membership, membership)) return caller;
      throw new Fault('NODE_UNKNOWN', 'This server has joined or left a cluster since the call arrived.');
    },
  };
}
