import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { useState } from 'react';
import { Navigate, useLocation, useParams, useSearchParams } from 'react-router';
import { ChoiceDialog } from '../features/cluster/cluster-settings/choice-dialog.tsx';
import { LeaveOutDialog } from '../features/cluster/after/leave-out-dialog.tsx';
import { ClaimMainDialog } from '../features/cluster/divergence/claim-main-dialog.tsx';
import { RejoinDialog } from '../features/cluster/divergence/rejoin-dialog.tsx';
import { SellAnywayDialog } from '../features/cluster/writes/sell-anyway-dialog.tsx';
import { AllowAsyncDialog } from '../features/cluster/durability/allow-async-dialog.tsx';
import { HoldDialog } from '../features/cluster/failover/hold-dialog.tsx';
import { WitnessesDialog } from '../features/cluster/failover/witnesses-dialog.tsx';
import { DisbandDialog } from '../features/cluster/membership/disband-dialog.tsx';
import { LeaveDialog } from '../features/cluster/membership/leave-dialog.tsx';
import { CloneAgainDialog } from '../features/cluster/nodes/clone-again-dialog.tsx';
import { RemoveNodeDialog } from '../features/cluster/nodes/remove-node-dialog.tsx';
import { RenameDialog } from '../features/cluster/nodes/rename-dialog.tsx';
import { PromoteDrawer } from '../features/cluster/promote/promote-drawer.tsx';
import { RehearseDialog } from '../features/cluster/promote/rehearsal.tsx';
import { RotateSecretDialog } from '../features/cluster/secret/rotate-secret-dialog.tsx';
import { ShutWritesDialog } from '../features/cluster/writes/shut-writes-dialog.tsx';
import {
  CLUSTER_SETTINGS,
  CLUSTER_TAB,
  pageBehind,
  settingChoices,
  type ClusterDialog as Dialog,
} from '../stores/cluster-address.ts';
import { useClusterView } from './cluster-view.ts';

/** Shows the dialog that belongs to the page's address (stores/cluster-address.ts). */
export function ClusterDialog({ kind }: Pick<Dialog, 'kind'>) {
  const { status, isStale } = useClusterView();
  const { pathname } = useLocation();
  // A bookmark or an old message may lead here. Only the state at the opening counts, because Leave and Disband show their result
  // when the cluster is gone.
  const [hasCluster] = useState(status.cluster !== null || (kind === 'leave' && status.actions.leave.allowed));
  if (!hasCluster) return <Navigate to={pageBehind(pathname)} replace />;
  switch (kind) {
    case 'promote':
      return <PromoteDrawer status={status} isStale={isStale} />;
    case 'rehearse':
      return <RehearseDialog status={status} />;
    case 'hold':
      return <HoldDialog />;
    case 'claim_main':
      return <ClaimMainDialog status={status} />;
    case 'demote':
      return <ShutWritesDialog status={status} />;
    case 'allow_async':
      return <AllowAsyncDialog status={status} />;
    case 'sell_anyway':
      return <SellAnywayDialog status={status} />;
    case 'rejoin':
      return <RejoinDialog status={status} />;
    case 'clone_again':
      return <CloneAgainDialog status={status} />;
    case 'leave':
      return <LeaveDialog />;
    case 'disband':
      return <DisbandDialog />;
    case 'rotate_secret':
      return <RotateSecretDialog />;
    case 'witnesses':
      return <WitnessesDialog status={status} />;
    case 'settings':
      return <Settings />;
    case 'remove_node':
      return <RemoveNode />;
    case 'rename_node':
      return <RenameNode />;
    case 'leave_out':
      return <LeaveOut />;
  }
}

function LeaveOut() {
  const [query] = useSearchParams();
  const { promotionId = '' } = useParams();
  return <LeaveOutDialog promotionId={promotionId} keys={query.getAll('line')} />;
}

function Settings() {
  const { status } = useClusterView();
  const [query] = useSearchParams();
  const to = settingChoices.find((choice) => choice === query.get('to'));
  // All other settings are on a page of their own.
  if (to === undefined) return <Navigate to={CLUSTER_SETTINGS} replace />;
  return <ChoiceDialog key={to} status={status} to={to} />;
}

function RemoveNode() {
  const { status } = useClusterView();
  const node = useNodeInAddress();
  if (node === undefined) return <Navigate to={CLUSTER_SETTINGS} replace />;
  return <RemoveNodeDialog node={node} hasArbiter={status.arbiter !== null} />;
}

function RenameNode() {
  const { status } = useClusterView();
  const node = useNodeInAddress();
  if (node === undefined) return <Navigate to={CLUSTER_TAB} replace />;
  return <RenameDialog node={node} change={status.actions.change_settings} />;
}

/**
 * Returns the server from when the dialog was opened. The dialog must stay open even if a later poll does not contain this
 * server.
 */
function useNodeInAddress(): StatusNode | undefined {
  const { status } = useClusterView();
  const { id } = useParams();
  const [node] = useState(() => status.nodes.find((candidate) => String(candidate.id) === id));
  return node;
}
