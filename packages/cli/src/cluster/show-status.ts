/** Formats the status as a page of text. A pure function. */
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import { withLocalTimes } from '@proxpanel/contracts/messages/local-times';
import type { Finding } from '@proxpanel/contracts/health/verdict';
import { isOldNews, isOnlyLost, verdictLevelWords } from '@proxpanel/contracts/health/verdict-levels';
import { bytesInWords, durationInWords, timeLeftInWords } from '@proxpanel/contracts/messages/say';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { RadiusStatus } from '@proxpanel/contracts/radius/status';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { StatusFacts, StatusEvaluation } from './evaluate-status.ts';
import { placementLines } from './placement-lines.ts';

const LABEL_WIDTH = 11;

export function showStatus(facts: StatusFacts, { faults, next }: StatusEvaluation): string {
  const { status, panelRuns } = facts;
  const lines = [
    `${titleOf(status)}`,
    '',
    // A stopped panel decides nothing, so it has no verdict. The line `next` says what to do.
    ...(panelRuns ? verdictLines(status) : []),
    field(
      'panel',
      panelRuns ? `runs, version ${status.server.version}` : 'STOPPED; this command has collected the status itself',
    ),
    field('database', `${status.database.state}: ${status.database.sentence}`),
    field('writes', status.writes.sentence),
    field('redis', `${status.redis.state}: ${status.redis.sentence}`),
    ...(status.radius ?? []).flatMap(radiusLines),
  ];
  if (status.server.role === 'secondary') lines.push(field('main', mainLine(facts)));
  if (status.cluster !== null) {
    lines.push(field('arbiter', status.arbiter?.sentence ?? 'none'));
    if (status.durability !== null)
      lines.push(field('durability', `${status.durability.state}: ${status.durability.sentence}`));
  }
  if (status.nodes.length > 0) lines.push('', ...nodeTable(status));
  lines.push(...failoverLines(status), ...operationLines(status));
  lines.push(...placementLines(status).map((line) => field('placement', line)));
  if (faults.length > 0) lines.push('', 'Not well:', ...faults.map((fault) => `  - ${fault}`));
  lines.push('', field('next', next));
  return `${lines.join('\n')}\n`;
}

function titleOf({ server, cluster }: ClusterStatus): string {
  if (cluster === null) return 'This server stands alone.';
  const name = server.display_name ?? 'This server';
  const node = server.node_id === null ? '' : ` (node ${String(server.node_id)})`;
  const corrected = server.effective_role === server.role ? '' : `, in effect ${server.effective_role}`;
  return `${name}${node}: ${server.role}${corrected}, term ${String(cluster.term)}. ${server.role_sentence}`;
}

/** The same verdict as on the page (docs/verdict.md). */
function verdictLines({ verdict }: ClusterStatus): string[] {
  const { level, sentence, consequence, also } = verdict;
  const word = isOnlyLost(verdict) ? 'Main lost' : verdictLevelWords[level];
  const lines = [field('verdict', `${word}. ${withLocalTimes(sentence)}`)];
  if (consequence !== '') lines.push(field('', withLocalTimes(consequence)));
  lines.push(...commandLine(verdict));
  for (const finding of also.filter((each) => !isOldNews(each, verdict)))
    lines.push(field('also', withLocalTimes(finding.sentence)), ...commandLine(finding));
  return [...lines, ''];
}

/** No sentence of the verdict contains a command. So the command has its own line. */
function commandLine({ act, params }: Finding): string[] {
  return act?.code === 'copy_command' ? [field('', `Run: ${String(params['command'])}`)] : [];
}

function radiusLines({ sentence, spool, configuration_problem: problem }: RadiusStatus): string[] {
  const parts = [sentence];
  if (spool !== null) {
    const waiting = spool.bytes === 0 ? 'empty' : `${bytesInWords(spool.bytes)}, ${durationInWords(spool.age_ms)} old`;
    parts.push(`Spool: ${waiting}. Set aside: ${String(spool.set_aside_records)}.`);
  }
  return [field('radius', parts.join(' ')), ...(problem === undefined ? [] : [field('', problem)])];
}

function mainLine({ status, mainTakesWrites }: StatusFacts): string {
  const name = status.nodes.find((node) => node.is_main)?.display_name ?? 'unknown';
  if (mainTakesWrites === true) return `${name} takes writes`;
  return mainTakesWrites === false ? `${name} answers and takes NO writes` : `${name} does not answer`;
}

function field(label: string, text: string): string {
  return `${label.padEnd(LABEL_WIDTH)}${text}`;
}

function nodeTable(status: ClusterStatus): string[] {
  const asOfMs = Date.parse(status.as_of);
  const rows = status.nodes
    .filter((node) => node.status !== 'removed')
    .map((node) => [
      `${node.is_self ? '*' : ' '}${String(node.id)}`,
      node.display_name,
      node.is_main ? 'main' : 'secondary',
      node.status,
      node.is_main ? '-' : lagOf(node),
      node.is_self ? 'here' : seenOf(node, asOfMs),
      node.version,
    ]);
  const table = [['node', 'name', 'role', 'status', 'lag', 'seen', 'version'], ...rows];
  const widths = table[0]?.map((_, column) => Math.max(...table.map((row) => row[column]?.length ?? 0))) ?? [];
  return table.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}

/** Returns the lag as text. An unknown lag is never shown as 0. */
function lagOf({ replication_lag_bytes: bytes, replication_lag_seconds: seconds }: StatusNode): string {
  if (bytes === null && seconds === null) return 'unknown';
  const shown = [
    bytes === null ? null : bytesInWords(bytes),
    seconds === null ? null : seconds < 10 ? `${seconds.toFixed(1)} s` : durationInWords(seconds * 1_000),
  ];
  return shown.filter((part) => part !== null).join(', ');
}

function seenOf({ last_seen_at: seen }: StatusNode, asOfMs: number): string {
  if (seen === null) return 'never';
  const seconds = Math.max(0, Math.round((asOfMs - Date.parse(seen)) / 1_000));
  return `${timeLeftInWords(seconds * 1_000)} ago`;
}

function failoverLines({ failover, cluster, as_of: asOf }: ClusterStatus): string[] {
  if (failover === null) return [];
  const isOn = cluster?.settings.auto_failover === true ? 'on' : 'off';
  const lines = ['', field('failover', `automatic failover is ${isOn}. ${failover.sentence}`)];
  for (const { sentence } of failover.blockers) lines.push(field('', `- ${sentence}`));
  const { hold } = failover;
  if (hold !== null && isInForce(hold, Date.parse(asOf))) {
    lines.push(field('hold', `until ${hold.until} by ${hold.actor}${hold.reason === '' ? '' : `: ${hold.reason}`}`));
  }
  return lines;
}

function operationLines({ operation }: ClusterStatus): string[] {
  if (operation?.state !== 'running') return [];
  const phase = operation.phases.find(({ state }) => state === 'running');
  const at = phase === undefined ? '' : `, at ${phase.name}`;
  return [field('operation', `${operation.kind} runs since ${operation.started_at}${at} (${operation.actor})`)];
}
