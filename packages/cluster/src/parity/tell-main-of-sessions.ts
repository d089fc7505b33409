/** A secondary tells main which sessions have begun and ended on this secondary (docs/panel.md#sessions). */
import type { Revocation, SignIn } from '@proxpanel/contracts/accounts/sessions';
import type { ParityContext } from './context.ts';
import { configuredRole, mainPeer, targetOf } from '../state/membership.ts';

/** This time-out is short, because the user who signs out waits for this call. */
const SEND_TIMEOUT_MS = 2_000;

type Teller = Pick<ParityContext, 'nodeFile' | 'peers'>;

/**
 * Sends signed-out sessions to main, at most REVOCATIONS_PER_CALL in one call. Does nothing on main or on a standalone
 * server. Throws the faults of PeerPort.call. READ_ONLY and DATABASE_DOWN mean that main could not store the list.
 */
export async function sendRevocations(context: Teller, revocations: readonly Revocation[]): Promise<void> {
  const main = mainOf(context);
  if (main === null) return;
  const body = { revocations: [...revocations] };
  await context.peers.call('takeRevocations', main, body, { timeoutMs: SEND_TIMEOUT_MS });
}

/** Uses up a code on main. Returns false if it was used before, and true if no other server is main. Faults: those of PeerPort.call. */
export async function spendOnMain(context: Teller, code: Revocation): Promise<boolean> {
  const main = mainOf(context);
  if (main === null) return true;
  return (await context.peers.call('spendCode', main, code, { timeoutMs: SEND_TIMEOUT_MS })).body.is_first;
}

/** Sends new sessions to main, at most SIGN_INS_PER_CALL in one call. Otherwise like `sendRevocations`. */
export async function sendSignIns(context: Teller, signIns: readonly SignIn[]): Promise<void> {
  const main = mainOf(context);
  if (main === null) return;
  await context.peers.call('takeSignIns', main, { sign_ins: [...signIns] }, { timeoutMs: SEND_TIMEOUT_MS });
}

function mainOf({ nodeFile }: Teller): ReturnType<typeof targetOf> | null {
  const { membership } = nodeFile.get();
  const main = membership === null ? null : mainPeer(membership);
  if (membership === null || main === null || configuredRole(membership) !== 'secondary') return null;
  return targetOf(membership, main);
}
