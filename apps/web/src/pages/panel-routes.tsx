import { i18n } from '@lingui/core';
import { t } from '@lingui/core/macro';
import { I18nProvider } from '@lingui/react';
import { isValidElement, Suspense } from 'react';
import { createRoutesFromElements, matchRoutes, Navigate, Route, Routes } from 'react-router';
import { canSeeAll, seesImport, seesRecords } from '../api/session.ts';
import { direction } from '../stores/language.ts';
import { useTheme } from '../stores/theme.ts';
import { ErrorBoundary } from '../ui/error-boundary.tsx';
import { clusterRoutes } from './cluster-routes.tsx';
import { isLazyPage, lazyPage } from './lazy-page.tsx';
import { NotFoundPage } from './not-found-page.tsx';
import { PanelFrame } from './panel-frame.tsx';
import { OnlyFor, RequireUser } from './require-user.tsx';
import { SettingsPage } from './settings-page.tsx';

// Load each page only when it is first shown. Most pages need the large form library, and resellers never see half of the
// pages.
const SignInPage = lazyPage(async () => (await import('./sign-in-page.tsx')).SignInPage);
const DashboardPage = lazyPage(async () => (await import('./dashboard-page.tsx')).DashboardPage);
const SubscribersPage = lazyPage(async () => (await import('./subscribers-page.tsx')).SubscribersPage);
const SubscriberPage = lazyPage(async () => (await import('./subscriber-page.tsx')).SubscriberPage);
const SubscriberImportPage = lazyPage(async () => (await import('./subscriber-import-page.tsx')).SubscriberImportPage);
const SubscriberChangesPage = lazyPage(
  async () => (await import('./subscriber-changes-page.tsx')).SubscriberChangesPage,
);
const ServicesPage = lazyPage(async () => (await import('./services-page.tsx')).ServicesPage);
const NasPage = lazyPage(async () => (await import('./nas-page.tsx')).NasPage);
const ResellersPage = lazyPage(async () => (await import('./resellers-page.tsx')).ResellersPage);
const InvoicesPage = lazyPage(async () => (await import('./invoices-page.tsx')).InvoicesPage);
const InvoicePage = lazyPage(async () => (await import('./invoice-page.tsx')).InvoicePage);
const AuditPage = lazyPage(async () => (await import('./audit-page.tsx')).AuditPage);
const AccountPage = lazyPage(async () => (await import('./account-page.tsx')).AccountPage);
const TokensPage = lazyPage(async () => (await import('./tokens-page.tsx')).TokensPage);
const PeoplePage = lazyPage(async () => (await import('./people-page.tsx')).PeoplePage);
const AppearancePage = lazyPage(async () => (await import('./appearance-page.tsx')).AppearancePage);
const CompanyPage = lazyPage(async () => (await import('./company-page.tsx')).CompanyPage);
const BrandingPage = lazyPage(async () => (await import('./branding-page.tsx')).BrandingPage);
const LicensePage = lazyPage(async () => (await import('./license-page.tsx')).LicensePage);

/** Shows short messages, for example "The settings are saved". */
const Toaster = lazyPage(async () => (await import('sonner')).Toaster);

const Loading = () => <p className="p-5 text-muted">{t`Loading…`}</p>;

/** All routes of the page. Add new paths also to `pagePaths` in packages/contracts, because the server needs them too. */
export const panelRoutes = (
  <>
    <Route path="/sign-in" element={<SignInPage />} />
    <Route element={<RequireUser />}>
      <Route element={<PanelFrame />}>
        <Route index element={<Navigate to="/dashboard" replace />} />
        <Route path="/dashboard" element={<DashboardPage />} />
        <Route path="/subscribers" element={<SubscribersPage />} />
        <Route element={<OnlyFor who={seesImport} />}>
          <Route path="/subscribers/import" element={<SubscriberImportPage />} />
        </Route>
        <Route path="/subscribers/changes" element={<SubscriberChangesPage />} />
        <Route path="/subscribers/:id" element={<SubscriberPage />} />
        <Route element={<OnlyFor who={canSeeAll} />}>
          <Route path="/routers" element={<NasPage />} />
          <Route path="/resellers" element={<ResellersPage />} />
        </Route>
        <Route element={<OnlyFor who={seesRecords} />}>
          <Route path="/services" element={<ServicesPage />} />
          <Route path="/invoices" element={<InvoicesPage />} />
          <Route path="/invoices/:id" element={<InvoicePage />} />
          <Route path="/audit-log" element={<AuditPage />} />
        </Route>
        <Route path="/settings" element={<SettingsPage />}>
          <Route index element={<Navigate to="appearance" replace />} />
          <Route path="appearance" element={<AppearancePage />} />
          <Route path="account" element={<AccountPage />} />
          <Route element={<OnlyFor who={canSeeAll} />}>
            <Route path="people" element={<PeoplePage />} />
            <Route path="tokens" element={<TokensPage />} />
            <Route path="company" element={<CompanyPage />} />
            <Route path="branding" element={<BrandingPage />} />
            <Route path="license" element={<LicensePage />} />
            {clusterRoutes}
          </Route>
        </Route>
        <Route path="*" element={<NotFoundPage />} />
      </Route>
    </Route>
  </>
);

/**
 * Loads what the page at this address consists of. Without this, React would load and show one part after the other, with a
 * pause before each. If a part cannot be loaded, the page says so later.
 */
export async function loadPagesAt(pathname: string): Promise<void> {
  const matches = matchRoutes(createRoutesFromElements(panelRoutes), pathname) ?? [];
  const types = matches.map(({ route }) => (isValidElement(route.element) ? route.element.type : null));
  await Promise.allSettled(types.flatMap((page) => (isLazyPage(page) ? [page.loadAhead()] : [])));
}

export function PanelRoutes() {
  const theme = useTheme((state) => state.choice);
  return (
    <I18nProvider i18n={i18n}>
      <ErrorBoundary>
        <Suspense fallback={<Loading />}>
          <Routes>{panelRoutes}</Routes>
        </Suspense>
      </ErrorBoundary>
      <ErrorBoundary part={t`Short messages`}>
        <Suspense fallback={null}>
          <Toaster
            theme={theme}
            dir={direction()}
            position={direction() === 'rtl' ? 'bottom-left' : 'bottom-right'}
            containerAriaLabel={t`Notifications`}
            toastOptions={{ closeButtonAriaLabel: t`Close toast` }}
            closeButton
          />
        </Suspense>
      </ErrorBoundary>
    </I18nProvider>
  );
}
