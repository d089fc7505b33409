/**
 * Runs all checks of a switchover. Returns one line for each check. Does not
 * change main. Records the result as an event (docs/failover.md#switchover).
 */
import { rehearsalSchema, type Rehearsal, type RehearseReply } from '@proxpanel/contracts/cluster/role-change';
import { Fault } from '@proxpanel/contracts/fault';
import { inFields, inTurn, say, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { explainClosedWayBack } from '@proxpanel/failover/health/way-back';
import { tryWayBack } from '../readiness/try-way-back.ts';
import type { SwitchoverContext } from './context.ts';
import { makeEvent } from '../state/record-event.ts';
import { isAvoidable } from '../ports/shared/evaluate-stop.ts';
import { wayToShut } from './check-for-shutdown.ts';
import { checkSwitchover } from './switch-over.ts';

type Check = RehearseReply['checks'][number];

/** @param lastGapMs how long writes paused in the last switchover. null: not known, so nothing is predicted. */
export async function rehearseSwitchover(
  context: SwitchoverContext,
  actor: string,
  lastGapMs: number | null = null,
): Promise<RehearseReply> {
  const begunMs = context.clock.steadyMs();
  const way = wayToShut(context);
  const { evaluation, shutdown, candidateReasons, blockers } = await checkSwitchover(context, {
    nodeId: undefined,
    actor,
    reason: null,
  });
  const checks: Check[] = [wayCheck(context, way)];
  const add = (name: string, problems: readonly Phrase[], fine: Sentence): void => {
    if (problems.length === 0) checks.push({ name, ok: true, warning: false, ...inFields('detail', fine) });
    for (const problem of problems) checks.push({ name, ok: false, warning: false, ...inFields('detail', problem) });
  };
  const name = evaluation.candidate?.display_name ?? '';
  add('state', evaluation.blockers, say('"{name}" follows main and could take over.', { name }));
  for (const warning of evaluation.warnings)
    checks.push({
      name: warning.code === 'data_damaged' ? 'candidate' : 'lag',
      ok: true,
      warning: true,
      ...inFields('detail', warning),
    });
  if (shutdown !== null) {
    add('settings', shutdown.refusals, say("Main's PostgreSQL can be shut and made a standby."));
    for (const warning of shutdown.warnings) {
      checks.push({ name: 'settings', ok: true, warning: isAvoidable(warning), ...inFields('detail', warning) });
    }
  }
  if (candidateReasons !== null) add('candidate', candidateReasons, say('"{name}" says that it is ready.', { name }));
  // The port of a candidate that is not ready may be closed for that very reason.
  if (evaluation.candidate !== null && candidateReasons?.length === 0) {
    checks.push(await wayBackCheck(context, evaluation.candidate));
  }
  const reply = {
    ok: blockers.length === 0,
    checks,
    estimated_gap_ms: shutdown === null ? null : lastGapMs,
  };
  // `shutdown` is null if an earlier check already forbids the change. Then the candidate was not asked, so do not record
  // this as a rehearsal.
  if (shutdown !== null)
    await recordRehearsal(context, reply, { actor, name, tookMs: context.clock.steadyMs() - begunMs });
  return reply;
}

/**
 * Writes the event to the database, and never to the journal in node.json. An older panel does not know this type of event.
 * It would not start with such a node.json, and would refuse each heartbeat that contains the event.
 */
async function recordRehearsal(
  context: SwitchoverContext,
  { ok, estimated_gap_ms: gapMs }: RehearseReply,
  { actor, name, tookMs }: { readonly actor: string; readonly name: string; readonly tookMs: number },
): Promise<void> {
  const pause = gapMs === null ? null : say('Writes would pause for about {pause_ms}.', { pause_ms: gapMs });
  const result = ok ? pause : say('It would have been refused.');
  const event = makeEvent(context, {
    type: 'rehearsed',
    message: inTurn(say('{actor} rehearsed a switchover to "{name}".', { actor, name }), result),
    actor,
    severity: ok ? 'info' : 'warning',
    details: { ok, gap_ms: gapMs, total_ms: Math.round(tookMs) },
  });
  context.log.info({ event: event.type, actor }, event.message);
  try {
    await context.rows.appendEvents([event]);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    context.log.warn({ code: error.code }, 'the rehearsal could not be recorded');
  }
}

/**
 * Returns the last rehearsal, from the replicated table of events.
 *
 * @throws Fault of the database.
 */
export async function readLastRehearsal({ rows }: Pick<SwitchoverContext, 'rows'>): Promise<Rehearsal | null> {
  const { events } = await rows.listEvents({ type: 'rehearsed', limit: 1 });
  const [last] = events;
  const read = rehearsalSchema.safeParse({ ...last?.details, at: last?.at, by: last?.actor });
  return read.success ? read.data : null;
}

/** Only a warning, which the switchover itself does not give: it works without the way back. */
async function wayBackCheck(context: SwitchoverContext, candidate: Peer): Promise<Check> {
  const names = { main: context.nodeFile.get().membership?.display_name ?? '', other: candidate.display_name };
  const way = await tryWayBack(context, candidate);
  const closed = way.works ? null : explainClosedWayBack(way, names);
  const detail =
    closed === null
      ? say('{main} reaches PostgreSQL on {other}, as it must to follow it afterwards.', names)
      : inTurn(closed.message, closed.remedy);
  return { name: 'way_back', ok: true, warning: !way.works, ...inFields('detail', detail) };
}

function wayCheck(context: SwitchoverContext, way: 'stop' | 'demote'): Check {
  return { name: 'way', ok: true, warning: false, ...inFields('detail', sayWay(context, way)) };
}

function sayWay({ memory }: SwitchoverContext, way: 'stop' | 'demote'): Sentence {
  if (way === 'stop') return say('PostgreSQL is stopped in order and started again as a standby.');
  if (memory.noRoom !== null)
    return say('PostgreSQL is put into recovery without a checkpoint, because its disk is full.');
  return say(
    'PostgreSQL is put into recovery without being stopped; with POSTGRES_CONTROL and RUN_SCRIPTS writes pause for less.',
  );
}
