import { ChevronDown } from 'lucide-react';
import { useId, useState, type ReactNode } from 'react';
import { useLocation } from 'react-router';
import { HelpButton } from './help-button.tsx';
import { usePrinting } from './use-printing.ts';

interface ActRowProps {
  title: ReactNode;
  /** The present value, or what the action does, in a few words. Warnings belong here, not in `help`. */
  children: ReactNode;
  /** Hidden until the reader asks for it. */
  help?: ReactNode;
  /** The evidence behind the value. A click on the value shows it, and so does a link to the row. */
  details?: ReactNode;
  /** Lets a link lead here: `#durability`. */
  anchor?: string;
  /** The buttons, at the other end of the row. */
  act?: ReactNode;
}

/** Rows of a card, with a line between them. */
export function ActRows({ children }: { children: ReactNode }) {
  return <div className="-my-1.5 flex flex-col divide-y divide-line *:py-1.5">{children}</div>;
}

/** One setting: label, value, buttons, and help on demand. */
export function ActRow({ title, children, help, details, anchor, act }: ActRowProps) {
  const id = useId();
  const { hash } = useLocation();
  const isLinked = anchor !== undefined && hash === `#${anchor}`;
  const [isHelpOpen, setHelpOpen] = useState(false);
  const [isUnfolded, setUnfolded] = useState<boolean | null>(null);
  const isPrinting = usePrinting();
  const showsDetails = isPrinting || (isUnfolded ?? isLinked);
  return (
    <div
      id={anchor}
      role="group"
      aria-labelledby={id}
      className={`scroll-mt-16 ${isLinked ? '-mx-2 bg-sunken px-2' : ''}`}
    >
      <div className="flex min-h-(--control-compact) flex-wrap items-center gap-x-3 gap-y-1.5">
        <div className="grid min-w-0 flex-1 basis-32 grid-cols-1 items-center gap-x-6 lg:grid-cols-[14rem_minmax(0,1fr)]">
          <div className="flex items-center">
            <h3 id={id} className="min-w-0 font-medium break-words">
              {title}
            </h3>
            {help === undefined ? null : (
              <HelpButton labelId={id} helpId={`${id}-help`} isOpen={isHelpOpen} onChange={setHelpOpen} />
            )}
          </div>
          <div className="text-pretty break-words text-ink-2">
            {details === undefined ? (
              children
            ) : (
              <button
                type="button"
                aria-expanded={showsDetails}
                onClick={() => setUnfolded(!showsDetails)}
                className="flex min-h-(--touch) max-w-full items-center gap-1.5 text-start hover:text-ink"
              >
                <span className="min-w-0">{children}</span>
                <ChevronDown
                  aria-hidden="true"
                  className={`size-4 shrink-0 text-muted print:hidden ${showsDetails ? 'rotate-180' : ''}`}
                />
              </button>
            )}
          </div>
        </div>
        {act === undefined ? null : <div className="flex max-w-full flex-wrap items-center gap-2">{act}</div>}
      </div>
      <div
        id={`${id}-help`}
        hidden={!isHelpOpen && !isPrinting}
        className="my-1.5 max-w-prose text-pretty text-muted empty:hidden"
      >
        {help}
      </div>
      {details === undefined ? null : (
        <div hidden={!showsDetails} className="my-2 flex flex-col gap-3 lg:ms-62">
          {details}
        </div>
      )}
    </div>
  );
}
