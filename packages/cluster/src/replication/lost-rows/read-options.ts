/** Tries each way in which main could take one row, without writing. So the page offers nothing that fails (docs/failover.md#decisions). */
import type { BodyOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { nameOfRow, type AddedRow, type RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { replacementSchemaOf } from '@proxpanel/contracts/cluster/replaceable-values';
import type { RowOption, RowOptions, TakenValue } from '@proxpanel/contracts/cluster/row-decisions';
import { Fault } from '@proxpanel/contracts/fault';
import type { ReplicationContext } from '../context.ts';
import { addRow, withListedRow } from './add-lost-row.ts';
import { differingValues, withSameSecrets } from './equal-rows.ts';
import { referringColumns, withMainsKeys } from './mains-keys.ts';
import { previewOf } from './preview-adding.ts';
import { isRefusal, reasonOf, Waiting } from './refusals.ts';
import { OpenConflicts } from './resolve-conflicts.ts';
import { hideSecrets, requireTable, type RowTask } from './row-task.ts';
import { keyOf, pick, writableIn } from './row-values.ts';
import { Suspicion, type Answers } from './suspect-duplicate.ts';
import { ValuesTaken, type Clash } from './unique-values.ts';

const MAX_SUFFIX = 20;

type Given = Omit<Answers, 'with_new_key'>;

/** Changes nothing. Faults: those of `withListedRow`, and of the database. */
export function readOptions(
  context: ReplicationContext,
  listId: string,
  { number, ...given }: Pick<BodyOf<'addLostRow'>, 'number' | 'if_duplicate'>,
): Promise<ReplyOf<'rowConflicts'>> {
  return withListedRow(context, listId, number, async (task) => {
    if ((await task.adding.added(number)) !== null) return { conflicts: [], names: {} };
    const unasked = await attempt(task, {});
    const asked = given.if_duplicate === undefined ? unasked : await attempt(task, given);
    const conflicts = asked instanceof OpenConflicts ? [...asked.conflicts] : [];
    const options = await optionsOf(task, unasked);
    const versions = [...conflicts, ...options.add.conflicts, ...(options.same?.conflicts ?? [])].flatMap(
      ({ earlier, old, main }) => [earlier, old, main],
    );
    return { conflicts, names: await namesIn(task, [...versions, options.main]), options };
  });
}

/** Returns the refusal, or what main would note. */
async function attempt(task: RowTask, given: Given): Promise<AddedRow | Fault> {
  const adding = previewOf(task.adding, new Map());
  const claimed = { ...task.claimed, add: () => undefined };
  try {
    const table = await requireTable(adding, task.row.table);
    return await addRow({ ...task, adding, table, claimed }, { ...given, with_new_key: true }, 'system');
  } catch (error) {
    if (isRefusal(error)) return error;
    throw error;
  }
}

async function optionsOf(task: RowTask, unasked: AddedRow | Fault): Promise<RowOptions> {
  const suspicion = unasked instanceof Suspicion ? unasked : null;
  const add = await explore(task, { if_duplicate: 'add' });
  const mayBeSame =
    suspicion !== null || (unasked instanceof Fault && unasked.code === 'DUPLICATE' && !(unasked instanceof Waiting));
  const same = mayBeSame ? await explore(task, { if_duplicate: 'already_there' }) : null;
  const main = await findMainsRow(task, suspicion, add, same?.obstacle === null);
  return {
    main,
    differs: await differencesTo(task, main),
    suspicion: suspicion === null ? null : reasonOf(suspicion),
    is_equal: suspicion?.twin?.name !== undefined,
    add,
    same: same?.obstacle === null ? same : null,
  };
}

async function explore(task: RowTask, given: Given): Promise<RowOption> {
  const first = await attempt(task, given);
  if (!(first instanceof OpenConflicts)) return { ...(await withReplacements(task, given, first)), conflicts: [] };
  const option: RowOption = { obstacle: null, conflicts: [], taken: [], missing_secrets: [] };
  for (const conflict of first.conflicts) {
    const keep = Object.fromEntries(
      first.conflicts.map(({ id }) => [id, id === conflict.id ? 'old' : 'main'] as const),
    );
    const {
      obstacle,
      taken,
      missing_secrets: missing,
    } = await withReplacements(task, { ...given, keep }, await attempt(task, { ...given, keep }));
    option.conflicts.push(obstacle === null ? conflict : { ...conflict, obstacle });
    option.taken.push(...taken.filter(({ column }) => !option.taken.some((each) => each.column === column)));
    option.missing_secrets = [...new Set([...option.missing_secrets, ...missing])];
  }
  return option;
}

/** A taken value may hide an obstacle, so this tries once more with free values. */
async function withReplacements(
  task: RowTask,
  given: Given,
  tried: AddedRow | Fault,
): Promise<Omit<RowOption, 'conflicts'>> {
  const taken: TakenValue[] = [];
  for (const clash of tried instanceof ValuesTaken ? tried.clashes : []) taken.push(await describe(task, clash));
  const instead = Object.fromEntries(taken.map(({ column, suggestion }) => [column, suggestion]));
  const hasFreeValues = taken.every(({ suggestion, may_be_none: mayBeNone }) => suggestion !== null || mayBeNone);
  if (!hasFreeValues) return { obstacle: null, taken, missing_secrets: [] };
  const last = taken.length === 0 ? tried : await attempt(task, { ...given, instead });
  if (last instanceof Fault) return { obstacle: reasonOf(last), taken, missing_secrets: [] };
  return { obstacle: null, taken, missing_secrets: last.missing_secrets };
}

async function describe({ table, row, find }: RowTask, { column, key, holder }: Clash): Promise<TakenValue> {
  const accepts = (value: string | null): boolean =>
    replacementSchemaOf(row.table, column)?.safeParse(value).success === true;
  const taken = { column, holder, may_be_none: accepts(null) };
  for (let suffix = 2; suffix <= MAX_SUFFIX; suffix += 1) {
    const suggestion = `${key[column] ?? ''}-${String(suffix)}`;
    if (!accepts(suggestion)) break;
    const isUsed =
      (await table.lock({ ...key, [column]: suggestion })) ?? (await find(row.table, { [column]: suggestion }));
    if (isUsed === undefined) return { ...taken, suggestion };
  }
  return { ...taken, suggestion: null };
}

async function findMainsRow(
  task: RowTask,
  suspicion: Suspicion | null,
  add: RowOption,
  mayBeSame: boolean,
): Promise<RowValues | null> {
  const { table, row } = task;
  const key = keyOf(table, row.main ?? row.old);
  const lock = (wanted: RowValues | null) => (wanted === null ? null : table.lock(wanted, hideSecrets(task)));
  if (row.act !== 'created') return lock(key);
  if (suspicion?.mainsId != null) return lock({ id: suspicion.mainsId });
  const holders = add.taken.map(({ holder }) => holder);
  return holders.find((each) => nameOfRow(each) === nameOfRow(row.old)) ?? holders[0] ?? lock(mayBeSame ? key : null);
}

async function differencesTo(task: RowTask, main: RowValues | null): Promise<string[]> {
  const { table, row } = task;
  const key = keyOf(table, main);
  if (row.old === null || main === null || key === null) return [];
  const old = pick(row.old, writableIn(table, row.old));
  for (const name of referringColumns(table)) {
    try {
      Object.assign(old, pick(await withMainsKeys(task, row.old, [name]), [name]));
    } catch (error) {
      if (!isRefusal(error)) throw error;
      // Main lacks that row, so its own reference differs.
      old[name] = '';
    }
  }
  return differingValues(old, await withSameSecrets(task, key, old, main));
}

async function namesIn(
  { adding, table }: RowTask,
  versions: readonly (RowValues | null)[],
): Promise<ReplyOf<'rowConflicts'>['names']> {
  const names: ReplyOf<'rowConflicts'>['names'] = {};
  for (const { table: parent, columns } of table.references) {
    for (const [own, theirs] of columns) {
      for (const id of new Set(versions.flatMap((values) => values?.[own] ?? []))) {
        const name = nameOfRow((await (await adding.table(parent))?.lock({ [theirs]: id })) ?? null);
        if (name !== null) (names[own] ??= {})[id] = name;
      }
    }
  }
  return names;
}
