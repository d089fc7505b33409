import { useEffect, useRef } from 'react';
import { useLocation } from 'react-router';

/**
 * Unfolds, scrolls to and focuses the element that the address names. The browser cannot, because the element does not
 * exist yet when the document loads.
 */
export function useAnchor(): void {
  const { hash, key } = useLocation();
  const followed = useRef<string | null>(null);
  useEffect(() => {
    // Closing a dialog returns to the same history entry. The page must not jump then.
    if (hash === '' || followed.current === key + hash) return;
    followed.current = key + hash;
    const target = document.getElementById(hash.slice(1));
    if (target === null) return;
    const fold = target.closest('details');
    if (fold !== null) fold.open = true;
    target.scrollIntoView();
    target.tabIndex = -1;
    target.focus({ preventScroll: true });
  }, [hash, key]);
}
