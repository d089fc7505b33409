import { useState, type ReactNode } from 'react';
import { usePrinting } from './use-printing.ts';

/** A line that unfolds to a box. Its content is rendered, and loads its data, only while it is open. */
export function Disclosure({ title, children }: { title: string; children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  const isShown = usePrinting() || isOpen;
  return (
    <details className="min-w-0 open:basis-full" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary className="w-fit text-ink-2 hover:text-ink">{title}</summary>
      {isShown ? (
        <div className="mt-2 flex flex-col gap-6 rounded-lg border border-line bg-surface p-5 max-md:p-3.5">
          {children}
        </div>
      ) : null}
    </details>
  );
}
