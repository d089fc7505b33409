import { useEffect, useRef, type RefObject } from 'react';

/**
 * Returns a ref for a focusable region. If the focused element in it disappears, as a button does after its action, the region
 * gets the focus. Otherwise the keyboard and a screen reader would start again at the top of the document.
 */
export function useKeptFocus(): RefObject<HTMLElement | null> {
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    const region = ref.current;
    if (region === null) return;
    let focused: Node | null = null;
    const remember = ({ target }: FocusEvent): void => {
      focused = target instanceof Node && region.contains(target) ? target : null;
    };
    const observer = new MutationObserver(() => {
      if (focused?.isConnected === false && document.activeElement === document.body)
        region.focus({ preventScroll: true });
    });
    document.addEventListener('focusin', remember);
    observer.observe(region, { childList: true, subtree: true });
    return () => {
      document.removeEventListener('focusin', remember);
      observer.disconnect();
    };
  }, []);
  return ref;
}
