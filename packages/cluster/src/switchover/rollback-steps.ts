/**
 * Rolls a switchover back: the old main takes writes again. If main has given the grant (its permission to be promoted),
 * main first needs the lease. Without an arbiter, it needs the candidate's confirmation that the grant was not used
 * (docs/failover.md#switchover).
 */
import { writeDeadlineMs } from '@proxpanel/failover/decision/lease';
import { sayNoRoom } from '@proxpanel/failover/health/disk-space';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { askToDiscard } from './ask-candidate.ts';
import type { SwitchoverContext } from './context.ts';
import { changeHandover, endHandover, handoverOf, rolledBackBeforeGrant } from '../state/handover.ts';
import { extendGuardDeadline } from '../lease/hold-lease.ts';
import { configuredRole, requireMembership } from '../state/membership.ts';
import type { MainsHandover } from '../ports/handover-schema.ts';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import { watchRoom } from '../observing/watch-room.ts';
import { probePeers } from '../peers/probe-peers.ts';
import { promoteAndSave } from '../promotion/promote-database.ts';
import { recordPromotion as recordAnyPromotion } from '../promotion/record-promotion.ts';
import { readArbiter } from '../lease/read-arbiter.ts';
import { evaluateLostWal } from '../promotion/returned-main.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import type { RunStep, StepTable } from '../operations/run-plan.ts';

const POLL_MS = 50;
const PROBE_LIMIT_MS = 2_000;
/** Main rolls a change back within this time, unless a restart of its panel interrupts the operation. */
const FRESH_MS = 60_000;
const superseded = say('Another server became main meanwhile; this one stays read-only.');

const withdraw: RunStep<SwitchoverContext> = async (context, operation) => {
  const handover = await changeHandover(context, 'main', operation.id, (current) => {
    if (current.state === 'granted')
      throw new Fault('BLOCKED', say('It was granted: only the candidate can give it back.'));
    return rolledBackBeforeGrant(current);
  });
  // Do not wait for the candidate's answer: node.json now says "rolled back", so main refuses every later request for the
  // grant.
  if (handover !== null) void askToDiscard(context, operation.id, handover.candidate_node_id);
  return { detail: say('A grant that is asked for now is refused.') };
};

const resumeDatabase: RunStep<SwitchoverContext> = async (context, operation, signal) => {
  // A promotion that the shutdown cuts off would leave the secondary on a timeline that it cannot prove, unable to take over.
  if (context.memory.shutdown !== null) return { detail: say('This server is shutting down.'), skipped: true };
  // A PostgreSQL that a lack of room has ended cannot start. The panel's loop starts it later, as after any crash.
  const { noRoom, handover: live } = context.memory;
  if (noRoom !== null && live.withoutRoomId === operation.id && (await context.database.look()).state === 'down')
    return { detail: sayNoRoom(noRoom.disk), skipped: true };
  const handover = handoverOf(context, 'main', operation.id);
  if (handover === null) {
    if (!isSuperseded(context)) return { detail: say('It is main again already.'), skipped: true };
    // Its PostgreSQL may have been stopped for this change. Now it has to follow the new main.
    await untilUp(context, signal);
    return { detail: superseded, skipped: true };
  }
  const [{ state, timeline }, mayGoBack] = await Promise.all([
    untilUp(context, signal),
    isStillMain(context, operation, handover),
  ]);
  if (isSuperseded(context)) return { detail: superseded, skipped: true };
  if (state === 'writable' && timeline === handover.own_timeline) {
    await context.replication.writeStandbySignal();
    return { detail: say('It was never shut.'), skipped: true };
  }
  // This server stays read-only, like every main after a restart. The panel's loop asks the other servers again, or an admin
  // says that this server is main.
  if (!mayGoBack) return { detail: say('No other server says whether this one is still main.'), skipped: true };
  // A promotion without room would end PostgreSQL. The panel's loop promotes it as soon as it has room.
  await watchRoom(context);
  if (context.memory.noRoom !== null) return { detail: sayNoRoom(context.memory.noRoom.disk), skipped: true };
  // If main's machine lost power, another server may hold writes that are missing here.
  const returned = evaluateLostWal(context);
  if (returned.state !== 'whole') return { detail: returned.why, skipped: true };
  if (!(await mayWrite(context)))
    return { detail: say('The lease is not this server’s now; it waits.'), skipped: true };
  if (isSuperseded(context)) return { detail: superseded, skipped: true };
  // The database may have been promoted just before a restart of the panel. Then this call does not promote it again, and
  // only returns its timeline and fork.
  const promotion = await promoteAndSave(context);
  await context.database.look();
  return { detail: say('Main again on timeline {timeline}.', { timeline: promotion.timeline }) };
};

/**
 * Returns whether this server is no longer main: an admin may have promoted another server while this server took no writes.
 */
function isSuperseded(context: SwitchoverContext): boolean {
  const { membership } = context.nodeFile.get();
  return configuredRole(membership) !== 'main' || membership?.fence != null;
}

/**
 * Returns whether this server may still believe that it is main. Probes the other servers: a higher term in a reply shows
 * that this server was replaced. If no server answers, a main that ended its writes less than 60 s ago is still main, like
 * any main that loses its network. After a longer time, another server must answer (docs/safety.md#terms). With an arbiter,
 * the lease decides instead.
 */
async function isStillMain(
  context: SwitchoverContext,
  operation: Operation,
  handover: MainsHandover,
): Promise<boolean> {
  if (context.arbiter.configured) return true;
  const isAnswered = await probePeers(context, context.clock.timeout(PROBE_LIMIT_MS));
  // If `good_until` is set, main had given the grant. Then this code runs only after the candidate has given up, or an admin
  // has said that this server is main. But during a reboot since then, the candidate may have taken over.
  if (context.memory.handover.endedByAdminId === operation.id) return true;
  if (handover.good_until?.boot_id === context.clock.bootId()) return true;
  const { shut } = context.memory.handover;
  // Going back may keep main shut for minutes. The time counts only from when the candidate fell silent.
  const heardMs = operation.goes_back === true ? (contactWith(context, handover.candidate_node_id).heardMs ?? 0) : 0;
  const isFresh = shut?.operationId === operation.id && bootMs(context) - Math.max(shut.atBootMs, heardMs) < FRESH_MS;
  // Only an answer to this question counts. After a pause of the machine, memory.probes still has answers from before it.
  return isFresh || isAnswered;
}

/**
 * Waits until PostgreSQL answers. Starts a stopped PostgreSQL if the panel can do that. Otherwise an admin or another
 * program has to start it. If PostgreSQL is still stopping, ends it at once. After its start it is read-only, because
 * standby.signal exists.
 */
export async function untilUp(context: SwitchoverContext, signal: AbortSignal) {
  const { postgresControl: control } = context;
  for (let isFirst = true; ; isFirst = false) {
    const view = await context.database.look();
    if (view.state === 'writable' || view.state === 'recovery' || view.isOutOfRoom === true) return view;
    if (signal.aborted) throw new Fault('DATABASE_DOWN', inTurn(say('PostgreSQL is not back yet:'), view));
    if (isFirst && view.state === 'down' && control.kind !== null) {
      await control.endStop(signal);
      await control.start(signal);
    } else await context.clock.sleep(POLL_MS, signal);
  }
}

/**
 * Returns whether this server may take writes again. With an arbiter, it needs a valid lease, or every other server's
 * promise not to be promoted. Sends the new deadline to the guard, a process that makes the database read-only at that time.
 * If the result is false, another server may be main, and the panel's loop finds that out.
 */
async function mayWrite(context: SwitchoverContext): Promise<boolean> {
  if (!context.arbiter.configured) return true;
  // Read the arbiter first: it says who holds the lease. After a restart, the panel also finds its own lease there.
  await readArbiter(context, context.clock.timeout(PROBE_LIMIT_MS));
  const membership = requireMembership(context.nodeFile.get());
  const deadlineMs = writeDeadlineMs(observeForDecision(context, membership), policyOf(context, membership));
  // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, and the boot clock is above 0.
  if (deadlineMs === null || deadlineMs <= bootMs(context)) return false;
  await extendGuardDeadline(context, deadlineMs);
  return true;
}

const recordPromotion: RunStep<SwitchoverContext> = async (context, operation, signal) => {
  const membership = requireMembership(context.nodeFile.get());
  const kept = membership.promotions.at(-1);
  const isOfThis = kept?.node_id === membership.node_id && Date.parse(kept.at) >= Date.parse(operation.started_at);
  if (!isOfThis || isSuperseded(context)) return { detail: say('Nothing was promoted.'), skipped: true };
  return recordAnyPromotion(context, operation, signal);
};

const openGate: RunStep<SwitchoverContext> = async (context, operation) => {
  await endHandover(context, operation.id);
  context.roles.openGate('handover');
  return { detail: say('Writes are taken again.') };
};

export const rollbackSteps: StepTable<SwitchoverContext> = {
  withdraw,
  resume_database: resumeDatabase,
  record_promotion: recordPromotion,
  open_gate: openGate,
};
