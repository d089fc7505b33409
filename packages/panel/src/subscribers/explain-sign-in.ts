/** Says what RADIUS would answer to a subscriber now (docs/panel.md#why-a-subscriber-cannot-connect). */
import type { User } from '@proxpanel/contracts/accounts/auth';
import { hasRight } from '@proxpanel/contracts/accounts/rights';
import { Fault } from '@proxpanel/contracts/fault';
import type { SignInOutlook } from '@proxpanel/contracts/panel/sign-in-outlook';
import { ownerOf } from '../ownership.ts';
import type { SubscriberStore } from '../ports.ts';
import type { ColumnSeal } from '../seal-column.ts';

/** Faults: NOT_FOUND, DATABASE_DOWN. */
export async function explainSignIn(
  deps: { readonly subscribers: Pick<SubscriberStore, 'signInFacts'>; readonly seal: ColumnSeal },
  user: User,
  id: number,
): Promise<SignInOutlook> {
  const facts = await deps.subscribers.signInFacts(id, ownerOf(user));
  const { speed, password_sealed: sealed } = facts;
  const refusals: SignInOutlook['refusals'] = [];
  if (!facts.is_active) refusals.push('inactive');
  if (facts.is_expired) refusals.push('expired');
  if (sealed === null) refusals.push('no_password');
  else if (!canOpen(deps.seal, sealed)) refusals.push('unreadable_password');
  const hidesRule = !hasRight(user, 'seeBandwidthRules') && speed?.rule_name != null;
  return {
    refusals,
    speed: hidesRule ? { ...speed, rule_name: null, download_kbps: null, upload_kbps: null } : speed,
    is_at_session_limit: facts.is_at_session_limit,
  };
}

function canOpen(seal: ColumnSeal, sealed: Buffer): boolean {
  try {
    seal.open(sealed);
    return true;
  } catch (error) {
    if (error instanceof Fault) return false;
    throw error;
  }
}
