/**
 * `proxpanel-cluster promote`: starts a planned switchover or an emergency promotion, or lets a main that waits read-only
 * take writes again. The command prints which of the three it does.
 */
import type { PromoteBody } from '@proxpanel/contracts/cluster/operations';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Fault } from '@proxpanel/contracts/fault';
import { followOperation, reportOutcome } from './follow-operation.ts';
import { runGoBack, type GoBackOptions } from './go-back.ts';
import type { OpenPanel } from './panel.ts';
import { resumeWaitingMain } from './resume-waiting-main.ts';
import { confirmYes, typedName, type Terminal } from '../terminal.ts';

export interface PromoteOptions extends GoBackOptions {
  readonly emergency?: boolean;
  readonly switchover?: boolean;
  readonly goBack?: boolean;
  readonly withoutArbiter?: boolean;
  readonly yes?: boolean;
}

/**
 * Resolves once the change is complete. Faults: BLOCKED when the change failed, and the fault of a panel that refuses it.
 */
export async function runPromote(panel: OpenPanel, terminal: Terminal, options: PromoteOptions): Promise<void> {
  if (options.emergency === true && options.switchover === true) {
    throw new Fault('INVALID_REQUEST', 'Say --emergency or --switchover, not both.');
  }
  if (options.goBack === true) {
    if (options.emergency === true || options.switchover === true || options.withoutArbiter === true) {
      throw new Fault('INVALID_REQUEST', '--go-back does not go with --emergency, --switchover or --without-arbiter.');
    }
    return runGoBack(panel, terminal, options);
  }
  if (options.acceptGap !== undefined) throw new Fault('INVALID_REQUEST', '--accept-gap needs --go-back.');
  const status = await panel.api.call('clusterStatus');
  const { role } = status.server;
  if (role === 'standalone') throw new Fault('NOT_CONFIGURED', 'This server belongs to no cluster.');
  if (role === 'main' && status.database.state !== 'writable') {
    await resumeWaitingMain(panel, terminal, status, options);
    return;
  }
  const mode = modeOf(status, options);
  if (role === 'main' && mode === 'emergency') {
    throw new Fault('NOT_SECONDARY', 'This server is main and takes writes; run promote --emergency on the secondary.');
  }
  if (mode === 'switchover') await beginSwitchover(panel, terminal, status, options);
  else await beginEmergency(panel, terminal, status, options);
  const body = bodyOf(status, mode, options);
  reportOutcome(await followOperation(panel, await begin(panel, terminal, body), terminal.say), terminal);
}

function modeOf({ server, promote }: ClusterStatus, options: PromoteOptions): PromoteBody['mode'] {
  if (options.emergency === true) return 'emergency';
  if (options.switchover === true || server.role === 'main') return 'switchover';
  return promote.mode;
}

function bodyOf({ promote }: ClusterStatus, mode: PromoteBody['mode'], options: PromoteOptions): PromoteBody {
  const { confirm, reason } = options;
  const body = { mode, node_id: promote.node_id ?? undefined, confirm, reason };
  if (mode === 'switchover') return body;
  // The admin may answer our question minutes later, when another server has become main.
  return { ...body, replaces_node_id: promote.replaces_node_id, without_arbiter: options.withoutArbiter };
}

async function beginSwitchover(
  panel: OpenPanel,
  terminal: Terminal,
  { promote, nodes }: ClusterStatus,
  options: PromoteOptions,
): Promise<void> {
  const candidate = nodes.find((node) => node.id === promote.node_id);
  const whom = candidate === undefined ? 'The secondary' : `"${candidate.display_name}"`;
  terminal.say(`Planned switchover: ${whom} becomes main, nothing is lost, writes pause for a moment.`);
  await confirmYes(terminal, 'Switch over now?', options.yes === true);
  // During a switchover both servers call each other. If the panel is stopped here, this process has to answer these
  // calls.
  await panel.serveToOthers();
  panel.act();
}

async function beginEmergency(
  panel: OpenPanel,
  terminal: Terminal,
  { promote, server, arbiter, nodes }: ClusterStatus,
  options: PromoteOptions,
): Promise<void> {
  if (options.withoutArbiter !== true && promote.reasons.some(({ code }) => code === 'arbiter_away')) {
    terminal.say('The arbiter does not answer. If you are sure that main is down, add --without-arbiter.');
  }
  terminal.say(
    `Emergency promotion: "${server.display_name ?? ''}" becomes main, and the old main is shut where it answers.`,
  );
  // While main takes writes, the status offers a planned change. That offer has no warnings for an emergency.
  if (promote.mode === 'switchover') {
    const main = nodes.find((node) => node.id === promote.replaces_node_id);
    const who = main === undefined ? 'Another server' : `"${main.display_name}"`;
    terminal.say(
      `Warning: ${who} is main and takes writes. An emergency shuts it, and may lose some of them. Use --switchover to lose nothing.`,
    );
  }
  if (promote.loss_forecast !== null) terminal.say(promote.loss_forecast.sentence);
  for (const { sentence } of promote.warnings) terminal.say(`Warning: ${sentence}`);
  if (!panel.runs && arbiter !== null) {
    terminal.say(
      `There is an arbiter: a main without its panel is shut within seconds. Start the panel right afterwards: ${server.commands.restart_panel}`,
    );
  }
  await confirmYes(terminal, 'Promote this server now?', options.yes === true);
  panel.act();
}

/** Starts the promotion. Asks the admin to type the server's name only if the panel demands it. */
async function begin(panel: OpenPanel, terminal: Terminal, body: PromoteBody): Promise<string> {
  try {
    return (await panel.api.call('promote', { body })).operation_id;
  } catch (error) {
    if (!(error instanceof Fault) || error.code !== 'CONFIRMATION_NEEDED' || body.confirm !== undefined) throw error;
    for (const { sentence } of error.details.reasons ?? []) terminal.say(`Warning: ${sentence}`);
    const confirm = await typedName(terminal, error.message, undefined);
    return (await panel.api.call('promote', { body: { ...body, confirm } })).operation_id;
  }
}
