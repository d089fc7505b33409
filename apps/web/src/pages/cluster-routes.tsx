import { Route } from 'react-router';
import { dialogPaths, type ClusterDialog } from '../stores/cluster-address.ts';
import { lazyPage } from './lazy-page.tsx';

// Each page is loaded when it is first shown. All use the frame of the tab, which reads the status for them.
const Frame = lazyPage(async () => (await import('./cluster-page.tsx')).ClusterPage);
const Overview = lazyPage(async () => (await import('./cluster-overview-page.tsx')).ClusterOverviewPage);
const SetUp = lazyPage(async () => (await import('./cluster-set-up-page.tsx')).ClusterSetUpPage);
const History = lazyPage(async () => (await import('./cluster-history-page.tsx')).ClusterHistoryPage);
const Protection = lazyPage(async () => (await import('./cluster-protection-page.tsx')).ClusterProtectionPage);
const Notifications = lazyPage(async () => (await import('./cluster-notifications-page.tsx')).ClusterNotificationsPage);
const Configure = lazyPage(async () => (await import('./cluster-configure-page.tsx')).ClusterConfigurePage);
const Recovery = lazyPage(async () => (await import('./cluster-recovery-page.tsx')).ClusterRecoveryPage);
const Server = lazyPage(async () => (await import('./cluster-server-page.tsx')).ClusterServerPage);
const Change = lazyPage(async () => (await import('./cluster-change-page.tsx')).ClusterChangePage);
const Dialog = lazyPage(async () => (await import('./cluster-dialogs.tsx')).ClusterDialog);

/** A dialog is a route below each page that has a button for it (stores/cluster-address.ts). */
const dialogs = (...kinds: readonly ClusterDialog['kind'][]) =>
  kinds.map((kind) => <Route key={kind} path={dialogPaths[kind]} element={<Dialog kind={kind} />} />);

/** The routes of the Cluster tab. */
export const clusterRoutes = (
  <Route path="cluster" element={<Frame />}>
    <Route element={<Overview />}>
      <Route index element={null} />
      {dialogs('promote', 'rehearse', 'hold', 'claim_main', 'demote', 'allow_async', 'settings', 'rejoin', 'leave')}
      {dialogs('remove_node', 'clone_again')}
    </Route>
    <Route path="change/:id" element={<Change />} />
    <Route path="set-up" element={<SetUp />} />
    <Route path="set-up/main" element={<SetUp way="main" />}>
      {dialogs('rotate_secret')}
    </Route>
    <Route path="set-up/join" element={<SetUp way="join" />}>
      {dialogs('leave', 'settings')}
    </Route>
    <Route path="history" element={<History />} />
    <Route path="protection" element={<Protection />}>
      {dialogs('rehearse', 'hold', 'allow_async', 'settings', 'witnesses')}
    </Route>
    <Route path="notifications" element={<Notifications />} />
    <Route path="configure" element={<Configure />}>
      {dialogs('settings', 'rotate_secret', 'leave', 'disband', 'remove_node')}
    </Route>
    <Route path="after/:promotionId" element={<Recovery />}>
      {dialogs('leave_out')}
    </Route>
    <Route path="repair" element={<Recovery />} />
    <Route path="servers/:id" element={<Server />}>
      {dialogs('rename_node')}
    </Route>
  </Route>
);
