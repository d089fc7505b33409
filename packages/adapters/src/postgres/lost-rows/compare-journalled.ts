/** On main: finds its own versions of rows from another server's journal, and asks its own journal whether it has changed them. */
import type { CompareOptions } from '@proxpanel/cluster/ports/lost-row-ports';
import { HIDDEN, type FoundRow, type MainsVersion } from '@proxpanel/contracts/cluster/lost-rows';
import type { Session } from '../connections/session.ts';
import { isSecretColumn, namedValues, valuesSql, type TableOnDisk } from './row-tables.ts';

const versionsSql = (table: TableOnDisk): string => `
  SELECT (SELECT ${valuesSql(table, 'mains')} FROM ONLY ${table.sql_name} AS mains WHERE mains.id = wanted.id) AS values,
         ARRAY(SELECT DISTINCT jsonb_object_keys(coalesce(old_values, new_values)) FROM public.cluster_journal
                WHERE table_name = $3 AND row_id = wanted.id AND lsn > wanted.shared_lsn) AS changed_columns
    FROM unnest($1::bigint[], $2::pg_lsn[]) WITH ORDINALITY AS wanted (id, shared_lsn, place) ORDER BY place`;

export async function compareJournalled(
  session: Session,
  table: TableOnDisk,
  rows: readonly FoundRow[],
  { hide }: CompareOptions,
): Promise<[FoundRow, MainsVersion][]> {
  const found = await session.query<{ values: (string | null)[] | null; changed_columns: string[] }>(
    versionsSql(table),
    [rows.map(({ old, earlier }) => (old ?? earlier)?.['id']), rows.map((row) => row.shared_lsn), table.name],
  );
  return rows.map((row, index) => {
    const { act, earlier = {} } = row;
    const { values = null, changed_columns: changed = [] } = found[index] ?? {};
    const main = values === null ? null : namedValues(table, values, hide).row;
    // A rule has no time of creation. So another service's rule may look the same, and this one would be left out of the list.
    if (act === 'created' && table.name === 'bandwidth_rules')
      return [row, { act, main: null, earlier, is_changed_on_main: main !== null }];
    if (act === 'created' || main === null)
      return [row, { act, main, earlier, is_changed_on_main: act !== 'created' || main !== null }];
    // No journal has a replaced secret. But main still has it, unless it has changed it or written the whole row anew.
    const isKept = (name: string): boolean =>
      isSecretColumn(name) && !changed.includes(name) && !changed.includes('id');
    const known = Object.entries(main).filter(([name]) => earlier[name] === HIDDEN && isKept(name));
    return [
      row,
      { act, main, earlier: { ...earlier, ...Object.fromEntries(known) }, is_changed_on_main: changed.length > 0 },
    ];
  });
}
