/**
 * A viewer sees most of what an admin sees, and changes nothing (docs/panel.md#people). The server refuses every change. The page says
 * so at each button, before the viewer clicks.
 */
import { t } from '@lingui/core/macro';
import type { Availability } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useMe } from './session.ts';

const noReasons: readonly string[] = [];
const viewerSentence = () => t`You are a viewer: you can look, but not change anything.`;

/** Returns why this person may change nothing. Empty for other people than viewers. */
export function useViewerReasons(): readonly string[] {
  const isViewer = useMe().data?.user.role === 'viewer';
  return isViewer ? [viewerSentence()] : noReasons;
}

/** Returns the status with every action closed. Everything that it says about the cluster stays. */
export function forViewer(status: ClusterStatus): ClusterStatus {
  const closed: Availability = { allowed: false, reasons: [{ code: 'ADMIN_ONLY', sentence: viewerSentence() }] };
  const actions = Object.fromEntries(Object.keys(status.actions).map((name) => [name, closed]));
  return {
    ...status,
    actions: actions as ClusterStatus['actions'],
    nodes: status.nodes.map((node) => ({ ...node, remove: closed })),
  };
}
