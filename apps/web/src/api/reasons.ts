/** Converts reasons for buttons and error messages (docs/decisions.md#reasons-not-booleans). */
import type { Availability } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { ApiError } from './errors.ts';
import { saidText } from './said.ts';

/** Returns the sentences that say why an action is not allowed now. Empty: it is allowed. */
export function blockedBy({ allowed, reasons }: Availability): string[] {
  return allowed ? [] : reasons.map(saidText);
}

/** Like `blockedBy`, for an action that a secondary passes on to main. */
export function blockedOnAnyMember({ allowed, reasons }: Availability): string[] {
  return blockedBy({ allowed, reasons: reasons.filter((reason) => !names('not_main', [reason])) });
}

/** Returns the sentences that say why the server refused a call. */
export function refusedBy(error: unknown): string[] {
  // The reasons of these two codes are for programs, and repeat the error's own sentence.
  if (!(error instanceof ApiError) || error.code === 'BUSY' || error.code === 'OUTCOME_UNKNOWN') return [];
  return error.reasons.map(saidText);
}

/** Says whether `among` contains `code`. Ignores case: codes are lower case in reasons and upper case in errors. */
export function names(code: string, among: readonly { code: string }[]): boolean {
  return among.some((reason) => reason.code.toLowerCase() === code);
}

/** The only blocker that an admin may override, with a separate checkbox (docs/safety.md#arbiter-away). */
export const ARBITER_AWAY = 'arbiter_away';

/** Returns the reasons against a promotion that the admin cannot override. */
export function firmReasons(facts: ClusterStatus['promote']): ClusterStatus['promote']['reasons'] {
  if (facts.allowed) return [];
  return facts.reasons.filter((reason) => facts.mode !== 'emergency' || reason.code.toLowerCase() !== ARBITER_AWAY);
}
