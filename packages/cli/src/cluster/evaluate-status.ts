/** Tells an admin whether all is well, and what to do next. A pure function. */
import { panelCommand } from '@proxpanel/contracts/host-commands';
import type { ClusterStatus } from '@proxpanel/contracts/status';
import type { Finding } from '@proxpanel/contracts/verdict';
import { worstOf } from '@proxpanel/contracts/verdict-levels';

export interface StatusFacts {
  readonly status: ClusterStatus;
  /** True when the panel runs on this host. */
  readonly panelRuns: boolean;
  /**
   * Only for a secondary: whether main takes writes now. null: main does not answer, or this server is no secondary.
   */
  readonly mainTakesWrites: boolean | null;
}

export interface StatusJudgement {
  /** 0: all is well. 1: something is not well. 2: act now, or this server knows no main that takes writes. */
  readonly exitCode: 0 | 1 | 2;
  /** The problems, one sentence for each. */
  readonly faults: readonly string[];
  /** What to do next, in one line. */
  readonly next: string;
}

export function judgeStatus(facts: StatusFacts): StatusJudgement {
  const faults = faultsOf(facts);
  const writable = isSomebodyWritable(facts);
  return { exitCode: writable ? exitCodeOf(facts, faults) : 2, faults, next: nextStep(facts, writable, faults) };
}

/** The verdict decides. A fault that it does not know, such as a full disk, makes a 1 out of its 0. */
function exitCodeOf({ status, panelRuns }: StatusFacts, faults: readonly string[]): StatusJudgement['exitCode'] {
  // A stopped panel has no verdict.
  const exitCode = panelRuns ? worstOf<Finding>(status.verdict).exitCode : 1;
  return exitCode === 0 && faults.length > 0 ? 1 : exitCode;
}

function isSomebodyWritable({ status, mainTakesWrites }: StatusFacts): boolean {
  if (status.server.role === 'secondary') return mainTakesWrites === true;
  return status.database.state === 'writable' && status.writes.allowed;
}

function faultsOf({ status, panelRuns }: StatusFacts): string[] {
  const faults: string[] = [];
  if (!panelRuns) faults.push('The panel is stopped on this server: nothing here acts by itself.');
  if (status.database.state === 'down' || status.database.state === 'starting') faults.push(status.database.sentence);
  if (status.redis.state === 'down') faults.push(status.redis.sentence);
  for (const node of status.nodes) {
    // If this server's panel is stopped, its own node cannot be online. The first fault already reports the stopped panel.
    if (node.status === 'online' || node.status === 'removed' || (node.is_self && !panelRuns)) continue;
    faults.push(`${node.display_name} is ${node.status}: ${node.status_reason}`);
  }
  const { arbiter, durability, divergence } = status;
  if (arbiter !== null && arbiter.state !== 'ok') faults.push(arbiter.sentence);
  if (durability?.state === 'degraded' || durability?.state === 'stalled') faults.push(durability.sentence);
  if (divergence !== null) faults.push(divergence.reason);
  for (const indicator of status.indicators) if (indicator.ok === false) faults.push(indicator.sentence);
  for (const notice of status.notices) if (notice.severity === 'critical') faults.push(notice.sentence);
  return [...new Set(faults)];
}

function nextStep(facts: StatusFacts, writable: boolean, faults: readonly string[]): string {
  const { status, panelRuns } = facts;
  const { server, operation, actions } = status;
  const { restart_panel: start } = server.commands;
  if (operation?.state === 'running') {
    return panelRuns
      ? `Wait: a change of main (${operation.kind}) runs; ask again.`
      : `A change of main (${operation.kind}) was cut off. The panel goes on with it if you start it: ${start}`;
  }
  if (status.divergence !== null && actions.rejoin.allowed && writable)
    return `Have this server repaired: ${panelCommand(server.commands, 'rejoin')}`;
  if (server.role === 'main' && !writable) return mainsNext(facts);
  if (server.role === 'secondary' && !writable) return secondarysNext(status);
  if (!panelRuns) return `Start the panel: ${start}`;
  if (server.role === 'standalone' && !writable) return `Bring PostgreSQL back: ${status.database.sentence}`;
  const [fault] = faults;
  return fault === undefined ? verdictsNext(status) : `Look into this first: ${fault}`;
}

/** Everything works here. So only the verdict may still ask for something, such as the list after a failover. */
function verdictsNext({ verdict, server }: ClusterStatus): string {
  const { act, params, also } = verdict;
  const { level } = worstOf<Finding>(verdict).finding;
  const page = `${server.api_url}/settings/cluster`;
  if (act?.code === 'copy_command') return `Run: ${String(params['command'])}`;
  const list = [verdict, ...also].find((finding) => finding.act?.code === 'go_on_with_list');
  if (list !== undefined && (list === verdict || level === 'protected')) {
    const { left, promotion_id: id } = list.params;
    return `Go through the list after the failover, ${String(left)} open: ${page}/after/${String(id)}`;
  }
  if (level === 'at_risk' || level === 'act_now') return `Open Settings → Cluster: ${page}`;
  return level === 'changing' || level === 'no_news' ? 'Wait, and ask again.' : 'Nothing.';
}

function mainsNext({ status, panelRuns }: StatusFacts): string {
  const { database, actions, failover } = status;
  if (database.state === 'down' || database.state === 'starting') {
    return 'Start PostgreSQL here; if this host is lost, promote the secondary on its own host.';
  }
  if (database.state === 'writable') return status.writes.sentence;
  const { commands } = status.server;
  const promote = panelCommand(commands, 'promote');
  if (!panelRuns) {
    return `This main waits, read-only. Start the panel, which asks whether it is still main (${commands.restart_panel}), or run: ${promote}`;
  }
  if (status.server.role_sentence.includes(promote)) return status.server.role_sentence;
  const claim = actions.claim_main.allowed
    ? ` If you are certain that no other server is main: ${panelCommand(commands, 'claim-main')}`
    : '';
  return `This main waits, read-only: ${failover?.sentence ?? database.sentence}${claim}`;
}

function secondarysNext({ failover, promote, server }: ClusterStatus): string {
  const emergency = panelCommand(server.commands, 'promote --emergency');
  if (failover?.countdown_ms != null) {
    const seconds = Math.ceil(failover.countdown_ms / 1_000);
    return `Wait: this server takes over by itself in ${String(seconds)} s; or, at once: ${emergency}`;
  }
  if (promote.allowed) return `Look at main first. If it is lost: ${emergency}`;
  // An admin may promote without the arbiter (docs/safety.md#arbiter-away).
  const reason = promote.reasons.find(({ code }) => code !== 'arbiter_away');
  return reason === undefined
    ? `Look at main and the arbiter first. If main is lost: ${emergency} --without-arbiter`
    : `No main takes writes, and this server cannot be promoted: ${reason.sentence}`;
}
