/**
 * `proxpanel-cluster claim-main`: an admin declares that this server is the only main, when no other server can confirm it
 * (docs/safety.md#terms).
 */
import { Fault } from '@proxpanel/contracts/fault';
import { followOperation, reportOutcome } from './follow-operation.ts';
import type { OpenPanel } from './panel.ts';
import { typedName, type Terminal } from '../terminal.ts';

export interface ClaimOptions {
  readonly confirm?: string;
  readonly reason?: string;
}

/**
 * Resolves once this server takes writes. Throws BLOCKED, with the reasons, when this server may not be declared the
 * only main. Throws CONFIRMATION_NEEDED when the admin has not typed the server's name.
 */
export async function runClaimMain(panel: OpenPanel, terminal: Terminal, options: ClaimOptions): Promise<void> {
  const status = await panel.api.call('clusterStatus');
  const { allowed, reasons } = status.actions.claim_main;
  if (!allowed)
    throw new Fault('BLOCKED', reasons[0]?.sentence ?? 'This server cannot be declared the only main now.', {
      reasons,
    });
  const name = status.server.display_name ?? '';
  const warning =
    'If another server took writes meanwhile, there are two histories afterwards, and one of them will be thrown away.';
  terminal.say(warning);
  const confirm = await typedName(
    terminal,
    `Type the name of this server, "${name}", to say that it is the only main.`,
    options.confirm,
  );
  panel.act();
  const body = { confirm, reason: options.reason };
  const { operation_id: id } = await panel.api.call('claimMain', { body });
  reportOutcome(await followOperation(panel, id, terminal.say), terminal);
}
