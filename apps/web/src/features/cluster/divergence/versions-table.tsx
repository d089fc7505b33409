import { t } from '@lingui/core/macro';
import type { LostTable, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { ReactNode } from 'react';
import { fieldWord, secretWord } from '../../field-words.ts';
import { isName, type Decision, type View } from './decision.ts';
import { cellText, fieldsOf, isSecret, shownName, unfolded, unlessRemoved, type RowWords } from './row-words.ts';

export const COMPARISON_CLASS =
  'w-full table-fixed text-sm wrap-anywhere [&_:is(th,td)]:pe-2 [&_:is(th,td)]:py-0.75 [&_:is(th,td)]:text-start ' +
  '[&_:is(th,td)]:align-top [&_tr]:border-b [&_tr]:border-line';

interface Versions {
  readonly earlier: RowValues | null;
  readonly old: RowValues | null;
  readonly main: RowValues | null;
  /** Which ids the old main's values have. */
  readonly oldWords: RowWords;
  readonly differs: (column: string) => boolean;
}

/** A conflict of the journal has its own columns. Any other decision is about the whole row. */
function versionsOf({ row, options, words }: Decision, { conflict, isWhole }: View): Versions {
  const known = (values: RowValues | undefined) => (Object.keys(values ?? {}).length === 0 ? null : (values ?? null));
  if (conflict !== undefined && !isWhole) {
    const { old, main } = conflict;
    return {
      earlier: known(conflict.earlier),
      old,
      main,
      oldWords: words.main,
      differs: (column) => old?.[column] !== main?.[column],
    };
  }
  const [old = null, main = null] = [row.old, options.main]
    .map(unlessRemoved)
    .map((values) => values && unfolded(values));
  const isAsStored = (column: string): boolean =>
    row.old !== null && column in row.old && !('staff_state' in row.old && ['role', 'is_active'].includes(column));
  const changed = row.act === 'changed' ? known(conflict?.earlier ?? row.earlier) : null;
  return {
    ...{ earlier: changed && unfolded({ ...row.old, ...changed }), old, main, oldWords: words.old },
    differs: (column) => (isAsStored(column) ? options.differs.includes(column) : old?.[column] !== main?.[column]),
  };
}

/** Shows both servers' versions of a row side by side, and marks what differs. */
export function VersionsTable({ table, decision, view }: { table: LostTable; decision: Decision; view: View }) {
  const { servers, words, row } = decision;
  const { earlier, old, main, oldWords, differs } = versionsOf(decision, view);
  const [all, title] = [[earlier, old, main], shownName(unlessRemoved(row.old) ?? row.main)];
  // The title has the name, and most rows are active.
  const isUsual = (column: string): boolean =>
    all.every(
      (values) =>
        values === null ||
        (isName(column) ? values[column] === title : column === 'is_active' && values[column] === 'true'),
    );
  const fields = fieldsOf(table, all).filter(([column, field]) => {
    // An invoice has its subscriber twice.
    if (column === 'subscriber_name' && 'subscriber_id' in (old ?? main ?? {})) return false;
    // Service, expiry and reseller are one conflict, even if nobody has changed one of them.
    if (view.conflict !== undefined && !view.isWhole && earlier !== null)
      return all.some((values) => values?.[column] !== earlier[column]);
    if (isUsual(column) && (view.conflict === undefined || view.isWhole)) return false;
    return field === 'second_factor' || all.some((values) => (values?.[column] ?? '') !== '');
  });
  const hasBoth = old !== null && main !== null;
  const text = (values: RowValues, column: string, field: string, names: RowWords): string => {
    if (!isSecret(values, column)) return cellText(values, column, names, field);
    if (values === earlier || old?.[column] == null || main?.[column] == null) return secretWord('set');
    return differs(column) ? t`differs` : t`the same`;
  };
  const cell = (values: RowValues, [column, field]: [string, string], names: RowWords): ReactNode => {
    const shown = <bdi>{text(values, column, field, names)}</bdi>;
    if (values === earlier || (hasBoth && !differs(column))) return <td className="text-ink-2">{shown}</td>;
    return (
      <td>
        {hasBoth ? (
          <mark className="rounded-sm bg-warn-soft box-decoration-clone px-1 -mx-1 font-medium text-ink">{shown}</mark>
        ) : (
          shown
        )}
      </td>
    );
  };
  const absent = (index: number): ReactNode =>
    index > 0 ? null : (
      <td rowSpan={fields.length} className="text-muted">
        {row.act === 'created' && view.conflict === undefined ? t`Not there` : t`Deleted`}
      </td>
    );
  if (fields.length === 0) return null;
  return (
    <table className={COMPARISON_CLASS}>
      <thead>
        <tr>
          <td className="w-[27%]" />
          {earlier === null ? null : <th scope="col" className="font-normal text-muted">{t`Before`}</th>}
          <th scope="col" className="font-semibold">
            <bdi>{servers.old}</bdi>
          </th>
          <th scope="col" className="font-semibold">
            <bdi>{servers.main}</bdi>
          </th>
        </tr>
      </thead>
      <tbody>
        {fields.map((field, index) => (
          <tr key={field[0]}>
            <th scope="row" className="font-normal text-muted">
              {fieldWord(field[1])}
            </th>
            {earlier === null ? null : cell(earlier, field, words.main)}
            {old === null ? absent(index) : cell(old, field, oldWords)}
            {main === null ? absent(index) : cell(main, field, words.main)}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
