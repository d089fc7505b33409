/** A command that waits for hours goes on after a lost reply, and while the panel restarts. */
import { Fault, isReplyLost } from '@proxpanel/contracts/fault';
import type { OpenPanel } from './panel.ts';

/** The panel may be away for this time. */
const ABSENT_LIMIT_MS = 60_000;

/**
 * Returns a question that resolves with null while the panel has no answer.
 *
 * @param passing codes of further refusals that end by themselves.
 * @throws the last fault, if there was no answer for a minute. Every other fault at once.
 */
export function askPatiently<Answer>(
  clock: OpenPanel['clock'],
  ask: () => Promise<Answer>,
  passing: readonly string[] = [],
): () => Promise<Answer | null> {
  let answeredMs = clock.steadyMs();
  return async () => {
    try {
      const answer = await ask();
      answeredMs = clock.steadyMs();
      return answer;
    } catch (error) {
      const mayPass =
        isReplyLost(error) ||
        (error instanceof Fault && ['SHUTTING_DOWN', 'STARTING', ...passing].includes(error.code));
      if (!mayPass || clock.steadyMs() - answeredMs > ABSENT_LIMIT_MS) throw error;
      return null;
    }
  };
}
