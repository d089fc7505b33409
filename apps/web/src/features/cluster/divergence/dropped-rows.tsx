import { t } from '@lingui/core/macro';
import type { OpenRow, OpenTable } from '@proxpanel/contracts/cluster/row-decisions';
import { useCurrency } from '../../../api/panel-settings.ts';
import { ownOrder } from '../../../stores/language.ts';
import { countText, moneyText } from '../../../ui/format.ts';
import { sumsText } from '../../money-sums.ts';
import { thingsIn } from '../table-words.ts';
import { actText } from './row-words.ts';

/** Names, table by table, what main would do without. */
export function DroppedRows({ tables, oldName }: { tables: readonly OpenTable[]; oldName: string }) {
  return tables.map((table) => <DroppedTable key={table.name} table={table} oldName={oldName} />);
}

function DroppedTable({ table, oldName }: { table: OpenTable; oldName: string }) {
  const currency = useCurrency();
  const { created, changed, deleted, renewed, changed_later: changedLater } = table;
  const sums = [table, ...(table.other_sums ?? [])].filter((sum) => sum.amount_minor !== 0);
  const counts: [string, number][] = [
    [actText('created'), created],
    [t`Changed after their creation`, changedLater],
    [actText('changed'), changed],
    [actText('deleted'), deleted],
    [t`Renewed`, renewed],
  ];
  const facts = [
    ...counts.filter(([, count]) => count > 0).map(([name, count]) => t`${name}: ${{ value: countText(count) }}`),
    ...(sums.length === 0 ? [] : [t`${{ name: t`Sum` }}: ${{ value: sumsText(sums, currency) }}`]),
  ];
  const names = table.rows.flatMap((row) => (row.name === null ? [] : [rowText(row, row.name, currency)]));
  const more = created + changed + deleted - names.length;
  return (
    <section className="flex flex-col gap-1">
      <h3 className="font-semibold">{thingsIn(table.name)}</h3>
      <p>{facts.join(' · ')}</p>
      {names.length === 0 ? null : (
        <p tabIndex={0} className="max-h-24 overflow-y-auto text-sm text-ink-2 wrap-anywhere">
          {[...names, ...(more > 0 ? [t`and ${{ count: countText(more) }} more`] : [])].join(' · ')}
        </p>
      )}
      {table.name === 'users' && changed > 0 ? (
        <p className="font-medium">
          {t`A changed account may need a new password after ${oldName} has rejoined. If it is yours, set one before that.`}
        </p>
      ) : null}
    </section>
  );
}

function rowText(
  { act, is_renewed: isRenewed, amount_minor: amount, currency }: OpenRow,
  name: string,
  present: string,
): string {
  const remarks = [
    ...(amount === undefined ? [] : [moneyText(amount, currency ?? present)]),
    ...(isRenewed ? [t`renewed`] : { created: [], changed: [t`changed`], deleted: [t`deleted`] }[act]),
  ];
  return remarks.length === 0 ? ownOrder(name) : `${ownOrder(name)} (${remarks.join(', ')})`;
}
