/** What the decision card shows for one row (docs/failover.md#decisions). Pure functions. */
import {
  BUSINESS_TABLES,
  type ConflictChoice,
  type LostRow,
  type NumberedRow,
  type RowConflict,
} from '@proxpanel/contracts/cluster/lost-rows';
import type { RowOption, RowOptions, TakenValue } from '@proxpanel/contracts/cluster/row-decisions';
import type { RowWords } from './row-words.ts';
import type { Way } from './use-row-options.ts';

export type SideName = 'old' | 'main';
export type Choices = Readonly<Record<string, ConflictChoice>>;

export interface Decision {
  readonly row: NumberedRow;
  readonly options: RowOptions;
  readonly servers: Readonly<Record<SideName, string>>;
  /** One id may mean another row on each server. */
  readonly words: Readonly<Record<SideName, RowWords>>;
  /** The row is the account of the admin who decides. */
  readonly isOwnAccount: boolean;
  /** Main takes no passwords, and signs nobody out. */
  readonly isOlderMain: boolean;
}

/** How far the admin has come. */
export interface Answers {
  readonly way?: Way;
  readonly keep: Choices;
}

export interface View {
  /** undefined: the admin has yet to say whether main's row is the same one. */
  readonly way: Way | undefined;
  readonly option: RowOption;
  /** The choices so far. */
  readonly keep: Choices;
  readonly conflict: RowOption['conflicts'][number] | undefined;
  /** The conflict is between two whole versions. */
  readonly isWhole: boolean;
}

export const optionOf = ({ add, same }: RowOptions, way: Way | undefined): RowOption =>
  way === 'already_there' ? (same ?? add) : add;

export function viewOf({ row, options }: Decision, answers: Answers): View {
  const { same, is_equal: isEqual } = options;
  const way =
    same === null ? 'add' : (answers.way ?? (isEqual && same.conflicts.length > 0 ? 'already_there' : undefined));
  const option = optionOf(options, way);
  const conflicts = way === undefined ? [] : option.conflicts;
  // A conflict gets a new id when main's values change.
  const keep = Object.fromEntries(
    Object.entries(answers.keep).filter(([key]) => conflicts.some(({ id }) => id === key)),
  );
  const conflict = conflicts.find(({ id }) => keep[id] === undefined) ?? conflicts.at(-1);
  return { way, option, keep, conflict, isWhole: row.earlier === undefined };
}

/** Of two accounts with one name, the admin picks a whole version, with the same click that says they are the same. */
export function namesakeConflict({ row, options }: Decision): RowOption['conflicts'][number] | undefined {
  const conflicts = options.same?.conflicts ?? [];
  return row.act === 'created' && !BUSINESS_TABLES.includes(row.table) && conflicts.length === 1
    ? conflicts[0]
    : undefined;
}

/** A further renewal continues one of the two versions. */
export function keptSide({ renews = 'main' }: RowConflict, choice: ConflictChoice): SideName {
  return choice === 'old' || choice === 'main' ? choice : renews;
}

/** Returns the taken values that need another one, after these choices. A name comes first. */
export function takenAfter({ taken, conflicts }: RowOption, keep: Choices): TakenValue[] {
  const staysMains = (column: string): boolean =>
    conflicts.some(({ id, old, main }) => keep[id] === 'main' && (old === null || main === null || column in old));
  return taken
    .filter(({ column }) => !staysMains(column))
    .toSorted((one, other) => Number(isName(other.column)) - Number(isName(one.column)));
}

/** Returns the columns of a conflict that a server has changed. */
export const changedIn = ({ earlier, old, main }: RowConflict): string[] =>
  Object.keys(earlier).filter((name) => [old, main].some((side) => side?.[name] !== earlier[name]));

export const isName = (column: string): boolean => column === 'username' || column === 'name';

export const isMoney = ({ table, act }: LostRow): boolean =>
  act === 'created' && (table === 'invoices' || table === 'reseller_transactions');

/** Returns whether this answer ends the admin's own session. A namesake under another name, or a refused deletion, does not. */
export function signsOut({ row, isOwnAccount, isOlderMain }: Decision, { way, keep }: Answers): boolean {
  if (!isOwnAccount) return false;
  if (row.old === null) return !Object.values(keep).includes('main');
  return !isOlderMain && (row.act === 'changed' || way === 'already_there');
}
