/** Reads from a subscriber's journal entries what a change did, and what has happened since. Pure functions. */
import { isDeepStrictEqual } from 'node:util';
import { HIDDEN, type Row } from '@proxpanel/contracts/panel/journal-values';
import type { History, JournalEntry, UndoFacts } from '../mass-change-ports.ts';

export const isSame = (left: unknown, right: unknown): boolean => left === right || isDeepStrictEqual(left, right);

/** Returns each column's value before the first of these entries that has changed it. */
export function valuesBefore(entries: readonly JournalEntry[]): Row {
  return entries.reduceRight<Row>((values, { before }) => ({ ...values, ...before }), {});
}

export function valuesAfter(entries: readonly JournalEntry[]): Row {
  return entries.reduce<Row>((values, { after }) => ({ ...values, ...after }), {});
}

/** Returns the columns that the change has changed, with their values before it. */
export function oldValues(history: History, facts: UndoFacts): Row {
  const after = valuesAfter(history.own);
  const hidden = hiddenSecrets(history, facts);
  return Object.fromEntries(
    Object.entries(valuesBefore(history.own)).filter(
      ([name, value]) => facts.columns.has(name) && (!isSame(value, after[name]) || hidden.includes(name)),
    ),
  );
}

export function hiddenSecrets({ own }: History, { secrets }: UndoFacts): string[] {
  const before = valuesBefore(own);
  return secrets.filter((name) => before[name] === HIDDEN);
}

/** Infinity: never. */
export function expiryMs(row: Row | null): number {
  const expiry = row?.['expires_at'];
  return typeof expiry === 'string' ? Date.parse(expiry) : Infinity;
}

/** Leaves out the undos and what they have undone, so that two mistakes can be undone one after the other. */
export function standingEntries({ later }: History, { writers }: UndoFacts): JournalEntry[] {
  return later.filter(({ writer }) => writers.get(writer) !== 'cancelled' && writers.get(writer) !== 'own_undo');
}

/** A column that was changed and changed back counts too, because somebody has decided on its value. */
export function changedSince(history: History, present: Row, facts: UndoFacts): string[] {
  const updates = standingEntries(history, facts).filter(({ after }) => after !== null);
  const different = Object.entries(valuesBefore(history.later)).filter(
    ([name, value]) => !isSame(value, present[name]),
  );
  const names = [...updates.flatMap(({ before }) => Object.keys(before ?? {})), ...different.map(([name]) => name)];
  return [...new Set(names)].filter((name) => facts.columns.has(name));
}

/** The change has given the id to a subscriber whom it created, and who still has it. The old values would remove that one. */
export function isReplacement({ own, present }: History): boolean {
  return own.some(({ before }) => before === null) && present?.['created_at'] !== valuesBefore(own)['created_at'];
}

export function usernameOf({ present, own, later }: History): string {
  const deletion = [...own, ...later].findLast(({ after }) => after === null);
  const name = (present ?? deletion?.before)?.['username'];
  return typeof name === 'string' ? name : '';
}
