import { Navigate, Route, useLocation } from 'react-router';
import { CLUSTER_SETTINGS, dialogPaths, type ClusterDialog } from '../stores/cluster-address.ts';
import { lazyPage } from './lazy-page.tsx';

// Each page is loaded when it is first shown. All use the frame of the tab, which reads the status for them.
const Frame = lazyPage(async () => (await import('./cluster-page.tsx')).ClusterPage);
const Overview = lazyPage(async () => (await import('./cluster-overview-page.tsx')).ClusterOverviewPage);
const SetUp = lazyPage(async () => (await import('./cluster-set-up-page.tsx')).ClusterSetUpPage);
const History = lazyPage(async () => (await import('./cluster-history-page.tsx')).ClusterHistoryPage);
const Settings = lazyPage(async () => (await import('./cluster-settings-page.tsx')).ClusterSettingsPage);
const Recovery = lazyPage(async () => (await import('./cluster-recovery-page.tsx')).ClusterRecoveryPage);
const Server = lazyPage(async () => (await import('./cluster-server-page.tsx')).ClusterServerPage);
const Change = lazyPage(async () => (await import('./cluster-change-page.tsx')).ClusterChangePage);
const Dialog = lazyPage(async () => (await import('./cluster-dialogs.tsx')).ClusterDialog);

/** A dialog is a route below each page that has a button for it (stores/cluster-address.ts). */
const dialogs = (...kinds: readonly ClusterDialog['kind'][]) =>
  kinds.map((kind) => <Route key={kind} path={dialogPaths[kind]} element={<Dialog kind={kind} />} />);

const FAILOVER_DIALOGS = ['rehearse', 'hold', 'allow_async', 'settings', 'witnesses'] as const;

/** Redirects an address of an older version, which bookmarks, sent messages and older members still use. */
function ToSettings({ dialog, section = '' }: { dialog?: ClusterDialog['kind']; section?: string }) {
  const { search, hash } = useLocation();
  const pathname = dialog === undefined ? CLUSTER_SETTINGS : `${CLUSTER_SETTINGS}/${dialogPaths[dialog]}`;
  return <Navigate to={{ pathname, search, hash: hash || section }} replace />;
}

/** The routes of the Cluster tab. */
export const clusterRoutes = (
  <Route path="cluster" element={<Frame />}>
    <Route element={<Overview />}>
      <Route index element={null} />
      {dialogs('promote', 'rehearse', 'hold', 'claim_main', 'demote', 'allow_async', 'settings', 'rejoin', 'leave')}
      {dialogs('remove_node', 'clone_again', 'sell_anyway')}
    </Route>
    <Route path="change/:id" element={<Change />} />
    <Route path="set-up" element={<SetUp />} />
    <Route path="set-up/main" element={<SetUp way="main" />}>
      {dialogs('rotate_secret', 'settings')}
    </Route>
    <Route path="set-up/join" element={<SetUp way="join" />}>
      {dialogs('leave', 'settings')}
    </Route>
    <Route path="history" element={<History />} />
    <Route path="configure" element={<Settings />}>
      {dialogs(...FAILOVER_DIALOGS, 'rotate_secret', 'leave', 'disband', 'remove_node')}
    </Route>
    <Route path="protection" element={<ToSettings />} />
    {FAILOVER_DIALOGS.map((kind) => (
      <Route key={kind} path={`protection/${dialogPaths[kind]}`} element={<ToSettings dialog={kind} />} />
    ))}
    <Route path="notifications" element={<ToSettings section="#notifications" />} />
    <Route path="after/:promotionId" element={<Recovery />}>
      {dialogs('leave_out')}
    </Route>
    <Route path="repair" element={<Recovery />} />
    <Route path="servers/:id" element={<Server />}>
      {dialogs('rename_node')}
    </Route>
  </Route>
);
