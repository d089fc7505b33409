/** Short texts about the servers in the topology. The page of each server has the details. */
import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { membersOf } from '../../../api/members.ts';

const silentStates: ReadonlySet<StatusNode['status']> = new Set<StatusNode['status']>([
  'late',
  'offline',
  'unreachable',
]);

/**
 * Returns true if this server hears nothing from `node`. Then the page does not show the last figures of `node`, because
 * they may have changed. If only the PostgreSQL of `node` is down, `node` is not silent: its panel still answers.
 */
export function isSilent(node: StatusNode, { nodes, paths }: Pick<ClusterStatus, 'nodes' | 'paths'>): boolean {
  const self = nodes.find((candidate) => candidate.is_self);
  if (node.is_self) return false;
  const between = paths.filter(
    ({ kind, node_id: id }) => kind !== 'redis' && id === (self?.is_main === true ? node.id : self?.id),
  );
  // The status has no path between two secondaries. So use the status of `node`, which main has evaluated.
  if (between.length === 0 || (self?.is_main !== true && !node.is_main)) return silentStates.has(node.status);
  return !between.some((path) => path[self?.is_main === true ? 'main' : 'secondary'].works === true);
}

/** Returns true until the server has its copy of main's data. Before that, WAL and Redis cannot work. */
export function isJoining(node: StatusNode, { join }: Pick<ClusterStatus, 'join'>): boolean {
  return node.status === 'joining' || node.clone !== null || (node.is_self && join?.finished === false);
}

/** The servers of the topology: main first. */
export function shownServers(status: ClusterStatus): { main: StatusNode | null; secondaries: StatusNode[] } {
  const members = membersOf(status);
  return { main: members.find((node) => node.is_main) ?? null, secondaries: members.filter((node) => !node.is_main) };
}

/** Returns the secondaries whose figures this server knows: on main all of them, on a secondary only its own. */
export function knownSecondaries(status: ClusterStatus): StatusNode[] {
  const { secondaries } = shownServers(status);
  const own = secondaries.filter((node) => node.is_self);
  return own.length === 0 ? secondaries : own;
}

/**
 * Returns the secondary whose figures and checks the page shows. This is this server, or on main the secondary that would
 * become main.
 */
export function shownSecondary(status: ClusterStatus): StatusNode | null {
  const { secondaries } = shownServers(status);
  const wanted = secondaries.find((node) => node.is_self || node.id === status.promote.node_id);
  return wanted ?? secondaries[0] ?? null;
}

type Doing = 'writes' | 'writes_too' | 'hangs' | 'read_only' | 'shut' | 'unknown';

/** Says whether this secondary takes writes. Only main may. */
function isBesideMain({ takes_writes: takesWrites, is_main: isMain }: Pick<StatusNode, 'is_main' | 'takes_writes'>) {
  return takesWrites === true && !isMain;
}

/** Says why a silent server does not answer, if the verdict knows it. */
export function absenceOf(node: StatusNode, { verdict: { code, params } }: ClusterStatus): string | null {
  const isNamed = params['node_id'] === node.id;
  if (code === 'rebooting' && isNamed) return t`Was shut down`;
  if (code !== 'link_cut' || !(node.is_main || isNamed)) return null;
  return params['is_one_way'] === 1 ? t`Runs, but cannot be reached` : t`Answers at another address`;
}

/** What the server does now. Nobody knows what a silent server does. */
export function doingOf(
  node: Pick<StatusNode, 'is_main' | 'takes_writes'> & { mainsVerdict: string | null; absence: string | null },
  silent: boolean,
): { kind: Doing; words: string } {
  if (silent) return { kind: 'unknown', words: node.absence ?? t`Unknown: dead, or only cut off` };
  if (node.mainsVerdict === 'commits_hang') return { kind: 'hangs', words: t`Commits hang` };
  if (node.mainsVerdict === 'cannot_save') return { kind: 'hangs', words: t`Cannot save` };
  if (node.mainsVerdict === 'main_cut_off') return { kind: 'shut', words: t`Sales stopped` };
  if (isBesideMain(node)) return { kind: 'writes_too', words: t`Takes writes, but must not` };
  if (node.takes_writes === true) return { kind: 'writes', words: t`Takes writes` };
  if (node.takes_writes === null) return { kind: 'unknown', words: t`Unknown` };
  return node.is_main ? { kind: 'shut', words: t`Writes are shut` } : { kind: 'read_only', words: t`Read-only` };
}
