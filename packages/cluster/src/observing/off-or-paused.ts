/** Asks `whyOffOrPaused` about the setting and the pauses that node.json has now. */
import type { Reason } from '@proxpanel/contracts/primitives';
import {
  whyOffOrPaused,
  type HoldDetail,
  type OffOrPausedCode,
  type Pauses,
} from '@proxpanel/failover/blockers/off-or-paused';
import type { Membership } from '../ports/node-file.ts';

export function pausesOf({ hold, last_failover: last }: Pick<Membership, 'hold' | 'last_failover'>): Pauses {
  return {
    hold: hold === null ? null : { wallUntilMs: Date.parse(hold.until), actor: hold.actor, reason: hold.reason },
    lastFailover: last === null ? null : { wallAtMs: Date.parse(last.at), acknowledged: last.acknowledged },
  };
}

export function findOffOrPaused(
  membership: Membership,
  wallMs: number,
  detail?: HoldDetail,
): Reason<OffOrPausedCode>[] {
  const policy = { autoFailover: membership.settings.auto_failover };
  return whyOffOrPaused({ policy, self: pausesOf(membership), wallMs }, detail);
}
