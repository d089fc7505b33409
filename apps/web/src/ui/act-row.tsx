import { useId, useState, type ReactNode } from 'react';
import { HelpButton } from './help-button.tsx';
import { usePrinting } from './use-printing.ts';

interface ActRowProps {
  title: ReactNode;
  /** The present value, or what the action does, in a few words. Warnings belong here, not in `help`. */
  children: ReactNode;
  /** Hidden until the reader asks for it. */
  help?: ReactNode;
  /** The buttons, at the other end of the row. */
  act?: ReactNode;
}

/** Rows of a card, with a line between them. */
export function ActRows({ children }: { children: ReactNode }) {
  return <div className="flex flex-col divide-y divide-line *:py-2.5 *:first:pt-0.5 *:last:pb-0">{children}</div>;
}

/** One setting: label, value, buttons, and help on demand. */
export function ActRow({ title, children, help, act }: ActRowProps) {
  const id = useId();
  const [isOpen, setOpen] = useState(false);
  const isPrinting = usePrinting();
  return (
    <div>
      <div className="flex flex-wrap items-center gap-x-6 gap-y-1.5">
        <div className="flex w-full items-center md:w-56">
          <h3 id={id} className="font-medium">
            {title}
          </h3>
          {help === undefined ? null : (
            <HelpButton labelId={id} helpId={`${id}-help`} isOpen={isOpen} onChange={setOpen} />
          )}
        </div>
        <div className="min-w-0 flex-1 basis-36 text-pretty text-ink-2">{children}</div>
        {act === undefined ? null : <div className="flex max-w-full flex-wrap items-start gap-2">{act}</div>}
      </div>
      <div id={`${id}-help`} hidden={!isOpen && !isPrinting} className="mt-1.5 max-w-prose text-pretty text-muted">
        {help}
      </div>
    </div>
  );
}
