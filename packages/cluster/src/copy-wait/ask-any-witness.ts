/** Gets the sign of a network for which replies wait (docs/safety.md#alone). */
import { knownWitnesses } from '../observing/witness-addresses.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { CopyWaitContext } from './context.ts';
import { checkingMain, lostTouchMs } from './cut-off-facts.ts';

/**
 * Asks once after each loss of touch. Each witness is asked on its own, so that the first answer counts at once. A regular round would
 * wait for the silent ones, such as the routers at the secondary's site.
 */
export async function askAnyWitness(context: CopyWaitContext, signal: AbortSignal): Promise<void> {
  const { cutOff } = context.memory;
  const membership = checkingMain(context);
  if (membership === null || cutOff.askedMs >= (lostTouchMs(context, membership) ?? -Infinity)) return;
  const askedMs = (cutOff.askedMs = bootMs(context));
  await Promise.all(
    knownWitnesses(membership).map(async (address) => {
      const answered = await context.network.answering([address], signal);
      if (answered.length > 0) cutOff.witnessedMs = Math.max(cutOff.witnessedMs, askedMs);
    }),
  );
}
