/** Checks that no sale waits needlessly, and what main says about its confirmed writes (docs/safety.md#alone). */
import { areConfirmedWritesSafe } from '@proxpanel/cluster/copy-wait/watch-copy';
import { hasRecord } from '../postgres/wal.ts';
import type { Panel, Server, World } from '../world/world.ts';
import { UNKNOWN_AFTER_MS } from './check-answer.ts';
import { checkCutOff } from './check-cut-off.ts';
import { catchUpMs, reactionMs } from './margins.ts';
import { tillOf } from './sale.ts';
import { watchTill } from './watch-till.ts';
import { uplinkOf } from './watch-uplink.ts';

/** Called in each round of traffic. */
export function checkWaits(world: World, server: Server): void {
  const { panel } = server;
  if (panel === null) return;
  watchTill(world, server, panel);
  checkCutOff(world, server, panel);
  const why = whyNoWait(world, panel);
  if (why !== null) world.violation ??= `${server.name} lets a sale wait, although ${why}.`;
}

function whyNoWait(world: World, { process }: Panel): string | null {
  const till = tillOf(process);
  const [oldest] = till.waiting;
  if (oldest === undefined) return null;
  const isLate = (...sinceMs: number[]): boolean =>
    world.time.nowMs - Math.max(oldest.sinceMs, till.awakeSinceMs, ...sinceMs) > reactionMs(world);
  if (isLate(oldest.sinceMs + UNKNOWN_AFTER_MS)) return 'a minute has passed';
  if (isLate(till.roleGoneSinceMs)) return 'its writes have ended for good';
  if (isLate(uplinkOf(process).refusesSinceMs)) return 'it has stopped selling';
  if (!isLate(till.wellSinceMs, till.dueSinceMs)) return null;
  if (till.keepsUpSinceMs !== Infinity) return 'a secondary keeps up';
  if (till.mustBeAlone) return 'this outage has cost a pause already';
  return till.flushLsn === null ? 'nobody streams' : 'the limit of the wait has passed';
}

/** Called before the standbys get their WAL, because a sale may lack its copy for only one round. */
export function checkClaimOfSafety(world: World, server: Server): void {
  const { loneSale, panel } = server;
  if (loneSale !== null) {
    const holders = world.servers.filter(({ postgres }) => hasRecord(postgres.end, loneSale));
    // Either it has a copy now, or it went with this server's former data.
    if (holders.length > 1 || holders[0] !== server) server.loneSale = null;
  }
  if (panel === null) return;
  const { awakeSinceMs, unfollowedSinceMs } = tillOf(panel.process);
  const isUnfollowed = world.time.nowMs - Math.max(awakeSinceMs, unfollowedSinceMs) > catchUpMs(world);
  if ((server.loneSale === null && !isUnfollowed) || !areConfirmedWritesSafe(panel.context)) return;
  const why = isUnfollowed ? 'no standby follows' : 'only it has a sale';
  world.violation ??= `${server.name} calls its confirmed writes safe, although ${why}.`;
}
