import { useState } from 'react';
import type { Question } from './questions.ts';

export interface Queue {
  /** undefined: none is left. */
  readonly current: Question | undefined;
  readonly isPostponed: boolean;
  /** As in "3 of 26". A postponed question moves to the end, so `place` never falls. */
  readonly place: number;
  readonly total: number;
  readonly postponed: number;
  /** The question that was decided last, on whichever page, unless the rows were checked again since. */
  readonly previous: Question | undefined;
  /** The same, also after that check. */
  readonly lastDecided: Question | undefined;
  /** null: there is no other question. */
  readonly postpone: (() => void) | null;
  /** The present question is about to be replaced by others, without a decision. */
  readonly withdraw: () => void;
}

interface State {
  readonly listId: string | undefined;
  readonly decided: number;
  /** The keys of the postponed questions. */
  readonly later: readonly string[];
  readonly shown?: Question | undefined;
  readonly previous?: Question | undefined;
  readonly lastDecided?: Question | undefined;
}

/**
 * Shows one question until it is decided or postponed, whatever a poll brings.
 *
 * @param isChecking the questions are being found anew, so one that vanishes was not decided.
 */
export function useQueue(listId: string | undefined, questions: readonly Question[], isChecking: boolean): Queue {
  const [stored, setState] = useState<State>({ listId, decided: 0, later: [] });
  const withKey = (key: string | undefined) => questions.find((each) => each.key === key);
  let state: State = stored.listId === listId ? stored : { listId, decided: 0, later: [] };
  const { shown, later } = state;
  if (isChecking && (shown ?? state.previous) !== undefined)
    state = { ...state, shown: undefined, previous: undefined };
  else if (shown !== undefined && withKey(shown.key) === undefined)
    state = { ...state, decided: state.decided + 1, shown: undefined, previous: shown, lastDecided: shown };
  const current =
    withKey(state.shown?.key) ??
    questions.find(({ key }) => !later.includes(key)) ??
    later.map(withKey).find((each) => each !== undefined);
  if (!isChecking && current?.key !== state.shown?.key) state = { ...state, shown: current };
  if (state !== stored) setState(state);
  const withdraw = (more: Partial<State> = {}): void => setState({ ...state, shown: undefined, ...more });
  return {
    current,
    isPostponed: current !== undefined && later.includes(current.key),
    place: state.decided + 1,
    total: state.decided + questions.length,
    postponed: later.filter((key) => withKey(key) !== undefined).length,
    previous: state.previous,
    lastDecided: state.lastDecided,
    postpone:
      current === undefined || questions.length === 1
        ? null
        : () => withdraw({ later: [...later.filter((key) => key !== current.key), current.key] }),
    withdraw,
  };
}
