import { t } from '@lingui/core/macro';
import type { MeReply } from '@proxpanel/contracts/accounts/auth';
import {
  History,
  Layers,
  LayoutDashboard,
  Menu,
  ReceiptText,
  Router,
  Settings2,
  Store,
  Users,
  type LucideIcon,
} from 'lucide-react';
import { Suspense, useState } from 'react';
import { Link, NavLink, Outlet, useLocation } from 'react-router';
import { useLastReply } from '../api/cluster-status.ts';
import { wholeTextOf } from '../api/errors.ts';
import { canSeeAll, seesRecords, useMe, useSignOut } from '../api/session.ts';
import { useApiQuery } from '../api/use-api-query.ts';
import { userRoleText } from '../api/user-role.ts';
import { Brand } from '../features/panel/branding/brand.tsx';
import { ServerSign } from '../features/cluster/verdict/server-sign.tsx';
import { CLUSTER_TAB } from '../stores/cluster-address.ts';
import { resetClusterPage } from '../stores/cluster-page.ts';
import { Badge } from '../ui/badge.tsx';
import { Button } from '../ui/button.tsx';
import { ErrorBoundary } from '../ui/error-boundary.tsx';
import { dateTimeText } from '../ui/format.ts';
import { ServerClockContext } from '../ui/server-time.tsx';
import { TimeZoneNote } from '../ui/time-zone-note.tsx';
import { useKeptFocus } from '../ui/use-kept-focus.ts';
import { useTick } from '../ui/use-now.ts';
import { lazyPage } from './lazy-page.tsx';
import { PanelBanners } from './panel-banners.tsx';

const PanelExtras = lazyPage(async () => (await import('./panel-extras.tsx')).PanelExtras);

const navClass = ({ isActive }: { isActive: boolean }): string =>
  `flex min-h-(--touch) items-center gap-2.5 rounded-md px-2.5 py-1.5 font-medium ${isActive ? 'bg-sunken text-ink' : 'text-muted hover:bg-sunken hover:text-ink'}`;

const ways = (): readonly { address: string; name: string; icon: LucideIcon; who?: typeof canSeeAll }[] => [
  { address: '/dashboard', name: t`Dashboard`, icon: LayoutDashboard },
  { address: '/subscribers', name: t`Subscribers`, icon: Users },
  { address: '/services', name: t`Services`, icon: Layers, who: seesRecords },
  { address: '/routers', name: t`Routers (NAS)`, icon: Router, who: canSeeAll },
  { address: '/resellers', name: t`Resellers`, icon: Store, who: canSeeAll },
  { address: '/invoices', name: t`Invoices`, icon: ReceiptText, who: seesRecords },
  { address: '/audit-log', name: t`Audit log`, icon: History, who: seesRecords },
  { address: '/settings', name: t`Settings`, icon: Settings2 },
];

/** The frame around every page: name, menu, signed-in user, and a banner if something is in the way. */
export function PanelFrame() {
  const me = useMe({ poll: true }).data ?? null;
  const seesAll = canSeeAll(me);
  const isClusterTab = useLocation().pathname.startsWith(CLUSTER_TAB);
  const readClock = useLastReply();
  const content = useKeptFocus();
  return (
    <ServerClockContext value={readClock}>
      <div className="min-h-dvh md:grid md:grid-cols-[13.5rem_1fr] print:block">
        <a
          href="#content"
          onClick={(event) => {
            // The browser would add an entry to its history that the router cannot count (ui/guarded-history.ts).
            event.preventDefault();
            content.current?.focus();
          }}
          className="sr-only z-50 rounded-md bg-surface px-3 py-2 focus:not-sr-only focus:fixed focus:start-2 focus:top-2"
        >
          {t`Skip to the content`}
        </a>
        <div className="border-line max-md:border-b md:border-e print:hidden">
          <Head me={me} isClusterTab={isClusterTab} />
        </div>
        <main
          ref={content}
          id="content"
          tabIndex={-1}
          className="mx-auto w-full max-w-6xl min-w-0 px-4 py-4 outline-none md:px-8"
        >
          <PanelBanners seesAll={seesAll} />
          <TimeZoneNote className="mb-1 text-end" />
          <Suspense fallback={<p className="text-muted">{t`Loading…`}</p>}>
            <Outlet />
          </Suspense>
        </main>
      </div>
    </ServerClockContext>
  );
}

/**
 * The column beside every page. In a narrow window it is a line above the page, with the name, the state of the cluster, and
 * a button that opens the menu. The menu closes after a click on a link.
 */
function Head({ me, isClusterTab }: { me: MeReply | null; isClusterTab: boolean }) {
  const company = useApiQuery('readPanelSettings').data?.settings.company_name ?? '';
  const panelName = company === '' ? 'ProxPanel' : company;
  const seesAll = canSeeAll(me);
  const { pathname } = useLocation();
  const [openAt, setOpenAt] = useState<string | null>(null);
  const isOpen = openAt === pathname;
  const shownWays = ways().filter(({ who }) => who?.(me) ?? true);
  const inMenu = `${isOpen ? 'flex' : 'hidden'} w-full flex-col md:flex`;
  return (
    <header className="flex flex-wrap items-center gap-x-3 gap-y-2 px-4 py-2.5 md:sticky md:top-0 md:h-dvh md:flex-col md:flex-nowrap md:items-stretch md:gap-4 md:overflow-y-auto md:px-3 md:py-5">
      <Link to="/" className="min-w-0 flex-1 text-lg font-semibold break-words md:flex-none md:px-2.5">
        <Brand name={panelName} />
      </Link>
      {/* Keeps its height while it loads. On a narrow screen there is mostly no keyboard, and no space for the button. */}
      <div className="grid min-h-(--control-compact) max-md:hidden">
        <ErrorBoundary part={t`The search`}>
          <Suspense fallback={null}>
            <PanelExtras seesAll={seesAll} pages={shownWays} />
          </Suspense>
        </ErrorBoundary>
      </div>
      <Button
        className="max-md:order-2 md:hidden"
        aria-expanded={isOpen}
        aria-controls="panel-ways"
        onClick={() => {
          setOpenAt(isOpen ? null : pathname);
        }}
      >
        <Menu aria-hidden="true" className="size-4" />
        <span className="max-[24rem]:sr-only">{t`Menu`}</span>
      </Button>
      <nav id="panel-ways" aria-label={t`Panel`} className={`${inMenu} gap-1 max-md:order-3`}>
        {shownWays.map(({ address, name, icon: Icon }) => (
          <NavLink key={address} to={address} className={navClass}>
            <Icon aria-hidden="true" className="size-4" />
            {name}
          </NavLink>
        ))}
      </nav>
      <div className="min-w-0 max-md:order-1 md:mt-auto">
        <ServerSign seesAll={seesAll} panelName={panelName} isClusterTab={isClusterTab} />
      </div>
      {me === null ? null : (
        <div className={`${inMenu} max-md:order-4`}>
          <SignedIn me={me} />
        </div>
      )}
    </header>
  );
}

function SignedIn({ me }: { me: MeReply }) {
  const signOut = useSignOut();
  // Once this server is main, the accounts are its own.
  const joinedAt = me.writes.main_url === null ? null : me.accounts_from_main_since;
  return (
    <div className="flex flex-col gap-3">
      {joinedAt === null ? null : <AccountsNote since={joinedAt} />}
      <p className="px-2.5 text-sm">
        <bdi className="font-medium">{me.user.username}</bdi> <Badge>{userRoleText(me.user.role)}</Badge>
      </p>
      <Button
        busy={signOut.isPending}
        onClick={() => {
          signOut.mutate(undefined, {
            onSuccess: resetClusterPage,
            onError: (error) => {
              void import('sonner').then(({ toast }) => toast.error(wholeTextOf(error)));
            },
          });
        }}
      >
        {t`Sign out`}
      </Button>
    </div>
  );
}

const DAY_MS = 86_400_000;

/** For a day after a join, explains why this server's earlier passwords have stopped working. */
function AccountsNote({ since }: { since: string }) {
  const isNews = useTick((nowMs) => nowMs - Date.parse(since) < DAY_MS);
  if (!isNews) return null;
  return (
    <p className="px-2.5 text-sm text-muted">
      {t`This server joined the cluster on ${{ time: dateTimeText(since) }}, and uses its accounts and passwords.`}
    </p>
  );
}
