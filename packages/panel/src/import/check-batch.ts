/** Checks a batch of rows against the stored subscribers and the rows before it. */
import { say } from '@proxpanel/contracts/messages/say';
import type { ImportError } from '@proxpanel/contracts/panel/subscriber-import';
import type { Conflict, ImportTransaction, PlannedRow, StoredSubscriber } from '../import-ports.ts';
import type { FindRepeats } from './find-repeats.ts';
import { suspicion } from './findings.ts';
import { losesZeros, planRow, type PlanRules, type RowPlan } from './plan-row.ts';
import type { FileRow } from './read-row.ts';
import { similarKeyOf, spellingsOf } from './similar-names.ts';

export interface CheckedBatch {
  /** With the suspicious rows, so that accepting them reveals no further error. */
  readonly plans: readonly RowPlan[];
  readonly errors: readonly ImportError[];
  readonly warnings: readonly ImportError[];
}

export async function checkBatch(
  transaction: ImportTransaction,
  rules: PlanRules,
  findRepeats: FindRepeats,
  rows: readonly FileRow[],
): Promise<CheckedBatch> {
  const valid = rows.filter(({ errors }) => errors.every((error) => error.suspicious === true));
  const found = await transaction.find(valid.flatMap(({ values }) => values.username ?? []));
  const stored = new Map(found.map((subscriber) => [subscriber.username, subscriber]));
  const errors = rows.flatMap((row) => row.errors);
  // After `find`, so that a change which that has seen is not missed.
  const changedSince = await transaction.findChangedSince(rules.journal === null ? [] : exportTimesOf(valid, stored));
  const warnings = rows.flatMap((row) => row.warnings);
  const plans: RowPlan[] = [];
  for (const row of valid) {
    const before = stored.get(row.values.username ?? '');
    const result = planRow(rules, row, before, (before && changedSince.get(before.id)) ?? {});
    if ('sentence' in result) {
      errors.push(result);
      continue;
    }
    plans.push(result);
    const { changed = [], isChecked = false } = result.update ?? {};
    if (changed.includes('password_sealed') && losesZeros(rules, row, before))
      errors.push(suspicion(row.row, 'password', say('This is the stored password without its leading zeros.')));
    if (changed.length > 0 && row.exportedAtMs !== undefined && !isChecked) {
      const cause = say(
        'The change journal does not reach back to the export, so this row may overwrite later changes.',
      );
      warnings.push({ row: row.row, field: null, ...cause });
    }
  }
  const planned = plans.map((plan) => plan.planned);
  const twins = await findStoredTwins(transaction, planned, rules.ownerId);
  const conflicts = [...planned.flatMap(findRepeats), ...(await transaction.findTakenAddresses(planned))];
  const rowsWithTwin = new Set(twins.map(({ row }) => row));
  const others = conflicts.filter(({ field, row }) => field !== 'similar' || !rowsWithTwin.has(row));
  errors.push(...[...twins, ...others].map(errorOfConflict));
  // What is stored already, for example in the panel's own export, is not refused again.
  const unchanged = new Set(planned.filter(({ action }) => action === 'unchanged').map(({ row }) => row));
  const isKnown = ({ row, suspicious }: ImportError): boolean => suspicious === true && unchanged.has(row);
  return {
    plans,
    errors: errors.filter((error) => !isKnown(error)).toSorted((left, right) => left.row - right.row),
    warnings: [...warnings, ...errors.filter(isKnown)],
  };
}

function exportTimesOf(
  rows: readonly FileRow[],
  stored: ReadonlyMap<string, StoredSubscriber>,
): { id: number; sinceMs: number }[] {
  return rows.flatMap(({ values, exportedAtMs: sinceMs }) => {
    const id = stored.get(values.username ?? '')?.id;
    return id === undefined || sinceMs === undefined ? [] : [{ id, sinceMs }];
  });
}

/** A reseller does not learn the names of others' subscribers. */
async function findStoredTwins(
  transaction: ImportTransaction,
  planned: readonly PlannedRow[],
  ownerId: number | null,
): Promise<Conflict[]> {
  const added = planned.filter(({ action }) => action === 'added');
  if (added.length === 0) return [];
  const names = await transaction.findNames(
    added.flatMap(({ username }) => spellingsOf(username)),
    ownerId,
  );
  const byKey = new Map(names.map((name) => [similarKeyOf(name), name]));
  return added.flatMap(({ row, username }) => {
    const value = byKey.get(similarKeyOf(username));
    return value === undefined ? [] : [{ row, field: 'similar', value, earlier: null }];
  });
}

function errorOfConflict({ row, field, value, earlier }: Conflict): ImportError {
  if (field === 'similar') {
    const cause =
      earlier === null
        ? say('This would add a second subscriber beside "{value}", whose name is almost the same.', { value })
        : say('Row {earlier} has almost the same name: "{value}".', { value, earlier });
    return suspicion(row, 'username', cause);
  }
  const cause =
    earlier === null
      ? say('"{value}" belongs to another subscriber.', { value })
      : say('"{value}" is also in row {earlier}.', { value, earlier });
  return { row, field, ...cause };
}
