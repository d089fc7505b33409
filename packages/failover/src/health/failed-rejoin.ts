/** Sentences about a run of `rejoin.sh` that has failed. */
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { CopyFacts } from './facts.ts';

export const sayRejoinFailed = (other: string): Sentence => say('The rejoin of {other} has failed.', { other });

/** Returns the next step and the cause. null: no rejoin has failed. */
export function explainFailedRejoin(copy: CopyFacts | undefined): Sentence | null {
  if (copy?.failedRejoin === undefined) return null;
  const { reason, isRetried } = copy.failedRejoin;
  return inTurn(
    isRetried ? say('It tries again in about a minute.') : say('Correct the cause, and repeat the rejoin.'),
    say('The script reported: {reason}', { reason }),
  );
}
