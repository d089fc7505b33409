import { t } from '@lingui/core/macro';
import { Navigate, useSearchParams } from 'react-router';
import { useMe } from '../api/session.ts';
import { useApiQuery } from '../api/use-api-query.ts';
import { Brand, LoginBackground } from '../features/panel/branding/brand.tsx';
import { SignInForm } from '../features/panel/sign-in/sign-in-form.tsx';
import { useTitle, useTitleState } from '../ui/use-title.ts';

/**
 * Returns `from` only if it is a path of this panel. Otherwise a link could send people to another site after the sign-in.
 */
function localPath(from: string | null): string {
  return from !== null && /^\/(?![/\\])/.test(from) ? from : '/';
}

/** Shows the sign-in form. After the sign-in, returns to the page that the person wanted. */
export function SignInPage() {
  useTitle(t`Sign in`);
  const me = useMe();
  const company = useApiQuery('readCompanyName').data?.company_name ?? '';
  const name = company === '' ? 'ProxPanel' : company;
  useTitleState(null, name);
  const [search] = useSearchParams();
  if (me.data !== undefined && me.data !== null) return <Navigate to={localPath(search.get('from'))} replace />;
  return (
    <main className="flex min-h-dvh items-start justify-center px-5 pt-[14vh]">
      <LoginBackground />
      <div className="relative w-full max-w-sm rounded-lg border border-line bg-surface p-6">
        <h1 className="mb-5 text-xl font-semibold break-words">
          <Brand name={name} />
        </h1>
        <SignInForm />
      </div>
    </main>
  );
}
