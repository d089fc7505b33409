/** `proxpanel-cluster join`: joins a main server and waits until this server follows it. */
import { text } from 'node:stream/consumers';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { quoted } from '@proxpanel/contracts/messages/host-commands';
import { recipeServers, routerRecipe } from '@proxpanel/contracts/radius/router-recipe';
import type { ClusterStatus, JoinProgress } from '@proxpanel/contracts/health/status';
import { askPatiently } from './retry.ts';
import { runSetupList } from './setup-list.ts';
import type { OpenPanel } from './panel.ts';
import type { Terminal } from '../terminal.ts';

/** A clone of a large database over a slow link takes hours. */
const COPY_LIMIT_MS = 24 * 3_600_000;
const PAUSE_MS = 500;

export interface JoinOptions {
  /** False: the caller prints it later. */
  readonly setupList: boolean;
}

/**
 * Reads the cluster's secret from standard input, never from an argument: every user of the machine can read arguments. May
 * be repeated: if the copy already runs, it only waits.
 *
 * @throws Fault BLOCKED when the script failed, with its own sentence; and the refusals of the panel.
 */
export async function runJoin(
  panel: OpenPanel,
  terminal: Terminal,
  main: string,
  { setupList }: JoinOptions,
): Promise<void> {
  const status = await panel.api.call('clusterStatus');
  let arbiterHost: string | undefined;
  if (!followsMain(status) && status.join?.runs !== 'running') {
    if (terminal.interactive) terminal.say("Paste the cluster's secret. Then press Enter and Ctrl+D.");
    const secret = (await text(process.stdin)).trim();
    await panel.serveToOthers();
    panel.act();
    const reply = await panel.api.call('setupSecondary', { body: { main_address: main, cluster_secret: secret } });
    arbiterHost = reply.missing_arbiter_host;
    if (reply.tls_warning !== undefined) terminal.say(reply.tls_warning);
    const { join } = await panel.api.call('clusterStatus');
    if (join?.runs === 'by_hand') terminal.say(`Run this in another terminal, as root: ${reply.script_command}`);
  }
  const joined = await waitForCopy(panel, terminal);
  terminal.say('When the page Routers shows that RADIUS answers on all servers, paste this into each MikroTik router:');
  terminal.print(`\n${routerRecipe(recipeServers(joined))}\n`);
  if (setupList) {
    // The join has succeeded, whatever happens to the list.
    await runSetupList(panel, terminal, {}).catch((error: unknown) => {
      terminal.say(`The set-up list cannot be shown. ${messageOf(error)}`);
    });
  }
  askForArbiterToken(terminal, joined, arbiterHost);
  terminal.say('This server follows main: streaming.');
}

/** `host` is unknown in a repeated join, which only waits. */
function askForArbiterToken(terminal: Terminal, status: ClusterStatus, host: string | undefined): void {
  if (host === undefined && status.failover?.blockers.some(({ code }) => code === 'arbiter_missing') !== true) return;
  // The id is never given again, so the login of a replaced server can be deleted later.
  const login = `node${String(status.nodes.find((node) => node.is_self)?.id)}`;
  const { installed_by: installedBy, in_panel: inPanel } = status.server.commands;
  terminal.say('Main uses an arbiter. There is no automatic failover until this server has its own login there.');
  if (installedBy === 'hand') {
    terminal.say('Create one, set the ARBITER_ variables, and restart the panel: docs/arbiter.md#your-own-etcd');
    return;
  }
  terminal.say('On the arbiter, run this, which prints a token:');
  terminal.say(`  bash proxpanel-arbiter ${quoted(host ?? 'ITS-ADDRESS')} ${login}`);
  terminal.say('Then run this here, and paste the token:');
  terminal.say(`  ${inPanel}proxpanel-setup --arbiter`);
}

/** Returns whether this server receives main's changes now. */
export function followsMain({ divergence, nodes }: ClusterStatus): boolean {
  const own = nodes.find((node) => node.is_self);
  return divergence === null && own?.status === 'online' && own.wal.state === 'streaming';
}

async function waitForCopy(panel: OpenPanel, terminal: Terminal): Promise<ClusterStatus> {
  let said = '';
  let last: ClusterStatus | undefined;
  const ask = askPatiently(panel.clock, () => panel.api.call('clusterStatus'));
  const follows = async (): Promise<boolean> => {
    const status = await ask();
    if (status === null) return false;
    const line = status.join === null ? '' : describeProgress(status.join);
    if (line !== said && line !== '') terminal.say(line);
    said = line;
    last = status;
    return followsMain(status);
  };
  const hasEnded = await panel.pollUntil(follows, { limitMs: COPY_LIMIT_MS, pauseMs: PAUSE_MS });
  if (hasEnded && last !== undefined) return last;
  throw new Fault('BLOCKED', 'The copy has not ended within a day; the status says more.');
}

/** Throws BLOCKED if the script has failed. */
function describeProgress({ phases, clone, runs }: JoinProgress): string {
  const last = phases.at(-1);
  if (last === undefined) return '';
  if (runs !== 'running' && (last.phase === 'failed' || last.phase === 'rolled_back')) {
    throw new Fault('BLOCKED', phases.findLast(({ state }) => state === 'failed')?.detail ?? last.detail);
  }
  if (last.phase !== 'base_backup' || clone?.percent == null) return `  ${last.phase}: ${last.detail}`;
  return `  copied: ${String(Math.floor(clone.percent / 5) * 5)} %`;
}
