import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { unknownText } from './format.ts';

interface TileProps {
  label: string;
  /** The present value, with its unit. null: not known. */
  figure: string | null;
  /** Shown smaller beside the figure, for example "of 48". */
  beside?: string | undefined;
  /** The chart, or a short text. */
  children: ReactNode;
}

/** One figure with its last hour. Several tiles stand in one `Tiles`. */
export function Tile({ label, figure, beside, children }: TileProps) {
  return (
    <div
      role="group"
      aria-label={label}
      className="flex min-w-0 flex-col bg-surface px-5 py-2.5 max-md:px-3.5 max-md:py-2 max-md:odd:last-of-type:col-span-2"
    >
      <h3 className="text-xs text-ink-2">{label}</h3>
      <p className={`mt-0.5 text-2xl/6.5 md:truncate font-semibold ${figure === null ? 'text-muted' : ''}`}>
        {figure ?? unknownText()}
        {beside === undefined || figure === null ? null : (
          <span className="text-sm font-normal text-ink-2">
            {' '}
            <span className="max-md:inline-block">{beside}</span>
          </span>
        )}
      </p>
      <div className="mt-auto flex min-h-10 flex-col justify-center pt-1.5">{children}</div>
    </div>
  );
}

interface TilesProps {
  label: string;
  /** The page with more about these figures. The whole card leads there. */
  more: { readonly address: string; readonly label: string };
  children: ReactNode;
}

/** A card of tiles, with hairlines between them: in one row, or two in a row on a narrow screen. */
export function Tiles({ label, more, children }: TilesProps) {
  return (
    <section
      aria-label={label}
      className="relative grid grid-cols-2 gap-px overflow-hidden rounded-lg border border-line bg-line md:auto-cols-fr md:grid-flow-col md:grid-cols-none forced-color-adjust-none"
    >
      {children}
      <Link to={more.address} aria-label={more.label} className="absolute inset-0 rounded-lg -outline-offset-2" />
    </section>
  );
}
