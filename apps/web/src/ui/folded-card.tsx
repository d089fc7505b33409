import { ChevronDown } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { usePrinting } from './use-printing.ts';

interface FoldedCardProps {
  /** The name of the card, for screen readers. */
  label: string;
  summary: ReactNode;
  /** Lets a link open the card. Its content is then always rendered, so that a link can lead into it too. */
  anchor?: string | undefined;
  startsOpen?: boolean;
  /** Rendered only while the card is open, so that a poll does not render what nobody sees. */
  children: ReactNode;
}

/** A card of one line, which opens on a click. */
export function FoldedCard({ label, summary, anchor, startsOpen = false, children }: FoldedCardProps) {
  const [isOpen, setIsOpen] = useState(startsOpen);
  const [wasOpenAtFirst] = useState(startsOpen);
  const isPrinting = usePrinting();
  return (
    <section aria-label={label} className="min-w-0 rounded-lg border border-line bg-surface">
      <details
        id={anchor}
        open={wasOpenAtFirst}
        className="scroll-mt-4 rounded-lg"
        onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}
      >
        <summary className="flex items-center gap-3 rounded-lg px-5 py-2.5 -outline-offset-2 max-md:px-3.5">
          <span className="min-w-0 flex-1">{summary}</span>
          <ChevronDown
            aria-hidden="true"
            className={`size-4 shrink-0 text-muted print:hidden ${isOpen ? 'rotate-180' : ''}`}
          />
        </summary>
        {isOpen || isPrinting || anchor !== undefined ? (
          <div className="border-t border-line px-5 max-md:px-3.5">{children}</div>
        ) : null}
      </details>
    </section>
  );
}
