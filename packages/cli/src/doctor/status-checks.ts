/** Evaluates what the panel itself knows: its status has been measured already (docs/api.md#the-status). */
import { problemsOf, type Problem } from '@proxpanel/contracts/health/problems';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import { withLocalTimes } from '@proxpanel/contracts/messages/local-times';
import { setupTitles, stepsOf } from '@proxpanel/contracts/health/setup-list';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Finding as VerdictFinding } from '@proxpanel/contracts/health/verdict';
import { worstOf } from '@proxpanel/contracts/health/verdict-levels';
import { bytesInWords } from '@proxpanel/contracts/messages/say';
import { traitsOf } from '@proxpanel/failover/health/conditions';
import { fault, ok, warning, type Finding } from './finding.ts';

/** Key: the name of a parity line. */
const PARITY_TOPICS: Readonly<Record<string, string>> = {
  uploads: 'pictures',
  environment: 'variables',
  certificate: 'certificate',
  clock: 'clock',
  panel_version: 'versions',
  postgres_version: 'versions',
};

const STATES = { info: 'ok', warning: 'warning', critical: 'fault' } as const;

/** @param panelRuns false: the panel is stopped, and the command has asked for the status itself. */
export function evaluateStatus(status: ClusterStatus, panelRuns: boolean): Finding[] {
  const { commands } = status.server;
  return [
    panelRuns
      ? ok('panel', `It runs, version ${status.server.version}.`)
      : fault('panel', 'It is stopped: nothing on this server acts by itself.', commands.restart_panel),
    // A stopped panel has no verdict.
    ...(panelRuns ? [evaluateVerdict(status)] : []),
    ...problemsOf(status, panelRuns).map((problem) => findingOf(problem, status)),
    ...evaluateListeners(status),
    ...listServices(status),
    ...listLinks(status),
    ...listHints(status),
    // A stopped panel has measured nothing.
    ...(panelRuns ? listSetup(status) : []),
  ];
}

/** Every part may work while no server would take over, for example in the hour after a failover. */
function evaluateVerdict({ verdict }: ClusterStatus): Finding {
  const { finding, exitCode } = worstOf<VerdictFinding>(verdict);
  const sentence = withLocalTimes(finding.sentence);
  if (exitCode === 0) return ok('verdict', sentence);
  return (exitCode === 1 ? warning : fault)('verdict', sentence, 'Settings → Cluster says more.');
}

function findingOf(
  { code, subject, severity, sentence, consequence = '', command }: Problem,
  { server, conditions = [] }: ClusterStatus,
): Finding {
  // A stopped panel's problems are notices, which have codes of their own.
  const source = conditions.find(({ notice }) => notice === code)?.code ?? code;
  const topic = (code === 'parity_differs' ? PARITY_TOPICS[subject ?? ''] : traitsOf(source).doctorTopic) ?? 'cluster';
  const run = command ?? (topic === 'arbiter' ? panelCommand(server.commands, 'arbiter-check') : '');
  const fix = `${withLocalTimes(consequence)} ${run}`.trim();
  return { topic, state: STATES[severity], sentence: withLocalTimes(sentence), fix: fix === '' ? null : fix };
}

function listHints(status: ClusterStatus): Finding[] {
  const hints = (status.conditions ?? []).filter(({ level, suppressed_by: cause }) => level === null && cause === null);
  return hints.map((hint) => findingOf(hint, status));
}

function listSetup(status: ClusterStatus): Finding[] {
  return (status.setup ?? []).map((line) => {
    const { name, state, sentence } = line;
    const text = `${setupTitles[name].sentence}${state === 'declined' ? ' (declined)' : ''}: ${sentence}`;
    const steps = stepsOf(line, status.server.api_url);
    return { ...ok('set-up', text), fix: steps.length === 0 ? null : steps.join('\n'), setup: state };
  });
}

/** Without a second server: whether one could reach this server. */
function evaluateListeners({ reachable }: ClusterStatus): Finding[] {
  if (reachable === null) return [];
  const services = [
    { name: 'PostgreSQL', reached: reachable.postgres, fix: "Set listen_addresses = '*' in postgresql.conf." },
    { name: 'Redis', reached: reachable.redis, fix: 'Set "bind" in redis.conf.' },
  ];
  return services.map(({ name, reached, fix }) =>
    reached === false
      ? fault('ports', `${name} listens on this machine alone, so no second server can join.`, fix)
      : ok('ports', `${name} ${reached === true ? 'can be reached by other servers' : 'was not asked'}.`),
  );
}

/** Lists what works. Whatever does not is a condition. */
function listServices({ database, redis, arbiter, cluster, radius = [] }: ClusterStatus): Finding[] {
  const isUp = database.state === 'writable' || database.state === 'recovery';
  const noArbiter = cluster === null ? 'There is none.' : 'There is none. So a cut link looks like a dead server.';
  return [
    isUp && ok('postgresql', `${database.sentence} Version ${database.postgres_version ?? 'unknown'}.`),
    redis.state !== 'down' && ok('redis', redis.sentence),
    arbiter === null ? ok('arbiter', noArbiter) : arbiter.state === 'ok' && ok('arbiter', arbiter.sentence),
    ...radius.map(
      ({ state, sentence, spool }) =>
        state === 'answering' && spool !== null && ok('radius', `${sentence} Spool: ${bytesInWords(spool.bytes)}.`),
    ),
  ].filter((line) => line !== false);
}

function listLinks({ nodes, paths, parity }: ClusterStatus): Finding[] {
  const main = nodes.find((node) => node.is_main)?.display_name ?? 'main';
  const ports = paths
    .filter(({ state }) => state === 'ok' || state === 'late')
    .map(({ kind, node_id: id, rtt_ms: rttMs, way_back: wayBack }) => {
      const other = nodes.find((node) => node.id === id)?.display_name ?? `node ${String(id)}`;
      const way = { api: 'the panels', wal: 'WAL', redis: 'Redis' }[kind];
      const direction = kind === 'api' || wayBack?.works === true ? 'both ways' : `from ${main} to ${other}`;
      return ok(
        'ports',
        `${main} ↔ ${other}: ${way}: ${direction}${rttMs === null ? '' : `, ${String(Math.round(rttMs))} ms`}.`,
      );
    });
  const same = parity.flatMap(({ lines }) => lines).filter(({ state }) => state === 'same');
  return [...ports, ...same.map(({ name, sentence }) => ok(PARITY_TOPICS[name] ?? name, sentence))];
}
