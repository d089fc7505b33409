/**
 * Ends this server's membership: removes the cluster from node.json, and tells the reason on the page
 * (docs/joining.md#leaving). Also does this if this server runs on a copy of a member's disk (docs/safety.md#copies).
 */
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { sqlCommand } from '@proxpanel/contracts/messages/host-commands';
import {
  headlineAndRest,
  inTurn,
  say,
  withoutCommand,
  type Phrase,
  type Sentence,
} from '@proxpanel/contracts/messages/say';
import type { PeersContext } from './context.ts';
import type { NodeFile } from '../ports/node-file.ts';
import { withNewServerId, withoutCluster } from '../state/begin-and-end.ts';
import { allGateCodes } from '../state/gate.ts';
import { isFormerMain, peerById, targetOf } from '../state/membership.ts';

/** How an admin can use the data of a server that is in no cluster any more, and is read-only. */
export function howToGoOn({ own }: Pick<PeersContext, 'own'>): Sentence {
  return inTurn(
    // The verdict shows the command without its text. So this text says what the command does.
    say('Join again to follow main. Or run a command, and this server takes writes on its own.'),
    say('Run: {command}', { command: sqlCommand(own.commands, 'SELECT pg_promote()') }),
  );
}

/**
 * Says what has ended this server's membership. null: nothing has.
 *
 * If somebody has run the command of `howToGoOn`, the database takes writes. Then this text does not ask for it again.
 */
export function readEnd({
  nodeFile,
  database,
  own,
}: Pick<PeersContext, 'nodeFile' | 'database' | 'own'>): NodeFile['ended_membership'] {
  const { ended_membership: ended, membership } = nodeFile.get();
  if (ended !== null && isFormerMain(membership) && database.view().state === 'recovery') {
    const advice = inTurn(
      say('The disbanding was interrupted, and this server is read-only.'),
      say('If no other server takes writes, run a command, and this one does.'),
      say('Run: {command}', { command: sqlCommand(own.commands, 'SELECT pg_promote()') }),
    );
    return { at: ended.at, ...advice };
  }
  // Equivalent mutant (ConditionalExpression 3): Null is read as an empty sentence. It has no command, so the next
  // check returns it too.
  if (ended === null || database.view().state !== 'writable') return ended;
  const [headline, rest] = headlineAndRest(ended);
  if (withoutCommand(rest).command === null) return ended;
  return { at: ended.at, ...inTurn(headline, say('It takes writes on its own now.')) };
}

/**
 * Forgets the cluster's secret, peers and replication passwords. Gives this server new keys, which the other servers do not
 * know. The logins of its own database stay, and so do the promotions in that database.
 */
export async function endMembership(context: PeersContext, sentence: Phrase): Promise<void> {
  await context.redis.stopFollowing().catch((error: unknown) => {
    // `assertCluster` tries again, and shows the fault.
    context.log.warn(errorFields(error), 'stopping Redis replication failed; will retry');
  });
  await context.nodeFile.update((file) => withoutCluster(file, context.clock.nowMs(), sentence));
  // Open the gate (the panel's own switch for writes). All reasons to shut it have ended with the membership.
  context.roles.openGate(...allGateCodes);
}

/** Ends the membership of a server that has heard of its removal. Its database stays as it is. */
export async function acceptRemoval(context: PeersContext): Promise<void> {
  // With the deadline of an earlier reign, the guard would shut this database as soon as an admin promotes it.
  if (context.database.view().state === 'recovery') await context.guard.stop();
  await stopWaitingForStandbys(context);
  const sentence = inTurn(
    say('Main has removed this server from the cluster.'),
    say('Its data is as it was at that moment, and read-only.'),
    howToGoOn(context),
  );
  await endMembership(context, sentence);
}

/**
 * Switches synchronous replication off, so that commits do not wait for a standby any more. Call this when this server
 * leaves its cluster: `synchronous_standby_names` may still contain names from that cluster. If an admin then promoted this
 * PostgreSQL by hand, each commit would wait for ever. Does not throw if the database fails.
 */
export async function stopWaitingForStandbys({ replication, log }: PeersContext): Promise<void> {
  await replication.setSynchronousNodes([]).catch((error: unknown) => {
    log.warn(errorFields(error), 'clearing synchronous_standby_names failed; commits may still wait for a standby');
  });
}

/** Time limit for the call to this server's own address. The start of the panel waits for this call. */
const ANSWERS_WITHIN_MS = 1_000;
const FENCE_LIMIT_MS = 60_000;

/**
 * Finds out whether this server runs on a copy of a member's disk, and if so, leaves the cluster (docs/safety.md#copies).
 * Without the cluster's secret and lease, the copy cannot disturb the other servers, even after later restarts.
 *
 * Calls the address at which the other members know this server, and looks at which server answers.
 *
 * @param told the fault COPIED_SERVER, if another member refused this server with it; otherwise null.
 * @returns true for a copy. If the writes of its PostgreSQL could not be stopped yet, the copy is still a member: call
 * again.
 */
export async function leaveIfCopied(context: PeersContext, told: Fault | null = null): Promise<boolean> {
  const { membership } = context.nodeFile.get();
  const self = membership?.is_active === true ? peerById(membership, membership.node_id) : null;
  // Equivalent mutant (ConditionalExpression 3): Without a membership, the second condition is true too.
  if (membership === null || self === null) return false;
  let refusal = told;
  try {
    await context.peers.call('peerStatus', targetOf(membership, self), undefined, { timeoutMs: ANSWERS_WITHIN_MS });
    // This server itself has answered at its address. So it is no copy, even if another member said that it is.
    return false;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    // No answer, or an answer from outside the cluster, proves nothing: an admin may have restored this machine at another
    // address. Then this server is the true member.
    if (error.code === 'COPIED_SERVER') refusal = error;
  }
  if (refusal !== null) await leave(context, refusal.message);
  return refusal !== null;
}

async function leave(context: PeersContext, reason: string): Promise<void> {
  context.log.warn({ reason }, 'this server is a copy, and leaves the cluster');
  context.roles.shutGate('fence', reason);
  // If the database is not on this machine, DATABASE_URL may lead to the original server's database. The copy must not stop
  // the writes of that database.
  const isHere = context.own.isDatabaseHere();
  try {
    if (isHere) await shutDatabase(context);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    context.log.warn(errorFields(error), 'fencing PostgreSQL on this copied server failed; retrying');
    return;
  }
  // The lease and the server id belong to the original server. So the copy does not end the lease at the arbiter, and takes
  // a new server id.
  context.memory.lease = null;
  await context.nodeFile.update((file) => withNewServerId(file, context.random.uuid()));
  const remedy = isHere
    ? inTurn(say('Its database is read-only.'), howToGoOn(context))
    : say(
        'DATABASE_URL names no address of this machine, so that database was left as it is: it may be the original one.',
      );
  await endMembership(context, inTurn(reason, say('It is no member any more.'), remedy));
  await context.database.look();
}

async function shutDatabase({ replication, guard, clock }: PeersContext): Promise<void> {
  await replication.fence(clock.timeout(FENCE_LIMIT_MS));
  // An admin may promote this database later. Without these steps, the guard (a small process beside PostgreSQL) would stop
  // its writes at the original server's deadline, and its commits would wait for standbys.
  await guard.stop();
  await replication.clearStandbySource();
  await replication.setSynchronousNodes([]);
}
