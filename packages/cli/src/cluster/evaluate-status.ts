/** Tells an admin whether all is well, and what to do next. A pure function. */
import { problemsOf } from '@proxpanel/contracts/health/problems';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import { withLocalTimes } from '@proxpanel/contracts/messages/local-times';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Finding } from '@proxpanel/contracts/health/verdict';
import { worstOf } from '@proxpanel/contracts/health/verdict-levels';

export interface StatusFacts {
  readonly status: ClusterStatus;
  /** True when the panel runs on this host. */
  readonly panelRuns: boolean;
  /**
   * Only for a secondary: whether main takes writes now. null: main does not answer, or this server is no secondary.
   */
  readonly mainTakesWrites: boolean | null;
}

export interface StatusEvaluation {
  /** 0: all is well. 1: something is not well. 2: act now, or this server knows no main that takes writes. */
  readonly exitCode: 0 | 1 | 2;
  /** The problems, one sentence for each. */
  readonly faults: readonly string[];
  /** What to do next, in one line. */
  readonly next: string;
}

export function evaluateStatus(facts: StatusFacts): StatusEvaluation {
  const faults = faultsOf(facts);
  const writable = isSomebodyWritable(facts);
  return { exitCode: writable ? exitCodeOf(facts) : 2, faults, next: nextStep(facts, writable) };
}

function exitCodeOf({ status, panelRuns }: StatusFacts): StatusEvaluation['exitCode'] {
  const problems = problemsOf(status, panelRuns);
  if (problems.some(({ severity }) => severity === 'critical')) return 2;
  // A stopped panel has no verdict.
  return panelRuns ? worstOf<Finding>(status.verdict).exitCode : 1;
}

function isSomebodyWritable({ status, mainTakesWrites }: StatusFacts): boolean {
  if (status.server.role === 'secondary') return mainTakesWrites === true;
  return status.database.state === 'writable' && status.writes.allowed;
}

function faultsOf({ status, panelRuns }: StatusFacts): string[] {
  const faults = problemsOf(status, panelRuns).map(({ sentence }) => withLocalTimes(sentence));
  return panelRuns ? faults : ['The panel is stopped on this server: nothing here acts by itself.', ...faults];
}

function nextStep(facts: StatusFacts, writable: boolean): string {
  const { status, panelRuns } = facts;
  const { server, operation, actions } = status;
  const { restart_panel: start } = server.commands;
  if (operation?.state === 'running') {
    return panelRuns
      ? `Wait: a role change (${operation.kind}) runs; ask again.`
      : `A role change (${operation.kind}) was cut off. The panel goes on with it if you start it: ${start}`;
  }
  if (status.divergence !== null && actions.rejoin.allowed && writable)
    return `Compare the rows of both servers, and then rejoin this one: ${recoveryPageOf(status)}`;
  if (server.role === 'main' && !writable) return mainsNext(facts);
  if (server.role === 'secondary' && !writable) return secondarysNext(status);
  if (!panelRuns) return `Start the panel: ${start}`;
  if (server.role === 'standalone' && !writable) return `Bring PostgreSQL back: ${status.database.sentence}`;
  return verdictsNext(status);
}

export const recoveryPageOf = ({ server }: ClusterStatus): string => `${server.api_url}/settings/cluster/repair`;

function verdictsNext(status: ClusterStatus): string {
  const { verdict, server } = status;
  const { act, params, also } = verdict;
  const { level } = worstOf<Finding>(verdict).finding;
  const page = `${server.api_url}/settings/cluster`;
  if (act?.code === 'copy_command') return `Run: ${String(params['command'])}`;
  if (act?.code === 'compare') return `Open Recovery: ${recoveryPageOf(status)}`;
  const list = [verdict, ...also].find((finding) => finding.act?.code === 'go_on_with_list');
  if (list !== undefined && (list === verdict || level === 'protected')) {
    return `Open Recovery: ${page}/after/${String(list.params['promotion_id'])}`;
  }
  if (level === 'at_risk' || level === 'act_now') return `Open Settings → Cluster: ${page}`;
  return level === 'changing' || level === 'no_news' ? 'Wait, and ask again.' : 'Nothing.';
}

function mainsNext({ status, panelRuns }: StatusFacts): string {
  const { database, actions, failover } = status;
  if (database.state === 'down' || database.state === 'starting') {
    return 'Start PostgreSQL here; if this host is lost, promote the secondary on its own host.';
  }
  const { commands } = status.server;
  if (status.verdict.act?.code === 'sell_anyway')
    return `Repair this server's network. If the secondary is off, run: ${panelCommand(commands, 'sell-anyway')}`;
  if (database.state === 'writable') return status.writes.sentence;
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

function secondarysNext({ failover, promote, server, verdict }: ClusterStatus): string {
  const emergency = panelCommand(server.commands, 'promote --emergency');
  if (failover?.countdown_ms != null) {
    const seconds = Math.ceil(failover.countdown_ms / 1_000);
    return `Wait: this server takes over by itself in ${String(seconds)} s; or, at once: ${emergency}`;
  }
  if (promote.allowed) {
    const resume =
      verdict.act?.code === 'acknowledge_failover' ? `${panelCommand(server.commands, 'resume')}; or, at once: ` : '';
    return `Look at main first. If only the link is cut, repair it. If main is lost: ${resume}${emergency}`;
  }
  // An admin may promote without the arbiter (docs/safety.md#arbiter-away).
  const reason = promote.reasons.find(({ code }) => code !== 'arbiter_away');
  return reason === undefined
    ? `Look at main and the arbiter first. If main is lost: ${emergency} --without-arbiter`
    : `No main takes writes, and this server cannot be promoted: ${reason.sentence}`;
}
