import { survivedBackendCrash } from './backend-crash.ts';
import { DOWN_STARTING_MS, handOverTarget, mayGiveRoleAway, mayHandOver } from './may-hand-over.ts';
import { absenceWaitMs, yieldsTo } from './lease.ts';
import { heirOf, isWhole, sayComparing, sayWhatIsLost, waitsReadOnly } from '../replication/lost-wal.ts';
import { sayWhyMainStays, targetWithRoom, waitsForRoom } from './no-room.ts';
import { nameOfNode } from './observation.ts';
import { evaluateReturnedMain } from './returned-main.ts';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { saySurvivorWaits, survivorWaitMs } from './survivor.ts';
import { mayWrite, nothing, type Transition, type View } from './transition.ts';

/**
 * Returns the highest term of the peers and of the arbiter's lease, if it is above this main's term. Such a term supersedes
 * this main (docs/safety.md#terms). null: no term is higher.
 */
function higherTerm({ self, peers, arbiter }: View): number | null {
  // A peer may know a higher term and still name this server as main. With an arbiter, ignore this peer: the arbiter gave
  // the term to this server, and only the arbiter's answer was lost. Without an arbiter, this peer has chosen the term for
  // its own promotion, which begins soon. So this main must stop its writes first.
  const others = peers.filter(({ mainNodeId }) => arbiter === null || mainNodeId !== self.nodeId);
  const terms = others.map(({ term }) => term ?? 0);
  if (arbiter?.lease != null && arbiter.lease.nodeId !== self.nodeId) terms.push(arbiter.lease.term);
  const highest = Math.max(0, ...terms);
  return highest > self.term ? highest : null;
}

/**
 * Returns true if another server is, or was, main of the same term, and this one has to shut its writes for that. The server
 * that hears of the other first is not main any more when the other one hears of it, so a former main counts too.
 */
const twin = (view: View): boolean =>
  view.peers.some(({ nodeId, term, hasBeenMain }) => hasBeenMain && term === view.self.term && yieldsTo(view, nodeId));

const takesWrites = ({ database }: View): boolean => database.state === 'writable';

/**
 * Says whether a main without a lease in memory may leave PostgreSQL writable while it looks for a lease. Three cases allow
 * this:
 *
 * - The panel started less than one TTL ago and may find its old lease again. Until then the panel refuses writes, and the
 *   guard beside PostgreSQL stops writes at the old deadline. This case needs a live guard: a guard that ended with its
 *   machine protects nothing.
 * - The arbiter shows main's own lease before main has the answer to its request. The guard has its deadline already.
 * - The arbiter answers and has no data about this cluster. Only main may write such data, so nobody else can have a lease.
 */
function mayLookForLease({ nowMs, self, policy, database, arbiter }: View): boolean {
  if (self.lease !== null) return false;
  if (nowMs - self.startedMs < policy.leaseTtlMs && database.guardAlive !== false) return true;
  if (arbiter?.lease?.nodeId === self.nodeId && nowMs < (database.guardDeadlineMs ?? 0)) return true;
  // Equivalent mutant (ConditionalExpression 5): Without an arbiter `mayWrite` is true, so this row is false anyway.
  return arbiter !== null && arbiter.heardMs !== null && !arbiter.silent && arbiter.term === null;
}

const inHandover = ({ self }: View): boolean =>
  self.handover?.side === 'main' && (self.handover.state === 'shutting' || self.handover.state === 'granted');

/** Main has permitted the promotion (the grant) and takes no writes. Its operation waits for the new main's higher term. */
const awaitsNewMain = ({ self, database }: View): boolean =>
  // Equivalent mutant (ConditionalExpression 6): Rule 86 has decided before if this database takes writes.
  self.handover?.side === 'main' && self.handover.state === 'granted' && database.state !== 'writable';

const hasOthers = ({ peers }: View): boolean => peers.length > 0;

/**
 * Says whether this main may take the lease. The arbiter must answer and show no lease, and the wait of `absenceWaitMs` must
 * be over. If the arbiter's term is missing or higher than main's, main needs more proof that it is still main.
 */
export function mayTakeLease(view: View): boolean {
  const { arbiter, database, nowMs, memory, policy } = view;
  if (arbiter === null || arbiter.silent || arbiter.heardMs === null || arbiter.lease !== null) return false;
  if (absenceWaitMs(nowMs, arbiter, memory, policy) > 0) return false;
  // `term` is null: the arbiter is new, or has lost all its data. Only main may set it up (again). If this main is
  // read-only, there may already be another main that the empty arbiter does not know. So the other servers must confirm
  // first.
  if (arbiter.term === null) return database.state === 'writable' || isVouchedFor(view);
  if (!arbiter.isMember) return false;
  if (!needsVouching(view)) return true;
  // If main takes writes because all secondaries promised not to be promoted, it needs no other confirmation.
  return database.state === 'writable' ? mayWrite(view) : isVouchedFor(view);
}

/**
 * Returns true if the arbiter cannot prove that this server is still main: the arbiter has no term, or a higher term and no
 * lease. Or somebody has restored older data there, which do not know a newer main. The other servers then have to confirm it.
 */
function needsVouching({ arbiter, self }: View): boolean {
  // Equivalent mutant (ConditionalExpression 5): The only rule that calls this without `mayTakeLease` asks for the
  // arbiter first.
  if (arbiter === null || arbiter.silent || arbiter.heardMs === null || arbiter.lease !== null) return false;
  return arbiter.term === null || arbiter.term > self.term || arbiter.isOld === true;
}

/**
 * Returns true if *every* other server has confirmed within the last TTL that this server is still main. One server is not
 * enough: it may not know about a newer main yet. An older answer is not enough: since then a server could have taken a
 * lease and lost it.
 */
function isVouchedFor({ peers, nowMs, policy }: View): boolean {
  return peers.every(
    ({ confirmsMain, confirmAskedMs }) =>
      // Equivalent mutant (ConditionalExpression 5): A "yes" always has the time of its question.
      confirmsMain === true && confirmAskedMs != null && nowMs - confirmAskedMs < policy.leaseTtlMs,
  );
}

const isDown = ({ database, nowMs, policy }: View): boolean => {
  const forMs = nowMs - database.sinceMs;
  if (database.state === 'down') return forMs >= policy.dbDownAfterMs;
  return database.state === 'starting' && forMs >= Math.max(DOWN_STARTING_MS, policy.dbDownAfterMs);
};

/** Such a PostgreSQL serves nobody, and may never crash by itself (docs/safety.md#read-only-disk). */
const isStuckReadOnly = ({ database }: View): boolean =>
  database.state === 'writable' && database.isDiskReadOnly === true && database.standbySignal !== false;

/**
 * What main does. The rows are tried in this order. Only the first row whose `when` returns true is used.
 *
 * - 86, 20–23: main must be fenced (must stop its writes). These come first, so nothing else can delay them.
 * - 24, 88: an operation or the machine's shutdown controls the database.
 * - 92: main's database runs on a read-only disk.
 * - 90, 91: main's database runs, and has no room.
 * - 25–28: main's database is down.
 * - 29–35, 89: the database came up read-only.
 * - 36–39: the database takes writes.
 */
export const MAIN_TRANSITIONS: readonly Transition[] = [
  {
    rule: 86,
    // First, because main does not act on the higher term of its own candidate until that one is main.
    when: (view) => view.self.handover?.side === 'main' && view.self.handover.state === 'granted' && takesWrites(view),
    actions: () => [{ kind: 'fence', cause: 'lease', why: roleGivenAway }],
    sentence: () => roleGivenAway,
  },
  {
    rule: 20,
    when: (view) => higherTerm(view) !== null && !awaitsNewMain(view),
    actions: (view) => [{ kind: 'fence', cause: 'superseded', why: superseded(view) }],
    sentence: superseded,
  },
  {
    rule: 21,
    when: twin,
    actions: () => [{ kind: 'fence', cause: 'equal_term', why: equalTerm }],
    sentence: () => equalTerm,
  },
  {
    rule: 22,
    // A main without other members needs no lease. It may still remember one that ended before the last member left.
    when: (view) => view.self.lease?.lost === true && takesWrites(view) && hasOthers(view) && !mayWrite(view),
    actions: () => [{ kind: 'fence', cause: 'lease', why: leaseLost }],
    sentence: () => leaseLost,
  },
  {
    rule: 23,
    when: (view) => takesWrites(view) && hasOthers(view) && !mayWrite(view) && !mayLookForLease(view),
    actions: () => [{ kind: 'fence', cause: 'lease', why: deadlinePassed }],
    sentence: () => deadlinePassed,
  },
  {
    rule: 24,
    when: (view) => inHandover(view) || view.self.operation !== null,
    actions: nothing,
    sentence: ({ self: { operation } }) =>
      operation === null
        ? say('An operation decides now: a role change.')
        : say('An operation decides now: {operation}.', { operation }),
  },
  {
    rule: 88,
    when: (view) => view.self.shutdown === 'departing' && !takesWrites(view),
    actions: nothing,
    sentence: () => say('This server is shutting down.'),
  },
  {
    rule: 92,
    when: (view) => isStuckReadOnly(view) && mayGiveRoleAway(view) && handOverTarget(view) !== null,
    actions: () => [{ kind: 'end_database' }],
    sentence: () => say("Main's disk has become read-only; PostgreSQL is ended, so that another server can take over."),
  },
  {
    rule: 90,
    when: (view) => targetWithRoom(view) !== null,
    actions: (view) => {
      const target = targetWithRoom(view);
      // Equivalent mutant (ConditionalExpression 2): The condition of this row has found a target.
      return target === null ? [] : [{ kind: 'hand_over', toNodeId: target.nodeId, isForRoom: true }];
    },
    sentence: (view) =>
      say("Main's disk is full; {other} takes over.", { other: nameOfNode(view, targetWithRoom(view)?.nodeId ?? 0) }),
  },
  {
    rule: 91,
    when: waitsForRoom,
    actions: nothing,
    sentence: sayWhyMainStays,
  },
  {
    rule: 25,
    when: (view) => isDown(view) && view.database.canStart && !view.database.startTried && mayHandOver(view),
    actions: () => [{ kind: 'start_database' }],
    sentence: () => say("Main's PostgreSQL is down; one start is tried before another server takes over."),
  },
  {
    rule: 26,
    when: (view) => isDown(view) && mayHandOver(view) && handOverTarget(view) !== null,
    actions: (view) => {
      const target = handOverTarget(view);
      // Equivalent mutant (ConditionalExpression 2): The condition of this row has found a target.
      return target === null ? [] : [{ kind: 'hand_over', toNodeId: target.nodeId }];
    },
    sentence: (view) =>
      say("Main's PostgreSQL is down; {other} takes over.", {
        other: nameOfNode(view, handOverTarget(view)?.nodeId ?? 0),
      }),
  },
  {
    rule: 27,
    when: isDown,
    actions: ({ database }) => (database.canStart ? [{ kind: 'start_after_crash' }] : []),
    sentence: () => say("Main's PostgreSQL is down, and no other server may take over by itself."),
  },
  {
    rule: 28,
    when: ({ database }) => database.state === 'down' || database.state === 'starting',
    actions: nothing,
    sentence: ({ database }) =>
      say(
        database.state === 'down'
          ? "Main's PostgreSQL is down; it is waited for."
          : "Main's PostgreSQL is starting; it is waited for.",
      ),
  },
  {
    rule: 29,
    when: (view) => waitsReadOnly(view) && evaluateReturnedMain(view).state === 'lacks',
    actions: (view) => {
      const heir = heirOf(view);
      return heir === null ? [] : [{ kind: 'hand_over', toNodeId: heir.nodeId }];
    },
    sentence: sayWhatIsLost,
  },
  {
    rule: 30,
    when: (view) => waitsReadOnly(view) && isWhole(view) && mayResume(view),
    actions: () => [{ kind: 'resume_main' }],
    sentence: () => say('This server is still main, and its database came up read-only: it promotes itself again.'),
  },
  {
    rule: 89,
    // The former main has never followed this one, so it has no WAL that this one may have lost.
    when: (view) => waitsReadOnly(view) && survivorWaitMs(view) === 0,
    actions: () => [{ kind: 'resume_main' }],
    sentence: () => say('The former main is known to be off, so this server resumes alone.'),
  },
  {
    rule: 31,
    // Equivalent mutant (ConditionalExpression 5): Without an arbiter, `mayTakeLease` is false.
    when: (view) => waitsReadOnly(view) && view.arbiter !== null && isWhole(view) && mayTakeLease(view),
    actions: () => [{ kind: 'take_lease' }],
    sentence: () =>
      say('The arbiter shows no newer main; this server takes the lease before it promotes itself again.'),
  },
  {
    rule: 32,
    when: (view) => waitsReadOnly(view) && (view.arbiter === null || needsVouching(view)),
    actions: () => [{ kind: 'ask_confirmation' }],
    sentence: (view) =>
      saySurvivorWaits(view) ?? sayComparing(view) ?? say('It asks the other servers whether it is still main.'),
  },
  {
    rule: 34,
    when: ({ database }) => database.state === 'recovery',
    actions: nothing,
    sentence: (view) =>
      view.self.fenced
        ? say('This server was superseded and stays read-only.')
        : (sayComparing(view) ?? say('The arbiter has not said yet that this server is still main.')),
  },
  {
    rule: 36,
    when: (view) => !view.self.gateOpen && mayOpenGate(view),
    actions: () => [{ kind: 'open_gate' }],
    sentence: () => say('Nothing speaks against writes any more.'),
  },
  {
    rule: 37,
    when: ({ self }) => !self.gateOpen,
    actions: nothing,
    sentence: () => say('Writes stay shut until it is certain that this server is still main.'),
  },
  {
    rule: 39,
    when: () => true,
    actions: nothing,
    sentence: ({ arbiter, deadlineMs, nowMs }) =>
      // Equivalent mutant (ConditionalExpression 3, ConditionalExpression 4, ConditionalExpression 5, LogicalOperator 2):
      // Without an arbiter there is no deadline. In a comparison null counts as 0, which has passed.
      arbiter === null || deadlineMs === null || deadlineMs <= nowMs
        ? say('Main takes writes.')
        : say('Main takes writes, for another {left_ms} even if nothing more is heard.', {
            left_ms: deadlineMs - nowMs,
          }),
  },
];

function superseded(view: View): Sentence {
  const terms = { term: String(higherTerm(view)), own_term: view.self.term };
  return say('Superseded: term {term} was met, this server was main of term {own_term}.', terms);
}

const equalTerm = say('Another server was main in the same term, so the writes of this one are shut.');
const roleGivenAway = say(
  'Another server may take over now, and somebody has made this database writable: it is shut.',
);
const leaseLost = say('The lease has ended: another server may be main, so writes are shut at once.');
const deadlinePassed = say('The lease could not be renewed in time, so writes are shut before it ends.');

/**
 * Says whether main may promote itself again (docs/safety.md#terms). With an arbiter, main needs a lease, promises of all
 * secondaries, or an admin's override. Without an arbiter, another server must confirm that this server is main, and none
 * may deny it. If nobody denies it and automatic failover is off, it is also enough to wait for `self_promote_after_ms`.
 * After the crash of one backend, silence is enough.
 */
function mayResume(view: View): boolean {
  const { arbiter, peers, policy, database, nowMs } = view;
  if (!hasOthers(view)) return true;
  if (arbiter !== null) return mayWrite(view);
  if (survivedBackendCrash(view)) return true;
  const denied = peers.some(({ confirmsMain }) => confirmsMain === false);
  if (!denied && peers.some(({ confirmsMain }) => confirmsMain === true)) return true;
  if (denied || policy.autoFailover || policy.selfPromoteAfterMs === null) return false;
  return nowMs - database.sinceMs >= policy.selfPromoteAfterMs;
}

/**
 * Says whether main may accept writes. standby.signal must be there, so that a restart comes up read-only
 * (docs/safety.md#fail-safe). With an arbiter, main needs a valid deadline and a running guard (docs/safety.md#guard), or an
 * admin's override. Without an arbiter, every other server must have answered since main's panel started, or have failed to
 * answer a call.
 */
function mayOpenGate(view: View): boolean {
  const { database, arbiter, peers, self } = view;
  // Equivalent mutant (ConditionalExpression 3): The rules 28 and 34 have decided before if the database takes no
  // writes.
  if (database.state !== 'writable' || self.fenced) return false;
  if (!hasOthers(view)) return true;
  if (database.standbySignal !== true) return false;
  if (arbiter !== null) return mayWrite(view) && (database.guardAlive === true || self.overridden === true);
  // Equivalent mutant (ConditionalExpression 4): In a comparison null counts as 0, and the boot clock is above 0.
  return peers.every(({ heardMs, apiSilent }) => apiSilent || (heardMs !== null && heardMs >= self.startedMs));
}
