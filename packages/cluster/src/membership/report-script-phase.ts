/**
 * Records the phases that the running join or rejoin script reports, so that the page shows its progress
 * (docs/joining.md#the-script).
 */
import type { ScriptPhaseBody } from '@proxpanel/contracts/cluster/script';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import type { MembershipContext } from './context.ts';
import { completeRejoin } from '../replication/rejoin-node.ts';
import { matchesHash } from '../scripts/issue-script-credential.ts';
import { isDone, withScriptPhase } from '../state/script-progress.ts';
import { settleClone } from '../replication/settle-clone.ts';

/**
 * Records a phase that the newest script reports.
 *
 * @throws Fault BAD_TOKEN unless the token belongs to the newest script.
 */
export async function reportScriptPhase(
  context: MembershipContext,
  token: string,
  body: ScriptPhaseBody,
): Promise<void> {
  const script = context.nodeFile.get().join_script;
  if (script === null || !matchesHash(token, script.phase_token_sha256)) {
    throw new Fault('BAD_TOKEN', 'The token is not that of the newest script.');
  }
  // A last error of the old data must not count for the clone.
  if (script.clone_again !== undefined && isDone(body)) context.database.takeCorruption();
  await context.nodeFile.update((file) => withScriptPhase(file, body, context.clock.nowMs()));
  // The script has just replaced the database or put it back. So read its state at once, and do not wait for the next
  // regular check.
  if (body.phase === 'streaming' || body.phase === 'done' || body.phase === 'rolled_back')
    await context.database.look();
  if (isDone(body)) await completeRepair(context);
  else await settleClone(context, null);
}

/**
 * Completes the repair after rejoin.sh has ended. Does not throw if the repair cannot be completed yet: the panel tries
 * again regularly.
 */
async function completeRepair(context: MembershipContext): Promise<void> {
  try {
    await completeRejoin(context);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    context.log.warn({ code: error.code, ...errorFields(error) }, 'completing the rejoin failed; will retry');
  }
}
