/** Checks what must be true when a server begins to rejoin by itself (docs/safety.md#rejoin). */
import { listOf } from '@proxpanel/cluster/replication/lost-rows/keep-lost-rows';
import { membershipOf, nodeIdOf } from './world/read-membership.ts';
import type { Server, World } from './world/world.ts';

/** A reply may be under way for 3 s, and a power cut may take main's last writes. */
const MAX_REPLY_AGE_MS = 7_000;

export function checkAutomaticRejoin(world: World, server: Server): void {
  const wrong = whatIsWrong(world, server);
  if (wrong !== null) world.violation ??= `${server.name} rejoins by itself, although ${wrong}.`;
}

function whatIsWrong(world: World, server: Server): string | null {
  const membership = membershipOf(server);
  if (server.panel === null || membership?.divergence == null) return null;
  const { context } = server.panel;
  const list = listOf(context, membership.node_id, membership.divergence);
  if (list === undefined) return 'it has no list';
  const rows = server.disk.lostRows.get(list.id) ?? [];
  const isHarmless = rows.every(({ table }) => table === 'radacct');
  if (isHarmless && rows.some((_, number) => !world.addedRows.has(`${list.id} ${String(number)}`))) {
    return 'main lacks one of its RADIUS rows';
  }
  if (context.arbiter.configured) return null;
  if (!isHarmless) return 'it has business rows, and there is no arbiter';
  const main = world.servers.find((each) => nodeIdOf(each) === membership.main_node_id);
  // A panel that hangs, or whose disk does, acts on an older reply.
  const sinceMs = Math.max(main?.postgres.end.writtenMs ?? 0, server.disturbedMs, server.diskHangsUntilMs);
  return world.time.nowMs - sinceMs > MAX_REPLY_AGE_MS ? 'main takes no writes' : null;
}
