import { t } from '@lingui/core/macro';
import { Suspense, type ReactNode } from 'react';
import { Outlet, useLocation } from 'react-router';
import { useIsStale } from '../features/cluster/verdict/shown-verdict.ts';
import { ErrorBoundary } from '../ui/error-boundary.tsx';
import { useAnchor } from '../ui/use-anchor.ts';
import { useFocusBack } from '../ui/use-focus-back.ts';

interface ClusterContentProps {
  /** Shown above the content. Its buttons work even while the server does not answer. */
  head?: ReactNode;
  /** A part of the content has not arrived yet. */
  isLoading?: boolean;
  children: ReactNode;
}

/**
 * The content of a page of the Cluster tab, and its dialogs, which are routes below the page. If the server does not answer,
 * the page shows no state as good, and its buttons are disabled.
 */
export function ClusterContent({ head, isLoading = false, children }: ClusterContentProps) {
  const isStale = useIsStale();
  const { pathname } = useLocation();
  const noteFocus = useFocusBack(isStale);
  useAnchor(isLoading);
  return (
    <div className="flex flex-col gap-3 max-sm:gap-2">
      {/* A dialog covers the page. It comes first here, so that its error message is at the top of the page. */}
      <Suspense fallback={null}>
        <ErrorBoundary key={pathname} part={t`This dialog`}>
          <Outlet />
        </ErrorBoundary>
      </Suspense>
      {head}
      <fieldset
        disabled={isStale}
        data-stale={isStale || undefined}
        className="flex min-w-0 flex-col gap-3 max-sm:gap-2"
        onFocus={noteFocus}
      >
        {/* If this fails, the verdict above and its buttons still work. */}
        <ErrorBoundary part={t`The rest of this page`}>{children}</ErrorBoundary>
      </fieldset>
    </div>
  );
}
