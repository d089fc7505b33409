/**
 * Stores rows that have a name, and that an admin changes one at a time. Each change checks the row's version, and writes
 * its audit row in the same transaction.
 */
import { sql } from 'kysely';
import type { z } from 'zod';
import type { NamedRow, NamedRowStore } from '@proxpanel/panel/ports';
import {
  differences,
  faultsOfConstraints,
  requireRow,
  requireSameVersion,
  withAuditRow,
  withoutSecrets,
  type Changing,
  type Refusals,
} from './audit.ts';
import type { DatabasePool } from '../connections/pool.ts';

/** The fields that this file itself uses. The port's types contain all fields of each table. */
type New = Pick<NamedRow, 'name'>;
type Change = Pick<NamedRow, 'row_version'> & { readonly name?: string | undefined };

interface Kind<Row> {
  readonly table: 'services' | 'nas_devices' | 'bandwidth_rules';
  /** The row as the contract has it. Each of its fields is a column. */
  readonly schema: z.ZodType<Row> & { readonly shape: object };
  /** The defaults of columns that an older main's table lacks. An updated secondary reads that table. */
  readonly newColumns?: Partial<Row>;
  /** SQL: the columns by which the list is sorted. */
  readonly order: string;
  /** The name of such a row in the audit log, and in a sentence. */
  readonly entity: string;
  readonly what: string;
  /** `name`: the name that the change would give to the row. */
  readonly refusals: (name: string) => Refusals;
  /** Throws to refuse a saved row for values that do not fit each other. `before` is null for a new row. */
  readonly check?: (row: Row, before: Row | null) => void;
}

/** For the faults, see the port. */
export function createNamedRows<Row extends NamedRow>(
  panel: DatabasePool,
  { schema, order, entity, what, refusals, check, ...kind }: Kind<Row>,
): NamedRowStore<Row, New, Change> {
  // To the compiler, every table is `services`, and `id` is its only column.
  const table = kind.table as 'services';
  const columns = Object.keys(schema.shape) as 'id'[];
  const rowOf = (stored: object) => pick({ ...kind.newColumns, ...stored }, columns) as Row;
  const newTime =
    'updated_at' in schema.shape ? () => ({ updated_at: new Date(panel.clock.nowMs()).toISOString() }) : () => ({});
  const refused = ({ name = '' }: Partial<Change>) => faultsOfConstraints(refusals(name));
  const lock = async (change: Changing, id: number, seen: number): Promise<Row> => {
    const found = await change.selectFrom(table).select(columns).where('id', '=', id).forUpdate().executeTakeFirst();
    const row = requireRow(found, what) as Row;
    requireSameVersion(`"${row.name}"`, seen, row.row_version);
    return row;
  };
  return {
    list: () =>
      panel.guard(async () => {
        const rows = await panel.db.selectFrom(table).selectAll().orderBy(sql.raw(order)).execute();
        return rows.map(rowOf);
      }),
    find: (id) =>
      panel.guard(async () => {
        const row = await panel.db.selectFrom(table).selectAll().where('id', '=', id).executeTakeFirst();
        return rowOf(requireRow(row, what));
      }),
    insert: (values, actor) =>
      withAuditRow(panel, async (change, audit) => {
        const row = await change
          .insertInto(table)
          .values(values as never)
          .returning(columns)
          .executeTakeFirstOrThrow()
          .catch(refused(values));
        check?.(row as Row, null);
        await audit({ actor, action: 'create', entity, entityId: row.id, changes: withoutSecrets(values) });
        return row as Row;
      }),
    update: (id, { row_version: seen, ...values }, actor) =>
      withAuditRow(panel, async (change, audit) => {
        const before = await lock(change, id, seen);
        const row = await change
          .updateTable(table)
          .set({ ...values, ...newTime(), row_version: seen + 1 })
          .where('id', '=', id)
          .returning(columns)
          .executeTakeFirstOrThrow()
          .catch(refused(values));
        check?.(row as Row, before);
        await audit({ actor, action: 'change', entity, entityId: id, changes: differences(before, values) });
        return row as Row;
      }),
    remove: (id, seen, actor) =>
      withAuditRow(panel, async (change, audit) => {
        const { name } = await lock(change, id, seen);
        await change.deleteFrom(table).where('id', '=', id).execute().catch(refused({ name }));
        await audit({ actor, action: 'remove', entity, entityId: id, changes: { name: [name, null] } });
      }),
  };
}

/** Keeps only the contract's columns: the table also has sealed secrets. */
function pick(row: Readonly<Record<string, unknown>>, columns: readonly string[]): object {
  return Object.fromEntries(columns.map((column) => [column, row[column]]));
}
