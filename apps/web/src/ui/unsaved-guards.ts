/** The parts of the page that hold something unsaved (unsaved.tsx). Dialogs and the browser's history ask them first. */
import { createContext } from 'react';
import type { Path } from 'react-router';

export interface Guard {
  /** The id of the dialog around it. null: it stands on the page. */
  dialog: string | null;
  /** Says whether it is still there after a move to this address. */
  staysAt: (pathname: string) => boolean;
  /** Asks the person, and calls `drop` if they agree. */
  ask: (drop: () => void) => void;
}

export const guards = new Set<Guard>();

export const DialogIdContext = createContext<string | null>(null);

/** Calls `close` now if the dialog holds nothing unsaved, and otherwise once the person has agreed. */
export function askBeforeClosing(dialog: string, close: () => void): void {
  const guard = [...guards].findLast((each) => each.dialog === dialog);
  if (guard === undefined) close();
  else guard.ask(close);
}

/** Returns a guard whose content would be lost at this address. */
export function guardAgainst({ pathname }: Pick<Path, 'pathname'>): Guard | undefined {
  return [...guards].findLast((each) => !each.staysAt(pathname));
}
