/** `proxpanel-cluster setup-list`: prints what is still to be set up, and declines or reopens lines. */
import { Argument, Option, type Command } from 'commander';
import { Fault } from '@proxpanel/contracts/fault';
import { isSetupName, setupNames, stepsOf, withDeclined } from '@proxpanel/contracts/health/setup-list';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import type { Terminal } from '../terminal.ts';
import type { OpenPanel } from './panel.ts';

/** A panel measures its facts every 5 s. */
const WAIT_MS = 12_000;
const PAUSE_MS = 500;
const NAME_WIDTH = Math.max(...setupNames.map((name) => name.length)) + 2;
const STATE_WIDTH = 10;

interface SetupListRequest {
  readonly change?: 'decline' | 'reopen' | undefined;
  readonly names?: readonly string[];
  /** FreeRADIUS has just been started, and the panel may not have noticed. */
  readonly awaitRadius?: boolean;
  /** The same for the timer of the backups. */
  readonly awaitBackups?: boolean;
}

type WithPanel = (name: string, work: (panel: OpenPanel) => Promise<void>) => Promise<void>;

export function addSetupListCommand(program: Command, withPanel: WithPanel, terminal: Terminal): void {
  program
    .command('setup-list')
    .addArgument(new Argument('[change]', 'without it: print the list').choices(['decline', 'reopen']))
    .argument('[lines...]', setupNames.join(', '))
    .addOption(new Option('--await-radius').hideHelp())
    .addOption(new Option('--await-backups').hideHelp())
    .description('what is still to be set up, each with its command')
    .action((change: SetupListRequest['change'], names: string[], options: SetupListRequest) =>
      withPanel('setup-list', (panel) => runSetupList(panel, terminal, { change, names, ...options })),
    );
}

/**
 * Faults: NOT_CONFIGURED outside a cluster, BLOCKED while the panel is stopped, INVALID_REQUEST for an unknown line, and the
 * refusals of the panel.
 */
export async function runSetupList(panel: OpenPanel, terminal: Terminal, request: SetupListRequest): Promise<void> {
  const { change, names = [] } = request;
  let status = await panel.api.call('clusterStatus');
  if (status.cluster === null) throw new Fault('NOT_CONFIGURED', 'This server belongs to no cluster.');
  // Only a running panel measures the lines.
  if (!panel.runs)
    throw new Fault('BLOCKED', `The panel is stopped. Start it first: ${status.server.commands.restart_panel}`);
  if (change !== undefined) {
    const lines = names.flatMap((text) => text.toLowerCase().split(',')).filter((name) => name !== '');
    if (lines.length === 0 || !lines.every(isSetupName)) {
      throw new Fault('INVALID_REQUEST', `Name one or more of these lines: ${setupNames.join(', ')}.`);
    }
    const declined = withDeclined(status.cluster.settings.setup_declined, lines, change === 'decline');
    await panel.api.call('changeSettings', { body: { setup_declined: declined } });
    // A secondary learns of the change a moment later.
    const hasArrived = async (): Promise<boolean> => {
      status = await panel.api.call('clusterStatus');
      return status.cluster?.settings.setup_declined.join() === declined.join();
    };
    await panel.pollUntil(hasArrived, { limitMs: WAIT_MS, pauseMs: PAUSE_MS });
  } else if (!isMeasured(status, request)) {
    const isReady = async (): Promise<boolean> => {
      status = await panel.api.call('clusterStatus');
      return isMeasured(status, request);
    };
    await panel.pollUntil(isReady, { limitMs: WAIT_MS, pauseMs: PAUSE_MS });
  }
  terminal.say(describeSetup(status));
}

function isMeasured({ setup = [], radius = [], server }: ClusterStatus, request: SetupListRequest): boolean {
  const { awaitRadius = false, awaitBackups = false } = request;
  const hasRadius = radius.some(({ is_self: isSelf, state }) => isSelf && state === 'answering');
  const lacksBackups = setup.some(
    ({ name, commands }) => name === 'backups' && commands.some(({ node_id: id }) => id === server.node_id),
  );
  return (
    setup.every(({ state }) => state !== 'unknown') && (hasRadius || !awaitRadius) && !(lacksBackups && awaitBackups)
  );
}

function describeSetup(status: ClusterStatus): string {
  const { setup = [], server } = status;
  const rows = setup.flatMap((line) => [
    `  ${line.state.padEnd(STATE_WIDTH)}${line.name.padEnd(NAME_WIDTH)}${line.sentence}`,
    ...stepsOf(line, server.api_url).map((step) => `  ${' '.repeat(STATE_WIDTH + NAME_WIDTH)}→ ${step}`),
  ]);
  const counts = ['open', 'unknown'].flatMap((counted) => {
    const { length } = setup.filter(({ state }) => state === counted);
    return length === 0 ? [] : [`${String(length)} ${counted}`];
  });
  if (counts.length === 0) return ['Set-up list: nothing is open.', ...rows].join('\n');
  const command = panelCommand(server.commands, 'setup-list');
  const hint = `To see this list again: ${command}. To do without a line, add: decline NAME`;
  return [`Set-up list: ${counts.join(', ')}.`, ...rows, hint].join('\n');
}
