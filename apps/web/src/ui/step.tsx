import { useEffect, useRef, type ReactNode } from 'react';
import { useLocation } from 'react-router';

export interface Step {
  readonly key: string;
  /** Its line in the list of steps. */
  readonly title: string;
  readonly state: 'open' | 'done' | 'waived';
  /** No other step depends on it. So once the admin has turned to another one, it comes last. */
  readonly mayWait?: boolean;
  /** It has begun, so it is shown before earlier open steps. */
  readonly isRunning?: boolean;
  /** null: the line says it all. */
  readonly content: ReactNode;
}

/** The heading of a step. It takes the focus when the previous step's button is gone. */
export function StepHeading({ children }: { children: string }) {
  const heading = useRef<HTMLHeadingElement>(null);
  // A dialog has an address, and holds the focus until that has changed.
  const { key } = useLocation();
  useEffect(() => {
    const focused = document.activeElement;
    if (focused?.matches('body,main,:disabled') === true || focused?.getAttribute('aria-current') === 'step')
      heading.current?.focus();
  }, [children, key]);
  return (
    <h2 ref={heading} tabIndex={-1} className="text-xl font-semibold wrap-anywhere outline-none">
      {children}
    </h2>
  );
}

export function StepText({ children }: { children: ReactNode }) {
  return <p className="max-w-prose break-words text-ink-2 empty:hidden">{children}</p>;
}
