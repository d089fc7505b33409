/** Checks going back to a diverged old main (docs/safety.md#going-back). These checks read the disks of all servers at once. */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { originOf } from './postgres/panel-rows.ts';
import { hasRecord, type WalRecord } from './postgres/wal.ts';
import { membershipOf } from './world/read-membership.ts';
import { serverOf, type Server, type World } from './world/world.ts';

/**
 * Called when an old main is promoted in going back.
 *
 * @param last its last record before the promotion.
 */
export function checkGoingBack(world: World, server: Server, { id, from_node_id: from }: Operation, last: WalRecord) {
  const main = serverOf(world, from ?? 0);
  const fail = (what: string): void =>
    void (world.violation ??= `${main.name} goes back to ${server.name}, although ${what}.`);
  if (hasRecord(main.postgres.end, last)) fail('its own rows were removed by a rejoin');
  if (server.panel?.context.memory.isScriptRunning === true) fail('its rejoin runs');
  if (server.disk.lostRowLists.some((list) => hasAddedRows(main, list, server))) fail('rows were added to main');
  if (!server.disk.comparedLists.some((list) => list.id === id)) fail('it has no list of main');
  const kept = new Set(server.disk.comparedRows.get(id)?.map(({ old }) => old?.['origin']));
  for (let at: WalRecord | null = lastAsMain(main, id); at !== null && !hasRecord(last, at); at = at.before) {
    if (!kept.has(originOf(at))) fail(`main's row at ${String(at.lsn)} is in no list`);
  }
}

function hasAddedRows(main: Server, list: Server['disk']['lostRowLists'][number], oldMain: Server): boolean {
  const isPresent = list.fork_lsn === membershipOf(oldMain)?.divergence?.fork_lsn;
  return isPresent && main.postgres.end.tables.additions.some(({ listId }) => listId === list.id);
}

/** Somebody may promote main by hand after it was shut. Those rows come into the list of its next comparison. */
function lastAsMain(main: Server, operationId: string): WalRecord | null {
  const handover = membershipOf(main)?.handover;
  if (handover?.side !== 'main' || handover.operation_id !== operationId) return null;
  let at: WalRecord | null = main.postgres.end;
  while (at !== null && at.timeline.number > (handover.own_timeline ?? Infinity)) at = at.before;
  return at;
}

/** If main has stayed, no server offers to add main's own rows to it. */
export function checkNoStrayList(world: World): void {
  const promoted = world.servers.flatMap((server) => membershipOf(server)?.promotions ?? []);
  for (const { name, disk } of world.servers) {
    for (const { id } of disk.lostRowLists) {
      const operation = JSON.parse(disk.operations.get(id) ?? 'null') as Operation | null;
      const isRolledBack = operation?.state === 'rolled_back' && !operation.granted;
      if (!isRolledBack || promoted.some(({ promotion_id: each }) => each === id)) continue;
      world.violation ??= `${name} has stayed main, and lists its own rows as lost.`;
    }
  }
}
