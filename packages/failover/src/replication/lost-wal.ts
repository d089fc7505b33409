/**
 * What a main does after a restart of its machine, which may have lost WAL (docs/safety.md#returned-main): it compares its
 * WAL with the other servers, and hands over to a server that has more.
 */
import { mayGiveRoleAway } from '../decision/may-hand-over.ts';
import { nameOfNode, type PeerFacts } from '../decision/observation.ts';
import { evaluateReturnedMain } from '../decision/returned-main.ts';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { mayWrite, type View } from '../decision/transition.ts';

export const waitsReadOnly = ({ database, self }: View): boolean => database.state === 'recovery' && !self.fenced;

/** Returns true if main has compared its WAL with the other servers, and none is known to have writes that main lost. */
export const isWhole = (view: View): boolean => evaluateReturnedMain(view).state === 'whole';

/**
 * Returns the server that has most of the WAL that this main lost. null: no server has it, or main may not hand its role
 * over to that server by itself. With an arbiter, main needs its lease for this, because it gives the lease to the new main.
 */
export function heirOf(view: View): PeerFacts | null {
  const returned = evaluateReturnedMain(view);
  if (returned.state !== 'lacks' || returned.holder.mayTakeOver === false) return null;
  if (returned.holder.isManualOnly === true) return null;
  return mayGiveRoleAway(view) && mayWrite(view) ? returned.holder : null;
}

/**
 * Returns true if this main lost WAL that another server has, and main cannot hand over by itself. Main then waits for an
 * admin and takes no writes. It must not renew its lease or ask for promises, because they would only prevent the other
 * servers from taking over.
 */
export function hasLostWalAndWaitsForAdmin(view: View): boolean {
  return waitsReadOnly(view) && evaluateReturnedMain(view).state === 'lacks' && heirOf(view) === null;
}

/** Says what this main lost, and who has to act. */
export function sayWhatIsLost(view: View): Sentence {
  const returned = evaluateReturnedMain(view);
  if (returned.state !== 'lacks') return inTurn();
  const { why, holder, bytes } = returned;
  const values = { holder: nameOfNode(view, holder.nodeId), bytes };
  if (heirOf(view) !== null) return inTurn(why, say('So {holder} takes over.', values));
  return inTurn(
    why,
    say('Make {holder} the main server there, or say here that this is the only main and lose these {bytes}.', values),
  );
}

/** Says that main still compares its WAL. null: it does not. */
export function sayComparing(view: View): Sentence | null {
  const returned = evaluateReturnedMain(view);
  return returned.state === 'comparing' ? inTurn(say('Main, waiting, read-only.'), returned.why) : null;
}
