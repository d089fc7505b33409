/** Puts both versions of a row together, and counts the rows of a list. Pure functions. */
import type {
  FoundRow,
  LostRow,
  LostRowList,
  LostTable,
  MainsVersion,
  StoredRow,
} from '@proxpanel/contracts/cluster/lost-rows';
import { acceptableGaps, kindOfRow } from '@proxpanel/contracts/cluster/lost-row-kinds';
import { isRenewal } from '@proxpanel/contracts/cluster/row-tally';
import type { Reason } from '@proxpanel/contracts/primitives';
import { say } from '@proxpanel/contracts/messages/say';
import type { MissingRows, RowTable } from '../../ports/lost-row-ports.ts';
import { changedColumns, planMerge } from './plan-merge.ts';

/** Returns null if there is nothing to tell: the row is the same on both servers, or main does not know it any more. */
export function asLostRow(found: FoundRow, version: MainsVersion): StoredRow | null {
  const { place: _place, may_be_new: _mayBeNew, settled_xid: _settledXid, shared_lsn: _sharedLsn, ...own } = found;
  const row = { ...own, ...version };
  return isOnMain(row) ? null : row;
}

function isOnMain({ table, act, old, main, earlier }: LostRow): boolean {
  if (old === null) return main === null;
  if (earlier === undefined || act === 'created')
    return main !== null && Object.keys(old).every((name) => old[name] === main[name]);
  const changed = changedColumns(earlier, old);
  if (main === null) return changed.length === 0;
  // Each server may have given this id to a new row of its own.
  if (changed.some((name) => name.endsWith('_id') && old[name] !== null)) return false;
  const { taken, conflicts } = planMerge(table, { earlier, old, main });
  return taken.length + conflicts.length === 0;
}

/** Leaves out what only serves to add the row. */
export function withoutPrivateFields<Row extends Partial<StoredRow>>(
  row: Row,
): Omit<Row, 'sealed' | 'requests' | 'entries' | 'entry_columns' | 'reseller' | 'subscriber'> {
  const {
    sealed: _sealed,
    requests: _requests,
    entries: _entries,
    entry_columns: _columns,
    reseller: _reseller,
    subscriber: _subscriber,
    ...shown
  } = row;
  return shown;
}

export interface RowCounter {
  add(found: FoundRow, row: LostRow | null): void;
  /** Rows that were deleted here, and that main has changed or deleted too. Nobody can tell any more what they were. */
  unknownRows(): number;
  tables(tables: readonly RowTable[]): LostTable[];
}

export function createRowCounter(): RowCounter {
  const counts = new Map<string, Pick<LostTable, LostRow['act'] | 'renewed' | 'newest_at' | 'oldest_at'>>();
  let unknown = 0;
  return {
    add(found, row) {
      if (row === null) {
        // Both servers delete the same expired sign-ins, for example. That is no gap, and nor is a deletion in both journals.
        if (found.old === null && found.earlier === undefined && !found.may_be_new && kindOfRow(found) !== 'ignored')
          unknown += 1;
        return;
      }
      const before = counts.get(row.table) ?? {
        created: 0,
        changed: 0,
        deleted: 0,
        newest_at: row.at,
        oldest_at: null,
      };
      counts.set(row.table, {
        ...before,
        [row.act]: before[row.act] + 1,
        ...(isRenewal(row) ? { renewed: (before.renewed ?? 0) + 1 } : {}),
        oldest_at: row.at ?? before.oldest_at ?? null,
      });
    },
    unknownRows: () => unknown,
    tables: (tables) =>
      tables.flatMap((table) => {
        const counted = counts.get(table.name);
        return counted === undefined ? [] : [{ ...table, ...counted }];
      }),
  };
}

/** Returns how many rows are in the list. */
export function countOf({ tables }: Pick<LostRowList, 'tables'>): number {
  return tables.reduce((sum, { created, changed, deleted }) => sum + created + changed + deleted, 0);
}

const TOO_MUCH_ACCOUNTING = 'too_much_accounting';

/**
 * Returns the gaps that forbid going back. Too much accounting does not, and nor does an accepted gap: with any gap, only an admin rejoins the
 * former main, and its old data are kept.
 */
export function gapsAgainstGoingBack(list: LostRowList): Reason[] {
  const accepted = list.is_gap_accepted === true ? acceptableGaps(list) : [];
  return list.gaps.filter((gap) => gap.code !== TOO_MUCH_ACCOUNTING && !accepted.includes(gap));
}

/** Says what is not in the list. */
export function gapsOf(missing: MissingRows, unknownRows: number): Reason[] {
  const { vanished, removedTables, structure, elsewhere, leftOut, shortened, mayBeginEarlier, unreadable } = missing;
  const count = vanished + missing.accountingVanished + unknownRows;
  return [
    unreadable === null
      ? null
      : {
          code: 'unreadable',
          ...say('PostgreSQL’s log could not be read to its end, so rows may be missing: {fault}', {
            fault: unreadable,
          }),
        },
    missing.isStartRemoved
      ? {
          code: 'start_removed',
          ...say('The oldest rows are missing: PostgreSQL has removed that part of its log.'),
        }
      : null,
    mayBeginEarlier
      ? {
          code: 'began_earlier',
          ...say('The first rows of a long transaction may be missing: PostgreSQL has removed that part of its log.'),
        }
      : null,
    leftOut > 0
      ? {
          code: 'too_many',
          ...say('{count} newer changes are missing, because there were too many for one list.', { count: leftOut }),
        }
      : null,
    missing.accountingLeftOut > 0
      ? {
          code: TOO_MUCH_ACCOUNTING,
          ...say('{count} records of RADIUS are missing, because there were too many for one list.', {
            count: missing.accountingLeftOut,
          }),
        }
      : null,
    count > 0
      ? {
          code: 'unknown_rows',
          ...say('Changes that are missing, because neither server has their rows any more: {count}.', { count }),
        }
      : null,
    removedTables > 0
      ? {
          code: 'removed_tables',
          ...say('Tables or indexes were dropped, emptied or written anew. Rows of these tables may be missing.'),
        }
      : null,
    structure > 0
      ? {
          code: 'structure',
          ...say(
            'Something other than rows was changed too, for example the columns of a table. It is not in this list.',
          ),
        }
      : null,
    elsewhere > 0
      ? {
          code: 'other_databases',
          ...say('Changes in other databases, which are not in this list: {count}.', { count: elsewhere }),
        }
      : null,
    shortened > 0
      ? { code: 'long_values', ...say('Values that were too long for this list: {count}.', { count: shortened }) }
      : null,
  ].filter((gap) => gap !== null);
}

/** Returns the time from the first to the last commit in this list, ms. 0: the list has no times. */
export function spanMsOf({ tables }: Pick<LostRowList, 'tables'>): number {
  const times = tables.flatMap(({ oldest_at: oldest, newest_at: newest }) => [oldest, newest]);
  const known = times.flatMap((at) => (at == null ? [] : [Date.parse(at)]));
  return known.length === 0 ? 0 : Math.max(...known) - Math.min(...known);
}
