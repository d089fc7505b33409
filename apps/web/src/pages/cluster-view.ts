/** What the pages of the Cluster tab show: the newest status, and the verdict as it is shown now. */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { useStatus, wholeStatus } from '../api/cluster-status.ts';
import { useShownVerdict } from '../features/cluster/verdict/shown-verdict.ts';

interface ClusterView {
  readonly status: ClusterStatus;
  readonly verdict: Verdict;
  /** The server does not answer: the status is only what was last known. */
  readonly isStale: boolean;
}

/** Returns all that is known. The component renders again with each poll. To avoid that, use `useStatus`. */
export function useClusterView(): ClusterView {
  const status = useStatus(wholeStatus);
  const verdict = useShownVerdict();
  return { status, verdict, isStale: verdict.code === 'no_news' };
}
