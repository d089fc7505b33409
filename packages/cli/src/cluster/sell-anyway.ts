/** `proxpanel-cluster sell-anyway`: a main without a network may be reached only by its console (docs/safety.md#cut-off). */
import { confirmYes, type Terminal } from '../terminal.ts';
import type { OpenPanel } from './panel.ts';

/** @throws Fault BLOCKED if this server has not stopped selling. */
export async function runSellAnyway(panel: OpenPanel, terminal: Terminal, yes: boolean): Promise<void> {
  const warning = 'The secondary may be selling too. If it takes over, it lacks the sales that you make here.';
  await confirmYes(terminal, `${warning} Sell anyway?`, yes);
  await panel.api.call('sellAnyway', { body: {} });
  terminal.say('This server sells again, until a member answers or its panel restarts.');
}
