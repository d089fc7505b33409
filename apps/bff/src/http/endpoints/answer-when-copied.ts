/** Lets the reply to a write wait until a secondary has the write (docs/api.md#confirmed-writes). */
import type { ClockPort } from '@proxpanel/cluster/ports/ports';
import { waitAtMost } from '@proxpanel/cluster/ports/shared/wait-at-most';
import { BRIEF_WAIT_MS, copyWaitOf, outcomeUnknown } from '@proxpanel/contracts/api/copy-wait';
import type { Endpoint } from '@proxpanel/contracts/api/endpoint';
import { isPreview, isSale } from '@proxpanel/contracts/api/writes';
import { Fault } from '@proxpanel/contracts/fault';

export interface CopyWaitDeps {
  readonly clock: ClockPort;
  readonly takesWrites: () => boolean;
  /** Resolves with false if the write may be lost with main's role. */
  readonly awaitCopy: (write: { readonly isSale: boolean }) => Promise<boolean>;
}

/** @throws Fault OUTCOME_UNKNOWN, and those of `write`. */
export async function answerWhenCopied(
  { clock, takesWrites, awaitCopy }: CopyWaitDeps,
  { endpoint, body }: { readonly endpoint: Endpoint; readonly body: unknown },
  write: () => Promise<unknown>,
): Promise<unknown> {
  const wait = isPreview(body) ? 'none' : copyWaitOf(endpoint);
  if (wait === 'none' || wait === 'in_route' || (wait === 'if_writable' && !takesWrites())) return write();
  const isCopied = (): Promise<boolean> => awaitCopy({ isSale: isSale(endpoint.path) });
  const requireCopy = async (): Promise<void> => {
    if (!(await isCopied())) throw outcomeUnknown();
  };
  const reply = await write().catch(async (error: unknown) => {
    // This refusal, too, says that the write is saved.
    if (error instanceof Fault && error.code === 'ALREADY_DONE') await requireCopy();
    throw error;
  });
  await (wait === 'brief' ? waitAtMost(clock, BRIEF_WAIT_MS, isCopied()) : requireCopy());
  return reply;
}
