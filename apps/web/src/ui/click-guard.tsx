import { useEffect, useState, type MouseEventHandler, type ReactNode } from 'react';

/** Longer than a double click, and than a person needs to notice a change. */
const GUARD_MS = 600;

/**
 * Disables its controls for a moment when they appear, and whenever their `subject` changes. So a click that was meant for the
 * previous button does not hit the next one.
 */
export function ClickGuard({ subject, children }: { subject: string; children: ReactNode }) {
  const [state, setState] = useState({ subject, isReady: false });
  if (state.subject !== subject) setState({ subject, isReady: false });
  useEffect(() => {
    const timer = window.setTimeout(() => setState({ subject, isReady: true }), GUARD_MS);
    return () => window.clearTimeout(timer);
  }, [subject]);
  return (
    <fieldset
      disabled={!state.isReady}
      className="flex min-w-0 flex-wrap items-start gap-2 empty:hidden max-sm:[&_:is(button,a)]:whitespace-normal"
    >
      {children}
    </fieldset>
  );
}

/**
 * Ignores the second click of a double click. By then the first one may have moved another row's button under the pointer. A list
 * needs this in place of a `ClickGuard`, which would grey out all its buttons after each change.
 */
export function firstClickOnly<Target>(onClick: MouseEventHandler<Target> | undefined): MouseEventHandler<Target> {
  return (event) => {
    if (event.detail > 1) event.preventDefault();
    else onClick?.(event);
  };
}
