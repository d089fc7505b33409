/** Says in words what a listed row is, and what has happened to it. */
import { t } from '@lingui/core/macro';
import { HIDDEN, type LostRow, type LostTable } from '@proxpanel/contracts/cluster/lost-rows';

export const actText = (act: LostRow['act']): string =>
  ({ created: t`Created`, changed: t`Changed`, deleted: t`Deleted` })[act];

/** The key, and then what was changed. For a new or deleted row: all values. */
export function valuesOf({ columns }: LostTable, { act, old, main }: LostRow): string[] {
  const row = old ?? main ?? {};
  const keys = columns.filter((column) => column.is_key && row[column.name] != null);
  const others = columns.filter(({ name, is_key: isKey, is_generated: isGenerated }) => {
    if (isKey || isGenerated) return false;
    return act === 'changed' && main !== null ? row[name] !== main[name] : row[name] != null && row[name] !== '';
  });
  const shown = (value: string | null | undefined): string =>
    value == null ? '–' : value.startsWith(HIDDEN) ? '•••' : value;
  return [...keys, ...others].map(({ name, is_key: isKey }) => {
    const isChange = act === 'changed' && main !== null && !isKey;
    return isChange ? `${name}: ${shown(main[name])} → ${shown(row[name])}` : `${name}: ${shown(row[name])}`;
  });
}
