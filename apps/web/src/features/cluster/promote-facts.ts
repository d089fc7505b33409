/**
 * Reads facts for the button "Promote to Main" and its drawer from the cluster's status.
 */
import { t } from '@lingui/core/macro';
import type { PromoteBody } from '@proxpanel/contracts/cluster/operations';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { ApiError } from '../../api/errors.ts';
import { ARBITER_AWAY, firmReasons, names } from '../../api/reasons.ts';
import { saidText } from '../../api/said.ts';

type PromoteFacts = ClusterStatus['promote'];

/**
 * The checkboxes that an admin must tick before the change.
 *
 * - `loss`: writes will be lost, or the loss is not known.
 * - `main_off`: main may be alive. Without an arbiter, only a person can check this.
 * - `no_arbiter`: the arbiter does not answer, and the admin promotes the server without it.
 */
export type Tick = 'loss' | 'main_off' | 'no_arbiter';

/** Returns the checkboxes that are needed now. If the server has no warnings, there are none. */
export function ticksFor({ promote, arbiter }: ClusterStatus, refusal: Error | null): Tick[] {
  if (promote.mode !== 'emergency') return [];
  const { warnings } = promote;
  const isLossy = names('loss_expected', warnings) || names('loss_unknown', warnings);
  const mayLive = ['main_answers', 'main_never_heard', 'main_silent'].some((code) => names(code, warnings));
  return [
    ...(isLossy ? (['loss'] as const) : []),
    ...(mayLive && arbiter === null ? (['main_off'] as const) : []),
    ...(needsNoArbiter(promote, refusal) ? (['no_arbiter'] as const) : []),
  ];
}

/** The blocker may be in the status, or only in the server's refusal. */
function needsNoArbiter({ reasons, warnings }: PromoteFacts, refusal: Error | null): boolean {
  const refused = refusal instanceof ApiError ? [{ code: refusal.code }, ...refusal.reasons] : [];
  return names(ARBITER_AWAY, [...reasons, ...warnings, ...refused]);
}

/** Returns the reasons that the admin cannot override as sentences, in the language of the page. */
export function firmBlockers(facts: PromoteFacts): string[] {
  return firmReasons(facts).map(saidText);
}

interface Typed {
  reason: string;
  withoutArbiter: boolean;
}

export function bodyOf(facts: PromoteFacts, { reason, withoutArbiter }: Typed): PromoteBody {
  return {
    mode: facts.mode,
    ...(facts.node_id === null ? {} : { node_id: facts.node_id }),
    ...(facts.mode === 'emergency' ? { replaces_node_id: facts.replaces_node_id } : {}),
    // The drawer has compared the typed name. A main with an older version accepts only the stored spelling.
    ...(facts.confirm_name === null ? {} : { confirm: facts.confirm_name }),
    ...(reason.trim() === '' ? {} : { reason: reason.trim() }),
    ...(withoutArbiter ? { without_arbiter: true } : {}),
  };
}

/** Returns the name of the server that would become main, for use inside a sentence. */
export function candidateName({ nodes, promote }: ClusterStatus): string {
  return nodes.find((node) => node.id === promote.node_id)?.display_name ?? t`this server`;
}

/** Returns the name of the present main, for use inside a sentence. */
export function mainName({ nodes }: ClusterStatus): string {
  return nodes.find((node) => node.is_main)?.display_name ?? t`the old main server`;
}
