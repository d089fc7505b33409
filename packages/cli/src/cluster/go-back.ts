/** `proxpanel-cluster promote --go-back`: the diverged old main becomes main again (docs/failover.md#going-back). */
import type { GoBackGap } from '@proxpanel/contracts/cluster/go-back';
import { Fault } from '@proxpanel/contracts/fault';
import { typedName, type Terminal } from '../terminal.ts';
import type { ClaimOptions } from './claim-main.ts';
import { followOperation, reportOutcome } from './follow-operation.ts';
import type { OpenPanel } from './panel.ts';

export interface GoBackOptions extends ClaimOptions {
  readonly acceptGap?: string;
}

/** Works on either server. Faults: BLOCKED when main refuses or the operation fails; NOT_AVAILABLE; CONFIRMATION_NEEDED. */
export async function runGoBack(panel: OpenPanel, terminal: Terminal, options: GoBackOptions): Promise<void> {
  if (!panel.runs)
    throw new Fault('NOT_AVAILABLE', 'Going back needs the panels of all servers. Start this one first.');
  const { lists, parting } = await panel.api.call('lostRowLists');
  // `parting` also has main's own rows, which are not lost.
  const list = parting?.lists.find(({ id }) => lists.some((lost) => lost.id === id));
  if (list === undefined)
    throw new Fault('NOT_AVAILABLE', 'No old main has diverged, or it has not listed its rows yet.');
  const params = { id: list.id };
  const { reasons, gap } = await panel.api.call('previewGoBack', { params });
  if (reasons.length > 0) throw new Fault('BLOCKED', reasons.map(({ sentence }) => sentence).join(' '));
  const name = `"${list.node_name}"`;
  terminal.say(`Going back: ${name} becomes main again. Writes pause while the present main lists its own rows.`);
  const confirm = await typedName(terminal, `Type ${name} to make that server main again.`, options.confirm);
  const acceptGap = options.acceptGap ?? (gap === undefined ? undefined : await askAboutGap(terminal, gap));
  const { operation_id: id } = await panel.api.call('goBack', {
    params,
    body: { confirm, reason: options.reason, accept_gap: acceptGap },
  });
  reportOutcome(await followOperation(panel, id, terminal.say), terminal);
  terminal.say("Next, on the page Recovery: add the former main's rows, rejoin it, and resume automatic failover.");
}

function askAboutGap(terminal: Terminal, { name, sentence }: GoBackGap): Promise<string> {
  if (!terminal.interactive)
    throw new Fault('BLOCKED', `${sentence} To go back anyway, add --accept-gap with that name.`);
  return terminal.ask(`${sentence}\nType "${name}" to accept that.\n>`);
}
