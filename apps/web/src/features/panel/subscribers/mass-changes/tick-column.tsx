import { t } from '@lingui/core/macro';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import type { Column } from '../../../../ui/table.tsx';
import type { Selection } from './use-selection.ts';

/** @param isOutdated the rows may not match the filters, so they cannot be ticked. */
export function tickColumn(selection: Selection, rows: readonly Subscriber[], isOutdated: boolean): Column<Subscriber> {
  const title = t`Select all on this page`;
  const pageIds = rows.map(({ id }) => id);
  return {
    key: 'tick',
    title,
    head: <Tick label={title} ids={pageIds} selection={selection} disabled={isOutdated} />,
    cell: ({ id, username }) => (
      <Tick label={t`Select ${{ name: username }}`} ids={[id]} selection={selection} disabled={isOutdated} />
    ),
  };
}

interface TickProps {
  label: string;
  ids: readonly number[];
  selection: Selection;
  disabled: boolean;
}

function Tick({ label, ids, selection, disabled }: TickProps) {
  const count = ids.filter((id) => selection.ids.has(id)).length;
  return (
    <label className="flex min-h-(--control-compact) min-w-6 items-center print:hidden">
      <input
        type="checkbox"
        // The margin keeps a focused box clear of the bar that stays above the list.
        className="size-4 scroll-mt-32 accent-accent"
        ref={(input) => {
          if (input !== null) input.indeterminate = count > 0 && count < ids.length;
        }}
        checked={count === ids.length}
        disabled={disabled}
        onChange={(event) => selection.setTicked(ids, event.currentTarget.checked)}
      />
      <span className="sr-only">{label}</span>
    </label>
  );
}
