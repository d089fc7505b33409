/** The two servers that hold different rows, as far as this server knows them (docs/safety.md#rejoin). */
import { t } from '@lingui/core/macro';
import type { Divergence } from '@proxpanel/contracts/change-of-main';
import type { LostRowList, LostTable, Parting } from '@proxpanel/contracts/lost-rows';
import type { StatusNode } from '@proxpanel/contracts/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/status';
import { bytesText, countText, dateTimeText } from '../../../ui/format.ts';
import { actorText, listText } from '../words.ts';

/**
 * - `diverged`: another server is main, and this server has rows that main does not have.
 * - `split`: both servers have been main in the same term, and now neither takes writes.
 */
export type Difference = 'diverged' | 'split';

export interface Side {
  id: number;
  name: string;
  isHere: boolean;
  /** The rows that only this server has, as a list and in words. null: they are not listed yet. */
  list: LostRowList | null;
  rows: string | null;
  doing: string;
  /** In the order of `figureNames`. null: not known on this server. */
  figures: readonly (string | null)[];
}

export const figureNames = () => [
  t`Term`,
  t`Became main`,
  t`Promotions only here`,
  t`Wrote until`,
  t`Written after they parted`,
  t`Rows that only it has`,
  t`New rows, by their dates`,
  t`Subscribers in all`,
];

export function differenceOf({ divergence, verdict }: ClusterStatus): Difference | null {
  if ([verdict, ...verdict.also].some(({ code }) => code === 'split_brain')) return 'split';
  return divergence === null ? null : 'diverged';
}

/**
 * Returns this server and the server with different rows. The server that joined the cluster first comes first, whatever its
 * role is.
 */
export function sidesOf(status: ClusterStatus, parting: Parting | null): Side[] {
  const { nodes, divergence } = status;
  const others = nodes.filter((node) => !node.is_self && node.status !== 'removed');
  const otherId = divergence?.main_node_id ?? parting?.other_node_id;
  // If both servers were main, this server now regards the other one as main. So take that server, and not a third one.
  const other =
    otherId === undefined ? (others.find((node) => node.is_main) ?? others[0]) : nodes.find(({ id }) => id === otherId);
  const both = nodes.filter((node) => node.is_self || node === other).sort((a, b) => a.id - b.id);
  return both.map((node) => sideOf(status, parting, node));
}

function sideOf(status: ClusterStatus, parting: Parting | null, node: StatusNode): Side {
  const { divergence } = status;
  const list = parting?.lists.find(({ node_id: nodeId }) => nodeId === node.id) ?? null;
  const bytes = bytesOf(status, parting, node, list);
  const rows = list === null ? null : listedText(list);
  const notListed = parting === null ? null : t`not listed yet`;
  return {
    id: node.id,
    name: node.display_name,
    isHere: node.is_self,
    list,
    rows,
    doing: node.takes_writes === true ? t`Takes writes` : node.takes_writes === false ? t`Read-only` : t`Not heard now`,
    figures: [
      termOf(status, node)?.toString() ?? null,
      becameMain(status, node),
      divergence === null ? null : String(promotionsOnlyOn(divergence, node).length),
      node.takes_writes === true ? t`It still writes` : list === null ? notListed : wroteUntil(list),
      bytes === null ? null : bytesText(bytes),
      rows ?? notListed,
      node.is_self && list === null ? rowsText(status) : null,
      // This server's row about the other one is from before the fork.
      node.is_self && node.subscriber_count !== null ? countText(node.subscriber_count) : null,
    ],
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
function wroteUntil({ tables, gaps }: LostRowList): string {
  const newest = tables
    .flatMap(({ newest_at: at }) => at ?? [])
    .sort()
    .at(-1);
  if (newest === undefined) return '–';
  const time = dateTimeText(newest);
  return gaps.some(({ code }) => code === 'too_many' || code === 'too_long') ? t`${time} or later` : time;
}

const countIn = ({ created, changed, deleted }: LostTable): number => created + changed + deleted;

/** Returns how many rows a list has. */
export const countOf = ({ tables }: LostRowList): number => tables.reduce((sum, table) => sum + countIn(table), 0);

/** "12 subscribers, 3 invoices" */
function listedText({ tables }: LostRowList): string {
  return countsText(tables.map((table) => ({ table: table.name, rows: countIn(table) }))) ?? t`none`;
}

function promotionsOnlyOn(divergence: Divergence, { is_self: isSelf }: StatusNode): string[] {
  const { own_promotion_ids: here, main_promotion_ids: there } = divergence;
  return isSelf ? here.filter((id) => !there.includes(id)) : there.filter((id) => !here.includes(id));
}

const promotions: ReadonlySet<string> = new Set([
  ...['main_configured', 'main_resumed'],
  ...['switchover_completed', 'failover_completed'],
]);

/** Returns when the server last became main, and by whom. Each server knows the events of its own side only. */
function becameMain({ events }: ClusterStatus, { id }: StatusNode): string | null {
  const event = events.find(({ type, node_id: nodeId }) => nodeId === id && promotions.has(type));
  return event === undefined ? null : t`${{ time: dateTimeText(event.at) }}, by ${{ actor: actorText(event.actor) }}`;
}

/** "12 subscribers, 3 invoices". null: they cannot be counted. */
export function rowsText({ divergence }: ClusterStatus): string | null {
  return countsText(divergence?.rows_since_fork.filter(({ rows }) => rows > 0) ?? []);
}

function countsText(tables: Divergence['rows_since_fork']): string | null {
  if (tables.length === 0) return null;
  return listText(tables.map(({ table, rows }) => t`${{ count: countText(rows) }} ${{ things: thingsIn(table) }}`));
}

/** Names what the rows of a table are. */
export function thingsIn(table: string): string {
  const names: Readonly<Record<string, string>> = {
    subscribers: t`subscribers`,
    invoices: t`invoices`,
    payments: t`payments`,
    services: t`services`,
    users: t`users`,
    reseller_transactions: t`reseller transactions`,
  };
  return names[table] ?? table.replaceAll('_', ' ');
}
