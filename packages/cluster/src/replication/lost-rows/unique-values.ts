/** Main may have given a row's name or address to another row (docs/failover.md#decisions). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { MERGED_TABLES } from '@proxpanel/contracts/cluster/lost-row-kinds';
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { replacementSchemaOf } from '@proxpanel/contracts/cluster/replaceable-values';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { Waiting } from './refusals.ts';
import { hideSecrets, isOpen, type RowTask } from './row-task.ts';
import { pick } from './row-values.ts';

/** A unique key, of which an admin may change `column`, and main's row that has its values. */
export interface Clash {
  readonly column: string;
  readonly key: RowValues;
  readonly holder: RowValues;
}

/** The row waits for other values. */
export class ValuesTaken extends Fault {
  readonly clashes: readonly Clash[];

  constructor(sentence: Sentence, clashes: readonly Clash[]) {
    super('DUPLICATE', sentence);
    this.clashes = clashes;
  }
}

/**
 * Returns `values` with the admin's replacements. The database itself refuses the duplicates of other tables.
 *
 * @param own main's row that gets these values. null: they are a new row's.
 * @throws ValuesTaken; Waiting; Fault INVALID_REQUEST for a replacement that the column's form would refuse.
 */
export async function withFreeValues(
  task: RowTask,
  values: RowValues,
  own: RowValues | null,
  { instead = {} }: Pick<BodyOf<'addLostRow'>, 'instead'>,
): Promise<RowValues> {
  const chosen = { ...values, ...pick(parseReplacements(task, instead), Object.keys(values)) };
  const clashes: Clash[] = [];
  for (const columns of MERGED_TABLES.includes(task.row.table) ? [] : task.table.uniques) {
    const column = columns.find((name) => replacementSchemaOf(task.row.table, name) !== undefined);
    const key = pick({ ...own, ...chosen }, columns);
    if (column === undefined || !Object.hasOwn(chosen, column) || Object.values(key).includes(null)) continue;
    // A typed name of an account is a new one, so it must differ from all others in more than its letter case.
    const isNewAccountName = task.row.table === 'users' && instead[column] !== undefined;
    const taken = isNewAccountName ? await task.adding.accounts.nameInAnyCase(chosen[column] ?? '') : null;
    const holder = await task.table.lock(taken === null ? key : { [column]: taken }, hideSecrets(task));
    if (holder !== null && holder['id'] !== own?.['id']) clashes.push({ column, key, holder });
  }
  const [first] = clashes;
  if (first === undefined) return chosen;
  for (const clash of clashes)
    if (await mayBeFreed(task, clash.holder)) throw new Waiting('DUPLICATE', sayClash(task, clash));
  throw new ValuesTaken(sayClash(task, first), clashes);
}

function parseReplacements({ row }: RowTask, instead: RowValues): RowValues {
  const refuse = (sentence: string | Sentence): Fault => new Fault('INVALID_REQUEST', sentence, { field: 'instead' });
  return Object.fromEntries(
    Object.entries(instead).map(([name, value]) => {
      const parsed = replacementSchemaOf(row.table, name)?.safeParse(value);
      if (parsed === undefined) throw refuse(say('"{name}" takes no other value.', { name }));
      if (!parsed.success) throw refuse(parsed.error.issues[0]?.message ?? '');
      return [name, parsed.data];
    }),
  );
}

/** Returns whether an open row of the list deletes or changes this row of main. Two changes never wait for each other. */
export async function mayBeFreed(task: RowTask, { id = null }: RowValues): Promise<boolean> {
  const { row, find, claimed } = task;
  const changed = row.act === 'created' ? await find(row.table, { id }) : undefined;
  const number =
    (await find(row.table, { id }, 'deleted'))?.number ??
    (changed?.act === 'changed' ? changed.number : claimed.rivalOf(row, id ?? ''));
  return number !== undefined && (await isOpen(task, number));
}

function sayClash({ row }: RowTask, { column }: Clash): Sentence {
  if (column === 'fixed_ip') return say('Main has another subscriber with this fixed IP address.');
  if (column === 'address') return say('Main has another router with this address.');
  return row.table === 'subscribers'
    ? say('Main has another subscriber with this name.')
    : say('Main has given this name to another row.');
}
