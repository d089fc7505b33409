/** Sentences about the rows that only an old main has. Both servers use them, so that they say the same. */
import { sayRows } from '@proxpanel/contracts/cluster/row-tally';
import type { MissingRows } from '@proxpanel/contracts/health/shared-verdict';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

export function totalOf({ subscribers, payments, changes, others }: MissingRows): number {
  return subscribers + payments + changes + others;
}

/** @param missing undefined: there is no complete list. */
export function sayDivergence(missing: MissingRows | undefined, names: { other: string; main: string }): Sentence {
  if (missing === undefined) return say('{other} has data that {main} does not have.', names);
  if (totalOf(missing) === 0 && (missing.given_up ?? 0) > 0)
    return say('{other} must rejoin {main}. Its missing rows were given up.', names);
  if (totalOf(missing) === 0) return say('{other} must rejoin {main}. Nothing was lost.', names);
  const values = { ...names, rows: sayRows(missing) };
  return say(totalOf(missing) === 1 ? '{rows} exists only on {other}.' : '{rows} exist only on {other}.', values);
}

export function sayRepair(missingCount: number, addedCount: number, names: { other: string; main: string }): Sentence {
  if (missingCount === 0) return say('Nobody can take over until then.');
  // The first added row ends going back.
  return say(
    addedCount === 0
      ? '{other} is read-only, and keeps them. Add them to {main}, or go back to {other}. Nobody can take over until then.'
      : '{other} is read-only, and keeps them. Decide about each, and rejoin {other}. Nobody can take over until then.',
    names,
  );
}
