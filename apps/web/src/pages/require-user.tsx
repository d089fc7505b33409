import { t } from '@lingui/core/macro';
import type { MeReply } from '@proxpanel/contracts/accounts/auth';
import { Suspense } from 'react';
import { Navigate, Outlet, useLocation } from 'react-router';
import { originalOf, sentenceOf } from '../api/errors.ts';
import { hasSessionEnded, useMe } from '../api/session.ts';
import { Original } from '../ui/banner.tsx';
import { Button } from '../ui/button.tsx';
import { StatePage } from '../ui/state-page.tsx';
import { ForbiddenPage } from './forbidden-page.tsx';
import { lazyPage } from './lazy-page.tsx';

const SignInAgain = lazyPage(async () => (await import('./sign-in-again.tsx')).SignInAgain);

/**
 * Shows the page only to signed-in users. Others go to the sign-in page, and return here after the sign-in. If a session ends
 * while the page is shown, the page stays in grey, and a drawer above it asks for the password.
 */
export function RequireUser() {
  const me = useMe();
  const location = useLocation();
  if (me.data !== undefined && me.data !== null) {
    const { username } = me.data.user;
    const hasEnded = hasSessionEnded(me);
    return (
      <>
        {/* The key makes sure that another person does not see what this one has typed. */}
        <div key={username} data-stale={hasEnded || undefined} className="contents">
          <Outlet />
        </div>
        <Suspense fallback={null}>{hasEnded ? <SignInAgain username={username} /> : null}</Suspense>
      </>
    );
  }
  if (me.data === null) {
    const from = `${location.pathname}${location.search}${location.hash}`;
    return <Navigate to={from === '/' ? '/sign-in' : `/sign-in?from=${encodeURIComponent(from)}`} replace />;
  }
  if (me.isError && !me.isFetching) {
    return (
      <main className="px-5">
        <StatePage title={t`The panel cannot be shown`}>
          <p>{sentenceOf(me.error)}</p>
          <Original text={originalOf(me.error)} />
          <div>
            <Button kind="primary" onClick={() => void me.refetch()}>
              {t`Try again`}
            </Button>
          </div>
        </StatePage>
      </main>
    );
  }
  return (
    // The empty frame of the panel, so that nothing moves when the panel comes.
    <div aria-busy="true" className="min-h-dvh md:grid md:grid-cols-[13.5rem_1fr]">
      <div className="border-line max-md:h-14 max-md:border-b md:border-e" />
      <main>
        <span className="sr-only">{t`Loading…`}</span>
      </main>
    </div>
  );
}

/** Shows "not allowed" to everybody else (docs/panel.md#people). */
export function OnlyFor({ who }: { who: (me: MeReply | null | undefined) => boolean }) {
  return who(useMe().data) ? <Outlet /> : <ForbiddenPage />;
}
