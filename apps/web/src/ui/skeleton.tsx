import { t } from '@lingui/core/macro';
import { useEffect, useState, type ReactNode } from 'react';

/** A skeleton that has been seen stays at least this long. Otherwise it would only flash. */
const MIN_SHOWN_MS = 300;
/** The skeleton is invisible for this long. Must be the delay of the animation `appear` (styles.css). */
const UNSEEN_MS = 150;

interface SkeletonsProps {
  /** Grey blocks, each as high as the content that it replaces. So nothing moves when the content appears. */
  children: ReactNode;
}

/** Shown in place of content that is still loading. It takes up its space at once, and becomes visible after a moment. */
export function Skeletons({ children }: SkeletonsProps) {
  return (
    <div aria-busy="true" className="flex animate-appear flex-col gap-3">
      <span className="sr-only">{t`Loading…`}</span>
      {children}
    </div>
  );
}

/** One grey block. Its height comes from `className`. */
export function Skeleton({ className }: { className: string }) {
  return <div aria-hidden="true" className={`rounded-lg border border-line bg-sunken ${className}`} />;
}

/** Says whether to show the skeleton: while something is loading, and until a skeleton that was seen has stayed long enough. */
export function useSkeleton(isLoading: boolean): boolean {
  const [isHeld, setIsHeld] = useState(false);
  useEffect(() => {
    if (!isLoading) return undefined;
    const timer = window.setTimeout(() => {
      setIsHeld(true);
    }, UNSEEN_MS);
    return () => {
      window.clearTimeout(timer);
    };
  }, [isLoading]);
  useEffect(() => {
    if (!isHeld) return undefined;
    const timer = window.setTimeout(() => {
      setIsHeld(false);
    }, MIN_SHOWN_MS);
    return () => {
      window.clearTimeout(timer);
    };
  }, [isHeld]);
  return isLoading || isHeld;
}
