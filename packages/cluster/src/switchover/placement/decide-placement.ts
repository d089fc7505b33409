/** Decides when main begins a return or a scheduled switchover (docs/failover.md#planning-the-main-role). */
import type { Placement } from '@proxpanel/contracts/cluster/placement';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { windowAt } from './window.ts';

/** Later than this, the admin no longer expects the pause of writes. */
const MAX_DELAY_MS = 15 * 60_000;
const DAY_MS = 86_400_000;

/** What main knows of the member that would take its role. */
export interface TargetFacts {
  readonly wallMs: number;
  readonly name: string;
  /** A hold, a pending reboot, or a check that blocks or warns. */
  readonly obstacle: Sentence | null;
  /** For how long there has been no obstacle. */
  readonly healthyMs: number;
}

export type PlacementDecision =
  | { readonly kind: 'switch' }
  | { readonly kind: 'wait'; readonly why: Sentence | null }
  | { readonly kind: 'missed'; readonly why: Sentence };

/** A scheduled switchover goes first, because a return would cancel it. */
export function targetNodeId(placement: Placement): number | null {
  return placement.scheduled?.node_id ?? placement.return_node_id;
}

export function decidePlacement(placement: Placement, facts: TargetFacts): PlacementDecision {
  if (placement.scheduled !== null) return decideScheduled(placement.scheduled.at, facts);
  const why = facts.obstacle ?? whyReturnWaits(placement, facts);
  return why === null ? { kind: 'switch' } : { kind: 'wait', why };
}

function decideScheduled(at: string, { wallMs, name, obstacle }: TargetFacts): PlacementDecision {
  const delayMs = wallMs - Date.parse(at);
  if (delayMs < 0) return { kind: 'wait', why: null };
  if (delayMs > MAX_DELAY_MS) {
    const missed = say('The switchover to "{name}" missed its time, {at}.', { name, at });
    return { kind: 'missed', why: inTurn(missed, obstacle) };
  }
  return obstacle === null ? { kind: 'switch' } : { kind: 'wait', why: obstacle };
}

function whyReturnWaits(placement: Placement, { wallMs, name, healthyMs }: TargetFacts): Sentence | null {
  const { window, attempt, healthy_for_ms: neededMs } = placement;
  if (window !== null && windowAt(window, wallMs) === null) return say('The window is closed.');
  if (attempt !== null) {
    const triedMs = Date.parse(attempt.at);
    if (window === null ? wallMs - triedMs < DAY_MS : windowAt(window, triedMs) === windowAt(window, wallMs)) {
      return say('A failed switchover is tried again a day later.');
    }
  }
  if (healthyMs >= neededMs) return null;
  return say('"{name}" must first be healthy for {needed_ms}.', { name, needed_ms: neededMs });
}
