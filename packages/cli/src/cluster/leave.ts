/** `proxpanel-cluster leave`: takes this secondary out of its cluster (docs/joining.md#leaving). */
import { Fault } from '@proxpanel/contracts/fault';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import { routerRemovalLine } from '@proxpanel/contracts/radius/router-recipe';
import type { OpenPanel } from './panel.ts';
import { confirmYes, type Terminal } from '../terminal.ts';

export interface LeaveOptions {
  readonly readOnly?: boolean;
  readonly yes?: boolean;
}

/** PostgreSQL may first have to replay what it has received. */
const LIMIT_MS = 90_000;

/** Resolves once this server stands alone. Throws BLOCKED, with the reason, if it cannot leave. */
export async function runLeave(panel: OpenPanel, terminal: Terminal, options: LeaveOptions): Promise<void> {
  const status = await panel.api.call('clusterStatus');
  const { allowed, reasons } = status.actions.leave;
  if (!allowed) throw new Fault('BLOCKED', reasons[0]?.sentence ?? 'This server cannot leave now.', { reasons });
  const routerLine = routerRemovalLine(status, status.server);
  if (routerLine !== null) {
    terminal.say('A departed server would reject new subscribers and swallow accounting.');
    terminal.say("Make sure that each router has the remaining servers, and then delete this one's entry:");
    terminal.print(`  ${routerLine}`);
  }
  const turnOn = panelCommand(status.server.commands, 'radius --on');
  terminal.say(`The RADIUS that the panel has set up here stops until you run: ${turnOn}`);
  const staysReadOnly = options.readOnly === true;
  const question = staysReadOnly
    ? 'This server stops following main. It keeps its data, and stays read-only. Go on?'
    : 'This server stops following main. It keeps its data, and takes writes on its own. Go on?';
  await confirmYes(terminal, question, options.yes === true);
  const body = { promote_database: !staysReadOnly };
  const { sentence } = await panel.api.call('leave', { body, timeoutMs: LIMIT_MS });
  terminal.say(sentence);
}
