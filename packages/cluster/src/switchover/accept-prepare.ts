/**
 * The candidate answers main's requests in a planned change. Main asks in stages: `rehearse` (could you take over?), `check`
 * (get ready), `take_over` (docs/safety.md#grant, docs/failover.md).
 */
import type { PrepareBody, prepareReplySchema } from '@proxpanel/contracts/cluster/role-change';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { stepNames } from '@proxpanel/failover/operations/plans';
import type { z } from 'zod';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { say, inTurn } from '@proxpanel/contracts/messages/say';
import type { Reason } from '@proxpanel/contracts/primitives';
import { areCompatible } from '@proxpanel/failover/versions/panel-versions';
import type { PostgresLimits } from '@proxpanel/contracts/cluster/peer';
import type { SwitchoverContext } from './context.ts';
import { isOpenHandover } from '../state/handover.ts';
import { mainPeer, requireMembership } from '../state/membership.ts';
import { handleTerm } from '../peers/meet-term.ts';
import { beginOperationWithoutWaiting, startOperation } from '../operations/operation-record.ts';
import { PREPARED_FOR_MS, prepareForPromotion, runsOnMain, undoPreparation } from './prepare-for-promotion.ts';
import { probePeer, mainTakesWrites } from '../peers/probe-peers.ts';
import { pullBeforeTakingOver } from '../parity/pull-uploads.ts';
import { describeReplacedMain } from '../promotion/evaluate-promotion.ts';
import { runPlan } from '../operations/run-plan.ts';
import { recordContact } from '../state/peer-contact.ts';
import { beginCandidacy, candidateRun } from './switchover-candidate.ts';
import { whatBlocksHere } from '../observing/what-blocks-here.ts';
import { observeReplication } from '../observing/observe-replication.ts';

/**
 * Time limit for the question to main's panel. It is short, because no server takes writes while main waits for this
 * candidate.
 */
const ASK_LIMIT_MS = 2_000;

/** When main's writes have ended, WAL may stop streaming. A later step waits until this server has all of it. */
const AFTER_LAST_WRITE: readonly string[] = ['not_streaming', 'lag'];

type PrepareReply = z.infer<typeof prepareReplySchema>;

/**
 * Answers main's request to get ready or to take over. A refusal is a reply with reasons.
 *
 * @throws Fault BAD_TOKEN if the caller is not main; STALE_TERM if main names another term than this server's.
 */
export async function acceptPrepare(
  context: SwitchoverContext,
  body: PrepareBody,
  callerNodeId: number | null,
): Promise<PrepareReply> {
  await requireOwnMain(context, body, callerNodeId);
  const reasons = body.stage === 'take_over' ? await takeOver(context, body) : await evaluate(context, body);
  const replayed = context.memory.positions?.replayLsn ?? null;
  return { ready: reasons.length === 0, reasons, replay_lsn: replayed === null ? null : formatLsn(replayed) };
}

/** @throws Fault as `acceptPrepare`. */
export async function requireOwnMain(
  context: SwitchoverContext,
  body: Pick<PrepareBody, 'term' | 'candidate_node_id'>,
  callerNodeId: number | null,
): Promise<void> {
  // Main may have taken a new lease a moment ago, and each lease brings a new term. Learn this term now, because no
  // heartbeat has brought it yet.
  const speaker = { mainNodeId: callerNodeId, saidBy: say('main'), speakerIsMain: true };
  if (callerNodeId === requireMembership(context.nodeFile.get()).main_node_id) {
    await handleTerm(context, { ...speaker, term: body.term });
  }
  const membership = requireMembership(context.nodeFile.get());
  if (callerNodeId !== membership.main_node_id || body.candidate_node_id !== membership.node_id) {
    throw new Fault('BAD_TOKEN', 'Only main may ask this server to take over, and only for itself.');
  }
  if (body.term !== membership.term) {
    throw new Fault(
      'STALE_TERM',
      `Term ${String(body.term)} is not the one of this server, ${String(membership.term)}.`,
    );
  }
  recordContact(context, callerNodeId);
}

async function evaluate(context: SwitchoverContext, body: PrepareBody): Promise<string[]> {
  const reasons = await evaluateCandidate(context);
  if (reasons.length > 0 || body.stage === 'rehearse') return reasons.map(({ sentence }) => sentence);
  await prepareForPromotion(context, body.operation_id);
  await pullBeforeTakingOver(context);
  context.clock.startTimer(PREPARED_FOR_MS, () => void undoUnused(context, body.operation_id));
  return [];
}

async function undoUnused(context: SwitchoverContext, operationId: string): Promise<void> {
  if (context.memory.handover.preparedId !== operationId) return;
  // Main may wait longer for its checkpoint.
  if ((await runsOnMain(context, operationId, context.ending)) === true)
    context.clock.startTimer(PREPARED_FOR_MS, () => void undoUnused(context, operationId));
  else if (context.lock.running() === null) await undoPreparation(context, operationId);
}

/**
 * Called if main's database is dead. Asks main's panel for the database's last WAL position. The position that this server
 * knows may be half a minute old, and this server may lack later writes. If main does not answer, this server uses the
 * position that it knows.
 */
async function askMainHowFar(context: SwitchoverContext): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const main = mainPeer(membership);
  if (main !== null) await probePeer(context, membership, main, context.clock.timeout(ASK_LIMIT_MS));
}

/**
 * Starts the candidate's own operation for this switchover, with the same operation id as main's operation. If the
 * operation runs already, a repeated call changes nothing.
 *
 * @param ignored codes of the reasons that do not count.
 * @returns the reasons why this server does not take over; empty if the operation runs.
 */
export async function takeOver(
  context: SwitchoverContext,
  body: PrepareBody,
  run = candidateRun({ lastLsn: body.last_lsn, lastIsCheckpoint: body.last_is_checkpoint }),
  ignored = AFTER_LAST_WRITE,
): Promise<string[]> {
  const known = await context.operationFiles.read(body.operation_id);
  if (known !== null) return known.state === 'running' ? [] : [known.outcome ?? 'The candidate gave it up.'];
  const { handover, main_node_id: mainNodeId } = requireMembership(context.nodeFile.get());
  if (handover?.operation_id === body.operation_id) return ['The candidate has cancelled this switchover.'];
  if (isOpenHandover(handover)) return ['An earlier switchover is not settled on the candidate yet.'];
  if (body.kind === 'automatic_failover') {
    if (await mainTakesWrites(context)) return ["Main's PostgreSQL takes writes."];
    await askMainHowFar(context);
  }
  const reasons = whatBlocksHere(context, body.kind === 'switchover' ? 'planned' : 'hand_over');
  const [reason] = reasons.filter(({ code }) => !ignored.includes(code));
  if (reason !== undefined) return [reason.sentence];
  const live = context.memory.handover;
  const begin = () =>
    beginOperationWithoutWaiting(context, {
      id: body.operation_id,
      kind: body.kind,
      actor: body.actor,
      reason: body.reason,
      phases: stepNames(run.plan.kind),
      goesBack: run.plan.kind === 'go_back_candidate',
      between: [mainNodeId, body.candidate_node_id],
      // `heard_at` is the time until which main may have taken writes. In a hand-over, main's panel still answers, but its
      // database stopped taking writes earlier. This server does not know when, so `heard_at` is null.
      ...(body.kind === 'switchover' ? {} : { replaces: { ...describeReplacedMain(context), heard_at: null } }),
    });
  // No server takes writes now, so save time: run the first steps while node.json is being written. Answer main after the
  // write.
  const asking = Promise.withResolvers<void>();
  await startOperation(context, say('taking over as main'), begin, ({ operation, written }) => {
    const { operation_id: id } = body;
    beginCandidacy(context, id).then(asking.resolve, asking.reject);
    live.asking = { operationId: id, written: asking.promise };
    return runPlan(context, run, operation, written);
  });
  await asking.promise;
  return [];
}

const PREFLIGHT_TIMEOUT_MS = 5_000;

/**
 * Finds the reasons why this secondary cannot take over now without loss, one sentence each (docs/failover.md#switchover).
 *
 * Reads the state of the database and of WAL, and applies the rules of every planned promotion. If these rules allow the
 * promotion, also compares main's PostgreSQL limits and panel version with this server's.
 */
export async function evaluateCandidate(
  context: SwitchoverContext,
  ignored: readonly string[] = [],
): Promise<Reason[]> {
  await context.database.look();
  await observeReplication(context);
  const reasons = whatBlocksHere(context, 'planned').filter(({ code }) => !ignored.includes(code));
  if (reasons.length > 0) return reasons;
  const [checks, mains] = await Promise.all([context.replication.checkForShutdown(), compareWithMain(context)]);
  return [
    ...checks.refusals.map((refusal) => ({ code: refusal.code, ...inTurn(say('On the candidate:'), refusal) })),
    ...mains,
  ];
}

/**
 * Compares main's PostgreSQL limits and panel version with this server's. After the change, the old main is a standby of
 * this server. If its limits were lower, the old main would stop replaying (docs/joining.md#test-connection).
 */
async function compareWithMain(context: SwitchoverContext): Promise<Reason[]> {
  const file = context.nodeFile.get();
  const membership = requireMembership(file);
  const main = mainPeer(membership);
  // Equivalent mutant (ConditionalExpression 2): Without main in its list, the candidate does not know main’s version,
  // and has refused before.
  if (main === null) return [{ code: 'no_main', ...say('The candidate knows no main.') }];
  const target = {
    apiUrl: main.api_url,
    nodeId: null,
    clusterId: null,
    secret: membership.secret,
    issuer: `server:${file.server_id}`,
  };
  const own = context.database.view();
  const asked = { server_id: file.server_id, version: context.own.version, postgres_version_num: own.versionNum };
  try {
    const options = { timeoutMs: PREFLIGHT_TIMEOUT_MS };
    const [{ body }, limits] = await Promise.all([
      context.peers.call('preflight', target, asked, options),
      context.replication.limits(),
    ]);
    const reasons: Reason[] = lowerLimits(body.limits, limits);
    if (!areCompatible(body.version, context.own.version)) {
      const why = say('The panels have incompatible versions: {version} on main, {own_version} on the candidate.', {
        version: body.version,
        own_version: context.own.version,
      });
      reasons.push({ code: 'versions_differ', ...why });
    }
    return reasons;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return [{ code: 'main_silent', ...say('The candidate does not reach main: {fault}', { fault: messageOf(error) }) }];
  }
}

function lowerLimits(mains: PostgresLimits, own: PostgresLimits): Reason[] {
  const names = Object.keys(own) as (keyof PostgresLimits)[];
  return names
    .filter((name) => mains[name] < own[name])
    .map((name) => ({
      code: 'limits_differ',
      ...say('{name} is {own} on the candidate and {mains} on main, which could not follow it.', {
        name,
        own: own[name],
        mains: mains[name],
      }),
    }));
}
