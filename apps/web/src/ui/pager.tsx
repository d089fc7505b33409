import { t } from '@lingui/core/macro';
import { useState } from 'react';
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

/**
 * Remembers the position in a list with keyset pages. It stores the cursors of all earlier pages, because "Previous" needs
 * them. Pass another `list` when filters or order change: the position then returns to the first page.
 */
export function useCursorPages(list: string): CursorPages {
  const [place, setPlace] = useState<{ list: string; cursors: readonly string[] }>({ list, cursors: [] });
  const cursors = place.list === list ? place.cursors : [];
  return {
    cursor: cursors.at(-1),
    page: cursors.length + 1,
    goOn: (next) => {
      setPlace({ list, cursors: [...cursors, next] });
    },
    goBack: () => {
      setPlace({ list, cursors: cursors.slice(0, -1) });
    },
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
