/** The sign of its network that a main without an arbiter needs before it goes on alone (docs/safety.md#alone). */
import type { Panel, World } from '../world/world.ts';
import { heardBy } from './heard.ts';
import { catchUpMs, reactionMs, SAMPLING_MS } from './margins.ts';
import { tillOf, type Sale } from './sale.ts';
import { uplinkOf } from './watch-uplink.ts';

// From docs/safety.md.
const ASKS_AFTER_MS = 1_000;
const NO_RESULT_AFTER_MS = 20_000;
/** Main may still be trying its routers then. */
const SEARCH_MS = 2_500;
/** The pause after a round that no witness has answered, and one look of the loop. */
const NEXT_ROUND_MS = 11_000;

/** Returns whether main may begin to be alone. Here the checks always come to a result, so their limit of 20 s excuses nothing. */
export function hasShownNetwork(world: World, { process }: Panel): boolean {
  const { nowMs } = world.time;
  const { guardedSinceMs, streamedMs, walMs } = uplinkOf(process);
  if (nowMs - guardedSinceMs < SAMPLING_MS || nowMs - streamedMs < ASKS_AFTER_MS + reactionMs(world)) return true;
  return heardBy(process).signMs > walMs - SAMPLING_MS;
}

/** Returns whether the oldest sale may wait on although main has given up, because a silent witness holds the sign back. */
export function mayAwaitNetwork(world: World, { process, startedMs }: Panel, { sinceMs }: Sale): boolean {
  const { nowMs } = world.time;
  const { silenceEndedMs, witnessedMs, memberMs, witnessAnswersSinceMs } = heardBy(process);
  const { progressMs, unfollowedSinceMs, awakeSinceMs } = tillOf(process);
  const stalledMs = Math.max(sinceMs, progressMs);
  if (uplinkOf(process).isGuarded === 'no') return false;
  if (nowMs - Math.max(stalledMs, awakeSinceMs) > NO_RESULT_AFTER_MS + SEARCH_MS) return false;
  // A round that had failed before the WAL stopped is no reason to put off the next one.
  const hasAskedInVain = witnessAnswersSinceMs === Infinity && silenceEndedMs > Math.min(stalledMs, unfollowedSinceMs);
  if (nowMs > silenceEndedMs + (hasAskedInVain ? NEXT_ROUND_MS + reactionMs(world) : 0)) return false;
  const asksMs = stalledMs + ASKS_AFTER_MS + reactionMs(world);
  // When the WAL senders end, main asks once more.
  const endedMs = Number.isFinite(unfollowedSinceMs) ? unfollowedSinceMs + catchUpMs(world) : null;
  const lostMs = endedMs !== null && nowMs > endedMs ? endedMs : Math.max(asksMs, endedMs ?? -Infinity);
  return Math.max(witnessedMs, memberMs) < Math.max(lostMs, startedMs);
}
