import { useEffect, useRef } from 'react';
import { useLocation } from 'react-router';

/**
 * Unfolds, scrolls to and focuses the element that the address names. The browser cannot, because the element does not
 * exist yet when the document loads.
 *
 * @param isLoading a part of the page is still missing. It moves the element, so the link is followed again afterwards.
 */
export function useAnchor(isLoading: boolean): void {
  const { hash, key } = useLocation();
  const followed = useRef<string | null>(null);
  useEffect(() => {
    const visit = [key, hash, isLoading].join();
    // Closing a dialog returns to the same history entry. The page must not jump then.
    if (hash === '' || followed.current === visit) return;
    followed.current = visit;
    const target = document.getElementById(hash.slice(1));
    if (target === null) return;
    const fold = target.closest('details');
    if (fold !== null) fold.open = true;
    target.scrollIntoView();
    target.tabIndex = -1;
    target.focus({ preventScroll: true });
  }, [hash, key, isLoading]);
}
