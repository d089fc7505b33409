/** Sentences about the rows that only an old main has. Both servers use them, so that they say the same. */
import type { MissingRows } from '@proxpanel/contracts/health/shared-verdict';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

export function totalOf({ subscribers, payments, changes, others }: MissingRows): number {
  return subscribers + payments + changes + others;
}

/** "3 subscribers and 1 payment", for the rows of one or more lists. */
export function sayRows(...lists: readonly MissingRows[]): Sentence[] {
  const sumOf = (kind: Exclude<keyof MissingRows, 'fork_lsn'>): number =>
    lists.reduce((sum, list) => sum + (list[kind] ?? 0), 0);
  const [subscribers, invoices, payments] = [sumOf('subscribers'), sumOf('invoices'), sumOf('payments')];
  const [changes, sessions] = [sumOf('changes'), sumOf('sessions')];
  const others = sumOf('others') - invoices - sessions;
  const isOnlyOthers = subscribers + invoices + payments + changes + sessions === 0;
  return [
    subscribers > 0 && (subscribers === 1 ? say('1 subscriber') : say('{count} subscribers', { count: subscribers })),
    invoices > 0 && (invoices === 1 ? say('1 invoice') : say('{count} invoices', { count: invoices })),
    payments > 0 && (payments === 1 ? say('1 payment') : say('{count} payments', { count: payments })),
    changes > 0 && (changes === 1 ? say('1 change') : say('{count} changes', { count: changes })),
    sessions > 0 && (sessions === 1 ? say('1 session') : say('{count} sessions', { count: sessions })),
    others > 0 && isOnlyOthers && (others === 1 ? say('1 row') : say('{count} rows', { count: others })),
    others > 0 && !isOnlyOthers && (others === 1 ? say('1 other row') : say('{count} other rows', { count: others })),
  ].filter((part) => part !== false);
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
