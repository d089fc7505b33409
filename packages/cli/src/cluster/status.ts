/** `proxpanel-cluster status`. */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { evaluateStatus } from './evaluate-status.ts';
import type { OpenPanel } from './panel.ts';
import { showStatus } from './show-status.ts';
import type { Terminal } from '../terminal.ts';

/** Prints the status. Resolves with the exit code (docs/command-line.md#status). */
export async function runStatus(
  panel: OpenPanel,
  terminal: Terminal,
  options: { readonly json?: boolean },
): Promise<number> {
  const status = await panel.api.call('clusterStatus');
  const facts = { status, panelRuns: panel.runs, mainTakesWrites: await asksMain(panel, status) };
  const evaluation = evaluateStatus(facts);
  if (options.json === true) terminal.print(JSON.stringify(status, null, 2));
  else terminal.say(showStatus(facts, evaluation).trimEnd());
  return evaluation.exitCode;
}

/** Returns whether main takes writes. null: main did not answer, or this server is no secondary. */
async function asksMain(panel: OpenPanel, { nodes, server }: ClusterStatus): Promise<boolean | null> {
  const main = nodes.find((node) => node.is_main);
  return server.role !== 'secondary' || main === undefined ? null : panel.takesWrites(main.api_url);
}
