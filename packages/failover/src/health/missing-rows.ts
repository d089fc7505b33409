/** Sentences about the rows that only an old main has. Both servers use them, so that they say the same. */
import type { RowTally } from '@proxpanel/contracts/cluster/row-tally';
import type { MissingRows } from '@proxpanel/contracts/health/shared-verdict';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

export function totalOf({ subscribers, payments, changes, others }: MissingRows): number {
  return subscribers + payments + changes + others;
}

/** "2 new subscribers", "3 renewals", "1 payment", for the rows of one or more lists. Empty: there is no row. */
export function sayRows(...tallies: readonly RowTally[]): Sentence[] {
  const sumOf = (kind: keyof RowTally): number => tallies.reduce((sum, tally) => sum + (tally[kind] ?? 0), 0);
  const [subscribers, invoices, payments] = [sumOf('subscribers'), sumOf('invoices'), sumOf('payments')];
  const [renewals, sessions] = [sumOf('renewals'), sumOf('sessions')];
  const [changes, others] = [sumOf('changes') - renewals, sumOf('others') - invoices - sessions];
  const named = [
    subscribers > 0 &&
      (subscribers === 1 ? say('1 new subscriber') : say('{count} new subscribers', { count: subscribers })),
    renewals > 0 && (renewals === 1 ? say('1 renewal') : say('{count} renewals', { count: renewals })),
    invoices > 0 && (invoices === 1 ? say('1 invoice') : say('{count} invoices', { count: invoices })),
    payments > 0 && (payments === 1 ? say('1 payment') : say('{count} payments', { count: payments })),
    changes > 0 && (changes === 1 ? say('1 change') : say('{count} changes', { count: changes })),
    sessions > 0 && (sessions === 1 ? say('1 session') : say('{count} sessions', { count: sessions })),
  ].filter((part) => part !== false);
  if (others === 0) return named;
  if (named.length === 0) return [others === 1 ? say('1 row') : say('{count} rows', { count: others })];
  return [...named, others === 1 ? say('1 other row') : say('{count} other rows', { count: others })];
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
