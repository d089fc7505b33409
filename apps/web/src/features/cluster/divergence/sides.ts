/** The two servers that hold different rows, as far as this server knows them (docs/safety.md#rejoin). */
import { t } from '@lingui/core/macro';
import { JOURNALLED_TABLES, type LostRowList, type Parting } from '@proxpanel/contracts/cluster/lost-rows';
import { countMissingRows, totalOf, type RowCounts } from '@proxpanel/contracts/cluster/missing-rows';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { dateTimeText } from '../../../ui/format.ts';

/**
 * - `diverged`: another server is main, and this server has rows that main does not have.
 * - `split`: both servers have been main in the same term, and now neither takes writes.
 */
type Difference = 'diverged' | 'split';

/** null: not known on this server. */
export interface Side {
  node: StatusNode;
  /** The rows that only this server has. */
  list: LostRowList | null;
  tookOverAt: string | null;
  lastWrite: string | null;
  term: number | null;
  bytes: number | null;
}

export const repairPageOf = (node: StatusNode): string => `${node.api_url}${CLUSTER_TAB}/repair`;

export function differenceOf({ divergence, verdict }: ClusterStatus): Difference | null {
  if ([verdict, ...verdict.also].some(({ code }) => code === 'split_brain')) return 'split';
  return divergence === null ? null : 'diverged';
}

/** Returns whether any two servers hold different rows. */
export function isRepairNeeded(status: ClusterStatus): boolean {
  return differenceOf(status) !== null || status.nodes.some((node) => node.status === 'diverged');
}

/** Returns whether the rejoin of the diverged server has begun, on whichever page, or by itself. */
export function isRejoining({ join, verdict }: ClusterStatus, { node }: Side): boolean {
  return (
    join?.finished === false ||
    [verdict, ...verdict.also].some(
      ({ code, params }) => params['node_id'] === node.id && (code === 'script_waits' || params['is_copying'] === 1),
    )
  );
}

/** Returns whether main lacks rows of an old main that has rejoined. */
export function areRowsMissing({ verdict }: ClusterStatus): boolean {
  return [verdict, ...verdict.also].some(({ code }) => code === 'rows_missing');
}

/**
 * Returns this server and the server with different rows. The server that joined the cluster first comes first, whatever its
 * role is.
 */
export function sidesOf(status: ClusterStatus, parting: Parting | null): Side[] {
  const { nodes, divergence } = status;
  const others = nodes.filter((node) => !node.is_self && node.status !== 'removed');
  const otherId =
    divergence?.main_node_id ?? parting?.other_node_id ?? others.find((node) => node.status === 'diverged')?.id;
  // If both servers were main, this server now regards the other one as main. So take that server, and not a third one.
  const other =
    otherId === undefined ? (others.find((node) => node.is_main) ?? others[0]) : nodes.find(({ id }) => id === otherId);
  const both = nodes.filter((node) => node.is_self || node === other).sort((a, b) => a.id - b.id);
  return both.map((node) => sideOf(status, parting, node));
}

function sideOf(status: ClusterStatus, parting: Parting | null, node: StatusNode): Side {
  const list = parting?.lists.find(({ node_id: nodeId }) => nodeId === node.id) ?? null;
  return {
    node,
    list,
    // The events here end at the fork, so they do not say when the other server took over.
    tookOverAt: parting?.promoted?.find(({ node_id: nodeId }) => nodeId === node.id)?.at ?? null,
    lastWrite: list === null || node.takes_writes === true ? null : wroteUntil(list),
    term: termOf(status, node) ?? null,
    bytes: bytesOf(status, parting, node, list),
  };
}

function termOf(status: ClusterStatus, { is_self: isSelf }: StatusNode): number | undefined {
  const { divergence, cluster } = status;
  if (divergence !== null) return isSelf ? divergence.own_term : divergence.main_term;
  // Main does not know the last term of a server that has diverged.
  return isSelf || differenceOf(status) === 'split' ? cluster?.term : undefined;
}

function bytesOf({ divergence }: ClusterStatus, parting: Parting | null, node: StatusNode, list: LostRowList | null) {
  if (node.is_self && divergence !== null) return divergence.bytes_past_fork;
  if (node.is_main && parting?.mains_bytes != null) return parting.mains_bytes;
  return list?.bytes ?? null;
}

/** Returns the time of the newest row in a server's list. */
function wroteUntil({ tables, gaps }: LostRowList): string | null {
  const newest = tables
    .flatMap(({ newest_at: at }) => at ?? [])
    .sort()
    .at(-1);
  if (newest === undefined) return null;
  const time = dateTimeText(newest);
  return gaps.some(({ code }) => code === 'too_many' || code === 'too_long') ? t`${time} or later` : time;
}

/** Returns whether a list has every row, and main has all that a provider would miss. */
export const lacksNothing = (list: LostRowList, missing: RowCounts): boolean =>
  list.gaps.length === 0 && totalOf(missing) === 0;

/** Returns whether the server of this list wrote nothing but logs and counters. */
export const lostNothing = (list: LostRowList | null): boolean =>
  list !== null && lacksNothing(list, countMissingRows(list));

/**
 * Returns the side with more business changes, so that fewer rows must be added and fewer can conflict. Main wins a tie, because
 * keeping it pauses no writes. null: the lists do not tell.
 *
 * @param open the rows of each side's list that are not settled.
 */
export function recommendedOf(sides: readonly Side[], old: Side | undefined, open: readonly RowCounts[]): Side | null {
  const [one, other] = sides.flatMap((side, index) =>
    side.list === null ? [] : [{ side, count: changesIn(open[index] ?? {}), isComplete: side.list.gaps.length === 0 }],
  );
  if (one === undefined || other === undefined) return null;
  const [more, fewer] =
    one.count > other.count || (one.count === other.count && one.side !== old) ? [one, other] : [other, one];
  return fewer.isComplete && (old !== undefined || more.count > fewer.count) ? more.side : null;
}

/** Routers send their sessions to whichever server answers, so sessions do not show where people have worked. */
function changesIn(open: RowCounts): number {
  return JOURNALLED_TABLES.reduce((sum, table) => sum + (open[table] ?? 0), 0);
}
