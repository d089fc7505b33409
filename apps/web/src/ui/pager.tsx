import { t } from '@lingui/core/macro';
import { useLocation, useNavigate } from 'react-router';
import { Button } from './button.tsx';
import { inputClass } from './field.tsx';

export interface CursorPages {
  /** Cursor of the present page. undefined: the first page. */
  cursor: string | undefined;
  /** Number of the present page. The first is 1. */
  page: number;
  goOn: (next: string) => void;
  goBack: () => void;
}

/** What the browser's history stores with an address: for each list, the cursors that led to its present page. */
interface Places {
  cursors?: Record<string, readonly string[]>;
}

/**
 * Remembers the position in a list with keyset pages, in the browser's history. So Back and a reload return to the same page.
 * It stores the cursors of all earlier pages, because "Previous" needs them.
 *
 * @param list names the list among those of the page. Pass another name when filters or order change: the position then
 * returns to the first page.
 */
export function useCursorPages(list: string): CursorPages {
  const navigate = useNavigate();
  const location = useLocation();
  const places = location.state as Places | null;
  const cursors = places?.cursors?.[list] ?? [];
  const moveTo = (next: readonly string[]): void => {
    const state: Places = { ...places, cursors: { ...places?.cursors, [list]: next } };
    void navigate({ search: location.search }, { state, replace: true });
  };
  return {
    cursor: cursors.at(-1),
    page: cursors.length + 1,
    goOn: (next) => moveTo([...cursors, next]),
    goBack: () => moveTo(cursors.slice(0, -1)),
  };
}

const PAGE_SIZES = [25, 50, 100, 200] as const;

interface PagerProps {
  pages: CursorPages;
  /** Cursor of the next page. null: this is the last page. */
  next: string | null;
  busy: boolean;
  size?: { value: number; onChange: (size: number) => void };
}

/**
 * Buttons for the previous and the next page, and a choice of the page size. Hidden if there is only one page and no choice.
 */
export function Pager({ pages, next, busy, size }: PagerProps) {
  if (pages.page === 1 && next === null && size === undefined) return null;
  return (
    <nav aria-label={t`Pages`} className="flex flex-wrap items-center gap-2 text-sm">
      <Button disabled={pages.page === 1} onClick={pages.goBack}>
        {t`Previous`}
      </Button>
      <span>{t`Page ${{ page: pages.page }}`}</span>
      <Button
        busy={busy}
        disabled={next === null}
        onClick={() => {
          if (next !== null) pages.goOn(next);
        }}
      >
        {t`Next`}
      </Button>
      {size === undefined ? null : (
        <label className="ms-auto flex items-center gap-2">
          <span className="text-muted">{t`Rows`}</span>
          <select
            className={`${inputClass} w-auto`}
            value={size.value}
            onChange={(event) => {
              size.onChange(Number(event.currentTarget.value));
            }}
          >
            {PAGE_SIZES.map((choice) => (
              <option key={choice} value={choice}>
                {choice}
              </option>
            ))}
          </select>
        </label>
      )}
    </nav>
  );
}
