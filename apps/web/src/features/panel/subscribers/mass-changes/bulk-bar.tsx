import { t } from '@lingui/core/macro';
import { MAX_BULK_IDS } from '@proxpanel/contracts/panel/bulk-actions';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { useWrites } from '../../../../api/writes.ts';
import { Button } from '../../../../ui/button.tsx';
import { countText } from '../../../../ui/format.ts';
import { WriteButton } from '../../../../ui/write-button.tsx';
import type { Selection } from './use-selection.ts';
import { tooManyText } from '../../mass-change-words.ts';

interface BulkBarProps {
  selection: Selection;
  /** The rows of the present page. */
  rows: readonly Subscriber[];
  isOutdated: boolean;
  onAct: (ids: number[]) => void;
}

/** Its buttons are there before the first tick, so that the rows do not move under the pointer. */
export function BulkBar({ selection, rows, isOutdated, onAct }: BulkBarProps) {
  const writes = useWrites();
  const { ids, isSelecting } = selection;
  if (rows.length === 0 && ids.size === 0) return null;
  const elsewhere = ids.size - rows.filter(({ id }) => ids.has(id)).length;
  return (
    <>
      <p className="text-sm font-medium print:hidden" aria-live="polite">
        {selectedText(ids.size, elsewhere)}
      </p>
      <div className="flex flex-wrap gap-2 max-lg:w-full lg:ms-auto">
        <Button compact busy={isSelecting} disabled={isOutdated} onClick={selection.selectMatching}>
          {t`Select all that match`}
        </Button>
        <Button compact disabled={ids.size === 0} onClick={selection.clear}>
          {t`Clear selection`}
        </Button>
        <WriteButton
          compact
          kind="primary"
          reasons={[...writes.reasons, ...reasonsAgainst(selection)]}
          onClick={() => onAct([...ids])}
        >
          {t`Bulk action…`}
        </WriteButton>
      </div>
    </>
  );
}

function selectedText(size: number, elsewhere: number): string {
  if (size === 0) return '';
  const count = countText(size);
  return elsewhere === 0
    ? t`${count} selected`
    : t`${count} selected, ${{ others: countText(elsewhere) }} not on this page`;
}

function reasonsAgainst({ ids, isSelecting }: Selection): string[] {
  if (isSelecting) return [t`The selection is still loading.`];
  if (ids.size === 0) return [t`Select subscribers first.`];
  return ids.size > MAX_BULK_IDS ? [tooManyText()] : [];
}
