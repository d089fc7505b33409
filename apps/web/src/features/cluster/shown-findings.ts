/** What the verdict shows to the admin, so that the other cards of the page do not show it again. */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Finding } from '@proxpanel/contracts/health/verdict';

/** How many other findings the page shows below the headline. If there are more, it shows only their number. */
export const SHOWN_ALSO = 3;

/**
 * Returns the command that the page shows beside the finding. null: there is none, or the steps of the join already show it.
 */
export function commandOf({ code, act, params }: Finding): string | null {
  const { command } = params;
  const isShownHere = act?.code === 'copy_command' && code !== 'script_waits';
  return isShownHere && typeof command === 'string' ? command : null;
}

/** Returns the finding that something is left to do after a failover. null: nothing is left. */
export function openListIn({ verdict }: ClusterStatus): Finding | null {
  return [verdict, ...verdict.also].find(({ act }) => act?.code === 'go_on_with_list') ?? null;
}

/** Says whether a hold would change anything. It would not if automatic failover is already off or on hold. */
export function canBeHeld({ failover }: Pick<ClusterStatus, 'failover'>): boolean {
  return failover?.blockers.some(({ code }) => code === 'hold' || code === 'switched_off') !== true;
}

/** Says whether an admin has shut the writes of this main. Only an admin opens them again. */
export function isShutByAdmin({ verdict }: Pick<ClusterStatus, 'verdict'>): boolean {
  return verdict.code === 'demoted_by_admin' && verdict.seen_by === undefined;
}
