/**
 * Answers a server that wants to join: sends it main's versions, the size of main's database, and the limits of its
 * PostgreSQL (docs/joining.md#test-connection). Changes nothing.
 */
import type { PreflightReply } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { ArbiterView } from '../ports/arbiter-ports.ts';
import type { MembershipContext } from './context.ts';
import { mainPeer, requireMembership } from '../state/membership.ts';
import type { Membership, NodeFile } from '../ports/node-file.ts';
import { bootMs } from '../state/peer-contact.ts';

export const ARBITER_IS_AWAY = say('Main does not reach its arbiter, so no server can join now.');

/**
 * Returns the membership of this server.
 *
 * @throws Fault MAIN_IS_SECONDARY, DATABASE_DOWN or NOT_CONFIGURED unless this server is a main whose database accepts
 * writes.
 */
export function requireWritableMain(context: MembershipContext): Membership {
  const membership = requireMembership(context.nodeFile.get());
  const { state, sentence } = context.database.view();
  if (membership.main_node_id !== membership.node_id || state === 'recovery') {
    const main = mainPeer(membership);
    const where = main === null || main.node_id === membership.node_id ? '' : ` Its main server is ${main.address}.`;
    throw new Fault('MAIN_IS_SECONDARY', `This server is itself a secondary; join its main server instead.${where}`);
  }
  if (state !== 'writable') throw new Fault('DATABASE_DOWN', `Main's database is not available: ${sentence}`);
  return membership;
}

/**
 * Checks that this server is still main. Call this directly before the members or the cluster secret change in node.json.
 * The panel may have hung since the request came. Another server may be main by now, and this server may not know it yet. If
 * this server then changed its members or its secret, it could never reach the cluster again.
 *
 * @param asked the membership at the time of the request.
 * @throws Fault BLOCKED if this server is not main any more.
 */
export function requireStillMain(
  context: MembershipContext,
  asked: Membership,
  { membership }: NodeFile = context.nodeFile.get(),
): void {
  const deadlineMs = context.arbiter.configured ? (context.memory.decision?.deadlineMs ?? null) : null;
  const isOver = deadlineMs !== null && deadlineMs <= bootMs(context);
  if (membership?.main_node_id === asked.node_id && membership.term === asked.term && !isOver) return;
  throw new Fault('BLOCKED', 'This server is not main any more. Do it on the page of the server that is main now.');
}

/**
 * Returns what the arbiter says now; null without an arbiter. Without its answer, main's writes would depend on the joining server
 * from its first call on, and nobody could remove that server (docs/safety.md#newcomers).
 *
 * @throws Fault ARBITER_AWAY.
 */
export async function requireArbiter(context: MembershipContext): Promise<ArbiterView | null> {
  if (!context.arbiter.configured) return null;
  try {
    return await context.arbiter.read(requireMembership(context.nodeFile.get()).cluster_id);
  } catch (error) {
    if (!(error instanceof Fault) || error.code !== 'ARBITER_AWAY') throw error;
    throw new Fault('ARBITER_AWAY', ARBITER_IS_AWAY, { cause: error });
  }
}

export async function answerPreflight(context: MembershipContext): Promise<PreflightReply> {
  const membership = requireWritableMain(context);
  await requireArbiter(context);
  const file = context.nodeFile.get();
  const view = context.database.view();
  const [limits, textOrder, databaseBytes, tablespaceHomes, subscriberCount, recoverySettings, cloneNeeds] =
    await Promise.all([
      context.replication.limits(),
      context.replication.textOrder(),
      context.replication.databaseBytes(),
      context.replication.tablespaceHomes(),
      context.panelFacts.subscriberCount(),
      context.replication.recoverySettings(),
      context.replication.cloneNeeds(),
    ]);
  if (view.versionNum === null || view.systemIdentifier === null) {
    throw new Fault('DATABASE_DOWN', "Main's database has not said its version yet; try again.");
  }
  return {
    cluster_id: membership.cluster_id,
    server_id: file.server_id,
    node_id: membership.node_id,
    display_name: membership.display_name,
    version: context.own.version,
    server_time: new Date(context.clock.nowMs()).toISOString(),
    postgres_version_num: view.versionNum,
    system_identifier: view.systemIdentifier,
    address: file.address ?? context.own.address,
    postgres_port: context.own.postgresPort,
    redis_port: context.own.redisPort,
    database_bytes: databaseBytes,
    subscriber_count: subscriberCount,
    limits,
    text_order: textOrder.used,
    tablespace_homes: [...tablespaceHomes],
    recovery_settings: recoverySettings,
    clone_needs: cloneNeeds,
    tls: membership.settings.tls,
    arbiter_host: context.own.arbiterHosts[0],
  };
}
