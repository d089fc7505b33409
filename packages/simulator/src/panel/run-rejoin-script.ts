/** rejoin.sh in this world: it replaces all data by a copy of main's, and reports to the panel of its server. */
import { reportScriptPhase } from '@proxpanel/cluster/membership/report-script-phase';
import { standbySourceOf } from '@proxpanel/cluster/state/membership';
import { Fault } from '@proxpanel/contracts/fault';
import type { ScriptPhaseBody } from '@proxpanel/contracts/cluster/script';
import { checkAutomaticRejoin } from '../check-rejoin.ts';
import { copyMain } from '../postgres/copy-main.ts';
import type { Server, World } from '../world/world.ts';
import { checkRowsAreKept } from './lost-rows-ports.ts';
import type { PanelProcess } from './panel-process.ts';

const REPAIR_MS = 2_000;

/** Returns the exit status. */
export async function runRejoinScript(world: World, server: Server, process: PanelProcess): Promise<number> {
  const file = server.panel?.context.nodeFile.get();
  const source = file?.membership == null ? null : standbySourceOf(file.membership);
  const isByItself = file?.join_script?.attempt !== undefined;
  // Nothing protects the rows of a person who promotes this server while its script runs. So the check comes first.
  if (isByItself) checkRowsAreKept(world, server);
  if (isByItself && server.postgres.process === 'up') checkAutomaticRejoin(world, server);
  const copy = (): boolean => copyMain(world, server, source);
  await report(server, { phase: 'preflight', state: 'running', detail: '' });
  const isCopied = await process.ask(REPAIR_MS, copy);
  await report(server, { phase: isCopied ? 'done' : 'rolled_back', state: 'completed', detail: '' });
  return isCopied ? 0 : 1;
}

/** The script goes on if the panel does not take the report. */
async function report({ panel, disk }: Server, body: ScriptPhaseBody): Promise<void> {
  const token = /^PHASE_TOKEN='?([^'\n]+)/m.exec(disk.script)?.[1] ?? '';
  try {
    if (panel !== null) await reportScriptPhase(panel.context, token, body);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
  }
}
