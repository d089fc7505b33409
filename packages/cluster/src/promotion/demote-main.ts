/**
 * An admin makes this main read-only, and no other server is promoted. No committed write is lost (docs/safety.md#demote).
 * The server stays read-only after every restart, until an admin promotes this server or another one.
 */
import { logIfDefect } from '@proxpanel/contracts/defect';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import { inTurn, say, type Phrase } from '@proxpanel/contracts/messages/say';
import type { PromotionContext } from './context.ts';
import { isOpenHandover } from '../state/handover.ts';
import { configuredRole, requireMembership } from '../state/membership.ts';
import { recordEvent } from '../state/record-event.ts';
import { changeMembership, withDemotion, withoutDemotion } from '../state/change-membership.ts';

const LIMIT_MS = 120_000;

/**
 * Puts main's database into recovery (read-only), and resolves when this is done. Ends clients that are still connected.
 * PostgreSQL rolls back their open transactions.
 *
 * @throws Fault CONFIRMATION_NEEDED without the typed name; NOT_MAIN; BUSY; PREFLIGHT_FAILED with the sentences of
 * docs/safety.md#preflight; HOST_FAULT or DATABASE_DOWN if the database did not go into recovery. After a fault, the panel
 * takes writes as before.
 */
export async function demoteMain(
  context: PromotionContext,
  body: { readonly confirm: string; readonly reason?: string | undefined },
  actor: string,
): Promise<void> {
  return context.lock.run(say('a demotion'), async () => {
    const membership = requireMembership(context.nodeFile.get());
    if (configuredRole(membership) !== 'main') throw new Fault('NOT_MAIN', 'This server is not main.');
    if (!isSameName(body.confirm, membership.display_name)) {
      const sentence = `Type the name of this server, "${membership.display_name}", to shut its writes.`;
      throw new Fault('CONFIRMATION_NEEDED', sentence, { field: 'confirm' });
    }
    if (isOpenHandover(membership.handover)) throw new Fault('BUSY', 'A switchover is not settled yet.');
    const { reason: why = '' } = body;
    const reason = inTurn(
      why === ''
        ? say('{actor} shut the writes of this main.', { actor })
        : say('{actor} shut the writes of this main ({why}).', { actor, why }),
      say('To open them again, run: {command}', { command: panelCommand(context.own.commands, 'promote') }),
    );
    await shut(context, reason);
    const at = new Date(context.clock.nowMs()).toISOString();
    await changeMembership(context, (now) => withDemotion(now, at, reason));
    const event = { type: 'main_demoted', actor, message: reason, severity: 'critical' } as const;
    await recordEvent(context, { ...event, nodeId: membership.node_id });
  });
}

/**
 * Shuts the gate (the panel's own stop for writes) first, so that the panel begins no new write. Then puts the database into
 * recovery.
 */
async function shut(context: PromotionContext, reason: Phrase): Promise<void> {
  const { state, sentence } = await context.database.look();
  if (state === 'recovery') return;
  if (state !== 'writable') throw new Fault('DATABASE_DOWN', `The database cannot be shut now: ${sentence}`);
  const { refusals } = await context.replication.checkForShutdown();
  const [refusal] = refusals;
  if (refusal !== undefined) throw new Fault('PREFLIGHT_FAILED', refusal.sentence, { reasons: [...refusals] });
  const wasOpen = context.roles.view().gateShutBy === null;
  context.roles.shutGate('fence', reason);
  try {
    await context.replication.demote(context.clock.timeout(LIMIT_MS));
  } catch (error) {
    logIfDefect(context.log, error, 'a demotion failed');
    // The database may be in recovery although the call failed, so look at its state.
    if ((await context.database.look()).state === 'recovery') return;
    if (wasOpen) context.roles.openGate('fence');
    throw new Fault('HOST_FAULT', `The writes could not be shut: ${messageOf(error)}`, { cause: error });
  }
  await context.database.look();
}

/**
 * Undoes an admin's demotion. After that, this main takes writes again as after any restart (docs/safety.md#fail-safe):
 * once it has the lease, or another server confirms that it is still main. Does nothing if no admin has demoted this server.
 */
export async function endDemotion(context: PromotionContext): Promise<void> {
  if (context.nodeFile.get().membership?.fence?.kind !== 'ordered') return;
  await changeMembership(context, withoutDemotion);
  // The database is still read-only, so the panel must begin no write. The panel's regular loop (`tick/`) opens the gate
  // once the database takes writes again.
  context.roles.shutGate('asking');
}
