import { useEffect, useRef, useState } from 'react';

const WAIT_MS = 300;

/**
 * State of a text field whose value is used only after the person stops typing.
 *
 * `commit` gets the text after a pause, or when the field loses the focus. Call the third result on blur. Without it, a late
 * `commit` could undo a click on a link. If `value` changes from outside, for example by a link, it replaces the typed text.
 */
export function useDebouncedText(
  value: string,
  commit: (text: string) => void,
): [string, (text: string) => void, () => void] {
  const [typed, setTyped] = useState(value);
  const [seen, setSeen] = useState(value);
  // On a slow machine, the person types on before the committed text comes back as `value`.
  const [committed, setCommitted] = useState<string | null>(null);
  if (value !== seen) {
    setSeen(value);
    setCommitted(null);
    if (value !== committed) setTyped(value);
  }
  const newestCommit = useRef(commit);
  const timer = useRef<number | undefined>(undefined);
  useEffect(() => {
    newestCommit.current = commit;
  });
  useEffect(() => {
    if (typed === value) return undefined;
    timer.current = window.setTimeout(() => {
      setCommitted(typed);
      newestCommit.current(typed);
    }, WAIT_MS);
    return () => {
      window.clearTimeout(timer.current);
    };
  }, [typed, value]);
  const commitNow = (): void => {
    window.clearTimeout(timer.current);
    if (typed === value) return;
    setCommitted(typed);
    commit(typed);
  };
  return [typed, setTyped, commitNow];
}
