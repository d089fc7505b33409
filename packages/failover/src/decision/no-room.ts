/** What a main does whose PostgreSQL runs, but has no room for its data or WAL (docs/safety.md#cannot-save). */
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { whyOffOrPaused } from '../blockers/off-or-paused.ts';
import { isWhole } from '../replication/lost-wal.ts';
import { handOverTarget, mayGiveRoleAway } from './may-hand-over.ts';
import type { NoRoom, PeerFacts } from './observation.ts';
import type { View } from './transition.ts';

/** The transitions that decide while main cannot save. */
export const RULES_WITHOUT_ROOM: readonly number[] = [90, 91];

/** Three probes in a row. */
const LASTS_MS = 8_000;
/** With less, the end of a query would not free enough for one WAL file. */
const MANY_TEMPORARY_BYTES = 16 * 1024 * 1024;

/** A read-only main need not wait for more probes: it cannot be promoted now, and nobody writes meanwhile. */
function cannotSave({ database, self }: View): boolean {
  const { noRoom, state } = database;
  // Equivalent mutant (ConditionalExpression 3): Both callers have checked that `noRoom` is known.
  if (noRoom === undefined || self.fenced) return false;
  return state !== 'writable' || noRoom.forMs >= LASTS_MS;
}

/** A main that still takes some writes is as patient as one whose database is down. */
const isTooEarly = ({ database: { noRoom, state }, policy }: View): boolean =>
  state === 'writable' && (noRoom?.forMs ?? 0) < policy.dbDownAfterMs;

const isFilledByQuery = ({ temporaryBytes }: NoRoom): boolean => temporaryBytes >= MANY_TEMPORARY_BYTES;

/** Returns the secondary that takes over. It has room, and can get all of main's WAL. null: main keeps its role. */
export function targetWithRoom(view: View): PeerFacts | null {
  const { noRoom, standbySignal, state } = view.database;
  // Equivalent mutant (ConditionalExpression 5): `cannotSave` checks `noRoom` too. The compiler needs it here.
  if (noRoom === undefined || !cannotSave(view) || isTooEarly(view) || isFilledByQuery(noRoom)) return null;
  // The fence could not create this file. A main that may have lost WAL compares first.
  if (!mayGiveRoleAway(view) || standbySignal === false || (state === 'recovery' && !isWhole(view))) return null;
  return handOverTarget(view, (peer) => peer.isReadyForSwitchover === true);
}

/**
 * Says whether main leaves its database as it is until there is room. A promotion without room would end PostgreSQL, and
 * RADIUS with it.
 */
export function waitsForRoom(view: View): boolean {
  const { noRoom, state } = view.database;
  // Equivalent mutant (ConditionalExpression 3): `cannotSave` checks `noRoom` too. The compiler needs it here.
  if (noRoom === undefined || !cannotSave(view)) return false;
  if (state === 'writable') return view.self.gateOpen;
  if (state !== 'recovery') return true;
  if (!isWhole(view)) return false;
  // A promotion removes standby.signal, which could not be created again. And it may end halfway, with PostgreSQL still running.
  if (noRoom.lacksInodes === true) return true;
  // After a crash, a secondary that is not ready for a switchover is still better than none. So main tries its promotion, and
  // hands over as a dead one if that ends PostgreSQL. After its own fence, that could lose WAL which the secondary lacks.
  return noRoom.hasHandOverFailed || !mayGiveRoleAway(view) || handOverTarget(view, hasSomeRoom) === null;
}

const hasSomeRoom = (peer: PeerFacts): boolean => peer.hasNoRoom !== true;

/** Says why no other server takes over. */
export function sayWhyMainStays(view: View): Sentence {
  const { database, policy, peers } = view;
  const { noRoom } = database;
  if (noRoom !== undefined && isFilledByQuery(noRoom)) {
    return say('The temporary files of running queries take {temporary_bytes}: end these queries.', {
      temporary_bytes: noRoom.temporaryBytes,
    });
  }
  const [offOrPaused] = whyOffOrPaused(view);
  if (offOrPaused !== undefined) return inTurn(offOrPaused);
  if (isTooEarly(view)) return say('Main hands over only after {after_ms}.', { after_ms: policy.dbDownAfterMs });
  return peers.length > 0 && !peers.some(hasSomeRoom)
    ? say('No other server has room either.')
    : say('No other server is ready to take over with all rows.');
}
