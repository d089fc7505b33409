/**
 * Holds a link or the browser's Back button until the person has agreed to drop what is unsaved. React Router's `useBlocker`
 * needs its data router, which would add 18 kB to the first load.
 */
import { NavigationType, parsePath, type HistoryRouterProps } from 'react-router';
import { guardAgainst } from './unsaved-guards.ts';

type History = HistoryRouterProps['history'];

/**
 * The page itself calls `replace` and `go`, to redirect, or to close a dialog after Save or Cancel. So these two never ask.
 *
 * @param history must be made with `v5Compat`, as for every `HistoryRouter`.
 */
export function guardedHistory(history: History): History {
  /** Why the next move through the history happens. `undo`: it takes back a move that the person was asked about. */
  let nextMove: 'person' | 'page' | 'undo' = 'person';
  const go = (delta: number, cause: typeof nextMove): void => {
    nextMove = cause;
    history.go(delta);
  };
  const guarded: Pick<History, 'go' | 'push' | 'listen'> = {
    go: (delta) => go(delta, 'page'),
    push: (to, state: unknown) => {
      const { pathname = history.location.pathname } = typeof to === 'string' ? parsePath(to) : to;
      const guard = guardAgainst({ pathname });
      if (guard === undefined) history.push(to, state);
      else guard.ask(() => history.push(to, state));
    },
    listen: (listener) =>
      history.listen((update) => {
        const { action, location, delta } = update;
        if (action !== NavigationType.Pop) return listener(update);
        const cause = nextMove;
        nextMove = 'person';
        if (cause === 'undo') return;
        const guard = cause === 'person' ? guardAgainst(location) : undefined;
        // Without a distance, the move cannot be taken back.
        if (guard === undefined || delta === null || delta === 0) return listener(update);
        // The browser has moved already.
        go(-delta, 'undo');
        guard.ask(() => go(delta, 'page'));
      }),
  };
  // A copy would freeze `location` and `action`, which are getters.
  return Object.assign(Object.create(history) as History, guarded);
}
