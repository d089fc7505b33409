/** Judges what the panel itself knows: its status has been measured already (docs/api.md#the-status). */
import { panelCommand } from '@proxpanel/contracts/host-commands';
import { withLocalTimes } from '@proxpanel/contracts/local-times';
import type { ClusterPath } from '@proxpanel/contracts/paths';
import type { ParityLine } from '@proxpanel/contracts/parity';
import type { ClusterStatus } from '@proxpanel/contracts/status';
import type { Finding as VerdictFinding } from '@proxpanel/contracts/verdict';
import { worstOf } from '@proxpanel/contracts/verdict-levels';
import { fault, ok, warning, type Finding } from './finding.ts';
import { isRadiusNotice, judgeRadius } from './judge-radius.ts';

/** Notices that repeat another line of the report. */
const TOLD_ELSEWHERE: ReadonlySet<string> = new Set([
  'database_down',
  'redis_down',
  'versions_differ',
  'arbiter_away',
  'text_order',
  'foreign_slot',
]);

/** @param panelRuns false: the panel is stopped, and the command has asked for the status itself. */
export function judgeStatus(status: ClusterStatus, panelRuns: boolean): Finding[] {
  const { commands } = status.server;
  return [
    panelRuns
      ? ok('panel', `It runs, version ${status.server.version}.`)
      : fault('panel', 'It is stopped: nothing on this server acts by itself.', commands.restart_panel),
    // A stopped panel has no verdict.
    ...(panelRuns ? [judgeVerdict(status)] : []),
    ...judgeDatabase(status),
    status.redis.state === 'down'
      ? fault('redis', status.redis.sentence, commands.restart_redis)
      : ok('redis', status.redis.sentence),
    ...judgePorts(status),
    ...judgeParity(status),
    judgeArbiter(status),
    ...judgeRadius(status),
    ...status.indicators
      .filter((indicator) => indicator.ok === false && indicator.name !== 'versions_equal')
      .map(({ sentence }) => warning('replication', sentence, 'Settings → Cluster says more.')),
    ...status.notices
      .filter((notice) => !isRadiusNotice(notice))
      .filter(({ code, severity }) => severity !== 'info' && !TOLD_ELSEWHERE.has(code))
      .map(({ severity, sentence, command }) =>
        severity === 'critical' ? fault('cluster', sentence, command) : warning('cluster', sentence, command),
      ),
  ];
}

/** Every part may work while no server would take over, for example in the hour after a failover. */
function judgeVerdict({ verdict }: ClusterStatus): Finding {
  const { finding, exitCode } = worstOf<VerdictFinding>(verdict);
  const sentence = withLocalTimes(finding.sentence);
  if (exitCode === 0) return ok('verdict', sentence);
  return (exitCode === 1 ? warning : fault)('verdict', sentence, 'Settings → Cluster says more.');
}

function judgeDatabase({ database, server: { commands } }: ClusterStatus): Finding[] {
  const { state, sentence, pending_restart: pending, restart_command: command } = database;
  const isUp = state === 'writable' || state === 'recovery';
  return [
    isUp
      ? ok('postgresql', `${sentence} Version ${database.postgres_version ?? 'unknown'}.`)
      : fault('postgresql', sentence, `${commands.restart_postgres}; ${commands.postgres_log}`),
    ...(pending.length === 0
      ? []
      : [warning('postgresql', `Changed settings wait for a restart: ${pending.join(', ')}.`, command)]),
  ];
}

const portOf = { api: 'the port of the page', wal: "PostgreSQL's port", redis: "Redis' port" } as const;

/** The paths between the servers, as both ends see them. Without a second server: whether one could reach this server. */
function judgePorts(status: ClusterStatus): Finding[] {
  const { reachable, nodes, server } = status;
  if (reachable !== null) {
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
  const nameOf = (id: number) => nodes.find((node) => node.id === id)?.display_name ?? `node ${String(id)}`;
  const main = nodes.find((node) => node.is_main)?.display_name ?? server.display_name ?? 'main';
  return status.paths.map((path) => judgePath(path, main, nameOf(path.node_id)));
}

function judgePath({ kind, state, rtt_ms: rttMs, ...ends }: ClusterPath, main: string, other: string): Finding {
  const way = `${main} ↔ ${other}: ${kind === 'api' ? 'the panels' : kind === 'wal' ? 'WAL' : 'Redis'}`;
  const open = `Open ${portOf[kind]} in the firewalls of both servers, for each other (docs/joining.md).`;
  switch (state) {
    case 'ok':
      return ok('ports', `${way}: both ways${rttMs === null ? '' : `, ${String(Math.round(rttMs))} ms`}.`);
    case 'late':
      return warning('ports', `${way}: answers are slow.`, 'Look at the link, and at the load of both servers.');
    case 'unknown':
      return warning('ports', `${way}: not known, because one of the two does not answer.`, 'Run this there, too.');
    case 'one_way':
      return fault('ports', `${way}: it works for ${ends.main.works === true ? main : other} alone.`, open);
    case 'dead':
      return fault('ports', `${way}: nothing gets through.`, open);
  }
}

const parityTopics = {
  uploads: 'pictures',
  environment: 'variables',
  certificate: 'certificate',
  clock: 'clock',
  panel_version: 'versions',
  postgres_version: 'versions',
} as const satisfies Record<ParityLine['name'], string>;

const parityFixes = {
  uploads: 'They are copied within a minute; the log of the panel says why if not.',
  environment: 'Copy the value to the other server, and restart the panel there. On main, set a hold first.',
  certificate: 'Renew it on the server that the line names.',
  clock: 'timedatectl set-ntp true, on both',
  panel_version: 'Update the older server.',
  postgres_version: 'Install the newer PostgreSQL on the other server, too.',
} as const satisfies Record<ParityLine['name'], string>;

function judgeParity({ parity }: ClusterStatus): Finding[] {
  return parity.flatMap(({ lines }) =>
    lines.map(({ name, state, sentence }) => {
      if (state === 'same') return ok(parityTopics[name], sentence);
      return warning(parityTopics[name], sentence, state === 'differs' ? parityFixes[name] : null);
    }),
  );
}

function judgeArbiter({ arbiter, cluster, server }: ClusterStatus): Finding {
  if (arbiter === null) {
    const none = 'There is none.';
    return ok('arbiter', cluster === null ? none : `${none} So a cut link looks like a dead server.`);
  }
  return arbiter.state === 'ok'
    ? ok('arbiter', arbiter.sentence)
    : fault('arbiter', arbiter.sentence, panelCommand(server.commands, 'arbiter-check'));
}
