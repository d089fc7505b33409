/**
 * Rows about a role change, while it runs and after it. The verdict, the headline of the Cluster page, is made from such
 * rows (docs/verdict.md#codes).
 */
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { seeDetails } from './briefs.ts';
import type { OperationFacts, VerdictFacts } from './facts.ts';
import { awayForAll, goodCopy, pauseOf } from './secondary-rules.ts';
import { row, type VerdictRow } from './rule.ts';

/** A new main makes its checklist within this time. */
const CHECKLIST_LIMIT_MS = 30_000;

/** The verdict shows the report of a failed or undone role change for one day. */
const REPORT_MS = 86_400_000;

const PLANNED: ReadonlySet<string> = new Set(['switchover', 'hand_over']);
const FAILOVERS: ReadonlySet<string> = new Set(['emergency_promotion', 'automatic_failover']);

function running({ operation }: VerdictFacts, kinds: ReadonlySet<string>): OperationFacts | null {
  return operation?.state === 'running' && kinds.has(operation.kind) ? operation : null;
}

function startedAt({ operation }: VerdictFacts): string | null {
  return operation?.startedAt ?? null;
}

/** Returns the outcome of the last role change, if it ended in this state less than a day ago. */
function ended({ operation }: VerdictFacts, state: OperationFacts['state']): { outcome: Sentence } | null {
  if (operation?.state !== state || !(PLANNED.has(operation.kind) || FAILOVERS.has(operation.kind))) return null;
  return (operation.endedAgoMs ?? 0) > REPORT_MS ? null : { outcome: inTurn(operation.outcome) };
}

/** Returns true in the first seconds after a failover: no checklist names the old main yet, and its silence is no news. */
export function waitsForChecklist({ operation, checklist }: VerdictFacts): boolean {
  if (checklist !== null || operation === null || !FAILOVERS.has(operation.kind)) return false;
  return (operation.endedAgoMs ?? 0) < CHECKLIST_LIMIT_MS;
}

export const ROWS_OF_CHANGES: readonly VerdictRow[] = [
  row({
    code: 'switching',
    rank: 'no_writer',
    incident: 'availability',
    hidesFacts: true,
    level: 'changing',
    topic: 'main',
    act: null,
    when: (facts) => {
      const operation = running(facts, PLANNED);
      if (operation === null || operation.granted) return null;
      return { candidate: operation.candidate, main: facts.main, waited_ms: operation.waitedMs };
    },
    since: startedAt,
    words: ({ candidate, main, waited_ms: waitedMs }) => [
      inTurn(
        candidate === null
          ? say('Another server is becoming main.')
          : say('{candidate} is becoming main.', { candidate }),
        waitedMs === null
          ? say('Writes go on.')
          : say('Writes wait, and so far have waited {waited_ms}.', { waited_ms: waitedMs }),
      ),
      say('If a step fails now, {main} stays main. Closing this page changes nothing.', { main }),
    ],
  }),
  row({
    code: 'switching_granted',
    rank: 'no_writer',
    incident: 'availability',
    hidesFacts: true,
    level: 'changing',
    topic: 'main',
    act: null,
    when: (facts) => {
      const operation = running(facts, PLANNED);
      return operation?.granted === true ? { candidate: operation.candidate } : null;
    },
    since: startedAt,
    words: ({ candidate }) => [
      candidate === null
        ? say('Another server is becoming main: the point of no return has passed.')
        : say('{candidate} is becoming main: the point of no return has passed.', { candidate }),
      say('A step that fails is tried again.'),
    ],
  }),
  row({
    code: 'taking_over',
    rank: 'no_writer',
    incident: 'availability',
    hidesFacts: true,
    level: 'changing',
    topic: 'main',
    act: null,
    when: (facts) => {
      if (running(facts, FAILOVERS) === null) return null;
      return { self: facts.self, forecast: facts.loss === null ? null : inTurn(facts.loss.forecast) };
    },
    since: startedAt,
    words: (params) => [
      say('{self} is taking over as main.', params),
      // As soon as this server is main, it knows no forecast any more.
      params.forecast ?? say('A report then says whether writes are missing.'),
    ],
  }),
  row({
    code: 'resuming',
    rank: 'no_writer',
    incident: 'availability',
    hidesFacts: true,
    level: 'changing',
    topic: 'main',
    act: null,
    when: (facts) => (running(facts, new Set(['resume_main'])) === null ? null : { self: facts.self }),
    since: startedAt,
    words: (params) => [say('{self} is becoming main again after its restart.', params)],
  }),
  row({
    code: 'change_taken_back',
    isReport: true,
    rank: 'paperwork',
    level: 'at_risk',
    topic: 'rest',
    act: 'promote',
    when: (facts) => {
      const report = ended(facts, 'rolled_back');
      return report && { ...report, is_switchover: Number(facts.operation?.kind === 'switchover') };
    },
    since: startedAt,
    words: ({ outcome, is_switchover: isSwitchover }) => [
      say(isSwitchover === 1 ? 'The last switchover was rolled back.' : 'The failover was cancelled.'),
      outcome,
    ],
    brief: seeDetails,
  }),
  row({
    code: 'change_failed',
    isReport: true,
    rank: 'paperwork',
    urgentRank: 'no_writer',
    suppressedBy: ['takeover_failing'],
    level: 'at_risk',
    topic: 'rest',
    act: 'promote',
    when: (facts) => {
      const report = ended(facts, 'failed');
      // On a secondary, null means that WAL flows: main's database lives.
      const isWritten = facts.mainsDatabase === 'writable' || facts.mainsDatabase === null ? 1 : 0;
      return report === null ? null : { ...report, is_written: isWritten };
    },
    isUrgent: ({ is_written: isWritten }) => isWritten === 0,
    since: startedAt,
    words: ({ outcome }) => [say('The last role change failed.'), outcome],
    brief: seeDetails,
  }),
  row({
    code: 'took_over',
    stage: 'spare_away',
    rank: 'no_spare',
    incident: 'availability',
    alertAfterMs: Infinity,
    level: 'at_risk',
    topic: 'rest',
    act: 'go_on_with_list',
    when: (facts) => {
      const { checklist, arbiter } = facts;
      if (checklist === null) return null;
      const {
        promotionId,
        to,
        from,
        at,
        withoutWritesMs,
        left,
        total,
        awaitedNodeId,
        tasksAfterRemoval: things = [],
      } = checklist;
      // With an arbiter, the old main shut its writes before its lease had ended.
      const mayWrite = awaitedNodeId !== null && arbiter === null && facts.isFormerMainOff !== true ? 1 : 0;
      return {
        promotion_id: promotionId,
        to,
        from,
        at,
        without_writes_ms: withoutWritesMs,
        left,
        total,
        // Without the old main, there is nothing to recover.
        rest: things.length === 0 ? say('Recovery is not finished.') : say('Left to do: {things}.', { things }),
        old_main_may_write: mayWrite,
        is_awaited: Number(awaitedNodeId !== null),
        is_alone: Number(facts.copies.length === 0),
        needs_repair: Number(awaitedNodeId === null && awayForAll(facts, 'diverged') !== undefined),
        is_copied: awaitedNodeId === null && goodCopy(facts) !== undefined ? 1 : 0,
      };
    },
    // Once the old main was heard, the failover is history, and the present leads.
    isNote: (params) => params.is_awaited === 0 || params.is_alone === 1,
    since: ({ checklist }) => checklist?.at ?? null,
    words: (params) => [
      inTurn(sayTakeover(params), params.rest),
      params.old_main_may_write === 1 ? sayOldMainMayWrite(params) : null,
    ],
    brief: seeDetails,
  }),
  row({
    code: 'failover_unseen',
    rank: 'paused',
    incident: 'availability',
    alertAfterMs: Infinity,
    level: 'at_risk',
    topic: 'failover',
    act: 'acknowledge_failover',
    when: (facts) =>
      facts.takeOver.isFlapping && facts.takeOver.isOn && facts.copies.length > 0 ? pauseOf(facts) : null,
    words: ({ resumes_at: at }) => [
      say('Automatic failover is paused after the last failover.'),
      at === null ? null : say('Resume it, or it resumes by itself at {at}.', { at }),
    ],
    brief: seeDetails,
  }),
];

interface Takeover {
  readonly to: string;
  readonly from: string | null;
  readonly at: string;
  readonly without_writes_ms: number | null;
}

function sayTakeover({ to, from, at, without_writes_ms: withoutMs }: Takeover): Sentence {
  if (withoutMs === null) {
    return from === null
      ? say('{to} took over from the old main at {at}.', { to, at })
      : say('{to} took over from {from} at {at}.', { to, from, at });
  }
  const values = { to, at, without_writes_ms: withoutMs };
  return from === null
    ? say('{to} took over from the old main at {at}; any outage lasted about {without_writes_ms}.', values)
    : say('{to} took over from {from} at {at}; any outage lasted about {without_writes_ms}.', { ...values, from });
}

function sayOldMainMayWrite({ from }: Takeover): Sentence {
  return from === null
    ? say('If only the link to the old main is cut, it may still take writes: make sure that it is off.')
    : say('If only the link to {from} is cut, it may still take writes: make sure that it is off.', { from });
}
