import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { isSilenceLonger, silenceOf } from './silence.ts';
import { nothing, type Transition, type View } from './transition.ts';
import { isSignOfLife } from '../blockers/find-blockers.ts';

const livesOn = ({ blockers }: View): boolean => blockers.some(isSignOfLife);

const PASSING: ReadonlySet<string> = new Set([
  'operation_running',
  'just_started',
  'grant_open',
  'promise_runs',
  'cloning',
]);

/**
 * Returns false if at least one blocker will end by itself within seconds, or comes from this server's own work. In that
 * case this server writes no event yet.
 */
const isSettled = ({ blockers }: View): boolean => !blockers.some(({ code }) => PASSING.has(code));

/**
 * Returns true if this server has lost its right to be main before its promotion was complete. This right is the lease
 * (docs/safety.md#lease). In a planned change it is also the grant: main's permission for this server to be promoted
 * (docs/safety.md#grant).
 */
const outlivesItsLease = ({ self, deadlineMs, nowMs, arbiter, database }: View): boolean =>
  arbiter !== null &&
  self.operation !== null &&
  self.lease !== null &&
  database.state === 'writable' &&
  // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, and the boot clock is above 0.
  // Equivalent mutant (ConditionalExpression 2, LogicalOperator 2): A lost lease gives no deadline. In a comparison
  // null counts as 0, which has passed.
  (self.lease.lost || deadlineMs === null || nowMs >= deadlineMs);

/**
 * What a secondary does about its main. The rows are tried from top to bottom. Only the first row whose `when` returns true
 * is used.
 */
export const SECONDARY_TRANSITIONS: readonly Transition[] = [
  {
    rule: 58,
    when: outlivesItsLease,
    actions: () => [{ kind: 'fence', cause: 'lease', why: promotedTooLate }],
    sentence: () => promotedTooLate,
  },
  {
    rule: 59,
    // PostgreSQL may have been promoted while the panel was down. The panel then still has to do its own steps of this
    // promotion. So wait for one TTL after the panel's start.
    when: ({ self, database, nowMs, policy }) =>
      database.state === 'writable' &&
      self.operation === null &&
      !self.cloning &&
      (self.fenced || nowMs - self.startedMs >= policy.leaseTtlMs),
    actions: () => [{ kind: 'fence', cause: 'lease', why: notMain }],
    sentence: () => notMain,
  },
  {
    rule: 60,
    when: ({ self }) => self.handover?.side === 'candidate' && self.handover.state !== 'discarded',
    actions: nothing,
    sentence: () => say('A switchover to this server is running.'),
  },
  {
    rule: 61,
    when: ({ blockers }) => blockers.length === 0,
    actions: () => [{ kind: 'fail_over' }],
    sentence: ({ arbiter }) =>
      say(
        arbiter === null
          ? 'Main has been silent on every path for too long: this server takes over.'
          : "Main's lease has ended and its database is not heard: this server takes over.",
      ),
  },
  {
    rule: 62,
    when: (view) => !livesOn(view) && isSettled(view) && key(view) !== view.memory.toldBlockers,
    actions: ({ blockers }) => [{ kind: 'tell_blocked', reasons: blockers }],
    sentence: blocked,
  },
  {
    rule: 63,
    when: (view) => !livesOn(view) && view.self.operation === null,
    actions: nothing,
    sentence: blocked,
  },
  {
    rule: 64,
    mainIsNotLost: true,
    // Equivalent mutant (ConditionalExpression 5): With an arbiter, the reason `main_not_silent_long_enough` does not
    // exist.
    when: (view) => silenceOf(view, view.policy).silentMs > 0 && view.arbiter === null && isOnlyWaitingForSilence(view),
    actions: nothing,
    sentence: (view) => {
      const { silentMs, leftMs } = silenceOf(view, view.policy);
      const times = { silent_ms: silentMs, left_ms: leftMs ?? 0 };
      return say(
        isSilenceLonger(view)
          ? 'Main has been silent for at least {silent_ms}; in {left_ms} this server takes over.'
          : 'Main has been silent for {silent_ms}; in {left_ms} this server takes over.',
        times,
      );
    },
  },
  {
    rule: 65,
    mainIsNotLost: true,
    when: () => true,
    actions: nothing,
    sentence: standing,
  },
];

const promotedTooLate = say(
  'The lease ended before the promotion did: another server may be main, so writes are shut.',
);
const notMain = say('This server is not main, and its database takes writes: they are shut.');

/** Returns one sentence that says why this server does nothing now. */
function standing({ self, blockers, peers, database }: View): Sentence {
  const { operation } = self;
  if (operation !== null) return say('An operation decides now: {operation}.', { operation });
  if (self.standing === 'diverged') {
    return say('This server has diverged from main, and must rejoin.');
  }
  if (self.fenced) return say('This server was superseded, and does not follow the new main yet.');
  const main = peers.find(({ nodeId }) => nodeId === self.mainNodeId);
  const databaseIsDown = main?.databaseIsDown === true && !database.walFlows;
  const has = (code: string): boolean => blockers.some((blocker) => blocker.code === code);
  if (has('wal_flows') || has('main_answers') || has('main_database_answers')) {
    return say(
      databaseIsDown
        ? "Main's panel is heard, and its PostgreSQL is down: main starts it again, or hands over."
        : 'Main is heard; this server follows it.',
    );
  }
  const elsewhere = blockers.find(({ code }) => code === 'main_answers_elsewhere');
  if (elsewhere !== undefined) return inTurn(elsewhere);
  return say(
    has('lease_held') ? 'No WAL comes from main; its lease still runs.' : 'Main is not heard, and not lost yet.',
  );
}

function blocked({ blockers }: View): Sentence {
  const isIsolated = blockers.some(({ code }) => code === 'no_witness');
  const lead = say(
    isIsolated
      ? 'Main is silent, but this server does not take over:'
      : 'Main is lost, but this server does not take over:',
  );
  return inTurn(lead, ...blockers);
}

/**
 * Returns the blockers' codes as one text. The caller compares this text to see whether the blockers have changed. The
 * sentences are no use for this, because they contain numbers that change all the time.
 */
export function key({ blockers }: Pick<View, 'blockers'>): string {
  return blockers.map(({ code }) => code).join();
}

/** Says whether this server takes over as soon as main has been silent for long enough: nothing else blocks the failover. */
export function isOnlyWaitingForSilence(view: View): boolean {
  return key(view) === 'main_not_silent_long_enough';
}
